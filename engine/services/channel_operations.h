// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel_tasks.h"
#include "engine/model/channel_state.h"
#include "engine/services/channel_deployer.h"

#include <functional>
#include <mutex>
#include <stop_token>
#include <vector>

namespace millrace {

class SharedMap;

/// Applies lifecycle actions to sets of channels in dependency order, running the global deploy and
/// undeploy scripts once per operation.
///
/// Methods return immediately. Operations run one at a time on a background thread and report the
/// channels that failed to `done`. A deployed channel whose saved version is invalid counts as
/// failed and keeps running. Thread-safe.
class ChannelOperations
{
public:
    /// The arguments must outlive this object.
    ChannelOperations(const ChannelRepository &repository, ChannelDeployer &deployer,
                      GlobalScripts &globalScripts, SharedMap &globalMap)
        : m_repository(repository), m_deployer(deployer), m_globalScripts(globalScripts),
          m_globalMap(globalMap)
    {}
    /// Waits for all queued operations.
    ~ChannelOperations() { m_tasks.finish(); }

    using Failures = std::vector<ChannelFailure>;
    using Done = std::function<void(const Failures &)>; ///< Called on the background thread.

    /// Applies an action to exactly these channels. If a channel fails to deploy or start, its
    /// dependents are skipped. If it fails to stop or pause, its dependencies keep running.
    void run(ChannelAction action, std::vector<ChannelId> ids, Done done);
    /// Deploys all enabled channels.
    void deployAll(Done done);
    enum class GlobalMap { Keep, Clear };
    /// Undeploys all channels, optionally clears the global map, and deploys the enabled ones.
    void redeployAll(GlobalMap map, Done done);
    /// Undeploys all channels. Earlier operations skip the tiers that they have not started.
    void undeployAll(Done done);

private:
    using Task = ChannelDeployer::Task;
    void post(std::function<Failures(const std::stop_token &)> operation, Done done);
    Failures runAction(ChannelAction action, const std::vector<ChannelId> &ids,
                       const std::stop_token &stop);
    Failures deploy(std::vector<ChannelId> ids, const std::stop_token &stop);
    Failures takeRefused(std::vector<ChannelId> &ids, std::vector<ChannelId> along);
    Failures undeploy(const std::vector<ChannelId> &ids, const std::stop_token &stop);
    Failures runTiers(Task task, const std::vector<ChannelId> &ids, const std::stop_token &stop);

    const ChannelRepository &m_repository;
    ChannelDeployer &m_deployer;
    GlobalScripts &m_globalScripts;
    SharedMap &m_globalMap;
    std::mutex m_mutex;
    std::stop_source m_superseded; ///< Cancels earlier operations. Guarded by m_mutex.
    ChannelTasks m_tasks; ///< Declared last because its thread uses the other members.
};

} // namespace millrace
