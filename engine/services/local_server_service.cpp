// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_server_service.h"

#include "engine/oie_server/proof.h"
#include "engine/oie_server/pull.h"
#include "engine/oie_server/push.h"
#include "engine/oie_server/push_review.h"
#include "engine/oie_server/reprocess.h"
#include "engine/runtime/jobs/message_audit.h"
#include "engine/services/local_preview_service.h"
#include "engine/services/request_runner.h"

#include <QUrl>

namespace millrace {
namespace {

RequestRunner::Audit serverAudit(const QString &event, const QString &server,
                                 const ChannelId &channel = {})
{
    RequestRunner::Audit audit{event, {{u"server"_s, server}}};
    if (!channel.isEmpty())
        audit.attributes.insert(u"channelId"_s, channel);
    return audit;
}

RequestRunner::Audit profileAudit(const QString &event, const ServerProfile &profile)
{
    RequestRunner::Audit audit = serverAudit(event, profile.name);
    audit.attributes.insert(u"url"_s,
                            QUrl(profile.url).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery));
    audit.attributes.insert(u"access"_s,
                            profile.access == ServerProfile::Access::ReadOnly ? u"read-only"_s
                                                                              : u"read-write"_s);
    return audit;
}

// Cancellation shows only when progress is reported, so a request that waits repeats the last one.
struct PolledJob
{
    explicit PolledJob(const JobControl &job) : control(job)
    {
        control.report = [this, report = job.report](qint64 done, qint64 total) {
            last = {done, total};
            report(done, total);
        };
    }
    Cancellation cancellation()
    {
        return {control.stop, [this] { return !control.checkpoint(last.first, last.second); }};
    }

    JobControl control;
    std::pair<qint64, qint64> last = {};
};

} // namespace

LocalServerService::LocalServerService(RequestRunner &runner, ConfigurationStore &settings,
                                       oie::Workbench workbench)
    : m_runner(runner), m_records(settings), m_workbench(std::move(workbench))
{}

LocalServerService::~LocalServerService()
{
    while (!m_sessions.empty())
        logOut(QString(m_sessions.begin()->first));
}

Result<oie::Client> LocalServerService::connect(const QString &name, Cancellation cancellation)
{
    const std::lock_guard lock(m_mutex);
    std::shared_ptr<oie::Session> &session = m_sessions[name];
    if (!session)
        session = std::make_shared<oie::Session>();
    return oie::Client::open(m_records, name, session, std::move(cancellation));
}

void LocalServerService::logOut(const QString &name)
{
    Result<oie::Client> client = connect(name, {});
    if (client)
        client->logOut();
    const std::lock_guard lock(m_mutex);
    m_sessions.erase(name);
}

QFuture<Result<std::vector<ServerProfile>>> LocalServerService::servers()
{
    return m_runner.run([this] { return m_records.list(); });
}

QFuture<Result<void>> LocalServerService::addServer(const ServerProfile &profile)
{
    return m_runner.change(u"servers"_s, profileAudit(u"Add server"_s, profile),
                           [this, profile] { return m_records.add(profile); });
}

QFuture<Result<void>> LocalServerService::changeServer(const ServerProfile &profile)
{
    return m_runner.change(u"servers"_s, profileAudit(u"Change server"_s, profile),
                           [this, profile] {
                               if (!profile.password.isEmpty())
                                   logOut(profile.name);
                               return m_records.change(profile);
                           });
}

QFuture<Result<void>> LocalServerService::removeServer(const QString &name)
{
    return m_runner.change(u"servers"_s, serverAudit(u"Remove server"_s, name), [this, name] {
        logOut(name);
        return m_records.remove(name);
    });
}

QFuture<Result<ServerCertificate>> LocalServerService::readCertificate(const QString &url)
{
    return m_runner.run([url] { return oie::readServerCertificate(url); });
}

QFuture<Result<ServerOverview>> LocalServerService::overview(const QString &name)
{
    return m_runner.runCancelable(std::nullopt,
                                  [this, name](std::stop_token stop) -> Result<ServerOverview> {
                                      ASSIGN_OR_RETURN(oie::Client client, connect(name, {stop}));
                                      return oie::readOverview(client, m_records, m_workbench);
                                  });
}

