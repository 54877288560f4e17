// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/command_line.h"
#include "engine/services/engine.h"

namespace millrace::commands {

/// Opens what a command that only reads should work on. That is a temporary workspace with the
/// plain files in `--folder`, or with those in the current directory if it has such files and there
/// is no `--data-dir`. Otherwise it is the workspace, read-only.
///
/// Fails like Engine::open() and FolderService::load(). Main thread only.
Result<std::shared_ptr<Engine>> openWorkspaceOrFolder(const CommandLine &line);

} // namespace millrace::commands
