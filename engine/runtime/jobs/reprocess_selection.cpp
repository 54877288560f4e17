// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/reprocess_selection.h"

#include "engine/runtime/jobs/reprocess_planner.h"
#include "engine/store/message_cursor.h"
#include "engine/store/outcomes/message_relatives.h"

namespace millrace {

namespace {

void addPossiblyReplaced(ReprocessPlan &plan, const ReprocessStep &step)
{
    plan.possiblyReplaced.add(step.messageId);
    ++plan.replacementReasons[step.decision.replacement->reason];
    if (plan.replacements.size() < PlannedMessages::maxIds)
        plan.replacements[step.messageId] = *step.decision.replacement;

    const std::vector<MetaDataId> &connectors = step.decision.replacedFailures;
    if (connectors.empty())
        return;
    auto alike = std::ranges::find(
        plan.replacedFailures, connectors,
        [](const MessageSelection &each) { return each.query.connectors; });
    if (alike == plan.replacedFailures.end()) {
        alike = plan.replacedFailures.insert(alike, MessageSelection{{}, std::vector<MessageId>()});
        alike->query.channelId = plan.channelId;
        alike->query.connectors = connectors;
    }
    alike->ids->push_back(step.messageId);
}

void addRun(ReprocessPlan &plan, const ReprocessStep &step)
{
    ++plan.messages;
    if (!checkClock(step.lastStored))
        plan.notBefore = std::max(plan.notBefore, step.lastStored);
    plan.unchecked += step.isUnchecked ? 1 : 0;
    if (step.isCorrected)
        plan.corrected.add(step.messageId);
    if (step.decision.action == ReprocessDecision::Action::SendStored)
        return;

    plan.scriptsRunAgain.add(step.messageId);
    for (const MetaDataId id : step.decision.destinations) {
        if (std::ranges::count(step.input.run->keptPlaces, id, &KeptPlace::destination) > 0)
            ++plan.keptPlaces[id];
    }
}

void countEach(auto &counts, const auto &keys)
{
    for (const auto &key : keys)
        ++counts[key];
}

void addFactsOfWays(ReprocessPlan &plan, const ReprocessStep &step)
{
    const ReprocessDecision &decision = step.decision;
    StoredContentPlan &stored = plan.storedContent;
    stored.possible += decision.withContent.empty() ? 0 : 1;
    if (!decision.obstacles.empty())
        stored.impossible.add(step.messageId);
    countEach(stored.obstacles, decision.obstacles);
    countEach(stored.concerns, decision.concerns);
    countEach(stored.serversToConfirm, decision.serversToConfirm);
    for (const auto &[id, servers] : decision.servers)
        addServer(stored.servers, id, servers.front());

    countEach(plan.followers, decision.followers);
    countEach(plan.skippedEarlier, decision.skippedEarlier);
    plan.lackingMaps += step.lacksMaps ? 1 : 0;
    for (const auto &[target, count] : step.routedAgain)
        plan.routedAgain[target] += count;
}

void addToPlan(ReprocessPlan &plan, const ReprocessStep &step)
{
    using Skip = ReprocessDecision::Skip;
    const ReprocessDecision &decision = step.decision;
    switch (decision.skip) {
    case Skip::No: addRun(plan, step); break;
    case Skip::Delivered: ++plan.delivered; break;
    case Skip::Resolved: ++plan.resolved; break;
    case Skip::InProgress: ++plan.inProgress; break;
    case Skip::NotChosen: ++plan.notChosen; break;
    case Skip::Routed: plan.routed += step.isRepairedLater ? 0 : 1; break;
    case Skip::WaitsElsewhere: plan.waitingElsewhere = decision.waitingElsewhere; break;
    case Skip::Impossible:
    case Skip::HeldBack: break;
    }
    if (decision.replacement)
        addPossiblyReplaced(plan, step);
    if (decision.skip == Skip::Delivered && step.isFiltered)
        ++plan.filtered;

    for (const MetaDataId id : decision.destinations)
        ++(std::ranges::count(decision.filteredBefore, id) > 0 ? plan.filteredBefore
                                                               : plan.sends)[id];
    countEach(plan.repeats, decision.repeats);
    addFactsOfWays(plan, step);
    if (step.isRepairedLater && decision.skipsBehindRoute)
        ++plan.skippedBehindRoute;

    for (const SendResult result : decision.groups)
        plan.groups[result].add(step.messageId);
    if (decision.isOutdated)
        plan.outdated.add(step.messageId, step.newerIds);
    if (decision.isWaiting)
        plan.waiting.add(step.messageId);
    if (decision.isTakenOut)
        plan.takenOut.add(step.messageId);
    if (decision.isCopyable)
        plan.copyable.add(step.messageId);
}

// Removes the imported messages from `ids`, and returns how many there were.
Result<qint64> removeImported(std::vector<MessageId> &ids, MessageReader &reader,
                              const ChannelId &channel)
{
    if (ids.empty())
        return 0;
    ASSIGN_OR_RETURN(const auto imported, reader.importedMessages(channel));
    std::set<MessageId> importedIds;
    for (const ImportedMessage &message : imported)
        importedIds.insert(message.id);
    return qint64(std::erase_if(ids, [&](MessageId id) { return importedIds.contains(id); }));
}

struct DeliveredCounts
{
    PlannedMessages all;
    qint64 filtered = 0; // At any connector.
};

// Removes from the ascending `ids` those that a repair can only skip as delivered: nothing on their
// paths has ever failed or still waits, and they have no copies. Returns how many there were. This
// takes a few indexes, whereas planning them would take minutes in a large channel.
Result<DeliveredCounts> removeDelivered(std::vector<MessageId> &ids, MessageReader &reader,
                                        const ReprocessRequest &request)
{
    if (ids.empty() || !request.isRepair() || request.messages.ids)
        return DeliveredCounts();

    MessageQuery range;
    range.channelId = request.messages.query.channelId;
    range.since = ids.front();
    range.before = ids.back() + 1;
    range.limit = std::numeric_limits<int>::max();
    MessageQuery byOutcome = range, byStatus = range, repaired = range, copies = range;
    byOutcome.outcomes = {MessageOutcome::Failed, MessageOutcome::Waiting,
                          MessageOutcome::Resolved};
    byStatus.statuses = {MessageStatus::Error};
    repaired.hasRepair = true;

    std::set<MessageId> candidates;
    for (const MessageQuery &query : {byOutcome, byStatus, repaired}) {
        const Result<std::vector<MessageId>> found = reader.findIds(query);
        if (!found && found.error().code == ErrorCode::Corrupt)
            return DeliveredCounts(); // The plan says which messages are damaged.
        RETURN_IF_ERROR(found);
        candidates.insert(found->begin(), found->end());
    }

    copies.originalId.from = 1;
    copies.before.reset();
    copies.limit = 1000;
    for (bool hasMore = true; hasMore;) {
        ASSIGN_OR_RETURN(const MessagePage page, reader.find(copies));
        for (const MessageSummary &copy : page.messages) {
            candidates.insert({copy.messageId, copy.originalId.value_or(0)});
            copies.before = copy.messageId;
        }
        hasMore = page.more;
    }

    byStatus.statuses = {MessageStatus::Filtered};
    ASSIGN_OR_RETURN(const std::vector<MessageId> filtered, reader.findIds(byStatus));
    const auto isDelivered = [&](MessageId id) { return !candidates.contains(id); };
    DeliveredCounts counts;
    for (const MessageId id : filtered)
        counts.filtered += isDelivered(id) && std::ranges::binary_search(ids, id);
    for (const MessageId id : ids) {
        if (isDelivered(id))
            counts.all.add(id);
    }
    std::erase_if(ids, isDelivered);
    return counts;
}

// `planned` has the messages that earlier calls have added.
void addNextMessage(MessageCursor &messages, const ReprocessRequest &request,
                    const ReprocessPlanner &planner, const SendSet &resent,
                    std::set<MessageId> &planned, ReprocessSelection &selection)
{
    ReprocessPlan &plan = selection.plan;
    const MessageId id = messages.nextId();
    Result<ReprocessStep> step = planner.planForList(messages);
    if (step && !request.isRepair() && step->decision.isChosen()) {
        ReprocessItem rest{id, step->original, step->decision.destinations};
        const SendSet::Overlap overlap = resent.subtractFrom(plan.channelId, rest);
        if (overlap != SendSet::Overlap::None)
            plan.alreadyResent.add(id);
        const bool leavesOut = request.alreadyResent == ReprocessRequest::AlreadyResent::LeaveOut;
        if (leavesOut && overlap == SendSet::Overlap::All)
            return;
        if (leavesOut && overlap == SendSet::Overlap::Some)
            step = planner.plan(id, rest.destinations);
    }

    if (!step) {
        ++plan.unreadable;
        selection.items.push_back({id, id, planner.requestedDestinations()});
        return;
    }

    // A repair of an original leads to the copy that has taken over its failure.
    if (!planned.insert(step->messageId).second) {
        ++plan.copies;
        return;
    }
    if (step->isRepairedLater && step->decision.skip == ReprocessDecision::Skip::Routed)
        --selection.leftOut; // The job includes the message that has failed.

    addToPlan(plan, *step);
    for (const MetaDataId unreached : step->decision.leftUnreached) {
        if (request.destinations && std::ranges::count(*request.destinations, unreached) == 0)
            ++plan.leftUnreached[unreached];
    }
    if (request.recipients == ReprocessRequest::Recipients::Edited)
        plan.skippedWithValues = step->skippedWithValues;
    if (request.isRepair() && step->decision.isChosen() && !step->decision.fromRaw.empty())
        selection.previewed.push_back(step->messageId);
    if (request.recipients == ReprocessRequest::Recipients::All
        && step->decision.skip == ReprocessDecision::Skip::No)
        selection.previewed.push_back(step->messageId);
    if (step->decision.skip == ReprocessDecision::Skip::No) {
        selection.items.push_back({step->messageId, step->original, step->decision.destinations, 0,
                                   step->originalReceived, step->firstId});
    }
}

std::set<MetaDataId> destinationsBehindFilter(const ChannelConfig &channel)
{
    const auto removesDestinations = [](const ScriptElement &step) {
        return step.enabled && step.className.endsWith(".DestinationSetFilterStep");
    };
    const bool filtersAtSource = channel.source.filter.hasEnabledRule()
        || std::ranges::any_of(channel.source.transformer.steps, removesDestinations);

    std::set<MetaDataId> ids;
    for (const ConnectorConfig &destination : channel.destinations) {
        if (filtersAtSource || destination.filter.hasEnabledRule())
            ids.insert(destination.metaDataId);
    }
    return ids;
}

} // namespace

void SendSet::add(const ChannelId &channel, const ReprocessItem &item)
{
    if (item.destinations.empty())
        m_sends.emplace(item.original, sourceMetaDataId, channel);
    for (const MetaDataId destination : item.destinations)
        m_sends.emplace(item.original, destination, channel);
}

SendSet::Overlap SendSet::subtractFrom(const ChannelId &channel, ReprocessItem &item) const
{
    const auto contains = [&](MetaDataId id) {
        return m_sends.contains({item.original, id, channel});
    };
    if (item.destinations.empty())
        return contains(sourceMetaDataId) ? Overlap::All : Overlap::None;
    if (std::erase_if(item.destinations, contains) == 0)
        return Overlap::None;
    return item.destinations.empty() ? Overlap::All : Overlap::Some;
}

Result<std::vector<ReprocessRequest>> withRoutedFailures(std::vector<ReprocessRequest> requests,
                                                         MessageReader &reader,
                                                         const std::stop_token &stop)
{
    constexpr size_t idsPerQuery = 2000;
    const auto selected = [&](const ReprocessRequest &request) {
        Result<std::vector<MessageId>> ids = selectMessages(reader, request.messages, {stop});
        // A channel that has never been deployed has no messages.
        return !ids && ids.error().code == ErrorCode::NotFound ? std::vector<MessageId>() : ids;
    };

    std::map<ChannelId, std::set<MessageId>> failures;
    for (const ReprocessRequest &request : requests) {
        if (!request.isRepair())
            continue;
        ASSIGN_OR_RETURN(std::vector<MessageId> ids, selected(request));
        RETURN_IF_ERROR(removeDelivered(ids, reader, request));
        for (size_t start = 0; start < ids.size() && !stop.stop_requested(); start += idsPerQuery) {
            const auto found = reader.routedFailures(
                request.messages.query.channelId,
                std::span(ids).subspan(start, std::min(idsPerQuery, ids.size() - start)),
                request.destinations.value_or(std::vector<MetaDataId>()));
            if (!found && found.error().code == ErrorCode::NotFound)
                break;
            RETURN_IF_ERROR(found);
            for (const auto &[channel, failed] : *found)
                failures[channel].insert(failed.begin(), failed.end());
        }
    }

    for (auto &[channel, failed] : failures) {
        const auto known = std::ranges::find(
            requests, channel,
            [](const ReprocessRequest &request) { return request.messages.query.channelId; });
        if (known != requests.end()) {
            ASSIGN_OR_RETURN(std::vector<MessageId> ids, selected(*known));
            if (!known->messages.ids) // Naming them would have them repaired.
                RETURN_IF_ERROR(removeImported(ids, reader, channel));
            failed.insert(ids.begin(), ids.end());
            if (failed.size() > ids.size())
                known->messages.ids.emplace(failed.begin(), failed.end());
            continue;
        }
        // The destinations that the user has chosen are those of another channel.
        ReprocessRequest request = requests.front();
        request.messages = {{}, std::vector<MessageId>(failed.begin(), failed.end())};
        request.messages.query.channelId = channel;
        request.destinations.reset();
        request.followers.reset();
        requests.push_back(std::move(request));
    }
    return requests;
}

Result<std::vector<std::set<MessageId>>> findRoutedAgain(
    const std::vector<ReprocessSelection> &selections, MessageReader &reader)
{
    std::vector<std::set<MessageId>> found(selections.size());
    if (std::ranges::count_if(selections, [](const auto &each) { return !each.items.empty(); }) < 2)
        return found;

    std::set<std::tuple<ChannelId, MessageId, MetaDataId>> running;
    for (const ReprocessSelection &selection : selections) {
        if (selection.plan.isRepair)
            continue;
        for (const ReprocessItem &item : selection.items) {
            running.emplace(selection.plan.channelId, item.original, sourceMetaDataId);
            for (const MetaDataId destination : item.destinations)
                running.emplace(selection.plan.channelId, item.original, destination);
        }
    }

    const auto runsAgain = [&running](const MessageOrigin &place) {
        return running.contains({place.channelId, place.messageId, place.metaDataId});
    };

    for (size_t at = 0; at < selections.size() && !running.empty(); ++at) {
        const ChannelId &channel = selections[at].plan.channelId;
        for (const ReprocessItem &item : selections[at].items) {
            ASSIGN_OR_RETURN(const auto route, Relatives::routeOf(reader, channel, item.messageId));
            if (std::ranges::any_of(route, runsAgain))
                found[at].insert(item.messageId);
        }
    }
    return found;
}

Result<ReprocessSelection> selectForReprocessing(const ReprocessRequest &request,
                                                 ReprocessPlanner &planner, MessageReader &reader,
                                                 const SendSet &resent,
                                                 const std::set<MessageId> &routedAgain,
                                                 const JobControl &control)
{
    ReprocessSelection selection;
    ReprocessPlan &plan = selection.plan;
    plan.channelId = planner.channel().id;
    plan.isRepair = request.isRepair();
    plan.version = planner.version();
    plan.behindFilter = destinationsBehindFilter(planner.channel());
    const Result<std::vector<MessageId>> selected = selectMessages(reader, request.messages,
                                                                   control);
    if (!selected && selected.error().code == ErrorCode::NotFound)
        return selection; // The channel has never been deployed.
    RETURN_IF_ERROR(selected);
    std::vector<MessageId> own = *selected;
    // Their failures are another engine's, so a search alone does not send them.
    if (request.isRepair() && !request.messages.ids) {
        ASSIGN_OR_RETURN(plan.imported, removeImported(own, reader, plan.channelId));
    }
    ASSIGN_OR_RETURN(const DeliveredCounts delivered, removeDelivered(own, reader, request));
    plan.delivered = delivered.all.count;
    plan.copyable = delivered.all;
    plan.filtered = delivered.filtered;

    ASSIGN_OR_RETURN(std::vector<MessageId> ids, planner.order(own, control.stop));
    std::erase_if(ids, [&routedAgain](MessageId id) { return routedAgain.contains(id); });
    plan.copies = std::ssize(own) - std::ssize(ids);
    if (!ids.empty()) {
        ASSIGN_OR_RETURN(plan.keyColumn, planner.findOutdated(ids, control.stop));
        plan.outdated.offeredColumns = offeredKeyColumns(planner.channel());
    }
    std::set<MessageId> planned = routedAgain;
    for (MessageCursor messages(reader, plan.channelId, ids);
         !messages.atEnd() && control.checkpoint(0, 0);)
        addNextMessage(messages, request, planner, resent, planned, selection);
    if (control.isStopped())
        return Error{ErrorCode::Stopped, JobControl::reason()};

    for (const ConnectorConfig &each : planner.channel().destinations) {
        if (plan.sends.contains(each.metaDataId) || plan.filteredBefore.contains(each.metaDataId))
            selection.destinationNames += each.name;
    }
    selection.leftOut += std::ssize(*selected) - std::ssize(selection.items);
    return selection;
}

} // namespace millrace
