// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/commands/engine_access.h"

namespace millrace::commands {

/// A workspace that a command only reads.
struct OpenedWorkspace
{
    EngineServices services;
    ChannelId currentChannel = {}; ///< The one in whose folder of plain files the command started.
};

/// Opens a temporary workspace with the plain files that `--folder` is in, or that the current
/// directory is in if there is no `--data-dir` or `--ssh`. Otherwise opens the workspace,
/// read-only.
///
/// Fails like Engine::open() and FolderService::load(). Main thread only.
Result<OpenedWorkspace> openWorkspaceOrFolder(const CommandLine &line, EngineAccess &engine);

} // namespace millrace::commands
