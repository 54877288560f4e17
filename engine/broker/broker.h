// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/links.h"
#include "engine/model/message/late_failure.h"

#include <memory>

namespace millrace {
class ContentCodec;
class WriterPool;
} // namespace millrace

namespace millrace::broker {

class Administration;

/// What a broker needs. The objects must outlive it.
struct BrokerOptions
{
    QString database; ///< For reading.
    WriterPool &writers;
    const ContentCodec &codec;
    /// Runs a function on the broker's thread, later and in order. Thread-safe. Functions that have
    /// not run when the broker is destroyed may be run or dropped.
    std::function<void(std::function<void()>)> post = {};
    Limits limits = {};
    std::function<Timestamp()> clock = {}; ///< If null, the system's.
    std::function<void(Step)> afterStep = {}; ///< Lets tests stop the process at each step.
    LateFailureSink onFailure = {}; ///< Learns of dead and discarded messages. Optional.
    /// Gets the ID of a message that no subscription of its topic takes, before that message is
    /// confirmed. Optional.
    std::function<void(const QString &)> onNoSubscriber = {};
};

/// Queues, topics and subscriptions with their messages, independent of the wire protocol. Nothing
/// is confirmed before it is on disk. See docs/reference/broker.md.
///
/// Create, use and destroy it on one thread. Errors are listed at Completion. IDs are never reused,
/// and methods ignore those of closed clients unless they can report an error.
class Broker
{
public:
    /// Loads the destinations and the index of their messages. Fails with Io or Corrupt.
    static Result<std::unique_ptr<Broker>> open(BrokerOptions options);
    /// Disconnects all clients, without calling their links, and waits for the store.
    ~Broker();

    Administration &administration();
    const Limits &limits() const;

    /// Delivers what is due, and hands the changes made so far to the store, as one commit. Call it
    /// after any other method or posted function, before writing output and waiting for input.
    void flush();
    /// Returns whether the result of a commit has yet to be posted.
    bool isCommitting() const;
    /// Expires messages, ends redelivery delays and repeats failed commits. Call it every 100 ms.
    void tick();

    /// Registers a client. `client.id` and the counts are ignored.
    ConnectionId connect(const ConnectionStatus &client);
    /// Why a client is disconnected. Only Lost counts as a failed delivery, and only for the oldest
    /// unsettled message of each consumer. All of them are flagged as redelivered.
    enum class Departure { Closed, Lost };
    /// Closes the client's producers and consumers without calling their links, rolls back its
    /// transactions and removes its temporary destinations.
    void disconnect(ConnectionId connection, Departure departure);
    /// Creates a destination that lives as long as `connection`, which alone can consume from it.
    DestinationName createTemporary(ConnectionId connection, DestinationKind kind);
    /// Removes such a destination earlier.
    void removeTemporary(ConnectionId connection, const DestinationName &name);

    /// `link` must live until the producer is closed.
    Result<ProducerId> openProducer(const ProducerOptions &options, ProducerLink &link);
    void closeProducer(ProducerId producer);
    /// Returns whether the producer should get more credit. If not, ProducerLink::resumed()
    /// follows.
    bool acceptsMore(ProducerId producer);
    /// Takes an encoded message. With a transaction, `done` only reports that it has been added.
    void send(ProducerId producer, const QByteArray &encoded,
              std::optional<TransactionId> transaction, Completion done);

    /// Starts without credit. `link` must live until the consumer is closed. A new durable
    /// subscription is on disk when `done` is called, which happens only if this method succeeds,
    /// and possibly before it returns.
    Result<ConsumerId> openConsumer(const ConsumerOptions &options, ConsumerLink &link,
                                    Completion done);
    /// Returns the options of a durable subscription, for a client that gives only its name.
    std::optional<ConsumerOptions> findDurable(const ConsumerOptions &name) const;
    /// Whether closing a consumer also removes its durable subscription.
    enum class Leaving { Detach, Unsubscribe };
    /// Returns unsettled messages to their places. Unsubscribing moves the backlog to the dead
    /// message queue, and fails with Busy, after detaching, if there are other consumers.
    void closeConsumer(ConsumerId consumer, Leaving leaving, Completion done);
    /// Sets how many more messages the consumer takes.
    void setCredit(ConsumerId consumer, qint64 credit);
    /// Delivers what is available within the credit, then calls ConsumerLink::drained().
    void drain(ConsumerId consumer);
    /// With a transaction, `done` only reports that the outcome has been added.
    void settle(ConsumerId consumer, qint64 tag, const Outcome &outcome,
                std::optional<TransactionId> transaction, Completion done);

    /// Fails with Exhausted if the connection has too many transactions.
    Result<TransactionId> begin(ConnectionId connection);
    /// Applies all sends and settlements, or fails and rolls them back.
    void commit(ConnectionId connection, TransactionId transaction, Completion done);
    /// Drops the sends. The settled messages are redelivered, as after a failed delivery.
    Result<void> rollBack(ConnectionId connection, TransactionId transaction);

private:
    struct Data;

    explicit Broker(std::unique_ptr<Data> data);

    const std::unique_ptr<Data> d;
};

} // namespace millrace::broker
