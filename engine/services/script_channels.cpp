// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/script_channels.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/services/channel_deployer.h"
#include "engine/services/channel_repository.h"
#include "engine/services/status_reporter.h"

namespace millrace {

namespace {

ChannelDeployer::Task taskOf(ScriptChannels::Operation operation)
{
    switch (operation) {
    case ScriptChannels::Operation::Deploy: return ChannelDeployer::Task::Deploy;
    case ScriptChannels::Operation::Undeploy: return ChannelDeployer::Task::Undeploy;
    case ScriptChannels::Operation::Start:
    case ScriptChannels::Operation::Resume: return ChannelDeployer::Task::Start;
    case ScriptChannels::Operation::Stop: return ChannelDeployer::Task::Stop;
    case ScriptChannels::Operation::Pause: return ChannelDeployer::Task::Pause;
    case ScriptChannels::Operation::Halt: return ChannelDeployer::Task::Halt;
    }
    return ChannelDeployer::Task::Stop;
}

// Returns the state as OIE's DeployedState prints it, such as "Started".
QString deployedStateName(ChannelState state)
{
    if (state == ChannelState::Undeployed)
        return {};
    const QString name = channelStateName(state);
    return name.left(1) + name.mid(1).toLower();
}

} // namespace

std::vector<ScriptChannels::Info> WorkspaceScriptChannels::channels() const
{
    std::vector<Info> result;
    for (const ChannelSnapshot &shot : m_status.snapshots()) {
        const Counters &counters = shot.statistics.current;
        result.push_back({shot.id, shot.name, deployedStateName(shot.state), counters.received,
                          counters.filtered, counters.sent, counters.error, counters.queued});
    }
    return result;
}

Result<void> WorkspaceScriptChannels::operate(const ChannelId &channel, Operation operation)
{
    if (!m_repository.find(channel))
        return noSuchChannel(channel);
    const bool deploys = operation == Operation::Deploy
        || (taskOf(operation) == ChannelDeployer::Task::Start && !m_deployer.isDeployed(channel));
    if (deploys && m_repository.needsReview(channel)) {
        // Like any failed operation, this does not fail the script.
        Log::warning("engine", u"A script can't deploy an imported channel before a user has"_s,
                     {{"channelId", channel}});
        return {};
    }
    m_deployer.post(
        channel, taskOf(operation), ChannelDeployer::Scope::Alone, [](Result<void> done) {
            if (!done)
                Log::warning("engine",
                             u"A channel operation requested by a script failed: %1"_s.arg(
                                 done.error().message));
        });
    return {};
}

} // namespace millrace
