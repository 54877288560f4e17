// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/command_line.h"
#include "engine/services/engine.h"

namespace millrace::commands {

/// A workspace that a command only reads.
struct OpenedWorkspace
{
    std::shared_ptr<Engine> engine;
    ChannelId currentChannel = {}; ///< The one in whose folder of plain files the command started.
};

/// Opens a temporary workspace with the plain files that `--folder` is in, or that the current
/// directory is in if there is no `--data-dir`. Otherwise opens the workspace, read-only.
///
/// Fails like Engine::open() and FolderService::load(). Main thread only.
Result<OpenedWorkspace> openWorkspaceOrFolder(const CommandLine &line);

} // namespace millrace::commands