QFuture<Result<PullOutcome>> LocalServerService::pull(const PullRequest &request)
{
    return m_runner.job(u"Server Pull Thread"_s, serverAudit(u"Pull from server"_s, request.server),
                        [this, request](const JobControl &control) -> Result<PullOutcome> {
                            PolledJob job(control);
                            ASSIGN_OR_RETURN(oie::Client client,
                                             connect(request.server, job.cancellation()));
                            return oie::pull(request, client, m_records, m_workbench, job.control);
                        });
}

QFuture<Result<std::vector<ServerFailure>>> LocalServerService::pulledFailures(const QString &name,
                                                                               const ChannelId &id)
{
    return m_runner.run([this, name, id]() -> Result<std::vector<ServerFailure>> {
        ASSIGN_OR_RETURN(const oie::ServerRecord record, m_records.read(name));
        return oie::pulledFailures(record, id, m_workbench);
    });
}

QFuture<Result<std::vector<ServerFailure>>> LocalServerService::failures(const QString &name,
                                                                         const ChannelId &id)
{
    return m_runner.runCancelable(
        serverAudit(u"List failures on server"_s, name, id),
        [this, name, id](std::stop_token stop) -> Result<std::vector<ServerFailure>> {
            ASSIGN_OR_RETURN(oie::Client client, connect(name, {stop}));
            ASSIGN_OR_RETURN(const oie::ServerRecord record, m_records.read(name));
            return oie::readFailures(client, record, id, m_workbench);
        });
}

QFuture<Result<Proof>> LocalServerService::prove(const ProofRequest &request)
{
    auditSideEffects(m_runner,
                     {.channel = {}, .allowed = request.allowed, .recorded = request.recorded});
    RequestRunner::Audit audit = serverAudit(u"Prove against server"_s, request.server);
    if (request.patientData == ProofRequest::PatientData::Include)
        audit.attributes.insert(u"patientData"_s, u"included"_s);
    return m_runner.job(u"Server Proof Thread"_s, audit,
                        [this, request](const JobControl &control) -> Result<Proof> {
                            ASSIGN_OR_RETURN(const oie::ServerRecord record,
                                             m_records.read(request.server));
                            return oie::prove(request, record, m_workbench, control);
                        });
}

QFuture<Result<PushReview>> LocalServerService::reviewPush(const QString &name, const ChannelId &id)
{
    return m_runner.job(u"Server Review Thread"_s,
                        serverAudit(u"Review push to server"_s, name, id),
                        [this, name, id](const JobControl &control) -> Result<PushReview> {
                            PolledJob job(control);
                            ASSIGN_OR_RETURN(oie::Client client, connect(name, job.cancellation()));
                            ASSIGN_OR_RETURN(const oie::ServerRecord record, m_records.read(name));
                            return oie::reviewPush(client, record, id, m_workbench, job.control);
                        });
}

template<typename Work>
auto LocalServerService::changeChannel(const QString &event, const QString &name,
                                       const ChannelId &id, Work work, const QString &messageIds)
{
    RequestRunner::Audit audit = serverAudit(event, name, id);
    if (!messageIds.isEmpty())
        audit.attributes.insert(u"messageIds"_s, messageIds);
    return m_runner.change(u"server "_s + name, audit,
                           [this, name, work]() -> std::invoke_result_t<Work, oie::Client &> {
                               ASSIGN_OR_RETURN(oie::Client client,
                                                connect(name, {m_runner.shutdownToken()}));
                               return work(client);
                           });
}

QFuture<Result<QString>> LocalServerService::push(const QString &name, const ChannelId &id,
                                                  const QString &token)
{
    return changeChannel(
        u"Push to server"_s, name, id, [this, id, token](oie::Client &client) -> Result<QString> {
            ASSIGN_OR_RETURN(const oie::ServerRecord record, m_records.read(client.name()));
            ASSIGN_OR_RETURN(const oie::PushPlan plan,
                             oie::readPushPlan(client, record, id, m_workbench));
            if (plan.review.token != token)
                return Error{
                    ErrorCode::Conflict,
                    u"Nothing was pushed, because the channel has changed here or on the server since the review"_s};
            return oie::Push(client, m_records, id).begin(plan);
        });
}

