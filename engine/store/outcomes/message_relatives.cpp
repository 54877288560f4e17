// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/outcomes/message_relatives.h"

namespace millrace::Relatives {

namespace {

// A channel that has been removed has no messages.
Result<MessagePage> findIn(MessageReader &reader, const ChannelId &channel, MessageQuery query)
{
    query.channelId = channel;
    Result<MessagePage> page = reader.find(query);
    if (!page && page.error().code == ErrorCode::NotFound)
        return MessagePage();
    return page;
}

} // namespace

Result<std::optional<MessageSummary>> summaryOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id)
{
    MessageQuery query;
    query.ids = {id};
    ASSIGN_OR_RETURN(const MessagePage page, findIn(reader, channel, query));
    return page.messages.empty() ? std::optional<MessageSummary>() : page.messages.front();
}

Result<Message> loadRunRecords(MessageReader &reader, const ChannelId &channel, MessageId id)
{
    const std::vector<ContentType> omitted = contentTypesExcept({ContentType::RunRecord});
    ASSIGN_OR_RETURN(const auto loaded, reader.loadBatch(channel, std::array{id}, omitted, 0));
    return loaded.front() ? *loaded.front() : Message();
}

Result<std::vector<MessageSummary>> copiesOf(MessageReader &reader, const ChannelId &channel,
                                             MessageId id)
{
    MessageQuery query;
    query.originalId = {id, id};
    query.limit = std::numeric_limits<int>::max() / 2;
    ASSIGN_OR_RETURN(MessagePage page, findIn(reader, channel, query));

    // The original of an imported message is in another store.
    std::erase_if(page.messages, [id](const MessageSummary &copy) {
        return !copy.originalId || copy.messageId <= id;
    });
    return std::move(page.messages);
}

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

Result<std::vector<MessageSummary>> otherRunsOf(MessageReader &reader, const ChannelId &channel,
                                                MessageId id)
{
    std::vector<MessageSummary> runs;
    ASSIGN_OR_RETURN(const auto first, oldestOriginalOf(reader, channel, id));
    if (first)
        runs.push_back(*first);
    for (size_t at = 0; at < runs.size(); ++at) {
        ASSIGN_OR_RETURN(const auto copies, copiesOf(reader, channel, runs[at].messageId));
        runs.insert(runs.end(), copies.begin(), copies.end());
    }

    std::erase_if(runs, [id](const MessageSummary &run) { return run.messageId == id; });
    return runs;
}

Result<std::vector<MessageSummary>> routedBy(MessageReader &reader, const MessageOrigin &sender,
                                             const ChannelId &target, Timestamp since, size_t limit)
{
    constexpr size_t pageSize = 500;
    MessageQuery query;
    query.routedFrom = sender;
    query.limit = int(std::min(limit, pageSize));

    std::vector<MessageSummary> routed;
    for (;; query.limit = pageSize) {
        ASSIGN_OR_RETURN(const MessagePage page, findIn(reader, target, query));
        for (const MessageSummary &each : page.messages) {
            if (each.origin != sender) // It is from another connector.
                continue;
            if (each.receivedDate < since)
                return routed;
            routed.push_back(each);
            if (routed.size() == limit)
                return routed;
        }
        if (!page.more)
            return routed;
        query.before = page.messages.back().messageId;
    }
}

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

} // namespace millrace::Relatives
