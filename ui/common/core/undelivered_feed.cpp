// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/undelivered_feed.h"

#include "engine/api/monitor_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/core/channel_list.h"

#include <QTimer>

namespace millrace::ui {

UndeliveredFeed::UndeliveredFeed(MonitorService &monitor, const ChannelList &channels)
    : m_monitor(monitor), m_channels(channels)
{
    auto *timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &UndeliveredFeed::poll);
    timer->start(std::chrono::seconds(2));
    connect(&channels, &ChannelList::channelsChanged, this, &UndeliveredFeed::followQueues);
    connect(&channels, &ChannelList::listChanged, this, &UndeliveredFeed::followQueues);
    poll();
}

void UndeliveredFeed::followQueues()
{
    qint64 queued = 0; // Any sum will do that changes along with what it is made of.
    for (const ChannelSnapshot &channel : m_channels.all()) {
        queued += channel.statistics.current.queued + channel.statistics.current.error
            + int(channel.state) + channel.problem.size() + channel.storageProblem.size();
        for (const ConnectorSnapshot &connector : channel.connectors)
            queued += int(connector.state);
    }
    if (!m_isReading && std::exchange(m_queued, queued) != queued)
        poll();
}

void UndeliveredFeed::poll()
{
    if (std::exchange(m_isReading, true))
        return;
    const auto take = [this](const Result<Attention> &read) {
        m_isReading = false;
        Attention next = read ? *read : m_attention;
        if (!read)
            next.work.problem = read.error().message;
        if (std::exchange(m_attention, next) != next)
            Q_EMIT changed(work());
        followQueues();
    };
    whenReady(this, m_monitor.attention(), take, [this] { m_isReading = false; });
}

QString UndeliveredFeed::label(UndeliveredStore store)
{
    switch (store) {
    case UndeliveredStore::SourceQueue: return tr("Source queue");
    case UndeliveredStore::DestinationQueue: return tr("Destination queue");
    case UndeliveredStore::Broker: return tr("Broker");
    case UndeliveredStore::DeadMessageQueue: return tr("Dead messages");
    case UndeliveredStore::OutboundStore: return tr("Outbound store");
    case UndeliveredStore::As4: return tr("AS4 transfers");
    case UndeliveredStore::Unfinished: return tr("Unfinished messages");
    }
    Q_UNREACHABLE();
}

NavigationTarget UndeliveredFeed::target(const UndeliveredItem &item)
{
    switch (item.store) {
    case UndeliveredStore::SourceQueue:
    case UndeliveredStore::DestinationQueue: return {PageId::Messages, item.channelId};
    case UndeliveredStore::Unfinished:
        return {PageId::Messages, item.channelId, MessagesPlace{waitingTerm}};
    case UndeliveredStore::Broker: return {PageId::Broker, {}, TabPlace{AdminTabId::Destinations}};
    case UndeliveredStore::DeadMessageQueue:
        return {PageId::Broker, {}, TabPlace{AdminTabId::DeadMessages}};
    case UndeliveredStore::OutboundStore:
        return {PageId::Broker,
                {},
                TabPlace{item.failed > 0 ? AdminTabId::AuditLog : AdminTabId::OutboundStore}};
    case UndeliveredStore::As4: return {PageId::As4, {}, TabPlace{AdminTabId::Transfers}};
    }
    Q_UNREACHABLE();
}

} // namespace millrace::ui

#include "moc_undelivered_feed.cpp"
