// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds messages. SQL selects the candidates, and a MessageMatcher checks the other conditions.
///
/// Call these functions on the thread of the connection. They can all fail with Io, Busy or
/// Corrupt.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

namespace millrace::SearchQueries {

/// Returns one page of matches, newest first. Fails with Invalid for a bad regular expression.
///
/// Older matches take the place of those that are deleted during the call. So a page with `more` is
/// always full, and the next one starts after its last message.
Result<MessagePage> find(const ChannelRows &channel, const MessageQuery &wanted);
/// Like find(), but returns only the IDs.
Result<std::vector<MessageId>> findIds(const ChannelRows &channel, const MessageQuery &wanted);
/// See MessageReader::searchGaps(). Requires ChannelRows::skipped.
Result<std::vector<SearchGap>> gaps(const ChannelRows &channel, const MessageQuery &wanted);
/// Returns the ID range of the messages received in [`from`, `before`), if there are any.
Result<std::optional<IdRange>> idsReceived(const ChannelRows &channel,
                                           std::optional<Timestamp> from,
                                           std::optional<Timestamp> before);
/// Returns the IDs in (`after`, `upTo`] that `removal` would affect, ascending.
Result<std::vector<MessageId>> removableIds(const ChannelRows &channel,
                                            const MessageRemoval &removal, MessageId after,
                                            MessageId upTo);
/// See MessageReader::idsWithValues().
Result<std::set<MessageId>> idsWithValues(const ChannelRows &channel, const QString &column,
                                          std::span<const Value> values, MessageId since);

} // namespace millrace::SearchQueries
