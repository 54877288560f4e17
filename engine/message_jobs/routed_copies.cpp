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

// Returns the oldest stored message that `id` is a copy of, or itself.
Result<std::optional<MessageSummary>> oldestOriginalOf(MessageReader &reader,
                                                       const ChannelId &channel, MessageId id)
{
    std::optional<MessageSummary> oldest;
    while (id > 0) {
        MessageQuery query;
        query.ids = {id};
        ASSIGN_OR_RETURN(const auto found, findIn(reader, channel, query));
        if (found.empty())
            break;
        oldest = found.front();
        id = oldest->originalId.value_or(id) < id ? *oldest->originalId : 0;
    }
    return oldest;
}

// Returns the connectors that are `wanted` of the message `id`, at which the one that is routed in
// its place must not be filtered. Returns nothing if its sender has split its input, because
// nothing says which of the new parts that is.
Result<std::optional<std::vector<MetaDataId>>> connectorsToRepair(
    MessageReader &reader, const ChannelId &channel, MessageId id,
    const std::function<bool(const ConnectorSummary &)> &wanted)
{
    std::optional<std::vector<MetaDataId>> connectors;
    MessageQuery query;
    query.ids = {id};
    ASSIGN_OR_RETURN(const auto found, findIn(reader, channel, query));
    ASSIGN_OR_RETURN(const auto routed, oldestOriginalOf(reader, channel, id));
    if (found.empty() || !routed || !routed->origin)
        return connectors;
    query.ids.clear();
    query.routedFrom = routed->origin;
    ASSIGN_OR_RETURN(const auto siblings, findIn(reader, channel, query));
    const auto isOtherPart = [&routed](const MessageSummary &each) {
        return each.messageId != routed->messageId && each.origin == routed->origin
            && std::ranges::none_of(each.connectors, isTakenOver, &ConnectorSummary::resolvedBy);
    };
    if (std::ranges::any_of(siblings, isOtherPart))
        return connectors;
    connectors.emplace();
    for (const ConnectorSummary &row : found.front().connectors) {
        if (wanted(row))
            connectors->push_back(row.metaDataId);
    }
    return connectors;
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
            // The next channel closes the failure, so a filter on the way there must fail instead.
            for (auto place = std::make_reverse_iterator(start); place != route.rend(); ++place) {
                const auto hasRouted = [&place](const ConnectorSummary &row) {
                    return row.metaDataId == place->metaDataId
                        && row.status != MessageStatus::Filtered;
                };
                ASSIGN_OR_RETURN(
                    const auto passed,
                    connectorsToRepair(reader, place->channelId, place->messageId, hasRouted));
                if (!passed)
                    break;
                failures.push_back({via, next, place->channelId, place->messageId, *passed});
            }
            ASSIGN_OR_RETURN(
                const auto failed,
                connectorsToRepair(reader, failedIn, id, isOpenFailure<ConnectorSummary>));
            failures.push_back(
                {via, next, failedIn, id, failed.value_or(std::vector<MetaDataId>())});
        }
    }
    return failures;
}

} // namespace millrace
