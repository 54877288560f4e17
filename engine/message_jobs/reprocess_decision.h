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
        Routed, ///< It has handed the message over, which has failed later on.
        Delivered, ///< It has sent or queued the message.
    };

    MetaDataId id = 0;
    State state = State::Unreached;
    SendResult result = SendResult::NotSent; ///< Of all attempts.
    bool hasNewer = false; ///< Whether it has since sent a newer message with the same key.
    RestartReason restart = RestartReason::NotStored; ///< If it were the only one to be repaired.
    std::vector<MetaDataId> preceding = {}; ///< The destinations before it in its chain.
    std::optional<ReplacementReason> replacement = {}; ///< Set if it is possibly replaced.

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
    std::optional<ReplacementReason> replacement = {};
    bool isImported = false;
    std::set<MetaDataId> inexactMaps = {}; ///< See RunRecord::inexactMaps.
};

/// Where a message goes, and what the user should know about that.
struct ReprocessDecision
{
    /// Why the message is left out, if it is; see ReprocessPlan.
    enum class Skip { No, Delivered, Resolved, InProgress, NotChosen, Routed, HeldBack };
    Skip skip = Skip::No;

    enum class Way {
        Restart, ///< In place, without the source.
        Overwrite, ///< In place, from Raw.
        Copy,
    };
    Way way = Way::Copy;
    RestartReason reason = RestartReason::Requested; ///< That of the earliest stage.
    std::vector<MetaDataId> destinations = {};
    std::set<MetaDataId> repeatedSends = {}; ///< Those of `destinations` that restart at the send.
    std::vector<MetaDataId> repeats = {}; ///< Those of `destinations` that have it, or may have.
    /// The Unreached ones that are left out. They get a failure of their own, because the one that
    /// has kept the message from them may end.
    std::vector<MetaDataId> leftUnreached = {};
    std::set<SendResult> groups = {}; ///< See ReprocessPlan::groups.
    bool isOutdated = false; ///< See ReprocessPlan::outdated.
    std::optional<ReplacementReason> replacement = {}; ///< See ReprocessPlan::possiblyReplaced.
    std::vector<MetaDataId> replacedFailures = {}; ///< See ReprocessPlan::replacedFailures.
};

/// A pure function. Ignores which messages `choices` selects.
ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices);

} // namespace millrace
