// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/routed_copies.h"

namespace millrace {

namespace {

// This also ends a cycle, which reused IDs can make.
constexpr size_t maxRouteLength = 20;

Result<std::vector<MessageSummary>> findIn(MessageReader &reader, const ChannelId &channel,
                                           MessageQuery query)
{
    query.channelId = channel;
    Result<MessagePage> page = reader.find(query);
    if (!page && page.error().code == ErrorCode::NotFound)
        return std::vector<MessageSummary>();
    RETURN_IF_ERROR(page);
    return std::move(page->messages);
}

Result<std::optional<MessageSummary>> summaryOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id)
{
    MessageQuery query;
    query.ids = {id};
    ASSIGN_OR_RETURN(const auto found, findIn(reader, channel, query));
    return found.empty() ? std::optional<MessageSummary>() : found.front();
}

// Returns the oldest stored message that `id` is a copy of, or itself.
Result<std::optional<MessageSummary>> oldestOriginalOf(MessageReader &reader,
                                                       const ChannelId &channel, MessageId id)
{
    std::optional<MessageSummary> oldest;
    while (id > 0) {
        ASSIGN_OR_RETURN(const auto found, summaryOf(reader, channel, id));
        if (!found)
            break;
        oldest = found;
        id = oldest->originalId.value_or(id) < id ? *oldest->originalId : 0;
    }
    return oldest;
}

// Returns when a connector last ran its scripts. What it has routed before is of an earlier run.
Timestamp startOfLastRun(const MessageSummary &sender, MetaDataId connector)
{
    const auto row = std::ranges::find(sender.connectors, connector, &ConnectorSummary::metaDataId);
    if (row == sender.connectors.end())
        return sender.receivedDate;
    // A repair that only repeats the send renews that row alone.
    return row->routes > 0 ? std::min(row->receivedDate, sender.connectors.front().receivedDate)
                           : row->receivedDate;
}

// Returns the messages of `channel` that the connector `origin` has routed, in any of its runs.
Result<std::vector<MessageSummary>> routedBy(MessageReader &reader, const ChannelId &channel,
                                             const MessageOrigin &origin)
{
    MessageQuery query;
    query.routedFrom = origin;
    ASSIGN_OR_RETURN(auto routed, findIn(reader, channel, query));
    std::erase_if(routed, [&origin](const MessageSummary &each) { return each.origin != origin; });
    return routed;
}

// Returns the connectors that are `wanted` of the message `id`, at which the one that is routed in
// its place must not be filtered. Returns nothing if its sender has split its input, because
// nothing says which of the new parts that is, unless all parts have failed at those connectors.
Result<std::optional<std::vector<MetaDataId>>> connectorsToRepair(
    MessageReader &reader, const ChannelId &channel, MessageId id,
    const std::function<bool(const ConnectorSummary &)> &wanted)
{
    std::optional<std::vector<MetaDataId>> connectors;
    ASSIGN_OR_RETURN(const auto found, summaryOf(reader, channel, id));
    ASSIGN_OR_RETURN(const auto routed, oldestOriginalOf(reader, channel, id));
    if (!found || !routed || !routed->origin)
        return connectors;
    connectors.emplace();
    for (const ConnectorSummary &row : found->connectors) {
        if (wanted(row))
            connectors->push_back(row.metaDataId);
    }
    const MessageOrigin &origin = *routed->origin;
    ASSIGN_OR_RETURN(const auto sender, summaryOf(reader, origin.channelId, origin.messageId));
    ASSIGN_OR_RETURN(const auto siblings, routedBy(reader, channel, origin));
    const Timestamp start = sender ? startOfLastRun(*sender, origin.metaDataId) : 0;
    const auto hasFailedAlike = [&connectors](const MessageSummary &part) {
        std::vector<MetaDataId> failed;
        for (const ConnectorSummary &row : part.connectors) {
            if (isOpenFailure(row))
                failed.push_back(row.metaDataId);
        }
        return !failed.empty() && failed == *connectors;
    };
    const auto isOtherPart = [&](const MessageSummary &each) {
        return each.messageId != routed->messageId
            && (each.receivedDate < start) == (routed->receivedDate < start)
            && std::ranges::none_of(each.connectors, isTakenOver, &ConnectorSummary::resolvedBy)
            && !hasFailedAlike(each);
    };
    if (std::ranges::any_of(siblings, isOtherPart))
        connectors.reset();
    return connectors;
}

// Adds the copies of `messages`, direct or not.
Result<void> addCopies(MessageReader &reader, const ChannelId &channel,
                       std::vector<MessageSummary> &messages)
{
    for (size_t at = 0; at < messages.size(); ++at) {
        const MessageId id = messages[at].messageId;
        MessageQuery query;
        query.originalId = {id, id};
        ASSIGN_OR_RETURN(const auto copies, findIn(reader, channel, query));
        for (const MessageSummary &copy : copies) {
            // The original of an imported message is elsewhere.
            if (copy.originalId && copy.messageId > id)
                messages.push_back(copy);
        }
    }
    return {};
}

// Returns whether `rerun` has routed to one of `channels` after `since`, although `origin` is not
// known to have done so by then.
Result<bool> hasRoutedToNewChannel(MessageReader &reader, const std::vector<ChannelId> &channels,
                                   const MessageOrigin &origin, const MessageOrigin &rerun,
                                   Timestamp since)
{
    const auto isOld = [since](const MessageSummary &each) { return each.receivedDate <= since; };
    const auto isTaken = [](const MessageSummary &each) {
        return each.outcome() != MessageOutcome::Filtered;
    };
    for (const ChannelId &channel : channels) {
        ASSIGN_OR_RETURN(const auto routed, routedBy(reader, channel, rerun));
        if (std::ranges::none_of(routed, isTaken))
            continue;
        ASSIGN_OR_RETURN(const auto before, routedBy(reader, channel, origin));
        if (rerun == origin ? std::ranges::none_of(before, isOld) : before.empty())
            return true;
    }
    return false;
}

Result<RoutedInPlace> routedInPlaceOf(MessageReader &reader, const ChannelId &channel, MessageId id,
                                      const std::vector<ChannelId> &allChannels, size_t hopsLeft)
{
    RoutedInPlace later;
    ASSIGN_OR_RETURN(const auto routed, oldestOriginalOf(reader, channel, id));
    if (!routed || !routed->origin || hopsLeft == 0)
        return later;
    const MessageOrigin &origin = *routed->origin;
    ASSIGN_OR_RETURN(const auto first,
                     oldestOriginalOf(reader, origin.channelId, origin.messageId));
    if (!first || first->receivedDate > routed->receivedDate)
        return later;
    ASSIGN_OR_RETURN(
        RoutedInPlace upstream,
        routedInPlaceOf(reader, origin.channelId, origin.messageId, allChannels, hopsLeft - 1));
    later.isDiverted = upstream.isDiverted;
    std::vector<MessageSummary> &senders = upstream.messages;
    senders.push_back(*first);
    RETURN_IF_ERROR(addCopies(reader, origin.channelId, senders));
    for (const MessageSummary &sender : senders) {
        const MessageOrigin rerun{origin.channelId, sender.messageId, origin.metaDataId};
        const Timestamp lastRun = startOfLastRun(sender, origin.metaDataId);
        if (rerun == origin && lastRun <= routed->receivedDate)
            continue; // The rest of that run are other parts of its input.
        ASSIGN_OR_RETURN(auto others, routedBy(reader, channel, rerun));
        const auto isOfLastRun = [lastRun](const MessageSummary &other) {
            return other.receivedDate >= lastRun;
        };
        // Unless the sender splits its input, those in between are of runs that it has overwritten.
        const bool splits = rerun == origin && std::ranges::count_if(others, isOfLastRun) > 1;
        const Timestamp start = splits ? lastRun : sender.receivedDate;
        const bool keepsRoute = std::ranges::any_of(others, isOfLastRun);
        for (MessageSummary &other : others) {
            if (other.messageId > id && other.receivedDate >= start)
                later.messages.push_back(std::move(other));
        }
        if (!later.isDiverted && !keepsRoute && lastRun > routed->receivedDate) {
            ASSIGN_OR_RETURN(
                later.isDiverted,
                hasRoutedToNewChannel(reader, allChannels, origin, rerun, routed->receivedDate));
        }
    }
    return later;
}

} // namespace

