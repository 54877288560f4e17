// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/attention.h"
#include "ui/common/core/navigation_target.h"

#include <QObject>

namespace millrace {
class MonitorService;
}

namespace millrace::ui {

class ChannelList;

/// The window's copy of the engine's counts of undelivered messages and of what needs
/// attention, which all summaries show. After an error the previous items remain, with
/// UndeliveredWork::problem. UI thread only.
class UndeliveredFeed : public QObject
{
    Q_OBJECT

public:
    /// Polls every two seconds, and when the queues, errors or states of `channels` change. The
    /// arguments must outlive this object.
    UndeliveredFeed(MonitorService &monitor, const ChannelList &channels);

    const UndeliveredWork &work() const { return m_attention.work; }
    const Attention &attention() const { return m_attention; }

    /// Returns the translated name of a store.
    static QString label(UndeliveredStore store);
    /// Returns the page that lists the messages of `item`, preferring the failed ones.
    static NavigationTarget target(const UndeliveredItem &item);

Q_SIGNALS:
    void changed(const millrace::UndeliveredWork &work);

private:
    void poll();
    void followQueues();

    MonitorService &m_monitor;
    const ChannelList &m_channels;
    Attention m_attention;
    qint64 m_queued = 0; ///< The total of m_channels that last caused a poll.
    bool m_isReading = false;
};

} // namespace millrace::ui