QFuture<Result<QStringList>> LocalServerService::reviewDeployment(const QString &name,
                                                                  const ChannelId &id)
{
    return m_runner.run([this, name, id]() -> Result<QStringList> {
        ASSIGN_OR_RETURN(oie::Client client, connect(name, {m_runner.shutdownToken()}));
        return oie::Push(client, m_records, id).reviewDeployment();
    });
}

QFuture<Result<QString>> LocalServerService::deploy(const QString &name, const ChannelId &id,
                                                    const QStringList &acceptedWarnings)
{
    return changeChannel(u"Deploy on server"_s, name, id,
                         [this, id, acceptedWarnings](oie::Client &client) {
                             return oie::Push(client, m_records, id).deploy(acceptedWarnings);
                         });
}

QFuture<Result<QStringList>> LocalServerService::reviewFinish(const QString &name,
                                                              const ChannelId &id)
{
    return m_runner.run([this, name, id]() -> Result<QStringList> {
        ASSIGN_OR_RETURN(oie::Client client, connect(name, {m_runner.shutdownToken()}));
        return oie::Push(client, m_records, id).reviewFinish();
    });
}

QFuture<Result<QString>> LocalServerService::finishPush(const QString &name, const ChannelId &id,
                                                        const QStringList &acceptedWarnings)
{
    return changeChannel(u"Finish push to server"_s, name, id,
                         [this, id, acceptedWarnings](oie::Client &client) {
                             return oie::Push(client, m_records, id).finish(acceptedWarnings);
                         });
}

QFuture<Result<QStringList>> LocalServerService::reviewRollback(const QString &name,
                                                                const ChannelId &id)
{
    return m_runner.run([this, name, id]() -> Result<QStringList> {
        ASSIGN_OR_RETURN(oie::Client client, connect(name, {m_runner.shutdownToken()}));
        return oie::Push(client, m_records, id).reviewRollback();
    });
}

QFuture<Result<QString>> LocalServerService::rollBack(const QString &name, const ChannelId &id,
                                                      const QStringList &acceptedWarnings)
{
    return changeChannel(u"Roll back on server"_s, name, id,
                         [this, id, acceptedWarnings](oie::Client &client) {
                             return oie::Push(client, m_records, id).rollBack(acceptedWarnings);
                         });
}

QFuture<Result<std::vector<ServerReprocessing>>> LocalServerService::reprocess(
    const QString &name, const ChannelId &id, const std::vector<MessageId> &messages)
{
    const std::set<MessageId> distinct(messages.begin(), messages.end());
    const std::vector<MessageId> ids(distinct.begin(), distinct.end());
    // The event log is to show a failure if any message fails, but the caller needs all results.
    using Results = std::vector<ServerReprocessing>;
    const auto results = std::make_shared<Results>();
    const auto work = [this, id, ids, results](oie::Client &client) -> Result<void> {
        ASSIGN_OR_RETURN(*results, oie::reprocessOnServer(client, m_records, id, ids));
        std::vector<MessageId> failed;
        for (const ServerReprocessing &result : *results) {
            if (result.outcome == ServerReprocessing::Outcome::Failed)
                failed.push_back(result.id);
        }
        if (failed.empty())
            return {};
        return Error{ErrorCode::Invalid,
                     u"These messages have failed, or their result is unknown: %1"_s.arg(
                         messageIdRanges(failed))};
    };

    const QFuture<Result<void>> audited = changeChannel(u"Reprocess on server"_s, name, id, work,
                                                        messageIdRanges(ids));
    return m_runner.run([audited, results]() -> Result<Results> {
        const Result<void> outcome = audited.result();
        if (!outcome && results->empty())
            return outcome.error();
        return *results;
    });
}

} // namespace millrace
