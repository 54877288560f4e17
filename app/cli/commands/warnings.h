// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/command_line.h"
#include "engine/model/workspace/workspace.h"

namespace millrace::commands {

/// Fails with Invalid if `after` has an invalid warning level, or if it changes one to or from Fail
/// and `line` lacks --yes.
Result<void> checkFailLevelsConfirmed(const CommandLine &line, const WorkspaceSettings &before,
                                      const WorkspaceSettings &after);

} // namespace millrace::commands
