// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns a ReprocessRequest into the list of a job. A plan is made in the same way, so that a job
/// sends what its plan has shown.

#include "engine/runtime/jobs/message_jobs.h"
#include "engine/runtime/jobs/reprocess_job_store.h"

namespace millrace {

class ReprocessPlanner;

/// A set of sends, each of one original to one destination. Not thread-safe.
class SendSet
{
public:
    void add(const ChannelId &channel, const ReprocessItem &item);
    void add(const SendSet &other) { m_sends.insert(other.m_sends.begin(), other.m_sends.end()); }

    /// How many of an item's sends are in the set.
    enum class Overlap { None, Some, All };
    /// Removes the destinations that are in the set from `item`.
    Overlap subtractFrom(const ChannelId &channel, ReprocessItem &item) const;

private:
    /// An item without destinations is represented by its source.
    std::set<std::tuple<MessageId, MetaDataId, ChannelId>> m_sends;
};

/// What a request selects in its channel.
struct ReprocessSelection
{
    ReprocessPlan plan;
    /// In the order of the originals. Includes unreadable messages, so that the job reports them.
    std::vector<ReprocessItem> items = {};
    qint64 leftOut = 0;
    QStringList destinationNames = {}; ///< Of all items.
    /// The messages that a resend copies, or those of a repair that ReprocessWay::ProcessAgain
    /// would run, whichever way is chosen.
    std::vector<MessageId> previewed = {};
};

/// Returns `requests`, extended to the channels in which the selected messages have failed later on
/// their paths. So a repair can start at any point of a path, and happens where the failure is.
/// Added requests come last. Resends are returned unchanged. Blocks, and fails with the errors of
/// `reader`.
Result<std::vector<ReprocessRequest>> withRoutedFailures(std::vector<ReprocessRequest> requests,
                                                         MessageReader &reader,
                                                         const std::stop_token &stop);

/// Returns, for each selection, the messages that a resend among them will route again from an
/// earlier channel. Leave them out, so that their receivers get them once. Blocks, and fails with
/// the errors of `reader`.
Result<std::vector<std::set<MessageId>>> findRoutedAgain(
    const std::vector<ReprocessSelection> &selections, MessageReader &reader);

/// Plans all messages of `request`, for which `planner` must have been made. `resent` has the sends
/// of unfinished jobs. The messages `routedAgain` are left out.
///
/// Blocks, and changes nothing. Fails with Stopped, or with the errors of `reader` and `planner`.
Result<ReprocessSelection> selectForReprocessing(const ReprocessRequest &request,
                                                 ReprocessPlanner &planner, MessageReader &reader,
                                                 const SendSet &resent,
                                                 const std::set<MessageId> &routedAgain,
                                                 const JobControl &control);

} // namespace millrace
