// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_decision.h"

#include "engine/base/check.h"

namespace millrace {

namespace {

using DestinationState = DestinationFacts::State;
using SkipReason = ReprocessDecision::Skip;

bool isAmong(MetaDataId id, const std::vector<MetaDataId> &ids)
{
    return std::ranges::count(ids, id) > 0;
}

bool isNamed(const DestinationFacts &destination, const ReprocessRequest &choices)
{
    return !choices.destinations || isAmong(destination.id, *choices.destinations);
}

bool hasMessage(const DestinationFacts &destination)
{
    return destination.state == DestinationState::Routed
        || destination.state == DestinationState::Delivered;
}

bool isOutstanding(const DestinationFacts &destination)
{
    return destination.lacksMessage() || destination.state == DestinationState::Waiting;
}

bool comesAfter(const DestinationFacts &destination, const std::vector<MetaDataId> &earlier)
{
    return std::ranges::any_of(
        earlier, [&destination](MetaDataId id) { return isAmong(id, destination.preceding); });
}

// Returns whether one of `failures` may have kept the message from a later destination of its
// chain. A filter may have asked for the response, and nothing records whether it has.
bool isFollower(const DestinationFacts &destination, const std::vector<MetaDataId> &failures,
                const MessageFacts &message)
{
    // With content from an earlier run, a destination has failed on its own.
    const bool hasChainEnded = destination.state == DestinationState::Unreached
        && message.state != MessageFacts::State::FailedAtSource && destination.content.obstacle;
    return (hasChainEnded || destination.state == DestinationState::Filtered)
        && comesAfter(destination, failures);
}

// A channel can do all of its work in the source.
bool hasFailedOnlyAtSource(const MessageFacts &message)
{
    return message.state == MessageFacts::State::FailedAtSource
        && std::ranges::none_of(message.destinations, &DestinationFacts::lacksMessage);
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

// Records that a user has taken the message out of a queue, and returns whether it stays out.
bool staysTakenOut(const ReprocessRequest &choices, ReprocessDecision &decision)
{
    decision.isTakenOut = true;
    return choices.takenOut == ReprocessRequest::TakenOut::LeaveOut;
}

// Applies the safeguards that failures and copies share. Records the groups that the message is in
// at `destination`, and returns whether the user has chosen all of them.
bool passesSafeguards(const DestinationFacts &destination, const ReprocessRequest &choices,
                      ReprocessDecision &decision)
{
    const bool staysOut = destination.isTakenOut && staysTakenOut(choices, decision);
    if (destination.replacement) {
        if (!decision.replacement || decision.replacement->wasSent)
            decision.replacement = destination.replacement;
        if (choices.possiblyReplaced == ReprocessRequest::PossiblyReplaced::HoldBack)
            return false;
    }
    if (staysOut)
        return false;

    if (destination.lacksMessage()) {
        decision.groups.insert(destination.result);
        if (!choices.results.contains(destination.result))
            return false;
    }

    if (destination.state == DestinationState::Waiting) {
        decision.isWaiting = true;
        if (choices.waiting == ReprocessRequest::Waiting::LeaveOut)
            return false;
    }

    decision.isOutdated = decision.isOutdated || destination.hasNewer;
    return !destination.hasNewer || choices.outdated == ReprocessRequest::Outdated::Send;
}

bool sourcePassesSafeguards(const MessageFacts &message, const ReprocessRequest &choices,
                            ReprocessDecision &decision)
{
    return passesSafeguards({.state = DestinationState::Failed, .replacement = message.replacement},
                            choices, decision);
}

// Returns why a message goes to no destination.
SkipReason skipReasonOf(const MessageFacts &message, const ReprocessRequest &choices,
                        const ReprocessDecision &decision)
{
    const auto hasRouted = [&choices](const DestinationFacts &each) {
        return each.state == DestinationState::Routed && isNamed(each, choices);
    };

    if (!decision.groups.empty() || decision.isOutdated || decision.isTakenOut)
        return SkipReason::NotChosen;
    if (decision.replacement)
        return SkipReason::HeldBack;
    if (message.state == MessageFacts::State::Resolved)
        return SkipReason::Resolved;
    if (!choices.isRepair())
        return decision.isWaiting ? SkipReason::Delivered : SkipReason::NotChosen;
    if (message.hasFailedLater || std::ranges::any_of(message.destinations, hasRouted))
        return SkipReason::Routed;
    return SkipReason::Delivered;
}

// An edited copy is a correction, so it also goes where the original has failed further on.
std::vector<MetaDataId> destinationsOfCorrection(const MessageFacts &message,
                                                 const ReprocessRequest &choices)
{
    const auto needsCorrection = [](const DestinationFacts &each) {
        return isOutstanding(each) || each.state == DestinationState::Routed;
    };
    const bool corrects = std::ranges::any_of(message.destinations, needsCorrection);

    std::vector<MetaDataId> ids;
    const auto isWanted = [&](const DestinationFacts &destination) {
        if (destination.lacksMessage())
            return choices.results.contains(destination.result);
        if (corrects)
            return needsCorrection(destination) || isFollower(destination, ids, message);
        if (hasMessage(
                destination)) // Otherwise only something that the source has routed is wrong.
            return !message.hasFailedLater;
        return message.state != MessageFacts::State::FailedAtSource;
    };

    for (const DestinationFacts &destination : message.destinations) {
        if (isWanted(destination))
            ids.push_back(destination.id);
    }
    return ids;
}

// The user has this one message in view, so the safeguards only report what they find.
ReprocessDecision chooseForEdit(const MessageFacts &message, ReprocessRequest choices)
{
    if (message.state == MessageFacts::State::InProgress)
        return {SkipReason::InProgress};

    const bool isDefault = !choices.destinations;
    if (isDefault)
        choices.destinations = destinationsOfCorrection(message, choices);
    choices.results.insert(std::begin(allSendResults), std::end(allSendResults));
    choices.possiblyReplaced = ReprocessRequest::PossiblyReplaced::Send;
    choices.takenOut = ReprocessRequest::TakenOut::Include;

    ReprocessDecision decision;
    for (const DestinationFacts &destination : message.destinations) {
        if (destination.lacksMessage() && isDefault)
            decision.groups.insert(destination.result);
        if (!isNamed(destination, choices))
            continue;
        passesSafeguards(destination, choices, decision);
        decision.fromRaw.push_back(destination.id);
        if (!decision.waitingElsewhere)
            decision.waitingElsewhere = destination.downstream.waitingMessage;
    }

    // The receiver would get the wrong message, then the later ones, and only then the correction.
    if (!decision.waitingElsewhere)
        decision.waitingElsewhere = message.downstream.waitingMessage;
    if (decision.waitingElsewhere)
        decision.skip = SkipReason::WaitsElsewhere;
    return decision;
}

// A copy is routed like its original, and so repeats whatever has failed or waits further on.
bool mayRouteAgain(const DownstreamFacts &downstream, const ReprocessRequest &choices,
                   ReprocessDecision &decision)
{
    if (downstream.isTakenOut && staysTakenOut(choices, decision))
        return false;

    const bool isChosen = !downstream.failure || choices.results.contains(*downstream.failure);
    return isChosen
        && (!downstream.isWaiting || choices.waiting == ReprocessRequest::Waiting::Include);
}

ReprocessDecision chooseForResend(const MessageFacts &message, const ReprocessRequest &choices)
{
    if (message.state == MessageFacts::State::InProgress
        && choices.waiting == ReprocessRequest::Waiting::LeaveOut)
        return {SkipReason::InProgress};

    ReprocessDecision decision;
    if (!mayRouteAgain(message.downstream, choices, decision)) {
        decision.skip = SkipReason::NotChosen;
        return decision;
    }

    bool leavesOut = hasFailedOnlyAtSource(message)
        && !sourcePassesSafeguards(message, choices, decision);
    std::vector<MetaDataId> unused; // Those that neither have the message nor lack it.
    for (const DestinationFacts &destination : message.destinations) {
        if (!isNamed(destination, choices))
            continue;
        if (!hasMessage(destination) && !isOutstanding(destination))
            unused.push_back(destination.id);

        if (mayRouteAgain(destination.downstream, choices, decision)
            && passesSafeguards(destination, choices, decision))
            decision.fromRaw.push_back(destination.id);
        else
            leavesOut = true;
    }

    // An unused destination is no reason to run a message that is left out elsewhere, and a repair
    // may be about to go there. Nor does it get a message whose sender has chosen other ones.
    const bool keepsSendersChoice = !choices.destinations
        && message.state == MessageFacts::State::FailedAtSource;
    if (leavesOut || keepsSendersChoice)
        std::erase_if(decision.fromRaw, [&unused](MetaDataId id) { return isAmong(id, unused); });
    if (leavesOut && decision.fromRaw.empty())
        decision.skip = skipReasonOf(message, choices, decision);
    return decision;
}

void addStoredContentFacts(const DestinationFacts &destination, ReprocessDecision &decision)
{
    const StoredContentVerdict &content = destination.content;
    if (content.obstacle) {
        decision.obstacles.insert(*content.obstacle);
        return;
    }

    decision.withContent.push_back(destination.id);
    decision.concerns.insert(content.concerns.begin(), content.concerns.end());
    addServer(decision.servers, destination.id, content.server);
    if (content.needsConfirmation)
        decision.serversToConfirm.insert(content.server);
}

ReprocessDecision chooseForRepair(const MessageFacts &message, const ReprocessRequest &choices)
{
    if (message.state == MessageFacts::State::InProgress)
        return {SkipReason::InProgress};

    ReprocessDecision decision;
    if (hasFailedOnlyAtSource(message) && sourcePassesSafeguards(message, choices, decision))
        decision.obstacles = {StoredContentObstacle::NoContent};

    std::vector<MetaDataId> failures;
    for (const DestinationFacts &destination : message.destinations) {
        const MetaDataId id = destination.id;
        if (isFollower(destination, failures, message)) {
            decision.followers.push_back(id);
            if (comesAfter(destination, decision.withContent))
                decision.concerns.insert(StoredContentConcern::FollowerSkipped);

            const bool isWanted = choices.followers ? isAmong(id, *choices.followers)
                                                    : isNamed(destination, choices);
            if (isWanted && passesSafeguards(destination, choices, decision))
                decision.fromRaw.push_back(id);
        } else if (isOutstanding(destination) && isNamed(destination, choices)
                   && passesSafeguards(destination, choices, decision)) {
            failures.push_back(id);
            decision.fromRaw.push_back(id);
            addStoredContentFacts(destination, decision);
        }
    }

    if (decision.withContent.empty() && decision.obstacles.empty())
        decision.skip = skipReasonOf(message, choices, decision);
    else if (decision.withContent.empty() && choices.way == ReprocessWay::StoredContent)
        decision.skip = SkipReason::Impossible;
    return decision;
}

// Returns whether something here may have waited for a route whose target has failed.
bool hasWorkBehindRoute(const MessageFacts &message)
{
    std::vector<MetaDataId> routes;
    for (const DestinationFacts &destination : message.destinations) {
        if (isFollower(destination, routes, message))
            return true;
        if (destination.state == DestinationState::Routed)
            routes.push_back(destination.id);
    }
    return !routes.empty() && message.hasPostprocessor;
}

ReprocessDecision chooseDestinations(const MessageFacts &message, const ReprocessRequest &choices)
{
    if (choices.recipients == ReprocessRequest::Recipients::Edited)
        return chooseForEdit(message, choices);
    if (!choices.isRepair())
        return chooseForResend(message, choices);

    ReprocessDecision decision = chooseForRepair(message, choices);
    decision.isCopyable = chooseForResend(message, copiesBeside(choices)).isChosen();
    decision.skipsBehindRoute = hasWorkBehindRoute(message);
    return decision;
}

ReprocessDecision::Action actionFor(const MessageFacts &message, const ReprocessRequest &choices)
{
    using enum ReprocessDecision::Action;
    if (choices.isRepair() && choices.way == ReprocessWay::StoredContent)
        return SendStored;
    // Overwriting an imported message would turn its remaining failures into this engine's own.
    if (message.isImported)
        return Copy;
    return choices.isRepair() || choices.target == ReprocessRequest::Target::Overwrite ? Overwrite
                                                                                       : Copy;
}

std::set<MetaDataId> skippedBefore(const std::vector<MetaDataId> &running,
                                   const MessageFacts &message)
{
    std::set<MetaDataId> skipped;
    for (const DestinationFacts &destination : message.destinations) {
        if (isAmong(destination.id, running))
            skipped.insert(destination.preceding.begin(), destination.preceding.end());
    }
    for (const DestinationFacts &destination : message.destinations) {
        if (isAmong(destination.id, running) || !destination.hasRun)
            skipped.erase(destination.id);
    }
    return skipped;
}

void checkRepair(const MessageFacts &message, const ReprocessRequest &choices,
                 const ReprocessDecision &decision)
{
    for (const DestinationFacts &destination : message.destinations) {
        if (!isAmong(destination.id, decision.destinations))
            continue;
        // It sends to no destination that has the message, or may have it, unless that is chosen.
        MILLRACE_CHECK(isOutstanding(destination) || isAmong(destination.id, decision.followers));
        MILLRACE_CHECK(!destination.lacksMessage() || choices.results.contains(destination.result));
        // It never falls back on the other way.
        MILLRACE_CHECK(choices.way != ReprocessWay::StoredContent || !destination.content.obstacle);
    }
}

} // namespace

ReprocessDecision decideReprocessing(const MessageFacts &message, const ReprocessRequest &choices)
{
    using Action = ReprocessDecision::Action;
    ReprocessDecision decision = chooseDestinations(message, choices);
    decision.skippedEarlier = skippedBefore(decision.fromRaw, message);
    if (decision.replacement)
        decision.replacedFailures = replacedFailuresOf(message, choices);
    if (decision.skip != SkipReason::No)
        return decision;

    decision.action = actionFor(message, choices);
    decision.destinations = decision.action == Action::SendStored ? decision.withContent
                                                                  : decision.fromRaw;
    const bool joinsQueuedOriginal = decision.action == Action::Copy
        && choices.recipients != ReprocessRequest::Recipients::Edited;
    for (const DestinationFacts &destination : message.destinations) {
        const bool isRepeat = hasMessage(destination)
            || destination.result >= SendResult::MayHaveArrived
            || (joinsQueuedOriginal && destination.state == DestinationState::Waiting);
        const bool isSent = isAmong(destination.id, decision.destinations);
        if (isSent && isRepeat)
            decision.repeats.push_back(destination.id);
        if (!isSent && destination.state == DestinationState::Unreached)
            decision.leftUnreached.push_back(destination.id);
        if (isSent && destination.state == DestinationState::Filtered)
            decision.filteredBefore.push_back(destination.id);
    }

    if (choices.isRepair())
        checkRepair(message, choices, decision);
    return decision;
}

} // namespace millrace
