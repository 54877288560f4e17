// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/activity.h"

#include <numeric>

namespace millrace::ui {

Activity::Activity(const ChannelList &channels, QObject *parent) : QObject(parent)
{
    take(channels.all());
    connect(&channels, &ChannelList::channelsChanged, this, &Activity::take);
    connect(&channels, &ChannelList::listChanged, this,
            [this, &channels] { take(channels.all()); });
    connect(&m_timer, &QTimer::timeout, this, &Activity::advance);
    m_timer.start(1000);
}

double Activity::messagesPerSecond() const
{
    return std::accumulate(m_seconds.begin(), m_seconds.end(), 0.0) / double(m_seconds.size());
}

void Activity::advance()
{
    m_second = (m_second + 1) % m_seconds.size();
    m_seconds[m_second] = 0;
    Q_EMIT rateChanged();
}

void Activity::take(const std::vector<ChannelSnapshot> &changed)
{
    for (const ChannelSnapshot &channel : changed) {
        const qint64 received = channel.statistics.lifetime.received;
        m_seconds[m_second] += std::max(0LL, received - m_received.value(channel.id, received));
        m_received.insert(channel.id, received);
    }
}

} // namespace millrace::ui

#include "moc_activity.cpp"
