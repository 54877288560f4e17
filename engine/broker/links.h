// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a protocol adapter and the Broker exchange. The broker calls these interfaces and all
/// callbacks on its thread, possibly from within another of its methods. They must not call the
/// broker in turn.

#include "engine/base/result.h"
#include "engine/model/messaging/broker.h"

#include <functional>

namespace millrace::broker {

/// Reports that a request is on disk, or has failed. It is called exactly once, even if the client
/// has gone, unless the broker is destroyed first.
///
/// The codes are: NotFound (no such destination, subscription or transaction), Invalid (a bad
/// message, name or selector), Exhausted (a limit, or paused producers), Busy (in use by another
/// client), Io (the store failed), and Stopped (not taken, because an earlier message of an ordered
/// producer was refused).
using Completion = std::function<void(const Result<void> &)>;

/// A destination as a client names it.
struct Address
{
    QString text; ///< A name, optionally after "queue://" or "topic://".
    /// For a name without prefix. If unset, an existing destination is used, or else a new queue.
    std::optional<DestinationKind> kind = {};
};

struct ProducerOptions
{
    ConnectionId connection = 0;
    std::optional<Address> target = {}; ///< If unset, each message names its own.
    /// Once a message of an ordered producer is refused, so are all later ones of the connection's
    /// ordered producers, until it reconnects.
    bool isOrdered = false;
    /// If set, a message whose ID is among the last 10,000 of this name is confirmed and dropped.
    QString deduplicationName = {};
};

/// The adapter's side of a producer.
class ProducerLink
{
public:
    virtual ~ProducerLink() = default;
    /// Reports that Broker::acceptsMore() has become true again.
    virtual void resumed() = 0;
    /// Reports that the broker has closed the producer.
    virtual void closed(const Error &reason) = 0;
};

struct ConsumerOptions
{
    enum class Mode {
        Acknowledged,
        Presettled, ///< A message counts as acknowledged when it is delivered.
        Browse, ///< Receives copies, which need no settling.
    };

    ConnectionId connection = 0;
    Address source;
    QString selector = {};
    Mode mode = Mode::Acknowledged;
    // For topics:
    QString subscriptionName = {}; ///< Required if durable or shared.
    bool isDurable = false;
    bool isShared = false;
    bool isGlobal = false; ///< The name is not qualified by the client ID.
    bool noLocal = false; ///< Leaves out what connections with this client ID send.
};

/// The adapter's side of a consumer.
class ConsumerLink
{
public:
    virtual ~ConsumerLink() = default;
    /// Sends a message, which uses one unit of credit. `tag` is unique for this consumer.
    virtual void deliver(qint64 tag, const QByteArray &encoded) = 0;
    /// Returns whether deliveries must wait, despite credit, because earlier ones have not been
    /// sent yet. Broker::setCredit() resumes them.
    virtual bool isFull() { return false; }
    /// Answers Broker::drain(). Nothing more is available, and the credit is now 0.
    virtual void drained() = 0;
    /// Reports that the broker has closed the consumer.
    virtual void closed(const Error &reason) = 0;
};

/// How a consumer settles a message (AMQP 1.0, section 3.4).
struct Outcome
{
    enum class Kind { Accepted, Rejected, Released, Modified };

    Kind kind = Kind::Accepted;
    bool deliveryFailed = false; ///< For Modified.
    bool undeliverableHere = false; ///< For Modified.
    QString error = {}; ///< For Rejected.
};

} // namespace millrace::broker
