// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes the record with which a message is sent again. These are pure functions.

#include "engine/model/config/channel_config.h"
#include "engine/model/message/run_record.h"
#include "engine/runtime/jobs/reprocess_decision.h"

namespace millrace {

/// Messages of one channel that are runs of the same input, such as an original and its copies.
using MessageFamily = std::vector<Message>;

/// Returns the last member of `family` that a destination has sent or queued, or null.
const Message *deliveryTo(const MessageFamily &family, MetaDataId destination);

/// Returns the source's record for the run of `message` that `decision` describes. The run replaces
/// `family`, which includes `message`. RunRecord::skipped stays empty.
RunRecord recordOfNextRun(const Message &message, const MessageFamily &family,
                          const ReprocessDecision &decision, const ChannelConfig &channel);

/// The destinations that a run leaves out.
struct SkippedMaps
{
    std::vector<SkippedDestination> skipped = {};
    bool isIncomplete = false; ///< See ReprocessPlan::lackingMaps.
};

/// Returns what the destinations outside `chosen` have left in the maps: in the member of `family`
/// that they have delivered, or else in `message`.
SkippedMaps skippedMapsOf(const Message &message, const MessageFamily &family,
                          const std::vector<MetaDataId> &chosen, const ChannelConfig &channel);

/// Returns the earlier attempts of `message` once `decision` has been carried out in place.
std::vector<EarlierAttempt> attemptsAfterReplacing(const Message &message,
                                                   const ReprocessDecision &decision);

} // namespace millrace