Result<std::vector<MessageOrigin>> routeOf(MessageReader &reader, const ChannelId &channel,
                                           MessageId id)
{
    std::vector<MessageOrigin> route;
    ASSIGN_OR_RETURN(std::optional<MessageSummary> message, oldestOriginalOf(reader, channel, id));
    while (message && message->origin && route.size() < maxRouteLength) {
        const MessageOrigin origin = *message->origin;
        const Timestamp routed = message->receivedDate;
        ASSIGN_OR_RETURN(message, oldestOriginalOf(reader, origin.channelId, origin.messageId));
        if (!message || message->receivedDate > routed)
            break;
        route.push_back({origin.channelId, message->messageId, origin.metaDataId});
    }
    return route;
}

Result<bool> areRoutedFromOneOriginal(MessageReader &reader, const ChannelId &channel,
                                      MessageId first, MessageId second)
{
    ASSIGN_OR_RETURN(const auto one, oldestOriginalOf(reader, channel, first));
    ASSIGN_OR_RETURN(const auto other, oldestOriginalOf(reader, channel, second));
    if (!one || !other || one->origin == other->origin)
        return false;
    ASSIGN_OR_RETURN(const auto route, routeOf(reader, channel, first));
    ASSIGN_OR_RETURN(const auto otherRoute, routeOf(reader, channel, second));
    const auto isSamePlace = [](const MessageOrigin &a, const MessageOrigin &b) {
        return a.channelId == b.channelId && a.metaDataId == b.metaDataId;
    };
    return !route.empty() && std::ranges::equal(route, otherRoute, isSamePlace)
        && route.back() == otherRoute.back();
}

