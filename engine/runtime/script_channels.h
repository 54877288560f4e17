// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_services.h"

namespace millrace {

class ChannelDeployer;
class DeploymentRegistry;
class MessageStore;
class StatusReporter;

/// Gives ChannelUtil in scripts access to the workspace's channels. Thread-safe.
class WorkspaceScriptChannels final : public ScriptChannels
{
public:
    /// The arguments must be valid whenever a script runs. The constructor does not use them.
    WorkspaceScriptChannels(const DeploymentRegistry &deployments, const StatusReporter &status,
                            ChannelDeployer &deployer, MessageStore &store)
        : m_deployments(deployments), m_status(status), m_deployer(deployer), m_store(store)
    {}

    std::vector<ChannelSnapshot> channels() const override;
    std::optional<QString> deployedName(const ChannelId &channel) const override;
    bool isInitialDeploy() const override;
    /// Also logs a failure, since scripts rarely read the outcome.
    std::future<Result<void>> operate(const ChannelId &channel, Operation operation,
                                      MetaDataId connector, OnFailure onFailure) override;
    Result<void> resetStatistics(const ClearStatisticsRequest &request) override;

private:
    const DeploymentRegistry &m_deployments;
    const StatusReporter &m_status;
    ChannelDeployer &m_deployer;
    MessageStore &m_store;
};

} // namespace millrace
