// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_deployment_service.h"

#include "engine/base/shared_promise.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/channel_operations.h"
#include "engine/runtime/deployment_checks.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/runtime/pending_changes.h"
#include "engine/runtime/restored_channels.h"
#include "engine/services/local_folder_service.h"
#include "engine/services/request_runner.h"
#include "engine/store/backup/restore_hold.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/workspace_repository.h"

namespace millrace {

namespace {

QFuture<Result<void>> postTask(ChannelDeployer &deployer, const ChannelId &id,
                               ChannelDeployer::Task task, MetaDataId connector,
                               const DeploymentRequest &request = {})
{
    const SharedPromise<Result<void>> promise;
    deployer.post(id, task, ChannelDeployer::Scope::Alone, promise, connector, request);
    return promise.future();
}

QFuture<std::vector<ChannelFailure>> refuseAll(const std::vector<ChannelId> &ids,
                                               const Error &error)
{
    std::vector<ChannelFailure> failures;
    for (const ChannelId &id : ids)
        failures.push_back({id, error});
    return readyFuture(std::move(failures));
}

} // namespace

LocalDeploymentService::LocalDeploymentService(
    ChannelDeployer &deployer, ChannelOperations &operations, const WorkspaceRepository &workspace,
    const ChannelCompiler &compiler, const PendingChanges &changes, const DeploymentChecks &checks,
    LocalFolderService &folder, RequestRunner &runner, const ChannelRepository &repository,
    const StatusReporter &status, RestoreHold &hold, RestoredChannels &restored,
    std::function<void()> onReleased)
    : m_deployer(deployer), m_operations(operations), m_workspace(workspace), m_compiler(compiler),
      m_changes(changes), m_checks(checks), m_folder(folder), m_runner(runner),
      m_repository(repository), m_status(status), m_hold(hold), m_restored(restored),
      m_onReleased(std::move(onReleased))
{}

QFuture<Result<DeploymentReview>> LocalDeploymentService::review(const std::vector<ChannelId> &ids)
{
    return m_runner.run([this, ids]() -> Result<DeploymentReview> {
        return reviewWith(m_folder.readDifferences(ids), ids);
    });
}

QFuture<Result<DeploymentReview>> LocalDeploymentService::reviewSaved(
    const std::vector<ChannelId> &ids)
{
    return m_runner.run([this, ids]() -> Result<DeploymentReview> { return reviewWith({}, ids); });
}

DeploymentReview LocalDeploymentService::reviewWith(const QStringList &fileDifferences,
                                                    const std::vector<ChannelId> &ids) const
{
    std::vector<ChannelId> enabled = ids;
    std::erase_if(enabled, [this](const ChannelId &id) {
        return m_deployer.wouldDeployDisabled(id, ChannelDeployer::Task::Deploy);
    });
    if (enabled.empty() && !ids.empty()) // An empty list would stand for all channels.
        return {fileDifferences, {}, {}};

    DeploymentReview review{fileDifferences, m_compiler.review(enabled), m_changes.find(enabled),
                            m_changes.lostRoutes(enabled), m_changes.withoutDestination(enabled)};
    m_checks.reviewQueues(enabled, review);
    return review;
}

QFuture<Result<std::vector<ChannelSnapshot>>> LocalDeploymentService::relatedChannels(
    ChannelAction action, const std::vector<ChannelId> &ids)
{
    return m_runner.run([this, action, ids]() -> Result<std::vector<ChannelSnapshot>> {
        if (m_hold.isHeld()) // The action will be refused.
            return std::vector<ChannelSnapshot>();
        return m_repository.dependencies().leftBehind(action, ids, m_status.snapshots());
    });
}

QFuture<Result<void>> LocalDeploymentService::apply(ChannelAction action, const ChannelId &id,
                                                    const QStringList &acceptedQueues)
{
    if (const Result<void> allowed = m_hold.check(); !allowed)
        return readyFuture(allowed);
    return postTask(m_deployer, id, ChannelDeployer::taskFor(action), sourceMetaDataId,
                    {.acceptedQueues = acceptedQueues});
}

QFuture<std::vector<ChannelFailure>> LocalDeploymentService::applyToSet(
    ChannelAction action, const std::vector<ChannelId> &ids, const QStringList &acceptedQueues)
{
    if (const Result<void> allowed = m_hold.check(); !allowed)
        return refuseAll(ids, allowed.error());
    const SharedPromise<std::vector<ChannelFailure>> promise;
    m_operations.run(action, ids, acceptedQueues, promise);
    return promise.future();
}

QFuture<Result<void>> LocalDeploymentService::startConnector(const ChannelId &id,
                                                             MetaDataId connector)
{
    return postTask(m_deployer, id, ChannelDeployer::Task::StartConnector, connector);
}

QFuture<Result<void>> LocalDeploymentService::stopConnector(const ChannelId &id,
                                                            MetaDataId connector)
{
    return postTask(m_deployer, id, ChannelDeployer::Task::StopConnector, connector);
}

QFuture<Result<void>> LocalDeploymentService::retryQueue(const ChannelId &id,
                                                         MetaDataId destination)
{
    return m_runner.runAudited(
        {u"Retry queue"_s, {{u"channelId"_s, id}, {u"connector"_s, QString::number(destination)}}},
        [this, id, destination] { return m_deployer.retryQueue(id, destination); });
}

QFuture<Result<void>> LocalDeploymentService::continueQueue(const ChannelId &id,
                                                            MetaDataId destination)
{
    return m_runner.runAudited(
        {u"Continue queue"_s,
         {{u"channelId"_s, id}, {u"connector"_s, QString::number(destination)}}},
        [this, id, destination] { return m_deployer.continueQueue(id, destination); });
}

QFuture<std::vector<ChannelFailure>> LocalDeploymentService::deployAtStartup(
    const std::vector<std::vector<ChannelId>> &groups)
{
    if (const std::lock_guard lock(m_releaseMutex); m_hold.isHeld()) {
        m_postponed = groups;
        return readyFuture(std::vector<ChannelFailure>());
    }

    const SharedPromise<std::vector<ChannelFailure>> promise;
    using enum ChannelOperations::Previous;
    const bool restores = m_alwaysRestores || m_workspace.settings().deployAtStart;
    m_operations.deployAtStartup(groups, restores ? Restore : Forget, promise);
    return promise.future();
}

QFuture<std::vector<ChannelFailure>> LocalDeploymentService::deployAll()
{
    if (const Result<void> allowed = m_hold.check(); !allowed)
        return refuseAll(m_repository.enabledIds(), allowed.error());
    const SharedPromise<std::vector<ChannelFailure>> promise;
    m_operations.deployAll(promise);
    return promise.future();
}

QFuture<std::vector<ChannelFailure>> LocalDeploymentService::redeployAll(
    const QStringList &acceptedQueues)
{
    if (const Result<void> allowed = m_hold.check(); !allowed)
        return refuseAll(m_repository.enabledIds(), allowed.error());
    using enum ChannelOperations::GlobalMap;
    const SharedPromise<std::vector<ChannelFailure>> promise;
    m_operations.redeployAll(m_workspace.settings().clearGlobalMapAtRedeploy ? Clear : Keep,
                             acceptedQueues, promise);
    return promise.future();
}

QFuture<Result<void>> LocalDeploymentService::undeployAll()
{
    const SharedPromise<Result<void>> promise;
    m_operations.undeployAll([promise](const std::vector<ChannelFailure> &failures) {
        promise(failures.empty() ? Result<void>() : failures.front().error);
    });
    return promise.future();
}

void LocalDeploymentService::interruptAll()
{
    m_deployer.interruptAll();
}

QFuture<Result<bool>> LocalDeploymentService::isHeld()
{
    return readyFuture(Result<bool>(m_hold.isHeld()));
}

QFuture<Result<std::vector<ChannelFailure>>> LocalDeploymentService::release()
{
    using Failures = std::vector<ChannelFailure>;
    if (!m_hold.isHeld())
        return readyFuture(Result<Failures>(Failures()));

    return m_runner.runAudited({u"Release restored workspace"_s}, [this]() -> Result<Failures> {
        std::unique_lock lock(m_releaseMutex);
        if (!m_hold.isHeld())
            return Failures();
        ASSIGN_OR_RETURN(Failures failures, m_restored.undeployEdited());
        RETURN_IF_ERROR(m_hold.release());
        (void)m_restored.forget(); // The next start tries again.
        m_onReleased();
        const auto groups = std::exchange(m_postponed, std::nullopt);
        lock.unlock();
        if (!groups)
            return failures;

        // The saved versions of these have been asked for.
        for (const std::vector<ChannelId> &group : *groups) {
            std::erase_if(failures, [&group](const ChannelFailure &edited) {
                return std::ranges::count(group, edited.id) > 0;
            });
        }
        std::ranges::move(deployAtStartup(*groups).result(), std::back_inserter(failures));
        return failures;
    });
}

} // namespace millrace
