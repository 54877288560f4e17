// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Moves what the Journal holds into the database. Call these functions on the connection's thread,
/// outside a transaction. They fail with Io, Busy or Corrupt, and have then changed nothing.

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

/// Returns the position up to which the journal has been applied.
Result<qint64> storedJournalPosition(SqlConnection &connection);

/// Stores the batches, their statistics and `position` in one transaction. A batch that the
/// database rejects is logged and kept for recoverJournal(). Returns the channels of such batches.
Result<std::set<ChannelId>> applyJournaled(SqlConnection &connection,
                                           std::span<JournaledBatch> batches, qint64 position);

/// Tries the rejected batches again, applies the journal that a crash has left, and deletes its
/// file, keeping evidence if it is damaged or lost. Returns the position at which the journal
/// continues.
Result<qint64> recoverJournal(SqlConnection &connection, const QByteArray &serverId,
                              const ContentCodec &codec);

} // namespace millrace
