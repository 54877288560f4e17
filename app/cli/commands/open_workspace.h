// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Helpers for commands that open the workspace in their own process. Main thread only.

#include "app/cli/command_line.h"
#include "engine/services/engine.h"

#include <QJsonObject>

#include <functional>
#include <memory>

namespace millrace::commands {

/// Returns the options that locate the workspace, its database and its key.
EngineOptions workspaceOptions(const CommandLine &line);
/// Opens the workspace in `line.dataDir`. Read-only access works beside a running engine; otherwise
/// that gives Busy. Other errors are those of Engine::open().
Result<std::unique_ptr<Engine>> openWorkspace(const CommandLine &line,
                                              EngineOptions::Access access);
/// Sends `request` to the running engine or, if there is none, opens the workspace and applies
/// `change`. Prints any error.
ExitCode changeWorkspace(const CommandLine &line, const QJsonObject &request,
                         const std::function<QFuture<Result<void>>(Engine &)> &change);
/// Returns the ID of the channel called `name`. Fails with NotFound.
Result<ChannelId> namedChannel(ChannelService &channelService, const QString &name);

/// A read-only workspace and one of its channels.
struct OpenedChannel
{
    std::unique_ptr<Engine> engine;
    ChannelId channel;
};
/// Opens the workspace and finds `--channel`. Fails like openWorkspace() and namedChannel().
Result<OpenedChannel> openChannel(const CommandLine &line);

} // namespace millrace::commands
