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

/// What later runs of the messages on the route of a message have routed instead of it.
struct RoutedInPlace
{
    std::vector<MessageSummary> messages; ///< Those in its channel. Their content may differ.
    bool isDiverted = false; ///< Whether such a run has left the route for another channel.
};

/// Returns what may stand for the message `id`. An overwrite leaves no record of the runs before
/// it, so another part of a split input can be taken for a later run.
Result<RoutedInPlace> routedInPlaceOf(MessageReader &reader, const ChannelId &channel, MessageId id,
                                      const std::vector<ChannelId> &allChannels);

/// Returns the originals of the message `id` and all their other copies, including edited ones.
Result<std::vector<MessageSummary>> otherRunsOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id);

/// Returns the open failures that `runs`, which are messages of `channel`, have led to by routing,
/// and an entry for each channel on the way to them. Leaves out those for which no new message
/// could answer, because a sender has split its input.
Result<std::vector<EarlierFailure>> failuresBelow(MessageReader &reader, const ChannelId &channel,
                                                  const std::vector<MessageId> &runs);

} // namespace millrace
