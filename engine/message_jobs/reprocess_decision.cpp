// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/reprocess_decision.h"

#include "engine/base/check.h"

namespace millrace {

namespace {

using DestinationState = DestinationFacts::State;

bool isNamed(const DestinationFacts &destination, const ReprocessRequest &choices)
{
    return !choices.destinations || std::ranges::count(*choices.destinations, destination.id) > 0;
}

bool isChosen(MetaDataId destination, const ReprocessDecision &decision)
{
    return std::ranges::count(decision.destinations, destination) > 0;
}

bool hasMessage(const DestinationFacts &destination)
{
    return destination.state == DestinationState::Routed
        || destination.state == DestinationState::Delivered;
}

// An edited copy is a correction, so it also goes where the original has failed further on.
bool needsCorrection(const DestinationFacts &destination)
{
    return destination.lacksMessage() || destination.state == DestinationState::Routed;
}

ReprocessDecision chooseForResend(const MessageFacts &message, const ReprocessRequest &choices)
{
    const bool corrects = choices.recipients == ReprocessRequest::Recipients::Edited
        && std::ranges::any_of(message.destinations, needsCorrection);
    const auto isWanted = [&](const DestinationFacts &destination) {
        if (choices.destinations)
            return isNamed(destination, choices);
        if (corrects)
            return destination.lacksMessage() ? choices.results.contains(destination.result)
                                              : needsCorrection(destination);
        // Only something that the source has routed needs the correction.
        const bool isEdited = choices.recipients == ReprocessRequest::Recipients::Edited;
        if (isEdited && message.hasFailedLater && hasMessage(destination))
            return false;
        // Its sender may have chosen the destinations, and that choice has not had its effect yet.
        return message.state != MessageFacts::State::FailedAtSource
            || destination.state != DestinationState::Unwanted;
    };

    ReprocessDecision decision;
    for (const DestinationFacts &destination : message.destinations) {
        if (isWanted(destination))
            decision.destinations.push_back(destination.id);
    }
    return decision;
}

bool isHeldBack(const std::optional<ReplacementReason> &replacement,
                const ReprocessRequest &choices)
{
    return replacement && choices.possiblyReplaced == ReprocessRequest::PossiblyReplaced::HoldBack;
}

// Returns the failures that a user can close without also closing one that is not possibly
// replaced.
std::vector<MetaDataId> replacedFailuresOf(const MessageFacts &message,
                                           const ReprocessRequest &choices)
{
    std::vector<MetaDataId> failures;
    bool areAllReplaced = true;
    for (const DestinationFacts &destination : message.destinations) {
        if (!destination.lacksMessage())
            continue;
        const bool isReplaced = destination.replacement && isNamed(destination, choices);
        if (!isReplaced && destination.state == DestinationState::Unreached)
            return {}; // Only one of the other failures says that it lacks the message.
        if (isReplaced)
            failures.push_back(destination.id);
        areAllReplaced = areAllReplaced && isReplaced;
    }

    if (message.state == MessageFacts::State::FailedAtSource && areAllReplaced)
        failures.push_back(sourceMetaDataId);
    return failures;
}

// A channel can do all of its work in the source.
ReprocessDecision chooseOnlySource(const MessageFacts &message, const ReprocessRequest &choices)
{
    ReprocessDecision decision{.replacement = message.replacement};
    if (isHeldBack(message.replacement, choices)) {
        decision.skip = ReprocessDecision::Skip::HeldBack;
        return decision;
    }

    decision.groups = {SendResult::NotSent};
    if (!choices.results.contains(SendResult::NotSent))
        decision.skip = ReprocessDecision::Skip::NotChosen;
    return decision;
}

ReprocessDecision chooseForRepair(const MessageFacts &message, const ReprocessRequest &choices)
{
    using Skip = ReprocessDecision::Skip;
    if (message.state == MessageFacts::State::InProgress)
        return {Skip::InProgress};
    if (message.state == MessageFacts::State::Resolved)
        return {Skip::Resolved};
    if (message.state == MessageFacts::State::FailedAtSource
        && std::ranges::none_of(message.destinations, &DestinationFacts::lacksMessage))
        return chooseOnlySource(message, choices);

    ReprocessDecision decision;
    bool isRouted = message.hasFailedLater;
    for (const DestinationFacts &destination : message.destinations) {
        if (!isNamed(destination, choices))
            continue;
        isRouted = isRouted || destination.state == DestinationState::Routed;
        decision.replacement = std::max(decision.replacement, destination.replacement);
        if (!destination.lacksMessage() || isHeldBack(destination.replacement, choices))
            continue;

        decision.groups.insert(destination.result);
        if (!choices.results.contains(destination.result))
            continue;

        decision.isOutdated = decision.isOutdated || destination.hasNewer;
        if (!destination.hasNewer || choices.outdated == ReprocessRequest::Outdated::Send)
            decision.destinations.push_back(destination.id);
    }
    if (!decision.destinations.empty())
        return decision;

    if (!decision.groups.empty())
        decision.skip = Skip::NotChosen;
    else if (decision.replacement)
        decision.skip = Skip::HeldBack;
    else
        decision.skip = isRouted ? Skip::Routed : Skip::Delivered;
    return decision;
}

// Finds where the chosen destinations restart when they are repaired together. Say that 1 and 2
// form a chain, and only their sends have failed. 1 sends its stored content again. 2 may have used
// the response of 1, so it runs its filter, transformer and template again.
void chooseStages(const MessageFacts &message, ReprocessDecision &decision)
{
    const auto runsAgain = [&decision](MetaDataId id) { return isChosen(id, decision); };
    const auto passesOnInexactMaps = [&](MetaDataId id) {
        const bool makesNewMaps = runsAgain(id) && !decision.repeatedSends.contains(id);
        return message.inexactMaps.contains(id) && !makesNewMaps;
    };

    decision.reason = RestartReason::SendFailed;
    for (const DestinationFacts &destination : message.destinations) {
        if (!runsAgain(destination.id))
            continue;

        RestartReason reason = destination.restart;
        if (std::ranges::any_of(destination.preceding, runsAgain))
            reason = std::max(reason, RestartReason::EarlierRepaired);

        if (reason == RestartReason::SendFailed)
            decision.repeatedSends.insert(destination.id);
        else if (passesOnInexactMaps(sourceMetaDataId)
                 || std::ranges::any_of(destination.preceding, passesOnInexactMaps))
            reason = std::max(reason, RestartReason::NotStored);
        decision.reason = std::max(decision.reason, reason);
    }
}

void chooseWay(const MessageFacts &message, const ReprocessRequest &choices,
               ReprocessDecision &decision)
{
    const bool asksForOverwrite = choices.target == ReprocessRequest::Target::Overwrite;
    if (!choices.isRepair() || asksForOverwrite)
        decision.reason = RestartReason::Requested;
    else if (message.state == MessageFacts::State::FailedAtSource)
        decision.reason = RestartReason::SourceFailed;
    else if (message.isImported)
        decision.reason = RestartReason::NotStored;
    else
        chooseStages(message, decision);

    if (stageOf(decision.reason) != RestartStage::Source) {
        decision.way = ReprocessDecision::Way::Restart;
        return;
    }

    // Overwriting an imported message would turn its remaining failures into this engine's own.
    const bool isInPlace = (choices.isRepair() || asksForOverwrite) && !message.isImported;
    decision.way = isInPlace ? ReprocessDecision::Way::Overwrite : ReprocessDecision::Way::Copy;
    decision.repeatedSends.clear();
}

void checkDecision(const MessageFacts &message, const ReprocessRequest &choices,
                   const ReprocessDecision &decision)
{
    using Way = ReprocessDecision::Way;
    // A repair adds no message, and nothing else skips the source.
    MILLRACE_CHECK(choices.isRepair() ? (decision.way == Way::Copy) == message.isImported
                                      : decision.way != Way::Restart);
    for (const DestinationFacts &destination : message.destinations) {
        const bool getsFailure = std::ranges::count(decision.leftUnreached, destination.id) > 0;
        const bool isSent = isChosen(destination.id, decision);
        // No destination is forgotten: it gets the message, or a failure remains to say so.
        MILLRACE_CHECK(getsFailure
                       == (destination.state == DestinationState::Unreached && !isSent));
        // A repair sends to no destination that has the message, or may have it, unless chosen.
        MILLRACE_CHECK(!choices.isRepair() || !isSent
                       || (destination.lacksMessage() && isNamed(destination, choices)
                           && choices.results.contains(destination.result)
                           && !isHeldBack(destination.replacement, choices)));
    }
}

} // namespace

ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices)
{
    ReprocessDecision decision = choices.isRepair() ? chooseForRepair(message, choices)
                                                    : chooseForResend(message, choices);
    if (decision.replacement)
        decision.replacedFailures = replacedFailuresOf(message, choices);
    if (decision.skip != ReprocessDecision::Skip::No)
        return decision;

    for (const DestinationFacts &destination : message.destinations) {
        if (!isChosen(destination.id, decision)) {
            if (destination.state == DestinationState::Unreached)
                decision.leftUnreached.push_back(destination.id);
        } else if (hasMessage(destination) || destination.result >= SendResult::MayHaveArrived) {
            decision.repeats.push_back(destination.id);
        }
    }

    chooseWay(message, choices, decision);
    checkDecision(message, choices, decision);
    return decision;
}

} // namespace millrace
