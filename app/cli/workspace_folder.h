// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Chooses and examines the folder of the workspace that a command uses.

#include "app/cli/command_line.h"

namespace millrace {

/// The workspace of millrace-server.service.
inline const QString serviceDataDir = QStringLiteral("/var/lib/millrace");

/// Returns the workspace for a command line without `--data-dir`.
QString defaultDataDir(ProgramKind program);
/// Returns whether the folder `dataDir` has a workspace, or may have one that cannot be read.
bool hasWorkspace(const QString &dataDir);
/// Fails with Stopped, and says whom to run the command as, if `dataDir` belongs to another user.
Result<void> checkFolderOwner(const QString &dataDir);
/// Like checkFolderOwner(), but only if `line` uses the service's workspace without naming it.
/// Root would leave files there that the service cannot open.
Result<void> checkDefaultFolderOwner(const CommandLine &line);

} // namespace millrace
