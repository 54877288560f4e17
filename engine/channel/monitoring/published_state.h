// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/event_bus/event_bus.h"

#include <QDateTime>

#include <atomic>

namespace millrace {

/// An atomic ChannelState that publishes a DeployedStateEvent whenever an assignment changes it.
/// Thread-safe; cannot fail.
class PublishedState
{
public:
    /// Starts as Stopped. `events` is not owned and may be null.
    PublishedState(EventBus *events, ChannelId channelId, QString channelName)
        : m_events(events), m_channelId(std::move(channelId)), m_channelName(std::move(channelName))
    {}

    operator ChannelState() const { return m_state; }
    PublishedState &operator=(ChannelState state)
    {
        if (m_state.exchange(state) != state && m_events)
            m_events->publish(DeployedStateEvent{QDateTime::currentMSecsSinceEpoch(), m_channelId,
                                                 m_channelName, state});
        return *this;
    }

private:
    EventBus *const m_events;
    const ChannelId m_channelId;
    const QString m_channelName;
    std::atomic<ChannelState> m_state = ChannelState::Stopped;
};

} // namespace millrace