Result<RoutedInPlace> routedInPlaceOf(MessageReader &reader, const ChannelId &channel, MessageId id,
                                      const std::vector<ChannelId> &allChannels)
{
    return routedInPlaceOf(reader, channel, id, allChannels, maxRouteLength);
}

Result<std::vector<MessageSummary>> otherRunsOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id)
{
    std::vector<MessageSummary> runs;
    ASSIGN_OR_RETURN(const auto first, oldestOriginalOf(reader, channel, id));
    if (first)
        runs.push_back(*first);
    RETURN_IF_ERROR(addCopies(reader, channel, runs));
    std::erase_if(runs, [id](const MessageSummary &run) { return run.messageId == id; });
    return runs;
}

Result<std::vector<EarlierFailure>> failuresBelow(MessageReader &reader, const ChannelId &channel,
                                                  const std::vector<MessageId> &runs)
{
    std::vector<EarlierFailure> failures;
    ASSIGN_OR_RETURN(const MessagesByChannel found, reader.routedFailures(channel, runs, {}));
    for (const auto &[failedIn, ids] : found) {
        for (const MessageId id : ids) {
            ASSIGN_OR_RETURN(const auto route, routeOf(reader, failedIn, id));
            const auto start = std::ranges::find(route, channel, &MessageOrigin::channelId);
            if (start == route.end())
                continue; // A part of the path has been removed.
            const MetaDataId via = start->metaDataId;
            const ChannelId next = start == route.begin() ? failedIn : (start - 1)->channelId;
            ASSIGN_OR_RETURN(
                const auto failed,
                connectorsToRepair(reader, failedIn, id, isOpenFailure<ConnectorSummary>));
            // The next channel closes the failure, so a filter on the way there must fail instead.
            // If some channel cannot tell which message that applies to, the failure stays open.
            std::vector<EarlierFailure> path;
            bool canClose = failed.has_value();
            for (auto place = std::make_reverse_iterator(start); canClose && place != route.rend();
                 ++place) {
                const auto hasRouted = [&place](const ConnectorSummary &row) {
                    return row.metaDataId == place->metaDataId
                        && row.status != MessageStatus::Filtered;
                };
                ASSIGN_OR_RETURN(
                    const auto passed,
                    connectorsToRepair(reader, place->channelId, place->messageId, hasRouted));
                canClose = passed.has_value();
                if (passed)
                    path.push_back({via, next, place->channelId, place->messageId, *passed});
            }
            if (!canClose)
                continue;
            failures.insert(failures.end(), path.begin(), path.end());
            failures.push_back({via, next, failedIn, id, *failed});
        }
    }
    return failures;
}

} // namespace millrace
