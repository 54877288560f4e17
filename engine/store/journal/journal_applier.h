// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Moves what the Journal holds into the database. Call the functions on the connection's thread,
/// outside a transaction. They fail with Io, Busy or Corrupt, and have then changed nothing, unless
/// a connection to PostgreSQL was lost during the commit. The stored position tells.

#include "engine/db/group_writer.h"
#include "engine/store/batch_applier.h"
#include "engine/store/journal/journal_record.h"

#include <set>

namespace millrace {

/// One or more batches of a message, and the tables that they go to.
struct JournaledBatch
{
    std::shared_ptr<const ChannelTables> tables;
    WriteBatch batch;
};

/// Returns the position up to which the journal has been applied. On PostgreSQL, it first waits for
/// a transaction that is changing it.
Result<qint64> storedJournalPosition(SqlConnection &connection);

/// Stores the batches, their statistics and `position` in one transaction. A batch that the
/// database rejects is logged and kept for recoverJournal(). Returns the channels of such batches.
Result<std::set<ChannelId>> applyJournaled(SqlConnection &connection,
                                           std::span<JournaledBatch> batches, qint64 position);

/// Like applyJournaled(), but keeps all batches with the rejected ones, which needs no lock on the
/// tables of a channel. They are then durable, and wait for applyPostponed() or recoverJournal().
Result<void> postponeJournaled(SqlConnection &connection, std::span<const JournaledBatch> batches,
                               qint64 position);
/// Applies the batches that are kept for a channel. Fails at once with Busy if its tables are
/// locked. Returns the channel if a batch was rejected.
Result<std::set<ChannelId>> applyPostponed(SqlConnection &connection, const ChannelTables &tables);

/// Tries the rejected batches again, applies the journal that a crash has left, and deletes its
/// file, keeping evidence if it is damaged or lost. Returns the position at which the journal
/// continues.
Result<qint64> recoverJournal(SqlConnection &connection, const QByteArray &serverId,
                              const ContentCodec &codec);

/// The connection through which the Journal commits to PostgreSQL. It keeps its prepared
/// statements, and does not pause the store's other writers. Use it from one thread at a time.
class JournalConnection
{
public:
    /// Connects to `database`. `attach` runs on each new connection. Returns the error of either.
    static Result<std::unique_ptr<JournalConnection>> open(const QString &database,
                                                           const SqlTask &attach);

    /// Like applyJournaled(), but on any thread, and one rejected batch fails all. Fails with
    /// Timeout if the commit may have succeeded, with Busy if a table is locked, and otherwise
    /// with Io.
    Result<void> commit(std::vector<JournaledBatch> batches, qint64 position);

private:
    explicit JournalConnection(std::unique_ptr<GroupWriter> writer) : m_writer(std::move(writer)) {}

    const std::unique_ptr<GroupWriter> m_writer;
};

} // namespace millrace
