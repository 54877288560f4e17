// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/channel_list.h"

#include <QTimer>

#include <array>

namespace millrace::ui {

/// Tracks the message rate of the whole engine.
///
/// It counts differences between snapshots, so clearing statistics does not distort it. No
/// operation can fail. UI thread only.
class Activity : public QObject
{
    Q_OBJECT

public:
    /// `channels` must outlive this object.
    explicit Activity(const ChannelList &channels, QObject *parent = nullptr);

    /// Returns the average rate over the last five seconds.
    double messagesPerSecond() const;
    /// Advances the clock by one second. An internal timer calls this.
    void advance();

Q_SIGNALS:
    void rateChanged();

private:
    void take(const std::vector<ChannelSnapshot> &changed);

    QHash<ChannelId, qint64> m_received; ///< As of each channel's last snapshot.
    std::array<qint64, 5> m_seconds{};
    size_t m_second = 0; ///< The index of the current one.
    QTimer m_timer;
};

} // namespace millrace::ui
