// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/actor.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/model/queries/message_query.h"

#include <chrono>
#include <map>
#include <vector>

namespace millrace {

/// Returns IDs as ascending ranges, such as "1-40,42". Ends with "..." after 1,000 ranges.
QString messageIdRanges(std::vector<MessageId> ids);
/// Names the conditions of `query`, such as "status ERROR, column MRN". The values searched for are
/// left out, because they identify patients and events outlive messages.
QString searchCriteria(const MessageQuery &query);

/// Records in the event log who has read stored messages. The UI repeats its requests while a
/// channel is busy, so a repetition of the channel's last view or search is recorded only every ten
/// minutes. Nothing here can fail. Use from the reader thread only.
class MessageAudit
{
public:
    /// `events` must outlive this object.
    explicit MessageAudit(EventBus &events) : m_events(events) {}

    /// Records "View messages". `ids` must be in ascending order.
    void viewed(const Actor &actor, const ChannelId &channel, const std::vector<MessageId> &ids);
    /// Records "View attachment".
    void viewedAttachment(const Actor &actor, const ChannelId &channel, MessageId message,
                          const QString &attachmentId);
    /// Records "Search messages" for a new search, and for each further page of older results.
    void searched(const Actor &actor, const MessageQuery &query, const MessagePage &page);

private:
    using Clock = std::chrono::steady_clock;
    using Key = std::pair<uint, ChannelId>; // The user and the channel.
    struct View
    {
        Clock::time_point expiry;
        std::vector<MessageId> ids;
    };
    struct Search
    {
        Clock::time_point expiry;
        size_t hash = 0;
        MessageId oldest = 0;
    };

    void record(const QString &name, const Actor &actor, const ChannelId &channel,
                const std::vector<MessageId> &ids, QMap<QString, QString> attributes = {});

    EventBus &m_events;
    std::map<Key, View> m_views;
    std::map<Key, Search> m_searches;
};

} // namespace millrace
