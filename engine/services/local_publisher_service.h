// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/publisher_service.h"
#include "engine/services/password_versions.h"

namespace millrace {

class RequestRunner;
namespace publisher {
class Publisher;
}

/// Implements PublisherService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalPublisherService final : public PublisherService
{
public:
    /// Both arguments must outlive this object.
    LocalPublisherService(RequestRunner &runner, publisher::Publisher &publisher)
        : m_runner(runner), m_publisher(publisher)
    {}

    QFuture<Result<publisher::Receipt>> publish(const publisher::PublishRequest &request) override;
    QFuture<Result<void>> validate(const publisher::DocumentType &type,
                                   const QByteArray &content) override;
    QFuture<Result<std::vector<publisher::DocumentType>>> documentTypes() override;
    QFuture<Result<void>> saveDocumentType(
        const publisher::DocumentType &type,
        const Original<publisher::DocumentType> &original) override;
    QFuture<Result<void>> removeDocumentType(
        const QString &name, const Original<publisher::DocumentType> &original) override;
    QFuture<Result<std::vector<publisher::Connection>>> connections() override;
    QFuture<Result<void>> saveConnection(const publisher::Connection &connection,
                                         const Original<publisher::Connection> &original) override;
    QFuture<Result<void>> removeConnection(
        const QString &name, const Original<publisher::Connection> &original) override;
    QFuture<Result<std::vector<publisher::ConnectionStatus>>> status() override;
    QFuture<Result<std::vector<publisher::StoredDocument>>> storedDocuments(
        const QString &connection, qint64 after, int limit) override;
    QFuture<Result<QByteArray>> storedContent(const QString &connection, qint64 number) override;
    QFuture<Result<std::vector<publisher::AuditEntry>>> auditLog(
        const publisher::AuditQuery &query) override;
    QFuture<Result<QByteArray>> auditContent(qint64 entryId) override;
    QFuture<Result<publisher::Receipt>> resubmit(qint64 entryId) override;
    QFuture<Result<qint64>> resubmitAll(const QString &documentType) override;
    QFuture<Result<void>> deleteAudited(qint64 entryId) override;

private:
    std::vector<publisher::Connection> shownConnections() const;

    RequestRunner &m_runner;
    publisher::Publisher &m_publisher;
    PasswordVersions m_passwords;
};

} // namespace millrace
