// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_connection.h"
#include "engine/store/content/content_codec.h"

namespace millrace {

/// Fails with Corrupt, and advice for the user, if a SQLite file has a damaged page. Reads the
/// whole file on the connection's thread and changes nothing.
Result<void> checkBeforeUpgrade(SqlConnection &connection);

/// Brings a database from `version`, which is 0 if it is empty, to Schema::currentVersion.
///
/// The change is one transaction, so a failure or a crash leaves the old version intact. The caller
/// must have excluded other engines. Runs on the connection's thread, for a time proportional to
/// the size of the database. Fails with Io, Busy or Corrupt.
Result<void> upgradeDatabase(SqlConnection &connection, int version, const ContentCodec &codec);

} // namespace millrace
