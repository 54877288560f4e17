// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/script_channels.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/channel.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/monitoring/status_reporter.h"
#include "engine/store/message_store.h"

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
    case ScriptChannels::Operation::StartConnector: return ChannelDeployer::Task::StartConnector;
    case ScriptChannels::Operation::StopConnector: return ChannelDeployer::Task::StopConnector;
    }
    return ChannelDeployer::Task::Stop;
}

} // namespace

std::vector<ChannelSnapshot> WorkspaceScriptChannels::channels() const
{
    return m_status.snapshots();
}

std::optional<QString> WorkspaceScriptChannels::deployedName(const ChannelId &channel) const
{
    const auto deployed = m_deployments.channel(channel);
    return deployed ? std::optional(deployed->config().name) : std::nullopt;
}

bool WorkspaceScriptChannels::isInitialDeploy() const
{
    return m_deployer.isInitialDeploy();
}

std::future<Result<void>> WorkspaceScriptChannels::operate(const ChannelId &channel,
                                                           Operation operation,
                                                           MetaDataId connector,
                                                           OnFailure onFailure)
{
    const auto promise = std::make_shared<std::promise<Result<void>>>();
    std::future<Result<void>> outcome = promise->get_future();
    const auto done = [promise, onFailure](const Result<void> &result) {
        if (!result) {
            Log::warning("engine",
                         u"A channel operation requested by a script failed: %1"_s.arg(
                             result.error().message));
            onFailure(result.error());
        }
        promise->set_value(result);
    };
    // As in OIE, a disabled channel must not end a script that deploys all channels in a loop.
    m_deployer.post(channel, taskOf(operation), ChannelDeployer::Scope::Alone, done, connector,
                    {.requester = DeploymentRequest::Requester::Script, .onSkipped = onFailure});
    return outcome;
}

Result<void> WorkspaceScriptChannels::resetStatistics(const ClearStatisticsRequest &request)
{
    return m_store.clearStatistics(request);
}

} // namespace millrace
