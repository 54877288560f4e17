// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Stores what every commit changes: a channel's statistics and its next message ID.
///
/// PostgreSQL keeps each version of a row while an older snapshot is open, as during pg_dump, and
/// an update has to pass them all. So a commit there only appends its differences to the table
/// totals_change, and a TotalsMerger adds them to the channel's tables later. Readers sum up both.
/// On SQLite, a commit updates the channel's tables itself.
///
/// Call the functions on the connection's thread. They can fail with Io, Busy or Corrupt.

#include "engine/model/monitoring/statistics.h"
#include "engine/store/schema/schema.h"

#include <thread>

namespace millrace {

namespace Totals {

/// Returns the statement by which a commit changes the counters of one connector. Its parameters
/// are the connector, or null for the channel; the server's ID; and the current and lifetime
/// differences of received, filtered, sent and error. On PostgreSQL, the next ID or 0 follows.
QByteArray changeSql(const SqlConnection &connection, LocalChannelId local);

/// Returns the counters, of which Queued is counted from the rows.
Result<ChannelStatistics> statistics(SqlConnection &connection, LocalChannelId local);
/// Returns an ID above that of every message that the channel has ever stored.
Result<MessageId> nextId(SqlConnection &connection, LocalChannelId local);

/// Moves the appended differences of a channel to its tables. Requires a transaction.
Result<void> merge(SqlConnection &connection, LocalChannelId local);
/// Adds the appended differences of `source` to `target`, which has a copy of its other tables.
Result<void> mergeIntoCopy(SqlConnection &source, SqlConnection &target);

} // namespace Totals

/// Merges the differences of all channels every few seconds and when it is destroyed, and deletes
/// the outdated positions of the journal. It has its own thread and connection to PostgreSQL.
/// Commits never wait for it, and a failure only leaves more rows for the next attempt.
class TotalsMerger
{
public:
    explicit TotalsMerger(const QString &database);

private:
    std::jthread m_thread;
};

} // namespace millrace
