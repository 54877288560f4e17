// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Relates messages across channels, so that a job does not send the same one along two ways. These
/// functions block, and fail with the errors of `reader`. What is no longer stored is left out.

#include "engine/model/repair_records.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Returns the places that a message was routed through, nearest first. Each names the oldest
/// stored original of the message there.
Result<std::vector<MessageOrigin>> routeOf(MessageReader &reader, const ChannelId &channel,
                                           MessageId id);

/// Returns whether two messages of `channel` came along the same route from one original, but from
/// different runs of it.
Result<bool> areRoutedFromOneOriginal(MessageReader &reader, const ChannelId &channel,
                                      MessageId first, MessageId second);

/// Returns the open failures that `runs`, which are messages of `channel`, have led to by routing,
/// and an entry for each channel on the way to them.
Result<std::vector<EarlierFailure>> failuresBelow(MessageReader &reader, const ChannelId &channel,
                                                  const std::vector<MessageId> &runs);

} // namespace millrace
