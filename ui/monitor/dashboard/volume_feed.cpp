// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/volume_feed.h"

#include "engine/api/monitor_service.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"

#include <QDateTime>
#include <QElapsedTimer>

namespace millrace::ui {

namespace {

constexpr int volumePauseMillis = 1000;

} // namespace

VolumeFeed::VolumeFeed(MonitorService &monitor, const ChannelList &channels, QObject *parent)
    : QObject(parent), m_monitor(monitor), m_channels(channels), m_pause(new QTimer(this)),
      m_minute(new QTimer(this))
{
    m_pause->setSingleShot(true);
    m_pause->setInterval(volumePauseMillis);
    m_minute->setInterval(std::chrono::minutes(1));
    connect(m_pause, &QTimer::timeout, this, &VolumeFeed::read);
    connect(m_minute, &QTimer::timeout, this, &VolumeFeed::readAll);
    const auto noteChanged = [this](const std::vector<ChannelSnapshot> &changed) {
        for (const ChannelSnapshot &channel : changed)
            m_outdated.insert(channel.id);
        if (m_minute->isActive() && !m_pause->isActive() && !m_isReading)
            m_pause->start();
    };
    connect(&channels, &ChannelList::channelsChanged, this, noteChanged);
    connect(&channels, &ChannelList::listChanged, this,
            [this, noteChanged] { noteChanged(m_channels.all()); });
}

void VolumeFeed::setPeriod(VolumePeriod period)
{
    m_period = period;
    readAll();
}

void VolumeFeed::setActive(bool isActive)
{
    if (!isActive)
        return m_minute->stop();
    m_minute->start();
    readAll();
}

void VolumeFeed::includeConnectors(const ChannelId &id)
{
    if (m_withConnectors.insert(id).second) {
        m_outdated.insert(id);
        read();
    }
}

const std::vector<VolumeInterval> &VolumeFeed::volume(const ChannelId &id,
                                                      MetaDataId connector) const
{
    const auto channel = m_series.find(id);
    if (channel == m_series.end() || !channel->second.contains(connector))
        return m_noMessages;
    return channel->second.at(connector).intervals;
}

Timestamp VolumeFeed::lastMessage(const ChannelId &id) const
{
    const auto channel = m_series.find(id);
    return channel == m_series.end() ? 0 : channel->second.at(wholeChannel).lastMessage;
}

void VolumeFeed::readAll()
{
    for (const ChannelSnapshot &channel : m_channels.all())
        m_outdated.insert(channel.id);
    read();
}

void VolumeFeed::read()
{
    if (!m_minute->isActive() || m_outdated.empty() || std::exchange(m_isReading, true))
        return;

    VolumeRequest request{volumeBoundaries(m_period, QDateTime::currentMSecsSinceEpoch()),
                          std::exchange(m_outdated, {}), m_withConnectors};
    if (request.boundaries != m_boundaries) {
        for (const ChannelSnapshot &channel : m_channels.all())
            request.channels.insert(channel.id);
    }

    QElapsedTimer timer;
    timer.start();
    const auto end = [this, request, timer,
                      period = m_period](const Result<std::vector<VolumeSeries>> &series) {
        m_isReading = false;
        m_readPeriod = series ? std::optional(period) : std::nullopt;
        if (series)
            take(request, *series);
        else
            m_outdated.insert(request.channels.begin(), request.channels.end());
        Q_EMIT changed();
        // On a large and busy site, reading must not keep the database occupied.
        const int took = int(std::min<qint64>(timer.elapsed(), 6000));
        m_pause->setInterval(took < 250 ? volumePauseMillis : 10 * took);
        if (!m_outdated.empty())
            m_pause->start();
    };
    whenReady(this, m_monitor.volume(request), end, [this] { m_isReading = false; });
}

void VolumeFeed::take(const VolumeRequest &request, const std::vector<VolumeSeries> &series)
{
    if (std::exchange(m_boundaries, request.boundaries) != request.boundaries)
        m_series.clear();
    m_noMessages = volumeBetween(m_boundaries, {});
    for (const ChannelId &id : request.channels)
        m_series.erase(id);
    for (const VolumeSeries &each : series) {
        m_series[each.channelId][each.metaDataId] = {each.channelId, each.metaDataId,
                                                     volumeBetween(m_boundaries, each.intervals),
                                                     each.lastMessage};
    }
}

} // namespace millrace::ui

#include "moc_volume_feed.cpp"
