// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/reprocess_decision.h"

namespace millrace {

namespace {

using DestinationState = DestinationFacts::State;

bool isNamed(const DestinationFacts &destination, const ReprocessRequest &choices)
{
    return !choices.destinations || std::ranges::count(*choices.destinations, destination.id) > 0;
}

bool lacksMessage(const DestinationFacts &destination)
{
    return destination.state == DestinationState::Unreached
        || destination.state == DestinationState::Undelivered;
}

bool hasMessage(const DestinationFacts &destination)
{
    return !lacksMessage(destination) && destination.state != DestinationState::Unwanted;
}

ReprocessDecision chooseForResend(const MessageFacts &message, const ReprocessRequest &choices)
{
    ReprocessDecision decision;
    for (const DestinationFacts &destination : message.destinations) {
        if (isNamed(destination, choices))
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
        && std::ranges::none_of(message.destinations, lacksMessage)
        && std::ranges::none_of(message.destinations, hasMessage)) {
        decision.groups = {SendResult::NotSent};
        decision.skip = choices.results.contains(SendResult::NotSent) ? Skip::No : Skip::NotChosen;
        return decision;
    }

    bool isRouted = message.hasFailedLater;
    for (const DestinationFacts &destination : message.destinations) {
        if (!isNamed(destination, choices))
            continue;
        isRouted = isRouted || destination.state == DestinationState::Routed;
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
            : isRouted                           ? Skip::Routed
                                                 : Skip::Delivered;
    return decision;
}

} // namespace

ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices)
{
    ReprocessDecision decision = choices.recipients == ReprocessRequest::Recipients::Undelivered
        ? chooseForRepair(message, choices)
        : chooseForResend(message, choices);
    if (decision.skip != ReprocessDecision::Skip::No)
        return decision;

    // If a destination has no row of its own, only the failure before it says that it lacks the
    // message. That of the source stays unresolved for this reason, unless it is overwritten.
    const bool keepsFailure = message.state == MessageFacts::State::FailedAtSource
        && choices.target == ReprocessRequest::Target::NewMessages;
    const bool hasFailed = message.state == MessageFacts::State::FailedAtSource
        || message.state == MessageFacts::State::FailedAtDestination;
    bool reachesAll = true;
    for (const DestinationFacts &destination : message.destinations) {
        if (std::ranges::count(decision.destinations, destination.id) > 0) {
            if (hasMessage(destination) || destination.result >= SendResult::MayHaveArrived)
                decision.repeats.push_back(destination.id);
        } else if (destination.state == DestinationState::Delivered) {
            decision.settled.push_back(destination.id);
        } else if (lacksMessage(destination)) {
            reachesAll = false;
            if (destination.state == DestinationState::Unreached && hasFailed && !keepsFailure)
                decision.dropsDestination = true;
        }
    }
    if (reachesAll)
        decision.settled.push_back(sourceMetaDataId);
    return decision;
}

} // namespace millrace
