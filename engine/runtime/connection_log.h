// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/channel_state.h"

#include <deque>
#include <map>
#include <mutex>

namespace millrace {

class EventBus;

/// Keeps the last 1000 connection events and the latest connection state of each connector in
/// memory. Thread-safe; no method fails.
class ConnectionLog
{
public:
    using States = std::map<MetaDataId, ConnectionState>;

    /// `bus` must outlive this object.
    explicit ConnectionLog(EventBus &bus) : m_bus(bus) {}

    /// Records an event and publishes it on the bus.
    void record(const ChannelConfig &channel, MetaDataId connector, ConnectionState state,
                const QString &text, const ByteExcerpt &badFrame = {});
    /// Returns the events numbered above `after`, oldest first.
    std::vector<ConnectionEvent> events(qint64 after) const;

    /// Returns the states of the channel's connectors that have reported one.
    States states(const ChannelId &id) const;
    /// Returns the text of the last Failure of the channel's source, or an empty string.
    QString sourceError(const ChannelId &id) const;
    /// Clears the states of an undeployed channel. Its events are kept.
    void clearStates(const ChannelId &id);

private:
    EventBus &m_bus;
    mutable std::mutex m_mutex; ///< Guards the members below.
    std::map<ChannelId, States> m_states;
    std::map<ChannelId, QString> m_sourceErrors;
    std::deque<ConnectionEvent> m_events;
    qint64 m_lastNumber = 0;
};

} // namespace millrace
