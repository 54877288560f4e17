// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/preview/channel_preview.h"
#include "engine/model/config/channel_code.h"
#include "engine/workspace/workspace_keys.h"

namespace millrace {

class ChannelCompiler;
class ChannelDeployer;
class ChannelRepository;
class DeploymentChecks;
class TestRepository;
class WorkspaceRepository;

/// Runs previews in the current workspace. The methods block, and their stop token interrupts them.
/// What goes wrong is part of the results. Thread-safe.
class PreviewRunner
{
public:
    /// The arguments must outlive this object, and this object its previews.
    PreviewRunner(const ChannelCompiler &compiler, const WorkspaceRepository &workspace,
                  const ChannelRepository &channels, const TestRepository &tests,
                  const ChannelDeployer &deployer, const DeploymentChecks &checks,
                  const WorkspaceKeys &keys)
        : m_compiler(compiler), m_workspace(workspace), m_channels(channels), m_tests(tests),
          m_deployer(deployer), m_checks(checks), m_keys(keys)
    {}

    /// Compiles the channel and runs the deploy scripts, for many inputs to follow.
    std::unique_ptr<ChannelPreview> open(const PreviewSetup &setup, std::stop_token stop) const;
    /// Runs a whole preview. `debugger` may be null.
    PreviewResult run(const PreviewRequest &request, std::stop_token stop,
                      ScriptDebugger *debugger = nullptr) const;

    /// Returns `setup` with the workspace's libraries and global scripts, unless it has its own.
    PreviewSetup withSharedCode(PreviewSetup setup) const;
    /// Returns the deployed version of a channel, or else `pulled`, or else the saved one, or else
    /// nothing. Fails if the record of the deployment cannot be read.
    Result<std::optional<ChannelCode>> currentCode(const ChannelId &id,
                                                   const std::optional<ChannelCode> &pulled) const;

private:
    /// `depth` counts the previews that have routed a message to this one.
    ChannelPreview::Workspace workspaceFor(const PreviewSetup &setup, int depth = 0) const;
    std::unique_ptr<ChannelPreview> openUndeployed(const ChannelId &id, const PreviewSetup &sender,
                                                   int depth, const std::stop_token &stop) const;

    const ChannelCompiler &m_compiler;
    const WorkspaceRepository &m_workspace;
    const ChannelRepository &m_channels;
    const TestRepository &m_tests;
    const ChannelDeployer &m_deployer;
    const DeploymentChecks &m_checks;
    mutable PreviewKeys m_keys;
};

} // namespace millrace
