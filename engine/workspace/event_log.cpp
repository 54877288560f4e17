// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/event_log.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/model/errors/error_text.h"

#include <QDateTime>

namespace millrace {

namespace {

// Large enough that a burst of failing messages does not displace audit events.
constexpr size_t maxWaitingEvents = 100'000;

// Only channel and global script errors are logged. Other errors are stored with their message.
std::optional<ServerEvent> scriptErrorEvent(const ErrorEvent &error)
{
    QString script;
    switch (error.type) {
    case ErrorEventType::DeployScript: script = u"deploy"_s; break;
    case ErrorEventType::UndeployScript: script = u"undeploy"_s; break;
    case ErrorEventType::PreprocessorScript: script = u"preprocessor"_s; break;
    case ErrorEventType::PostprocessorScript: script = u"postprocessor"_s; break;
    default: return std::nullopt;
    }

    ServerEvent event;
    event.time = error.time;
    event.name = u"Error executing %1 script"_s.arg(script);
    event.level = EventLevel::Error;
    event.outcome = EventOutcome::Failure;
    event.attributes.insert(u"channel"_s, error.channelName);
    event.attributes.insert(u"channelId"_s, error.channelId);

    // An error about a message may quote it, and events outlive messages.
    event.attributes.insert(u"error"_s,
                            error.messageId ? errorCategory(error.error)
                                            : Log::withoutPasswords(error.error));
    if (error.messageId)
        event.attributes.insert(u"messageId"_s, QString::number(*error.messageId));
    return event;
}

// `rows` keeps what could not be written for the next call, so that an outage leaves a trace.
Result<void> storeEvents(EventStore &store, const EventBus::Events &events,
                         std::vector<ServerEvent> &rows)
{
    constexpr size_t maxUnwritten = 1000;
    for (const auto &event : events) {
        if (const auto *server = std::get_if<ServerEvent>(&*event))
            rows.push_back(*server);
        else if (auto row = scriptErrorEvent(std::get<ErrorEvent>(*event)))
            rows.push_back(std::move(*row));
    }
    Result<void> stored = rows.empty() ? Result<void>() : store.appendEvents(rows);
    if (stored || stored.error().code == ErrorCode::Invalid)
        rows.clear();
    else if (rows.size() > maxUnwritten)
        rows.resize(maxUnwritten);
    return stored;
}

} // namespace

EventLog::EventLog(EventBus &bus, EventStore &store)
    : m_bus(bus),
      m_listener(bus.listen(
          u"Event Log Thread"_s, {EventKind::Server, EventKind::Error},
          [&store, rows = std::vector<ServerEvent>()](const EventBus::Events &events) mutable {
              return storeEvents(store, events, rows);
          },
          maxWaitingEvents))
{
    m_bus.publish(auditEvent(u"Server startup"_s, {}, {}));
}

EventLog::~EventLog()
{
    m_bus.publish(auditEvent(u"Server shutdown"_s, {}, {}));
}

ServerEvent auditEvent(const QString &name, const Result<void> &outcome,
                       const QMap<QString, QString> &attributes, const Actor &actor)
{
    ServerEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.name = name;
    event.attributes = attributes;
    event.userId = int(actor.userId);
    event.attributes.insert(u"user"_s, actor.user);
    event.attributes.insert(u"process"_s, QString::number(actor.processId));
    if (!actor.loginUser.isEmpty())
        event.attributes.insert(u"loginUser"_s, actor.loginUser);
    if (!outcome) {
        event.level = EventLevel::Error;
        event.outcome = EventOutcome::Failure;
        event.attributes.insert(u"error"_s, Log::withoutPasswords(outcome.error().message));
    }
    return event;
}

QStringList describeChanges(std::map<QString, QString> before, std::map<QString, QString> after,
                            ChangedValues values)
{
    for (const auto &entry : before)
        after.try_emplace(entry.first);
    QStringList changes;
    for (const auto &[name, value] : after) {
        if (const QString &old = before[name]; old != value)
            changes += values == ChangedValues::Quoted ? u"%1: %2 -> %3"_s.arg(name, old, value)
                                                       : name;
    }
    return changes;
}

} // namespace millrace
