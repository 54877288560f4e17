// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps other users out of Millrace's own files. The umask is not changed, because the files that
/// channels write are meant for other programs. Thread-safe.

#include "engine/base/result.h"

namespace millrace {

/// Gives `path` the mode 0600, creating an empty file if there is none. Call it before a library
/// opens the file with the umask. A failure is left for that library to report.
void preparePrivateFile(const QString &path);

/// Creates a folder with the mode 0700, or gives that mode to an empty one. Fails with Io.
Result<void> preparePrivateFolder(const QString &path);

/// Logs a warning if other users have access to the workspace `folder` or to Millrace's files in
/// it.
void warnIfWorkspaceIsShared(const QString &folder);

} // namespace millrace
