// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The settings and state of the embedded broker, as plain values. Setting names follow Open MQ.
/// See docs/reference/broker.md.

#include "engine/base/ids.h"
#include "engine/model/messaging/amqp_message.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace millrace::broker {

/// The number that the broker gives a message when it accepts it. Numbers ascend.
using Sequence = qint64;
using SubscriptionId = qint64;
using ConnectionId = qint64;
using ProducerId = qint64;
using ConsumerId = qint64;
using TransactionId = qint64;

/// The value of a limit that is not set.
inline constexpr qint64 unlimited = -1;
/// The name of the dead message queue, which always exists.
inline constexpr QLatin1String deadMessageQueue{"mq.sys.dmq"};

enum class DestinationKind { Queue, Topic };

/// Identifies a destination. A queue and a topic can have the same name.
struct DestinationName
{
    DestinationKind kind = DestinationKind::Queue;
    QString name = {};

    /// Returns "queue://name" or "topic://name".
    QString address() const
    {
        return QLatin1String(kind == DestinationKind::Queue ? "queue://" : "topic://") + name;
    }
    bool operator==(const DestinationName &) const = default;
    bool operator<(const DestinationName &other) const
    {
        return kind != other.kind ? kind < other.kind : name < other.name;
    }
};

/// Who created a destination, which decides how long it lives.
enum class Origin {
    Administrator,
    Automatic, ///< On first use. Removed when it has been empty and unused for two minutes.
    Temporary, ///< Removed with the connection that created it.
    System, ///< The dead message queue.
};

/// What a destination does with a message that exceeds its limits.
enum class LimitBehavior { FlowControl, RejectNewest, RemoveOldest, RemoveLowPriority };

/// Which clients of a destination are paused.
enum class Pause { None, Producers, Consumers, All };

/// Whether messages that an administrator removes are kept in the dead message queue.
enum class Disposal { Discard, DeadMessageQueue };

struct DestinationSettings
{
    qint64 maxNumMsgs = unlimited;
    qint64 maxTotalMsgBytes = unlimited;
    qint64 maxBytesPerMsg = unlimited;
    LimitBehavior limitBehavior = LimitBehavior::RejectNewest;
    qint64 maxNumProducers = 100;
    /// For queues. With one active consumer, a backup consumer takes over in the same order.
    qint64 maxNumActiveConsumers = unlimited;
    qint64 maxNumBackupConsumers = 0;
    qint64 consumerFlowLimit = 1000; ///< Unacknowledged messages per consumer.
    bool useDMQ = true;
    qint64 maxRedeliveries = 5;
    /// In milliseconds. After a failed delivery, the whole subscription waits, to keep the order.
    qint64 redeliveryDelay = 0;
    Pause pause = Pause::None;

    bool operator==(const DestinationSettings &) const = default;
};

/// The settings that apply to all destinations.
struct Limits
{
    qint64 maxMessages = unlimited;
    qint64 maxBytes = unlimited;
    qint64 maxMessageBytes = 70 << 20; ///< At most 255 MB.
    qint64 maxMemoryBytes = 256 << 20; ///< For content that is not stored, or not yet.
    qint64 maxSendsPerTransaction = 1000;
    qint64 maxAcknowledgementsPerTransaction = 100;
    bool truncatesDeadMessages = false;
    bool logsDeadMessages = false;

    bool operator==(const Limits &) const = default;
};

/// The broker's settings in a workspace.
struct Settings
{
    /// Any address other than loopback requires `certificate` and `users`.
    QString host = QStringLiteral("127.0.0.1");
    int port = 5672; ///< 0 selects a free port.
    QString certificate = {}; ///< An alias in the certificate store. If set, clients must use TLS.
    /// The names that can log in, in ascending order. BrokerService::setUser() changes them.
    QStringList users = {};
    Limits limits = {};
    bool allowsAnonymous = false; ///< Opens the port to anyone, as long as there are no `users`.

    /// Returns whether other programs can connect. The workspace's channels need no port.
    bool opensPort() const { return allowsAnonymous || !users.isEmpty(); }
    bool operator==(const Settings &) const = default;
};

struct DestinationStatus
{
    DestinationName name;
    Origin origin = Origin::Administrator;
    DestinationSettings settings = {};
    qint64 messages = 0; ///< Includes unacknowledged ones.
    qint64 bytes = 0;
    qint64 unacknowledged = 0;
    int producers = 0;
    int consumers = 0;
    // These count from the start of the broker.
    qint64 peakMessages = 0;
    qint64 messagesIn = 0;
    qint64 messagesOut = 0; ///< Acknowledgements.
    qint64 messagesDead = 0; ///< Moved to the dead message queue or discarded.
};

/// The messages that wait for one group of consumers. A queue has exactly one subscription.
struct SubscriptionStatus
{
    SubscriptionId id = 0;
    DestinationName destination; ///< The name of a topic can be a pattern.
    QString clientId = {};
    QString name = {};
    QString selector = {};
    bool isDurable = false;
    bool isShared = false;
    qint64 messages = 0; ///< Includes unacknowledged ones.
    qint64 unacknowledged = 0;
    int consumers = 0;
};

