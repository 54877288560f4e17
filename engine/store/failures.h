// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Resolves, counts and selects the failures of stored messages. Internal to the store, except for
/// countAttention().
///
/// Call these functions on the connection's thread, and those that make changes in a transaction.
/// They can fail with Io, Busy or Corrupt.

#include "engine/model/undelivered.h"
#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Lets a message take over the unresolved failures of earlier ones.
Result<void> resolveByMessage(SqlConnection &connection, LocalChannelId local,
                              const ChannelId &channelId,
                              const WriteBatch::ResolveFailures &operation);
/// Applies `resolution` to `ids`, a part of its messages that must not be empty, and to the
/// messages that have taken over their failures.
Result<qint64> resolveByUser(const ChannelRows &channel, std::span<const MessageId> ids,
                             const UserResolution &resolution);

/// Returns the condition that the message row, aliased m, has one of `outcomes`.
QString outcomeClause(const ChannelRows &channel, const std::vector<MessageOutcome> &outcomes);
/// Returns the failed transfers of the messages in `ids`, a non-empty list such as "7,5,4".
Result<std::map<MessageId, std::vector<FailedTransfer>>> failedTransfers(const ChannelRows &channel,
                                                                         const QString &ids);

/// Returns the Message::unfinishedRepair of those messages in the list `ids` that have one.
Result<std::map<MessageId, MessageOutcome>> unfinishedRepairs(const ChannelRows &channel,
                                                              const QString &ids);

/// Returns the channels that have failed messages or warnings. Reads only indexes.
Result<std::vector<ChannelAttention>> countAttention(SqlConnection &connection);

} // namespace millrace
