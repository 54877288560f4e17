// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds the items of Needs attention that have a common cause. Thread-safe; cannot fail.

#include "engine/model/monitoring/attention.h"
#include "engine/model/monitoring/channel_state.h"

namespace millrace::ui {

/// Something that is wrong, and what it holds up.
struct AttentionCause
{
    /// One of the items, whose counts include those of `heldUp`. For a cause that is none of them,
    /// such as a receiver that several channels cannot reach, it has no channel. Its name is then
    /// the address, if there is one.
    AttentionItem item;
    std::vector<AttentionItem> heldUp = {};
    bool isShared = false; ///< Whether `item` is such a summary.
};

/// Returns each of `items` once, as a cause or as held up by one, in the order of the most urgent.
///
/// A channel that should run and does not holds up its own queues, and those that write to it.
/// Connectors that fail for the same reason at the same address share a cause, and so do channels
/// that do not run for the same reason.
std::vector<AttentionCause> findCauses(const std::vector<AttentionItem> &items,
                                       const std::vector<ChannelSnapshot> &channels);

} // namespace millrace::ui
