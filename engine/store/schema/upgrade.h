// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_connection.h"
#include "engine/store/content/content_codec.h"

namespace millrace {

/// Fails with Corrupt, and advice for the user, if a SQLite file has a damaged page. Reads the
/// whole file on the connection's thread and changes nothing.
Result<void> checkBeforeUpgrade(SqlConnection &connection);

/// What the migrations work on.
struct Upgrade
{
    SqlConnection &connection;
    const ContentCodec &codec;
    QString folder; ///< That of the workspace.
};

/// Brings a database, which may be empty, to Schema::currentVersion by running each migration that
/// it lacks. The event "Workspace upgraded" reports what could not be converted exactly.
///
/// The change is one transaction, so a failure or a crash leaves the old version intact. The caller
/// must have excluded other engines. Runs on the connection's thread, for a time proportional to
/// the size of the database. Fails with Io, Busy or Corrupt.
Result<void> upgradeDatabase(const Upgrade &upgrade);

} // namespace millrace
