// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/commands/commands.h"
#include "engine/api/test_service.h"

namespace millrace::commands {

/// Runs the cases of each rule and step on each input of `request`, and prints a line for each.
/// `line` has the names of the inputs. Blocks, and fails with the errors of `service`.
Result<ExitCode> printStepCases(const CommandLine &line, TestService &service,
                                const PreviewRequest &request);

} // namespace millrace::commands
