// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Relates messages across channels, so that a job does not send the same one along two ways. These
/// functions block, and fail with the errors of `reader`. What is no longer stored is left out.

#include "engine/store/message_store.h"

namespace millrace {

/// Returns the places that a message was routed through, nearest first. Each names the oldest
/// stored original of the message there.
Result<std::vector<MessageOrigin>> routeOf(MessageReader &reader, const ChannelId &channel,
                                           MessageId id);

/// Returns the other messages of `channel` that stand for the same one as `id`, because an earlier
/// channel has reprocessed the message that `id` was routed from. For example, if A 7 was routed as
/// B 3 and then resent as A 8, which was routed as B 4, then B 3 and B 4 are such twins. A
/// connector that routes several messages at once has none.
Result<std::vector<MessageSummary>> twinsOf(MessageReader &reader, const ChannelId &channel,
                                            MessageId id);

} // namespace millrace
