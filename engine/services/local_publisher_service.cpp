// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_publisher_service.h"

#include "engine/base/log.h"
#include "engine/publisher/publisher.h"
#include "engine/services/request_runner.h"

namespace millrace {

namespace {

const QString publisherSettingsKey = u"publisher settings"_s;

RequestRunner::Audit auditEntryAction(const QString &name, qint64 entryId)
{
    return {name, {{u"entry"_s, QString::number(entryId)}}};
}

} // namespace

QFuture<Result<publisher::Receipt>> LocalPublisherService::publish(
    const publisher::PublishRequest &request)
{
    // The event log is not encrypted, and a validation error can quote the document.
    const auto work = [this, request] {
        const Result<publisher::Receipt> receipt = m_publisher.publish(request,
                                                                       {m_runner.shutdownToken()});
        const Result<void> outcome = receipt
            ? Result<void>()
            : Error{receipt.error().code, u"The document was not published"_s};
        m_runner.record({u"Publish document"_s, {{u"type"_s, request.documentType}}}, outcome);
        return receipt;
    };
    return m_runner.run(work);
}

QFuture<Result<void>> LocalPublisherService::validate(const publisher::DocumentType &type,
                                                      const QByteArray &content)
{
    return m_runner.run([type, content]() -> Result<void> {
        const Result<publisher::DocumentValidator> validator = publisher::validatorFor(type);
        return validator ? (*validator)(content) : validator.error();
    });
}

QFuture<Result<std::vector<publisher::DocumentType>>> LocalPublisherService::documentTypes()
{
    return m_runner.run([this]() -> Result<std::vector<publisher::DocumentType>> {
        return m_publisher.documentTypes();
    });
}

QFuture<Result<void>> LocalPublisherService::saveDocumentType(
    const publisher::DocumentType &type, const Original<publisher::DocumentType> &original)
{
    return m_runner.change(
        publisherSettingsKey,
        {u"Save document type"_s, {{u"name"_s, type.name}, {u"connection"_s, type.connection}}},
        [this, type, original]() -> Result<void> {
            RETURN_IF_ERROR(original.check(findItemBy(m_publisher.documentTypes(),
                                                      &publisher::DocumentType::name, type.name)));
            return m_publisher.saveDocumentType(type);
        });
}

QFuture<Result<void>> LocalPublisherService::removeDocumentType(
    const QString &name, const Original<publisher::DocumentType> &original)
{
    return m_runner.change(
        publisherSettingsKey, {u"Remove document type"_s, {{u"name"_s, name}}},
        [this, name, original]() -> Result<void> {
            RETURN_IF_ERROR(original.check(
                findItemBy(m_publisher.documentTypes(), &publisher::DocumentType::name, name)));
            return m_publisher.removeDocumentType(name);
        });
}

QFuture<Result<std::vector<publisher::Connection>>> LocalPublisherService::connections()
{
    return m_runner.run(
        [this]() -> Result<std::vector<publisher::Connection>> { return shownConnections(); });
}

std::vector<publisher::Connection> LocalPublisherService::shownConnections() const
{
    std::vector<publisher::Connection> all = m_publisher.connections();
    for (publisher::Connection &connection : all)
        connection.passwordVersion = m_passwords.of(connection.name);
    return all;
}

QFuture<Result<void>> LocalPublisherService::saveConnection(
    const publisher::Connection &connection, const Original<publisher::Connection> &original)
{
    return m_runner.change(
        publisherSettingsKey,
        {u"Save publisher connection"_s,
         {{u"name"_s, connection.name}, {u"url"_s, Log::withoutPasswords(connection.url)}}},
        [this, connection, original]() -> Result<void> {
            const auto stored = findItemBy(shownConnections(), &publisher::Connection::name,
                                           connection.name);
            RETURN_IF_ERROR(original.check(stored));
            RETURN_IF_ERROR(m_publisher.saveConnection(connection));
            if (stored && connection.password)
                m_passwords.increment(connection.name);
            return {};
        });
}

QFuture<Result<void>> LocalPublisherService::removeConnection(
    const QString &name, const Original<publisher::Connection> &original)
{
    return m_runner.change(
        publisherSettingsKey, {u"Remove publisher connection"_s, {{u"name"_s, name}}},
        [this, name, original]() -> Result<void> {
            RETURN_IF_ERROR(
                original.check(findItemBy(shownConnections(), &publisher::Connection::name, name)));
            return m_publisher.removeConnection(name);
        });
}

QFuture<Result<std::vector<publisher::ConnectionStatus>>> LocalPublisherService::status()
{
    return m_runner.run([this] { return m_publisher.status(); });
}

QFuture<Result<std::vector<publisher::StoredDocument>>> LocalPublisherService::storedDocuments(
    const QString &connection, qint64 after, int limit)
{
    return m_runner.run(
        [=, this] { return m_publisher.storedDocuments(connection, after, limit); });
}

QFuture<Result<QByteArray>> LocalPublisherService::storedContent(const QString &connection,
                                                                 qint64 number)
{
    return m_runner.runAudited(
        {u"View outbound document"_s,
         {{u"connection"_s, connection}, {u"number"_s, QString::number(number)}}},
        [=, this] { return m_publisher.storedContent(connection, number); });
}

QFuture<Result<std::vector<publisher::AuditEntry>>> LocalPublisherService::auditLog(
    const publisher::AuditQuery &query)
{
    return m_runner.run([this, query] { return m_publisher.auditLog(query); });
}

QFuture<Result<QByteArray>> LocalPublisherService::auditContent(qint64 entryId)
{
    return m_runner.runAudited(auditEntryAction(u"View audited document"_s, entryId),
                               [this, entryId] { return m_publisher.auditContent(entryId); });
}

QFuture<Result<publisher::Receipt>> LocalPublisherService::resubmit(qint64 entryId)
{
    return m_runner.change(
        u"publisher audit log"_s, auditEntryAction(u"Resubmit document"_s, entryId),
        [this, entryId] { return m_publisher.resubmit(entryId, {m_runner.shutdownToken()}); });
}

QFuture<Result<qint64>> LocalPublisherService::resubmitAll(const QString &documentType)
{
    return m_runner.change(
        u"publisher audit log"_s, {u"Resubmit documents"_s, {{u"type"_s, documentType}}},
        [this, documentType] {
            return m_publisher.resubmitAll(documentType, {m_runner.shutdownToken()});
        });
}

QFuture<Result<void>> LocalPublisherService::deleteAudited(qint64 entryId)
{
    return m_runner.change(u"publisher audit log"_s,
                           auditEntryAction(u"Delete audited document"_s, entryId),
                           [this, entryId] { return m_publisher.deleteAudited(entryId); });
}

} // namespace millrace
