// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/faults/error_events.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/event_bus/event_bus.h"

#include <QDateTime>

#include <array>

namespace millrace {

namespace {

ErrorEvent errorEvent(const CompiledChannel &compiled, ErrorEventType type, const QString &error)
{
    ErrorEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.type = type;
    event.channelId = compiled.config.id;
    event.channelName = compiled.config.name;
    event.error = error;
    return event;
}

// These are the system's own words, so they cannot quote a message.
Log::Field reasonField(const ParsedError &error)
{
    static constexpr std::array systemTexts{
        "Connection refused",     "Connection reset",  "Connection reset by peer",
        "Connection timed out",   "Connect timed out", "Read timed out",
        "Network is unreachable", "No route to host",  "No space left on device"};
    for (const char *text : systemTexts) {
        if (error.text.compare(QLatin1String(text), Qt::CaseInsensitive) == 0)
            return Log::reason({ErrorCode::Io, QString::fromLatin1(text)});
    }
    return Log::confidential("reason", error.summary);
}

void logLine(LogLevel level, const QString &text, const CompiledChannel &compiled,
             const ConnectorMessage &message, const QString &error)
{
    const ParsedError parsed = ParsedError::of(error);
    Log::write(level, "channel", text,
               {{"channel", compiled.config.name},
                {"message", QString::number(message.messageId)},
                {"connector", message.connectorName},
                {"category", parsed.category()},
                reasonField(parsed)});
}

} // namespace

void publishError(const CompiledChannel &compiled, const ConnectorMessage &message,
                  ErrorEventType type, const QString &error)
{
    if (!compiled.events)
        return;
    ErrorEvent event = errorEvent(compiled, type, error);
    event.messageId = message.messageId;
    if (type != ErrorEventType::PostprocessorScript) { // The postprocessor has no connector.
        event.metaDataId = message.metaDataId;
        event.connectorName = message.connectorName;
        if (const ConnectorConfig *connector = compiled.config.connector(message.metaDataId))
            event.connectorType = connector->transportName;
    }
    event.isFromAlert = message.sourceMap.contains(MapKey::alertId);
    compiled.events->publish(std::move(event));
}

void publishError(const CompiledChannel &compiled, ErrorEventType type, const QString &error)
{
    if (compiled.events)
        compiled.events->publish(errorEvent(compiled, type, error));
}

void publishSourceError(const CompiledChannel &compiled, const QString &error)
{
    if (!compiled.events)
        return;
    ErrorEvent event = errorEvent(compiled, ErrorEventType::SourceConnector, error);
    event.metaDataId = sourceMetaDataId;
    event.connectorName = u"Source"_s;
    event.connectorType = compiled.config.source.transportName;
    compiled.events->publish(std::move(event));
}

void reportWarnings(const CompiledChannel &compiled, const ConnectorMessage &message,
                    const Diagnostics &known)
{
    for (const Diagnostic &warning : message.warnings) {
        if (known.contains(warning))
            continue;
        publishError(compiled, message, ErrorEventType::Warning, warning.text());

        // A preview shows the warning with its message instead.
        const QString shown = textWithCode(warning.withoutConfidential());
        if (compiled.execution == Execution::Preview
            || !compiled.loggedWarnings->admit(message.metaDataId, shown))
            continue;
        Log::warning("channel", u"A message has a warning"_s,
                     {{"channel", compiled.config.name},
                      {"message", QString::number(message.messageId)},
                      {"connector", message.connectorName},

                      {"warning", shown}});
    }
}

void logFailure(const CompiledChannel &compiled, const ConnectorMessage &message,
                const QString &error)
{
    logLine(LogLevel::Error, u"A message failed"_s, compiled, message, error);
}

void logQueued(const CompiledChannel &compiled, const ConnectorMessage &message,
               const QString &error)
{
    logLine(LogLevel::Warning, u"A message could not be sent and remains queued"_s, compiled,
            message, error);
}

void logRecovered(const CompiledChannel &compiled, const ConnectorMessage &message)
{
    Log::write(LogLevel::Info, "channel", u"A queued message was sent after failed attempts"_s,
               {{"channel", compiled.config.name},
                {"message", QString::number(message.messageId)},
                {"connector", message.connectorName},
                {"failures", QString::number(message.retried->count)}});
}

void publishWarningEvent(const CompiledChannel &compiled, const QString &name,
                         const QString &attribute, const QString &value)
{
    ServerEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.name = name;
    event.level = EventLevel::Warning;
    event.attributes = {{u"channel"_s, compiled.config.name},
                        {u"channelId"_s, compiled.config.id},
                        {attribute, value}};
    if (compiled.events)
        compiled.events->publish(std::move(event));
}

} // namespace millrace
