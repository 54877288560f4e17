// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides where and how a message is sent again, from what is stored and what the user has chosen.
/// See docs/internals/repairs.md. ReprocessPlanner collects the facts.

#include "engine/channel/reprocessing/stored_content.h"
#include "engine/model/queries/message_jobs.h"

namespace millrace {

/// What is still open in the channels that a connector has routed a message to.
struct DownstreamFacts
{
    std::optional<SendResult> failure = {}; ///< Of one that can be repaired there.
    bool isTakenOut = false; ///< Whether a user has taken such a failure out of its queue.
    bool isWaiting = false;
    std::optional<Continuation::Place> waitingMessage = {}; ///< Unless only a transfer waits.
};

/// What is stored about a message at one enabled destination.
struct DestinationFacts
{
    enum class State {
        Unwanted, ///< The message was not meant for it, or its failure is closed.
        Filtered, ///< It has filtered the message, and no copy has gone there.
        Unreached, ///< The open failure of an earlier connector has kept the message from it.
        Failed, ///< It has an open failure of its own.
        Routed, ///< It has handed the message over, which has failed later on.
        Waiting, ///< The message is in its queue.
        Delivered,
    };

    MetaDataId id = 0;
    State state = State::Unreached;
    SendResult result = SendResult::NotSent; ///< Of all attempts.
    bool hasNewer = false; ///< Whether it has since got a newer message with the same key.
    StoredContentVerdict content = {StoredContentObstacle::NoContent};
    std::vector<MetaDataId> preceding = {}; ///< The destinations before it in its chain.
    std::optional<Replacement> replacement = {}; ///< Set if it is possibly replaced.
    bool hasRun = false; ///< For this message or its original.
    DownstreamFacts downstream = {};
    bool isTakenOut =
        false; ///< Whether it has Failed because a user has taken it out of the queue.

    bool lacksMessage() const { return state == State::Unreached || state == State::Failed; }
};

/// What is known of a message.
struct MessageFacts
{
    enum class State { InProgress, NoFailure, Resolved, FailedAtSource, FailedAtDestination };

    State state = State::NoFailure;
    std::vector<DestinationFacts> destinations = {};
    bool hasFailedLater = false; ///< In another channel, in AS4 or in the publisher.
    /// Set if the failure of the source itself is possibly replaced.
    std::optional<Replacement> replacement = {};
    bool isImported = false;
    bool hasPostprocessor = false;
    DownstreamFacts downstream = {}; ///< Of the source and the postprocessor.
    std::set<MessageId> newerIds = {}; ///< The messages that DestinationFacts::hasNewer is about.
};

/// Where a message goes, and what the user should know about that.
struct ReprocessDecision
{
    /// Why the message is left out, if it is; see ReprocessPlan.
    enum class Skip {
        No,
        Delivered,
        Resolved,
        InProgress,
        NotChosen,
        Routed,
        HeldBack,
        Impossible,
        WaitsElsewhere
    };
    Skip skip = Skip::No;

    enum class Action { SendStored, Overwrite, Copy };
    Action action = Action::Copy;
    std::vector<MetaDataId> destinations = {};
    std::vector<MetaDataId> fromRaw = {}; ///< The `destinations` of ReprocessWay::ProcessAgain.
    std::vector<MetaDataId> withContent = {}; ///< Those of ReprocessWay::StoredContent.
    std::vector<MetaDataId> repeats = {}; ///< Those of `destinations` that have it, or may have.
    /// The Unreached ones that are left out. They get a failure of their own, because the one that
    /// has kept the message from them may end.
    std::vector<MetaDataId> leftUnreached = {};
    ServersByDestination servers = {}; ///< Of `withContent`.

    // See the members of ReprocessPlan and StoredContentPlan with these names.

    std::set<StoredContentObstacle> obstacles = {};
    std::set<StoredContentConcern> concerns = {};
    std::set<QString> serversToConfirm = {};
    std::vector<MetaDataId> followers = {};
    std::vector<MetaDataId> filteredBefore = {};
    std::optional<Continuation::Place> waitingElsewhere = {};
    std::set<MetaDataId> skippedEarlier = {};
    bool skipsBehindRoute = false;
    std::set<SendResult> groups = {};
    bool isWaiting = false;
    bool isTakenOut = false;
    bool isCopyable = false;
    bool isOutdated = false;
    std::optional<Replacement> replacement = {};
    std::vector<MetaDataId> replacedFailures = {};

    /// Returns whether the user has chosen the message, even if its way is impossible.
    bool isChosen() const { return skip == Skip::No || skip == Skip::Impossible; }
};

/// A pure function. Ignores which messages `choices` selects.
ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices);

} // namespace millrace
