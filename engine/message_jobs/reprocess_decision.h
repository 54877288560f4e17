// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides where and how a message is sent again, from what is stored and what the user has chosen.
/// See docs/internals/repairs.md. ReprocessPlanner collects the facts.

#include "engine/model/message_jobs.h"

namespace millrace {

/// What is stored about a message at one enabled destination.
struct DestinationFacts
{
    enum class State {
        Unwanted, ///< The message was not meant for it or was filtered, or its failure is closed.
        Unreached, ///< The open failure of an earlier connector has kept the message from it.
        Failed, ///< It has an open failure of its own.
        Retransmitted, ///< It lacks the message, but a later one from the sender stands for that.
        Routed, ///< It has handed the message over, which has failed later on.
        Delivered, ///< It has sent or queued the message.
    };

    MetaDataId id = 0;
    State state = State::Unreached;
    SendResult result = SendResult::NotSent; ///< Of all attempts.
    bool hasNewer = false; ///< Whether it has since sent a newer message with the same key.
    bool canRepeat = false; ///< Whether only the send has failed, and its content is still valid.
    /// The earlier destinations of its chain whose results may have gone into that content.
    std::vector<MetaDataId> inputs = {};
};

/// What is known of a message.
struct MessageFacts
{
    enum class State { InProgress, NoFailure, Resolved, FailedAtSource, FailedAtDestination };

    State state = State::NoFailure;
    std::vector<DestinationFacts> destinations = {};
    bool hasFailedLater = false; ///< In another channel, in AS4 or in the publisher.
    bool isRetransmitted = false; ///< Whether its sender has repeated it after an error.
    bool isImported = false;
};

/// Where a message goes, and what the user should know about that.
struct ReprocessDecision
{
    /// Why the message is left out, if it is; see ReprocessPlan.
    enum class Skip { No, Delivered, Resolved, InProgress, NotChosen, Routed, Retransmitted };
    Skip skip = Skip::No;

    enum class Way { StoredContent, Overwrite, Copy };
    Way way = Way::Copy;
    std::vector<MetaDataId> destinations = {};
    std::vector<MetaDataId> repeats = {}; ///< Those of `destinations` that have it, or may have.
    /// The Unreached ones that are left out. They get a failure of their own, because the one that
    /// has stood for them may end.
    std::vector<MetaDataId> owed = {};
    std::set<SendResult> groups = {}; ///< See ReprocessPlan::groups.
    bool isOutdated = false; ///< See ReprocessPlan::outdated.
    bool isRetransmitted = false; ///< See ReprocessPlan::retransmitted.
};

/// A pure function. Ignores which messages `choices` selects.
ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices);

} // namespace millrace
