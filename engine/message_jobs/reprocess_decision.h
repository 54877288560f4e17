// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides where a message is sent again, from what is stored and what the user has chosen. See
/// docs/reference/message_browser.md. ReprocessPlanner collects the facts.

#include "engine/model/message_jobs.h"

namespace millrace {

/// What a message and its reprocessed copies say about one enabled destination.
struct DestinationFacts
{
    enum class State {
        Unwanted, ///< The message was not meant for it, or a user has closed its failure.
        Unreached, ///< An earlier failure has kept the message from it, or the source filtered
                   ///< that.
        Undelivered, ///< It has failed or filtered the message.
        Routed, ///< It has failed, but its target channel has the message and answers for it.
        Delivered, ///< It has sent or queued the message.
        FailedSinceDelivery, ///< Likewise, but sending it again has failed.
    };

    MetaDataId id = 0;
    State state = State::Unreached;
    SendResult result = SendResult::NotSent; ///< Of all attempts that have not ended as SENT.
    bool hasNewer = false; ///< Whether it has since sent a newer message with the same key.
};

/// What is known of a message together with its reprocessed copies.
struct MessageFacts
{
    enum class State { InProgress, NeverFailed, Resolved, FailedAtSource, FailedAtDestination };

    State state = State::NeverFailed;
    std::vector<DestinationFacts> destinations = {};
    bool hasFailedLater = false; ///< In another channel, in AS4 or in the publisher.
};

/// Where a message goes, and what the user should know about that.
struct ReprocessDecision
{
    /// Why the message is left out, if it is; see ReprocessPlan.
    enum class Skip { No, Delivered, Resolved, InProgress, NotChosen, Routed };
    Skip skip = Skip::No;

    std::vector<MetaDataId> destinations = {};
    std::vector<MetaDataId> repeats = {}; ///< Those of `destinations` that have it, or may have.
    std::vector<MetaDataId> settled = {}; ///< See Reprocessing::settledConnectors.
    std::set<SendResult> groups = {}; ///< See ReprocessPlan::groups.
    bool isOutdated = false; ///< See ReprocessPlan::outdated.
    bool dropsDestination = false; ///< See ReprocessPlan::droppingDestinations.
};

/// A pure function. Ignores which messages `choices` selects.
ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices);

} // namespace millrace