struct ConsumerStatus
{
    ConsumerId id = 0;
    ConnectionId connection = 0;
    SubscriptionId subscription = 0;
    DestinationName destination;
    QString selector = {};
    bool isActive = true; ///< False for a backup consumer.
    qint64 credit = 0;
    qint64 unacknowledged = 0;
    qint64 acknowledged = 0;
};

struct ConnectionStatus
{
    ConnectionId id = 0;
    QString clientId = {}; ///< The AMQP container ID.
    QString address = {}; ///< Empty for a connection within this process.
    QString user = {}; ///< Empty if anonymous.
    Timestamp since = 0;
    int producers = 0;
    int consumers = 0;
};

struct TransactionStatus
{
    TransactionId id = 0;
    ConnectionId connection = 0;
    Timestamp since = 0;
    qint64 sends = 0;
    qint64 acknowledgements = 0;
};

enum class State {
    Stopped, ///< Nothing has used it yet.
    Online,
    Offline, ///< It refuses clients, and can still be administered.
};

/// The whole broker at one moment.
struct Status
{
    State state = State::Stopped;
    Timestamp time = 0;
    QString url = {}; ///< Such as "amqp://127.0.0.1:5672". Empty if it is not listening.
    QString problem = {}; ///< Why it is not listening, or why it cannot store messages.
    std::vector<DestinationStatus> destinations = {};
    std::vector<SubscriptionStatus> subscriptions = {};
    std::vector<ConsumerStatus> consumers = {};
    std::vector<ConnectionStatus> connections = {};
    std::vector<TransactionStatus> transactions = {};
};

/// The application properties of a dead message. The standard ones are those of Open MQ.
namespace DeadProperty {
/// EXPIRED, OLDEST, LOW_PRIORITY, UNDELIVERABLE, ERROR, PURGED or SUBSCRIPTION_REMOVED.
inline constexpr QLatin1String reason{"JMS_SUN_DMQ_UNDELIVERED_REASON"};
inline constexpr QLatin1String time{"JMS_SUN_DMQ_UNDELIVERED_TIMESTAMP"};
inline constexpr QLatin1String comment{"JMS_SUN_DMQ_UNDELIVERED_COMMENT"};
inline constexpr QLatin1String exception{"JMS_SUN_DMQ_UNDELIVERED_EXCEPTION"};
inline constexpr QLatin1String deliveryCount{"JMS_SUN_DMQ_DELIVERY_COUNT"};
inline constexpr QLatin1String bodyTruncated{"JMS_SUN_DMQ_BODY_TRUNCATED"};
inline constexpr QLatin1String destination{"x-orig-destination"}; ///< An address.
inline constexpr QLatin1String subscription{"x-orig-subscription"}; ///< A SubscriptionId.
inline constexpr QLatin1String sequence{"x-orig-seq"};
inline constexpr QLatin1String expiry{"x-orig-expiry"};
} // namespace DeadProperty

/// Selects messages of a subscription, in the order of their numbers.
struct BrowseRequest
{
    SubscriptionId subscription = 0;
    Sequence after = 0;
    int limit = 100;
    QString selector = {};
};

/// A message that is waiting in the broker.
struct QueuedMessage
{
    Sequence sequence = 0;
    DestinationName destination;
    qint64 size = 0; ///< Of the encoded message, in bytes.
    Timestamp expiry = 0;
    bool isDelivered = false; ///< A consumer has it and has not acknowledged it.
    AmqpMessage message = {};
    QString damage = {}; ///< If set, `message` is empty.
};

struct BrowsePage
{
    std::vector<QueuedMessage> messages; ///< Without their bodies.
    /// BrowseRequest::after for the next page. A page with a selector can be empty and not the
    /// last.
    std::optional<Sequence> next = {};
};

/// The ten steps in the delivery of a persistent message.
enum class Step {
    Sent = 1, ///< Producer to broker.
    Placed, ///< In its destination.
    Stored,
    ConfirmedToProducer,
    Routed,
    WrittenOut, ///< Broker to the consumer's client library.
    HandedOver, ///< To the consumer. The broker learns this only from the acknowledgement.
    Acknowledged, ///< Consumer to broker.
    Deleted,
    ConfirmedToConsumer,
};

struct TraceEvent
{
    Step step = Step::Sent;
    qint64 microseconds = 0; ///< Since the message arrived.
    ConsumerId consumer = 0; ///< From Step::Routed on. Steps repeat for each delivery.
};

/// What happened to a recent message. It has no content.
struct MessageTrace
{
    Sequence sequence = 0;
    DestinationName destination;
    QString producer = {}; ///< The client ID.
    Timestamp arrival = 0;
    bool isPersistent = false;
    std::vector<TraceEvent> events = {};
    QString deathReason = {}; ///< See DeadProperty::reason.
};

} // namespace millrace::broker
