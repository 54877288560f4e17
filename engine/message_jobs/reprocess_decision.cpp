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

bool lacksMessage(const DestinationFacts &destination)
{
    return destination.state == DestinationState::Unreached
        || destination.state == DestinationState::Failed;
}

bool hasMessage(const DestinationFacts &destination)
{
    return destination.state == DestinationState::Routed
        || destination.state == DestinationState::Delivered;
}

// An edited copy is a correction, so it also goes where the original has failed further on.
bool needsCorrection(const DestinationFacts &destination)
{
    return lacksMessage(destination) || destination.state == DestinationState::Routed;
}

ReprocessDecision chooseForResend(const MessageFacts &message, const ReprocessRequest &choices)
{
    const bool corrects = choices.recipients == ReprocessRequest::Recipients::Edited
        && std::ranges::any_of(message.destinations, needsCorrection);
    const auto isWanted = [&](const DestinationFacts &destination) {
        if (choices.destinations)
            return isNamed(destination, choices);
        if (corrects)
            return lacksMessage(destination) ? choices.results.contains(destination.result)
                                             : needsCorrection(destination);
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

ReprocessDecision chooseForRepair(const MessageFacts &message, const ReprocessRequest &choices)
{
    using Skip = ReprocessDecision::Skip;
    if (message.state == MessageFacts::State::InProgress)
        return {Skip::InProgress};
    if (message.state == MessageFacts::State::Resolved)
        return {Skip::Resolved};

    ReprocessDecision decision;
    // A channel can do all of its work in the source.
    if (message.state == MessageFacts::State::FailedAtSource
        && std::ranges::none_of(message.destinations, lacksMessage)) {
        if (message.isRetransmitted)
            return {.skip = Skip::Retransmitted, .isRetransmitted = true};
        decision.groups = {SendResult::NotSent};
        decision.skip = choices.results.contains(SendResult::NotSent) ? Skip::No : Skip::NotChosen;
        return decision;
    }

    bool isRouted = message.hasFailedLater;
    for (const DestinationFacts &destination : message.destinations) {
        if (!isNamed(destination, choices))
            continue;
        isRouted = isRouted || destination.state == DestinationState::Routed;
        decision.isRetransmitted = decision.isRetransmitted
            || destination.state == DestinationState::Retransmitted;
        if (!lacksMessage(destination))
            continue;
        decision.groups.insert(destination.result);
        if (!choices.results.contains(destination.result))
            continue;
        decision.isOutdated = decision.isOutdated || destination.hasNewer;
        if (!destination.hasNewer || choices.outdated == ReprocessRequest::Outdated::Send)
            decision.destinations.push_back(destination.id);
    }
    if (decision.destinations.empty())
        decision.skip = !decision.groups.empty() ? Skip::NotChosen
            : decision.isRetransmitted           ? Skip::Retransmitted
            : isRouted                           ? Skip::Routed
                                                 : Skip::Delivered;
    return decision;
}

ReprocessDecision::Way chooseWay(const MessageFacts &message, const ReprocessRequest &choices,
                                 const ReprocessDecision &decision)
{
    using Way = ReprocessDecision::Way;
    // Overwriting an imported message would turn its remaining failures into this engine's own.
    if (message.isImported)
        return Way::Copy;
    if (choices.target == ReprocessRequest::Target::Overwrite)
        return Way::Overwrite;
    if (!choices.isRepair())
        return Way::Copy;
    const auto needsScripts = [&decision](const DestinationFacts &destination) {
        const auto isSentAgain = [&decision](MetaDataId id) { return isChosen(id, decision); };
        return isSentAgain(destination.id)
            && (!destination.canRepeat || std::ranges::any_of(destination.inputs, isSentAgain));
    };
    return message.state != MessageFacts::State::FailedAtDestination || !decision.owed.empty()
            || std::ranges::any_of(message.destinations, needsScripts)
        ? Way::Overwrite
        : Way::StoredContent;
}

void checkDecision(const MessageFacts &message, const ReprocessRequest &choices,
                   const ReprocessDecision &decision)
{
    using Way = ReprocessDecision::Way;
    // A repair adds no message, and nothing else skips the scripts.
    MILLRACE_CHECK(choices.isRepair() ? (decision.way == Way::Copy) == message.isImported
                                      : decision.way != Way::StoredContent);
    for (const DestinationFacts &destination : message.destinations) {
        const bool isOwed = std::ranges::count(decision.owed, destination.id) > 0;
        const bool isSent = isChosen(destination.id, decision);
        // No destination is forgotten: it gets the message, or a failure remains to say so.
        MILLRACE_CHECK(isOwed == (destination.state == DestinationState::Unreached && !isSent));
        // A repair sends to no destination that has the message, or may have it, unless chosen.
        MILLRACE_CHECK(!choices.isRepair() || !isSent
                       || (lacksMessage(destination) && isNamed(destination, choices)
                           && choices.results.contains(destination.result)));
    }
}

} // namespace

ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices)
{
    ReprocessDecision decision = choices.isRepair() ? chooseForRepair(message, choices)
                                                    : chooseForResend(message, choices);
    if (decision.skip != ReprocessDecision::Skip::No)
        return decision;
    for (const DestinationFacts &destination : message.destinations) {
        if (!isChosen(destination.id, decision)) {
            if (destination.state == DestinationState::Unreached)
                decision.owed.push_back(destination.id);
        } else if (hasMessage(destination) || destination.result >= SendResult::MayHaveArrived) {
            decision.repeats.push_back(destination.id);
        }
    }
    decision.way = chooseWay(message, choices, decision);
    checkDecision(message, choices, decision);
    return decision;
}

} // namespace millrace
