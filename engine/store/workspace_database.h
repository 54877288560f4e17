// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Locates a workspace's database: `millrace.db` in its folder, or the PostgreSQL URI in its file
/// `database`. Usable from any thread.

#include "engine/base/result.h"

namespace millrace {

/// Returns the path or URI to open. `requested` is a URI given by the user, or empty. Fails with
/// Invalid if a URI is not a PostgreSQL URI or the workspace already uses another database, and
/// with Io if the file cannot be read. Fails with Corrupt if the SQLite database of an existing
/// workspace is missing or truncated. In a new workspace, a database on another host gets verified
/// TLS, unless the URI says otherwise.
Result<QString> workspaceDatabase(const QString &folder, const QString &requested);
/// Returns whether saveWorkspaceDatabase() has recorded one.
bool hasWorkspaceDatabase(const QString &folder);
/// Records the database, without any password, for later starts. Does nothing if
/// one is already recorded. Fails with Io.
Result<void> saveWorkspaceDatabase(const QString &folder, const QString &database);

} // namespace millrace
