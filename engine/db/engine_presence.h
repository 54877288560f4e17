// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The advisory locks by which engines and standbys on one PostgreSQL database see each other.
/// Locks need no disk, and vanish with their session. See docs/reference/high_availability.md.
///
/// Call these functions on the connection's thread. They fail with the errors of SqlConnection.

#include "engine/db/sql_connection.h"

namespace millrace::EnginePresence {

/// The key of the lock that SqlConnection::lock() takes. The value is arbitrary.
inline constexpr qint64 engineLockKey = 7308325170464157541;

/// What a standby sees of the engine.
struct Observation
{
    /// Changes with each beat, and whenever a session of an engine begins or ends.
    QString state;
    /// Whether an engine is claiming or upgrading the database, during which it does not beat.
    bool isStarting = false;
    /// The server's process IDs of the sessions that can commit for the engine.
    std::vector<int> sessions;
};

/// Shows that the engine is alive. `count` is the number of earlier beats on this connection.
/// Returns whether a standby is watching.
Result<bool> beat(SqlConnection &connection, quint32 count);

/// Shows that a standby is watching, until the connection closes.
Result<void> announceStandby(SqlConnection &connection);
Result<Observation> observe(SqlConnection &connection);
/// Asks the server to end sessions, which rolls back their transactions and then releases their
/// locks. Requires the same role as theirs, or pg_signal_backend.
Result<void> endSessions(SqlConnection &connection, const std::vector<int> &sessions);

} // namespace millrace::EnginePresence
