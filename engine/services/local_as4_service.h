// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/as4_service.h"
#include "engine/services/password_versions.h"

namespace millrace {

class RequestRunner;
class ReservedFiles;
class WorkspaceAs4;

/// Implements As4Service for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalAs4Service final : public As4Service
{
public:
    /// The arguments must outlive this object.
    LocalAs4Service(RequestRunner &runner, WorkspaceAs4 &handler, const ReservedFiles &files)
        : m_runner(runner), m_as4(handler), m_reservedFiles(files)
    {}

    QFuture<Result<as4::Configuration>> configuration() override;
    QFuture<Result<void>> save(const std::vector<as4::Policy> &policies,
                               const std::vector<as4::Profile> &profiles,
                               const Original<as4::Configuration> &original) override;
    QFuture<Result<void>> saveSettings(const as4::Settings &settings,
                                       const Original<as4::Settings> &original) override;
    QFuture<Result<void>> removePolicy(const QString &name,
                                       const Original<as4::Configuration> &original) override;
    QFuture<Result<void>> removeProfile(const QString &name,
                                        const Original<as4::Configuration> &original) override;
    QFuture<Result<std::vector<as4::Transfer>>> transfers(const as4::TransferQuery &query) override;
    QFuture<Result<as4::TransferDetail>> transfer(as4::TransferId id) override;
    QFuture<Result<QByteArray>> envelope(as4::TransferId id, qint64 eventId) override;
    QFuture<Result<void>> exportSourceMessage(as4::TransferId id, const QString &path) override;
    QFuture<Result<as4::TransferId>> sendTest(const QString &profile) override;
    QFuture<Result<void>> resubmit(as4::TransferId id, as4::Resubmission how) override;
    QFuture<Result<qint64>> resubmitFailed(const QString &profile) override;
    QFuture<Result<void>> cancel(as4::TransferId id) override;
    QFuture<Result<void>> remove(as4::TransferId id) override;
    QFuture<Result<qint64>> retryNow() override;

private:
    as4::Configuration shownConfiguration() const;

    RequestRunner &m_runner;
    WorkspaceAs4 &m_as4;
    const ReservedFiles &m_reservedFiles;
    PasswordVersions m_passwords;
};

} // namespace millrace
