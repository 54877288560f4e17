// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/messaging/broker.h"
#include "engine/model/workspace/original.h"

#include <QFuture>

namespace millrace {

/// Administers the embedded broker. Changes and views of content are recorded in the event log.
///
/// Methods that need the broker's messages load it, offline, if it is stopped. They fail with
/// NotFound for an unknown destination, subscription or message. Methods are thread-safe and do not
/// block; see EngineServices. There are no signals, so clients poll status().
class BrokerService
{
public:
    virtual ~BrokerService() = default;

    virtual QFuture<Result<broker::Status>> status() = 0;
    /// Starts the broker, on `port` instead of the configured one if that is given. Fails with Busy
    /// if the port is in use, or with Invalid if the settings are not safe. Unless
    /// Settings::opensPort(), it serves only the workspace, and a given `port` is a
    /// Status::problem.
    virtual QFuture<Result<void>> goOnline(std::optional<int> port = {}) = 0;
    /// Closes all connections and refuses new ones, even of channels, until goOnline().
    virtual QFuture<Result<void>> goOffline() = 0;

    virtual QFuture<Result<broker::Settings>> settings() = 0;
    /// Saves and applies everything but the users. Fails with Invalid, naming the setting.
    virtual QFuture<Result<void>> setSettings(const broker::Settings &settings,
                                              const Original<broker::Settings> &original) = 0;
    /// Adds a user or changes the password. Without a password, removes the user.
    virtual QFuture<Result<void>> setUser(const QString &name,
                                          const std::optional<QString> &password) = 0;

    /// Creates a destination, or changes its settings and keeps it from being removed when unused.
    /// Fails with Invalid, naming the setting.
    virtual QFuture<Result<void>> saveDestination(
        const broker::DestinationName &name, const broker::DestinationSettings &settings,
        const Original<broker::DestinationSettings> &original) = 0;
    virtual QFuture<Result<void>> pause(const broker::DestinationName &name,
                                        broker::Pause pause) = 0;
    /// Removes the messages that no consumer holds, and returns their number.
    virtual QFuture<Result<qint64>> purge(const broker::DestinationName &name,
                                          broker::Disposal disposal) = 0;
    /// Detaches the destination's clients and removes it, with its subscriptions.
    virtual QFuture<Result<void>> removeDestination(
        const broker::DestinationName &name, broker::Disposal disposal,
        const Original<broker::DestinationSettings> &original) = 0;
    virtual QFuture<Result<qint64>> purgeSubscription(broker::SubscriptionId id,
                                                      broker::Disposal disposal) = 0;
    /// Removes a durable subscription. Fails with Busy while it has consumers.
    virtual QFuture<Result<void>> removeSubscription(broker::SubscriptionId id,
                                                     broker::Disposal disposal) = 0;
    virtual QFuture<Result<void>> closeConnection(broker::ConnectionId id) = 0;
    virtual QFuture<Result<void>> rollBack(broker::TransactionId id) = 0;

    /// Lists messages without consuming them. Fails with Invalid for a bad selector.
    virtual QFuture<Result<broker::BrowsePage>> browse(const broker::BrowseRequest &request) = 0;
    /// Returns a message with its body.
    virtual QFuture<Result<broker::QueuedMessage>> message(broker::SubscriptionId subscription,
                                                           broker::Sequence sequence) = 0;
    /// Sends a message, as a producer would.
    virtual QFuture<Result<void>> send(const broker::DestinationName &name,
                                       const AmqpMessage &message) = 0;
    /// Removes messages that no consumer holds, and returns their number.
    virtual QFuture<Result<qint64>> removeMessages(broker::SubscriptionId subscription,
                                                   const std::vector<broker::Sequence> &sequences,
                                                   broker::Disposal disposal) = 0;
    /// Moves dead messages, in order, to the end of the queue or subscription that they came from.
    /// Stops at the first one that cannot be moved.
    virtual QFuture<Result<void>> resend(const std::vector<broker::Sequence> &sequences) = 0;
    /// Returns the steps of the last 1000 messages, newest first.
    virtual QFuture<Result<std::vector<broker::MessageTrace>>> traces() = 0;
};

/// The methods of BrokerService that work over a socket; see EngineServices.
#define MILLRACE_BROKER_SERVICE_METHODS(X)                                                         \
    X(status, 0, Nothing)                                                                          \
    X(goOnline, 1, Nothing)                                                                        \
    X(goOffline, 0, Nothing)                                                                       \
    X(settings, 0, Nothing)                                                                        \
    X(setSettings, 2, Nothing)                                                                     \
    X(setUser, 2, Nothing)                                                                         \
    X(saveDestination, 3, Nothing)                                                                 \
    X(pause, 2, Nothing)                                                                           \
    X(purge, 2, Nothing)                                                                           \
    X(removeDestination, 3, Nothing)                                                               \
    X(purgeSubscription, 2, Nothing)                                                               \
    X(removeSubscription, 2, Nothing)                                                              \
    X(closeConnection, 1, Nothing)                                                                 \
    X(rollBack, 1, Nothing)                                                                        \
    X(browse, 1, Nothing)                                                                          \
    X(message, 2, Nothing)                                                                         \
    X(send, 2, Nothing)                                                                            \
    X(removeMessages, 3, Nothing)                                                                  \
    X(resend, 1, Nothing)                                                                          \
    X(traces, 0, Nothing)

} // namespace millrace
