// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The events published on the EventBus, as plain values. The `FromName` functions return nothing
/// for an unknown name.

#include "engine/base/ids.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/monitoring/statistics.h"

#include <QMap>
#include <QString>

#include <optional>
#include <variant>

namespace millrace {

/// The stage in which an error occurred.
enum class ErrorEventType {
    Any, ///< Used in alert triggers to match all types.
    SourceConnector,
    DestinationConnector,
    Serializer,
    Filter,
    Transformer,
    UserDefinedTransformer, ///< A script called `alerts.sendAlert()`.
    ResponseValidation,
    ResponseTransformer,
    AttachmentHandler,
    DeployScript,
    PreprocessorScript,
    PostprocessorScript,
    UndeployScript,
    Warning, ///< A message got a warning. This is not an error, so Any does not match it.
};

/// Returns the name used in alert files, such as "SOURCE_CONNECTOR".
QString errorEventTypeName(ErrorEventType type);
std::optional<ErrorEventType> errorEventTypeFromName(const QString &name);

/// An error in a connector or script, which may trigger alerts.
struct ErrorEvent
{
    Timestamp time = 0;
    ErrorEventType type = ErrorEventType::Any;
    ChannelId channelId; ///< Empty for a global script.
    QString channelName;
    std::optional<MetaDataId> metaDataId; ///< Unset for the channel's own scripts.
    std::optional<MessageId> messageId;
    QString connectorName;
    QString connectorType; ///< The transport name.
    QString error; ///< The full text, as stored with the message.
    /// Whether an alert created the message. Such errors trigger no alerts, to prevent loops.
    bool isFromAlert = false;
};

/// Returns the rest of the line after "ERROR MESSAGE:" in `error`, or else its first line.
QString errorMessageLine(const QString &error);

/// Reports that a channel changed its state.
struct DeployedStateEvent
{
    Timestamp time = 0;
    ChannelId channelId;
    QString channelName;
    ChannelState state = ChannelState::Undeployed;
};

/// Reports that a channel's statistics changed.
struct MessageCountEvent
{
    ChannelId channelId;
    ConnectorStatistics statistics;
};

/// The severity of a ServerEvent, in ascending order.
enum class EventLevel { Information, Warning, Error };
enum class EventOutcome { Success, Failure };

/// Returns the name in upper case, such as "INFORMATION".
QString eventLevelName(EventLevel level);
std::optional<EventLevel> eventLevelFromName(const QString &name);
/// Returns "SUCCESS" or "FAILURE".
QString eventOutcomeName(EventOutcome outcome);

/// An entry of the workspace's persistent event log: a user action or an engine event.
struct ServerEvent
{
    qint64 id = 0; ///< Assigned by the store in ascending order.
    Timestamp time = 0;
    QString name; ///< For example "Deploy channel".
    EventLevel level = EventLevel::Information;
    EventOutcome outcome = EventOutcome::Success;
    QMap<QString, QString> attributes;
    int userId = 0; ///< The system's ID of the user that the attribute `user` names.
    QString ipAddress;
    QString serverId; ///< Assigned by the store.
};

/// A filter for the event log.
struct EventQuery
{
    EventLevel level = EventLevel::Information; ///< The minimum level.
    Timestamp since = 0; ///< The earliest time, inclusive.
    qint64 after = 0; ///< Only greater IDs match.
    int limit = 1000;
    std::optional<Timestamp> until = {}; ///< The end of the time range, exclusive.
    std::optional<qint64> before = {}; ///< Only smaller IDs match.
    std::optional<EventOutcome> outcome = {};
    QString text = {}; ///< Must occur in the name or in an attribute, in any case.
    enum class Order { OldestFirst, NewestFirst };
    Order order = Order::OldestFirst;
};

using Event =
    std::variant<MessageCountEvent, ErrorEvent, DeployedStateEvent, ConnectionEvent, ServerEvent>;
/// One bit for each alternative of Event, in the same order.
enum class EventKind : unsigned {
    MessageCount = 1,
    Error = 2,
    DeployedState = 4,
    Connection = 8,
    Server = 16
};

inline EventKind kindOf(const Event &event)
{
    return EventKind(1u << event.index());
}

} // namespace millrace
