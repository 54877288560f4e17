// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The table of a channel's word lists, one for each block of 256 message IDs; see word_list.h.
///
/// Whoever changes content or custom metadata deletes the block's row in the same transaction, and
/// a search reads all messages of a block without a list. So a list changes no result, and has no
/// word of content that was removed.
///
/// Making a list takes three steps, so that writers do not wait while its messages are read.
/// reserve() inserts an empty row, build() reads the messages, and store() fills the row if no
/// change has deleted it in between. Only one thread at a time may take these steps.
///
/// Call these functions on the connection's thread, and those that make changes in a transaction.
/// They can all fail with Io, Busy or Corrupt.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"
#include "engine/store/search/word_list.h"

#include <stop_token>

namespace millrace::SearchIndex {

/// The ID of any message of a block, divided by wordListMessages.
using Block = qint64;

/// Returns the statement that deletes the list of the block in parameter ?1.
QByteArray invalidationSql(LocalChannelId local);
/// Deletes the lists that cover these messages.
Result<void> invalidate(SqlConnection &connection, LocalChannelId local,
                        std::span<const MessageId> messageIds);
/// Deletes all lists.
Result<void> clear(SqlConnection &connection, LocalChannelId local);

/// Returns whether the newest list cannot be decoded. Another version has then made the lists, or
/// they are damaged.
Result<bool> isOutdated(const ChannelRows &channel);
/// Returns the blocks from `first` to before `end` that have messages but no list, newest first.
Result<std::vector<Block>> unlistedBlocks(const ChannelRows &channel, Block first, Block end);
Result<void> reserve(SqlConnection &connection, LocalChannelId local,
                     std::span<const Block> blocks);
/// Returns the encrypted list. Call it outside a transaction. Fails with Stopped on request.
Result<QByteArray> build(const ChannelRows &channel, Block block, const std::stop_token &stop = {});
Result<void> store(SqlConnection &connection, LocalChannelId local, Block block,
                   const QByteArray &list);

/// The newest part of a range of IDs, reduced to where matches can be.
struct Candidates
{
    std::vector<IdRange> ranges; ///< In descending order.
    MessageId examinedFrom = 0; ///< Ask again for the IDs below this.
};
/// Returns all of `within` if the lists cannot help or cannot be read. Call it outside a
/// transaction.
Candidates candidates(const ChannelRows &channel, const WordQuery &words, IdRange within);

} // namespace millrace::SearchIndex
