// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/actor.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/store/events/event_store.h"

#include <QStringList>

#include <map>

namespace millrace {

/// Writes server events and the errors of channel and global scripts to the persistent event log,
/// on its own thread. If a write fails, the error is logged and up to 1,000 events are kept for the
/// next one.
class EventLog
{
public:
    /// Starts listening and records "Server startup". Both arguments must outlive this object.
    EventLog(EventBus &bus, EventStore &store);
    /// Records "Server shutdown" and writes the events that are still queued.
    ~EventLog();

private:
    EventBus &m_bus;
    std::unique_ptr<EventListener> m_listener;
};

/// Returns an event with the current time that records the outcome of the action `name`, and who
/// requested it.
ServerEvent auditEvent(const QString &name, const Result<void> &outcome,
                       const QMap<QString, QString> &attributes,
                       const Actor &actor = Actor::current());

/// Whether describeChanges() may quote values.
enum class ChangedValues { Quoted, Secret };
/// Returns "name: old -> new", or only the name, for each entry that was changed, added or removed.
QStringList describeChanges(std::map<QString, QString> before, std::map<QString, QString> after,
                            ChangedValues values);

} // namespace millrace
