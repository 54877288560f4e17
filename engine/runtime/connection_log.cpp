// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/connection_log.h"

#include "engine/base/literals.h"
#include "engine/model/event_bus/event_bus.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

void ConnectionLog::record(const ChannelConfig &channel, MetaDataId connector,
                           ConnectionState state, const QString &text, const ByteExcerpt &badFrame)
{
    constexpr size_t maxEvents = 1000;
    ConnectionEvent event{0, 0, channel.id, channel.name, connector, {}, state, text, badFrame};
    if (const ConnectorConfig *config = channel.connector(connector))
        event.connectorName = config->isSource() ? u"Source"_s : config->name;
    {
        const std::lock_guard lock(m_mutex);
        event.time = QDateTime::currentMSecsSinceEpoch();
        if (m_lastNumber
            == 0) // A client's position must stay valid across a restart of the engine.
            m_lastNumber = event.time * 1000;
        event.number = ++m_lastNumber;
        m_states[channel.id][connector] = state;
        if (connector == sourceMetaDataId && state == ConnectionState::Failure)
            m_sourceErrors[channel.id] = text;
        m_events.push_back(event);
        if (m_events.size() > maxEvents)
            m_events.pop_front();
    }
    m_bus.publish(std::move(event));
}

std::vector<ConnectionEvent> ConnectionLog::events(qint64 after) const
{
    const std::lock_guard lock(m_mutex);
    return {std::ranges::upper_bound(m_events, after, {}, &ConnectionEvent::number),
            m_events.end()};
}

ConnectionLog::States ConnectionLog::states(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_states.find(id);
    return found == m_states.end() ? States() : found->second;
}

QString ConnectionLog::sourceError(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_sourceErrors.find(id);
    return found == m_sourceErrors.end() ? QString() : found->second;
}

void ConnectionLog::clearStates(const ChannelId &id)
{
    const std::lock_guard lock(m_mutex);
    m_states.erase(id);
    m_sourceErrors.erase(id);
}

} // namespace millrace
