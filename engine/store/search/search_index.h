// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The tables of a channel's optional search index: FTS5 on SQLite, and GIN on PostgreSQL. See
/// docs/reference/storage.md.
///
/// The index knows which blocks of consecutive messages have which terms. It only narrows a search,
/// which still checks each message. Whoever changes content or custom metadata marks the block as
/// pending in the same transaction, and a pending block is a candidate of every search until the
/// SearchIndexer has read it again. So the results never depend on the index.
///
/// Call these functions on the connection's thread, and those that make changes in a transaction.
/// They can all fail with Io, Busy or Corrupt.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"
#include "engine/store/search/search_terms.h"

namespace millrace::SearchIndex {

/// The number of a block is the ID of any of its messages, divided by blockMessages.
using Block = qint64;
inline constexpr qint64 blockMessages = 4;

Result<bool> isEnabled(SqlConnection &connection, LocalChannelId local);
Result<std::map<ChannelId, LocalChannelId>> enabledChannels(SqlConnection &connection);
/// Creates the tables, which must not exist. Changes can be marked from then on.
Result<void> createTables(SqlConnection &connection, LocalChannelId local);
/// Lets searches use the new tables, with all messages pending.
Result<void> enable(SqlConnection &connection, LocalChannelId local);
/// Keeps searches and the SearchIndexer from using the tables.
Result<void> disable(SqlConnection &connection, LocalChannelId local);
/// Deletes up to `rows` rows from each table of a disabled index, or else drops the tables, because
/// overwriting them at once needs as much free space as they take. Returns false if none is left.
Result<bool> freeSlice(SqlConnection &connection, LocalChannelId local, int rows);

/// Returns the statement that marks the block in parameter ?1 as pending.
QByteArray markingSql(LocalChannelId local);
/// Marks the blocks of these messages as pending, if the index is enabled.
Result<void> markPending(SqlConnection &connection, LocalChannelId local,
                         std::span<const MessageId> messageIds);
/// Returns the number of pending blocks of an enabled index.
Result<qint64> pendingBlocks(const ChannelRows &channel);

/// The new terms of some pending blocks, and the marks that these settle.
struct Update
{
    std::map<Block, std::vector<SearchTerm>> terms;
    std::vector<qint64> marks;
    bool hasMore = false; ///< Not all pending blocks may have been read.
};
/// Reads the oldest pending blocks, as many as a short transaction can store. Requires a read
/// transaction and an enabled index.
Result<Update> readPending(const ChannelRows &channel);
/// Stores an update. Blocks that have changed since it was read remain pending.
Result<void> store(SqlConnection &connection, LocalChannelId local, const Update &update);

/// Returns the newest parts of `within` that can have matches of `query`, in descending order. Call
/// it again for what lies below them, until it returns none. If the index is disabled, cannot
/// help or cannot be read, it returns all of `within`. Call it outside a transaction.
std::vector<IdRange> candidates(const ChannelRows &channel, const MessageQuery &query,
                                IdRange within);

} // namespace millrace::SearchIndex
