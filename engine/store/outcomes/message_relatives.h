// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Follows the stored links between messages: from a copy to its original, and from a routed
/// message to its sender. These functions block, and fail with the errors of `reader`. What is no
/// longer stored is left out.

#include "engine/store/message_store.h"

namespace millrace::Relatives {

/// Limits a walk along a route. It also ends a cycle, which reused IDs can make.
inline constexpr size_t maxRouteLength = 20;

/// Returns the message `id` without its content.
Result<std::optional<MessageSummary>> summaryOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id);
/// Returns the message `id` with no other content than its RunRecords, or an empty one.
Result<Message> loadRunRecords(MessageReader &reader, const ChannelId &channel, MessageId id);
/// Returns the direct copies of the message `id`, including edited ones.
Result<std::vector<MessageSummary>> copiesOf(MessageReader &reader, const ChannelId &channel,
                                             MessageId id);
/// Returns the oldest message that `id` is a copy of, or itself.
Result<std::optional<MessageSummary>> oldestOriginalOf(MessageReader &reader,
                                                       const ChannelId &channel, MessageId id);
/// Returns the originals of the message `id` and all their other copies, including edited ones.
Result<std::vector<MessageSummary>> otherRunsOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id);

/// Returns the messages that the connector `sender` has routed to `target` at or after `since`.
/// They are the newest `limit`, newest first.
Result<std::vector<MessageSummary>> routedBy(MessageReader &reader, const MessageOrigin &sender,
                                             const ChannelId &target, Timestamp since,
                                             size_t limit = SIZE_MAX);
/// Returns the places that a message was routed through, nearest first. Each names the oldest
/// original of the message there.
Result<std::vector<MessageOrigin>> routeOf(MessageReader &reader, const ChannelId &channel,
                                           MessageId id);

} // namespace millrace::Relatives
