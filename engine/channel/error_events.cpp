// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/error_events.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/spi/file_warning.h"
#include "engine/events/event_bus.h"
#include "engine/model/error_text.h"

#include <QDateTime>

namespace millrace {

namespace {

ErrorEvent errorEvent(const CompiledChannel &parts, ErrorEventType type, const QString &error)
{
    ErrorEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.type = type;
    event.channelId = parts.config.id;
    event.channelName = parts.config.name;
    event.error = error;
    return event;
}

void logLine(LogLevel level, const QString &text, const CompiledChannel &parts,
             const ConnectorMessage &message, const QString &error)
{
    Log::write(level, "channel", text,
               {{"channel", parts.config.name},
                {"message", QString::number(message.messageId)},
                {"connector", message.connectorName},
                {"category", errorCategory(errorSummary(error))},
                Log::confidential("reason", errorSummary(error))});
}

} // namespace

void publishError(const CompiledChannel &parts, const ConnectorMessage &message,
                  ErrorEventType type, const QString &error)
{
    if (!parts.events)
        return;
    ErrorEvent event = errorEvent(parts, type, error);
    event.messageId = message.messageId;
    if (type != ErrorEventType::PostprocessorScript) { // The postprocessor has no connector.
        event.metaDataId = message.metaDataId;
        event.connectorName = message.connectorName;
        if (const ConnectorConfig *connector = parts.config.connector(message.metaDataId))
            event.connectorType = connector->transportName;
    }
    event.isFromAlert = message.sourceMap.contains(MapKey::alertId);
    parts.events->publish(std::move(event));
}

void publishError(const CompiledChannel &parts, ErrorEventType type, const QString &error)
{
    if (parts.events)
        parts.events->publish(errorEvent(parts, type, error));
}

void publishSourceError(const CompiledChannel &parts, const QString &error)
{
    if (!parts.events)
        return;
    ErrorEvent event = errorEvent(parts, ErrorEventType::SourceConnector, error);
    event.metaDataId = sourceMetaDataId;
    event.connectorName = u"Source"_s;
    event.connectorType = parts.config.source.transportName;
    parts.events->publish(std::move(event));
}

void reportWarnings(const CompiledChannel &parts, const ConnectorMessage &message,
                    const QStringList &known)
{
    for (const QString &warning : message.warnings) {
        if (known.contains(warning))
            continue;
        publishError(parts, message, ErrorEventType::Warning, warning);
        if (!parts.loggedWarnings->admit(message.metaDataId, warning))
            continue;
        Log::warning("channel", u"A message has a warning"_s,
                     {{"channel", parts.config.name},
                      {"message", QString::number(message.messageId)},
                      {"connector", message.connectorName},
                      {"warning", withoutFileName(warning)}});
    }
}

void logFailure(const CompiledChannel &parts, const ConnectorMessage &message, const QString &error)
{
    logLine(LogLevel::Error, u"A message failed"_s, parts, message, error);
}

void logQueued(const CompiledChannel &parts, const ConnectorMessage &message, const QString &error)
{
    logLine(LogLevel::Warning, u"A message could not be sent and remains queued"_s, parts, message,
            error);
}

} // namespace millrace
