// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/deployment_service.h"

#include <atomic>
#include <functional>
#include <mutex>

namespace millrace {

class ChannelCompiler;
class ChannelDeployer;
class ChannelOperations;
class ChannelRepository;
class DeploymentChecks;
class LocalFolderService;
class PendingChanges;
class RequestRunner;
class RestoredChannels;
class RestoreHold;
class StatusReporter;
class WorkspaceRepository;

/// Implements DeploymentService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalDeploymentService final : public DeploymentService
{
public:
    /// The arguments must outlive this object. `onReleased` starts the engine's background work.
    LocalDeploymentService(ChannelDeployer &deployer, ChannelOperations &operations,
                           const WorkspaceRepository &workspace, const ChannelCompiler &compiler,
                           const PendingChanges &changes, const DeploymentChecks &checks,
                           LocalFolderService &folder, RequestRunner &runner,
                           const ChannelRepository &repository, const StatusReporter &status,
                           RestoreHold &hold, RestoredChannels &restored,
                           std::function<void()> onReleased);

    QFuture<Result<DeploymentReview>> review(const std::vector<ChannelId> &ids) override;
    QFuture<Result<DeploymentReview>> reviewSaved(const std::vector<ChannelId> &ids) override;
    QFuture<Result<std::vector<ChannelSnapshot>>> relatedChannels(
        ChannelAction action, const std::vector<ChannelId> &ids) override;
    QFuture<Result<void>> apply(ChannelAction action, const ChannelId &id,
                                const QStringList &acceptedQueues) override;
    QFuture<std::vector<ChannelFailure>> applyToSet(ChannelAction action,
                                                    const std::vector<ChannelId> &ids,
                                                    const QStringList &acceptedQueues) override;
    QFuture<Result<void>> startConnector(const ChannelId &id, MetaDataId connector) override;
    QFuture<Result<void>> stopConnector(const ChannelId &id, MetaDataId connector) override;
    QFuture<Result<void>> retryQueue(const ChannelId &id, MetaDataId destination) override;
    QFuture<Result<void>> continueQueue(const ChannelId &id, MetaDataId destination) override;
    QFuture<std::vector<ChannelFailure>> deployAtStartup(
        const std::vector<std::vector<ChannelId>> &groups) override;
    QFuture<std::vector<ChannelFailure>> deployAll() override;
    QFuture<std::vector<ChannelFailure>> redeployAll(const QStringList &acceptedQueues) override;
    QFuture<Result<void>> undeployAll() override;
    void interruptAll() override;
    QFuture<Result<bool>> isHeld() override;
    QFuture<Result<std::vector<ChannelFailure>>> release() override;

    /// Makes deployAtStartup() ignore the setting deployAtStart. Call it before that.
    void alwaysRestore() { m_alwaysRestores = true; }

private:
    DeploymentReview reviewWith(const QStringList &fileDifferences,
                                const std::vector<ChannelId> &ids) const;

    ChannelDeployer &m_deployer;
    ChannelOperations &m_operations;
    const WorkspaceRepository &m_workspace;
    const ChannelCompiler &m_compiler;
    const PendingChanges &m_changes;
    const DeploymentChecks &m_checks;
    LocalFolderService &m_folder;
    RequestRunner &m_runner;
    const ChannelRepository &m_repository;
    const StatusReporter &m_status;
    RestoreHold &m_hold;
    RestoredChannels &m_restored;
    const std::function<void()> m_onReleased;
    std::atomic<bool> m_alwaysRestores = false;
    std::mutex m_releaseMutex; ///< Held during a release, except for its deployments.
    /// The argument of a deployAtStartup() that waits for the release. Guarded by m_releaseMutex.
    std::optional<std::vector<std::vector<ChannelId>>> m_postponed;
};

} // namespace millrace
