// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

namespace millrace {

class SqlConnection;

/// Rewrites `database` without its unused space, and returns by how many bytes it has shrunk. The
/// caller must hold the workspace's FolderLock. Blocks, and loses nothing if it is interrupted.
/// Fails with Busy if an engine uses the database, and with Corrupt or Io.
Result<qint64> compactDatabase(const QString &database);

/// Calls Schema::freeRemovedSlice() until nothing is left, and fails like it.
Result<void> freeAllRemovedSlices(SqlConnection &connection);

} // namespace millrace
