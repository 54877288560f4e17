// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_services.h"

namespace millrace {

class ChannelDeployer;
class ChannelRepository;
class StatusReporter;

/// Gives ChannelUtil in scripts access to the workspace's channels. Thread-safe.
class WorkspaceScriptChannels final : public ScriptChannels
{
public:
    /// The arguments must be valid whenever a script runs. The constructor does not use them.
    WorkspaceScriptChannels(const ChannelRepository &repository, const StatusReporter &status,
                            ChannelDeployer &deployer)
        : m_repository(repository), m_status(status), m_deployer(deployer)
    {}

    std::vector<Info> channels() const override;
    /// Queues the operation without waiting for it. Fails with NotFound; later errors are logged.
    Result<void> operate(const ChannelId &channel, Operation operation) override;

private:
    const ChannelRepository &m_repository;
    const StatusReporter &m_status;
    ChannelDeployer &m_deployer;
};

} // namespace millrace
