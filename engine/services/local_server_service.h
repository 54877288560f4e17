// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/server_service.h"
#include "engine/oie_server/oie_client.h"
#include "engine/oie_server/server_records.h"
#include "engine/oie_server/workbench.h"

namespace millrace {

class RequestRunner;

/// Implements ServerService in the engine's process.
class LocalServerService final : public ServerService
{
public:
    /// The arguments, and what `workbench` refers to, must outlive this object.
    LocalServerService(RequestRunner &runner, ConfigurationStore &settings,
                       oie::Workbench workbench);
    /// Logs out of the servers, waiting a few seconds for each at most.
    ~LocalServerService() override;

    QFuture<Result<std::vector<ServerProfile>>> servers() override;
    QFuture<Result<void>> addServer(const ServerProfile &profile) override;
    QFuture<Result<void>> changeServer(const ServerProfile &profile) override;
    QFuture<Result<void>> removeServer(const QString &name) override;
    QFuture<Result<ServerCertificate>> readCertificate(const QString &url) override;
    QFuture<Result<ServerOverview>> overview(const QString &name) override;
    QFuture<Result<PullOutcome>> pull(const PullRequest &request) override;
    QFuture<Result<std::vector<ServerFailure>>> pulledFailures(const QString &name,
                                                               const ChannelId &id) override;
    QFuture<Result<std::vector<ServerFailure>>> failures(const QString &name,
                                                         const ChannelId &id) override;
    QFuture<Result<Proof>> prove(const ProofRequest &request) override;
    QFuture<Result<PushReview>> reviewPush(const QString &name, const ChannelId &id) override;
    QFuture<Result<QString>> push(const QString &name, const ChannelId &id,
                                  const QString &token) override;
    QFuture<Result<QStringList>> reviewDeployment(const QString &name,
                                                  const ChannelId &id) override;
    QFuture<Result<QString>> deploy(const QString &name, const ChannelId &id,
                                    const QStringList &acceptedWarnings) override;
    QFuture<Result<QStringList>> reviewFinish(const QString &name, const ChannelId &id) override;
    QFuture<Result<QString>> finishPush(const QString &name, const ChannelId &id,
                                        const QStringList &acceptedWarnings) override;
    QFuture<Result<QStringList>> reviewRollback(const QString &name, const ChannelId &id) override;
    QFuture<Result<QString>> rollBack(const QString &name, const ChannelId &id,
                                      const QStringList &acceptedWarnings) override;
    QFuture<Result<std::vector<ServerReprocessing>>> reprocess(
        const QString &name, const ChannelId &id, const std::vector<MessageId> &messages) override;

private:
    Result<oie::Client> connect(const QString &name, Cancellation cancellation);
    void logOut(const QString &name);
    /// Runs `work` after the earlier changes of this server, and records `event`.
    template<typename Work>
    auto changeChannel(const QString &event, const QString &name, const ChannelId &id, Work work,
                       const QString &messageIds = {});

    RequestRunner &m_runner;
    oie::ServerRecords m_records;
    const oie::Workbench m_workbench;
    std::mutex m_mutex;
    std::map<QString, std::shared_ptr<oie::Session>> m_sessions; ///< Guarded by m_mutex.
};

} // namespace millrace
