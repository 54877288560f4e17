// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel_tasks.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/channel_transitions.h"

#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <stop_token>
#include <vector>

namespace millrace {

class ConnectorRegistry;
class SharedMap;
class WorkspaceRepository;

/// Applies lifecycle actions to sets of channels in dependency order, running the global deploy and
/// undeploy scripts once per operation. Channels with the same port start in the order of their
/// PortClaim.
///
/// Methods return immediately. Operations run one at a time on a background thread and report the
/// channels that failed to `done`. A deployed channel whose saved version is invalid counts as
/// failed and keeps running. An operation stops waiting for a channel whose recovery is stuck on
/// one message. Thread-safe.
class ChannelOperations
{
public:
    /// The arguments must outlive this object.
    ChannelOperations(const ChannelRepository &repository, const WorkspaceRepository &workspace,
                      const ConnectorRegistry &connectors, ChannelDeployer &deployer,
                      DeploymentRegistry &deployments, DeploymentRecord &record,
                      ChannelTransitions &transitions, GlobalScripts &globalScripts,
                      SharedMap &globalMap)
        : m_repository(repository), m_workspace(workspace), m_connectors(connectors),
          m_deployer(deployer), m_deployments(deployments), m_record(record),
          m_transitions(transitions), m_globalScripts(globalScripts), m_globalMap(globalMap)
    {}
    /// Waits for all queued operations.
    ~ChannelOperations() { m_tasks.finish(); }

    using Failures = std::vector<ChannelFailure>;
    using Done = std::function<void(const Failures &)>; ///< Called on the background thread.

    /// Applies an action to exactly these channels. If a channel fails to deploy or start, its
    /// dependents are skipped. If it fails to stop or pause, its dependencies keep running.
    /// A disabled channel is reported instead of deployed, and holds back no other.
    /// Halt does not wait for earlier operations.
    void run(ChannelAction action, std::vector<ChannelId> ids, const QStringList &acceptedQueues,
             Done done);
    /// What to do with the deployments of the last run.
    enum class Previous { Restore, Forget };
    /// Implements DeploymentService::deployAtStartup().
    void deployAtStartup(std::vector<std::vector<ChannelId>> groups, Previous previous, Done done);
    /// Deploys all enabled channels.
    void deployAll(Done done);
    enum class GlobalMap { Keep, Clear };
    /// Undeploys all channels, optionally clears the global map, and deploys the enabled ones.
    void redeployAll(GlobalMap map, const QStringList &acceptedQueues, Done done);
    /// Undeploys all channels. Earlier operations skip the tiers that they have not started.
    void undeployAll(Done done);

private:
    using Task = ChannelDeployer::Task;
    using Kind = ChannelTransitions::Kind;
    using Clock = std::chrono::steady_clock;
    using Running = std::vector<std::pair<ChannelId, std::future<Result<void>>>>;
    using Versions = std::map<ChannelId, std::shared_ptr<const ChannelConfig>>;
    /// Maps a channel to those that have a better claim to one of its ports.
    using PortOwners = std::multimap<ChannelId, ChannelId>;

    void post(std::function<Failures(const std::stop_token &)> operation, Done done);
    Failures runAction(ChannelAction action, const std::vector<ChannelId> &ids,
                       const QStringList &acceptedQueues, const std::stop_token &stop);
    Failures deploy(std::vector<ChannelId> ids, const QStringList &acceptedQueues,
                    const std::stop_token &stop);
    Failures restore(const std::vector<ChannelId> &ids, const std::stop_token &stop);
    Failures takeDisabled(std::vector<ChannelId> &ids, Task task) const;
    Failures takeRefused(std::vector<ChannelId> &ids, std::vector<ChannelId> along,
                         const QStringList &acceptedQueues);
    Failures undeploy(const std::vector<ChannelId> &ids, const std::stop_token &stop);
    void halt(const std::vector<ChannelId> &ids, const Done &done);
    Failures drainAndRun(Task task, const std::vector<ChannelId> &ids, const std::stop_token &stop);
    Failures bringUp(const std::vector<ChannelId> &ids, const std::stop_token &stop,
                     const std::function<Failures()> &steps);
    bool isRecoveryStuck(const ChannelId &id, Clock::time_point notBefore = {}) const;
    void reportStuckRecovery(const ChannelId &id);
    bool waitForStart(const ChannelId &id, std::future<Result<void>> &outcome);
    PortOwners findPortOwners(const std::vector<ChannelId> &ids, const Versions &versions) const;
    std::optional<ChannelId> findStartingOwner(const ChannelId &id, const PortOwners &owners) const;
    std::map<ChannelId, QString> findPortRivals(const std::vector<ChannelId> &ids,
                                                const Versions &versions) const;
    Versions versionsFor(Task task) const;
    Failures runTiers(Task task, const std::vector<ChannelId> &ids, const std::stop_token &stop,
                      const QStringList &acceptedQueues = {});

    const ChannelRepository &m_repository;
    const WorkspaceRepository &m_workspace;
    const ConnectorRegistry &m_connectors;
    ChannelDeployer &m_deployer;
    DeploymentRegistry &m_deployments;
    DeploymentRecord &m_record;
    ChannelTransitions &m_transitions;
    GlobalScripts &m_globalScripts;
    SharedMap &m_globalMap;
    // Used only by the background thread.
    Running m_deferred; ///< Starts whose recovery is waiting for another channel.
    ChannelTransitions::Guard m_abandoned; ///< Lasts from a canceled start to the end of shutdown.
    std::mutex m_mutex;
    std::stop_source m_superseded; ///< Cancels earlier operations. Guarded by m_mutex.
    ChannelTasks m_tasks; ///< Declared last because its thread uses the other members.
};

} // namespace millrace
