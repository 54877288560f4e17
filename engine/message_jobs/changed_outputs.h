// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/message_jobs/message_jobs.h"

namespace millrace {

class MessageReader;
class PreviewRunner;
class ReprocessPlanner;
struct PreviewSetup;

/// The destinations to send each message to. No list is empty.
using DestinationsByMessage = std::map<MessageId, std::vector<MetaDataId>>;

/// Returns those of the `changed` destinations that a resend of the message would run. It leaves
/// out, for example, one where the message is still queued.
using RunningDestinations =
    std::function<std::vector<MetaDataId>(MessageId, const std::vector<MetaDataId> &changed)>;

/// Returns the setup in which `channel`, which is that `version`, runs as reprocessing would run
/// it. Fails if the deployed code cannot be read.
Result<PreviewSetup> setupOfComparison(const ChannelConfig &channel,
                                       ReprocessRequest::Version version,
                                       const PreviewRunner &previews);

/// Previews the messages `ids`, which are in the order of the resend. Returns the destinations
/// whose output would now differ from what they last got, and counts the rest in `plan`.
///
/// Blocks. Fails with Invalid if the channel cannot be previewed, with Stopped, or with the
/// reader's error.
Result<DestinationsByMessage> findChangedOutputs(
    const std::vector<MessageId> &ids, const ReprocessRequest &request,
    const ReprocessPlanner &planner, const RunningDestinations &running, MessageReader &reader,
    const PreviewRunner &previews, const JobControl &control, ReprocessPlan &plan);

} // namespace millrace
