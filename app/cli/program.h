// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/command_line.h"

namespace millrace {

/// Runs when the command line names no command. Returns the process exit code.
using DefaultCommand = int (*)(int argc, char **argv, const CommandLine &line);

/// Sets HOME from the user database if it is not set, since Qt would then take the root folder.
/// Call it before any thread starts.
void ensureHomeVariable();

/// Parses the arguments of main(), runs the command and returns the process exit code.
/// `version` becomes the application's version.
/// Commands look for the workspace key in `keyring`, if there is one.
int runProgram(int argc, char **argv, ProgramKind program, const char *version,
               DefaultCommand defaultCommand, std::shared_ptr<Keyring> keyring = {});

} // namespace millrace
