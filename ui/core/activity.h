// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/core/channel_list.h"

#include <QList>
#include <QTimer>

#include <array>
#include <map>

namespace millrace::ui {

/// Tracks how many messages each channel and connector received in the last five minutes, for the
/// sparklines, and the message rate of the whole engine.
///
/// It counts differences between snapshots, so clearing statistics does not distort it. No
/// operation can fail. UI thread only.
class Activity : public QObject
{
    Q_OBJECT

public:
    static constexpr int stepCount = 30;
    static constexpr int stepSeconds = 10;
    static constexpr MetaDataId wholeChannel = -1;

    /// `channels` must outlive this object.
    explicit Activity(const ChannelList &channels, QObject *parent = nullptr);

    /// Returns stepCount message counts, oldest first; the last interval is still open. All are
    /// zero for an unknown channel or connector.
    QList<int> series(const ChannelId &channel, MetaDataId connector = wholeChannel) const;
    /// Returns the average rate over the last five seconds.
    double messagesPerSecond() const;

    /// Advances the clock by one second. An internal timer calls this.
    void advance();

Q_SIGNALS:
    /// Emitted when every series has shifted by one interval.
    void stepped();
    void rateChanged();

private:
    struct Track
    {
        qint64 seen = 0;
        std::array<int, stepCount> steps{};
    };
    using Key = std::pair<ChannelId, MetaDataId>;

    enum class Count { All, Nothing };
    void take(const std::vector<ChannelSnapshot> &changed, Count count);
    int feed(const Key &key, qint64 received, Count count);

    const ChannelList &m_channels;
    std::map<Key, Track> m_tracks;
    std::array<int, 5> m_seconds{};
    QTimer m_timer;
    int m_second = 0;
    int m_step = 0; ///< The index of the open interval.
};

} // namespace millrace::ui
