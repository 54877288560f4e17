// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/volume.h"

#include <QTimer>

#include <map>
#include <optional>

namespace millrace {
class MonitorService;
}

namespace millrace::ui {

class ChannelList;

/// The Dashboard's copy of the stored history. While it is active, it reads that of each channel
/// that changes, and all of it once a minute. After an error the previous figures remain. UI thread
/// only.
class VolumeFeed : public QObject
{
    Q_OBJECT

public:
    /// `monitor` and `channels` must outlive this object.
    VolumeFeed(MonitorService &monitor, const ChannelList &channels, QObject *parent = nullptr);

    VolumePeriod period() const { return m_period; }
    void setPeriod(VolumePeriod period);
    /// Begins or ends reading. It is not active at first.
    void setActive(bool isActive);
    /// Also reads the series of the channel's connectors from now on.
    void includeConnectors(const ChannelId &id);

    /// Returns whether the figures are those of the period, and the last reading has succeeded.
    bool isCurrent() const { return m_readPeriod == m_period; }
    /// Returns an interval for each bar, or none before the first reading.
    const std::vector<VolumeInterval> &volume(const ChannelId &id,
                                              MetaDataId connector = wholeChannel) const;
    /// Returns when the channel's newest stored message arrived, or zero.
    Timestamp lastMessage(const ChannelId &id) const;

Q_SIGNALS:
    void changed();

private:
    void readAll();
    void read();
    void take(const VolumeRequest &request, const std::vector<VolumeSeries> &series);

    MonitorService &m_monitor;
    const ChannelList &m_channels;
    VolumePeriod m_period = VolumePeriod::Day;
    std::optional<VolumePeriod> m_readPeriod; ///< Unset after an error.
    std::set<ChannelId> m_outdated;
    std::set<ChannelId> m_withConnectors;
    std::vector<Timestamp> m_boundaries; ///< Of all series.
    std::vector<VolumeInterval> m_noMessages;
    std::map<ChannelId, std::map<MetaDataId, VolumeSeries>> m_series;
    QTimer *m_pause; ///< Collects changes before a reading.
    QTimer *m_minute; ///< Runs while the feed is active.
    bool m_isReading = false;
};

} // namespace millrace::ui
