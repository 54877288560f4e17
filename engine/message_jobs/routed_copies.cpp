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

Result<std::vector<MessageSummary>> twinsOfOriginal(MessageReader &reader, const ChannelId &channel,
                                                    const MessageSummary &message, size_t depth)
{
    std::vector<MessageSummary> twins;
    const std::optional<MessageOrigin> &origin = message.origin;
    if (!origin || depth >= maxRouteLength)
        return twins;
    ASSIGN_OR_RETURN(const auto sender,
                     oldestOriginalOf(reader, origin->channelId, origin->messageId));
    if (!sender || sender->receivedDate > message.receivedDate)
        return twins;
    ASSIGN_OR_RETURN(auto senders, twinsOfOriginal(reader, origin->channelId, *sender, depth + 1));
    senders.push_back(*sender);
    for (size_t at = 0; at < senders.size(); ++at) {
        MessageQuery query;
        query.originalId = {senders[at].messageId, senders[at].messageId};
        ASSIGN_OR_RETURN(const auto copies, findIn(reader, origin->channelId, query));
        // An imported message has no `originalId`, because its original is in another store.
        std::ranges::copy_if(copies, std::back_inserter(senders),
                             [id = senders[at].messageId](const MessageSummary &copy) {
                                 return copy.originalId && copy.messageId > id;
                             });
    }
    for (size_t at = 0; senders.size() > 1 && at < senders.size(); ++at) {
        MessageQuery query;
        query.routedFrom = MessageOrigin{origin->channelId, senders[at].messageId};
        ASSIGN_OR_RETURN(auto routed, findIn(reader, channel, query));
        std::erase_if(routed, [&origin](const MessageSummary &each) {
            return each.origin->metaDataId != origin->metaDataId;
        });
        if (routed.size() > 1)
            return std::vector<MessageSummary>();
        if (!routed.empty() && routed.front().messageId != message.messageId)
            twins.push_back(routed.front());
    }
    return twins;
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

Result<std::vector<MessageSummary>> twinsOf(MessageReader &reader, const ChannelId &channel,
                                            MessageId id)
{
    ASSIGN_OR_RETURN(const auto original, oldestOriginalOf(reader, channel, id));
    return original ? twinsOfOriginal(reader, channel, *original, 0)
                    : std::vector<MessageSummary>();
}

} // namespace millrace
