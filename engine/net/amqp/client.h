// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/broker.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/socket.h"

#include <functional>
#include <stop_token>

namespace millrace::amqp {

/// Starts the embedded broker if necessary, and returns a connection to it within this process.
/// Fails with Io while it is offline. Thread-safe.
using ConnectLocally = std::function<Result<Socket>()>;

struct ClientOptions
{
    /// One or more addresses; see BrokerList. If empty, `connectLocally` is used.
    QString url = {};
    ConnectLocally connectLocally = {};
    SharedTls tls = {}; ///< For amqps. If null, the system's authorities are trusted.
    QString user = {}; ///< If empty, the client is anonymous.
    QString password = {};
    QString clientId = {}; ///< The container ID. If empty, a random one is used.
    QString virtualHost = {}; ///< The host name in the open frame. If empty, that of the node.
    /// For connecting, attaching, and for a broker that has fallen silent.
    std::chrono::milliseconds timeout = std::chrono::seconds(30);
    qint64 maxMessageBytes = 128 << 20;
    EndpointGate gate = {}; ///< Must be set for an endpoint of a workspace.
};

struct SenderOptions
{
    broker::DestinationName destination;
    /// If set, the embedded broker drops a message whose ID it recently accepted under this name.
    QString deduplicationName = {};
    /// Asks the embedded broker to release all later messages of this client once it has refused
    /// one. With other products, Client::send() waits for each outcome instead.
    bool isOrdered = false;
    /// How long a message waits for credit before its outcome is Released. Unset means forever.
    std::optional<std::chrono::milliseconds> creditTimeout = {};
};

struct ReceiverOptions
{
    broker::DestinationName destination;
    QString selector = {};
    QString durableName = {}; ///< Makes a subscription to a topic durable.
    int prefetch = 1; ///< The limit on unsettled messages.
};

/// What became of a message that was sent.
struct SendOutcome
{
    enum class Kind {
        Accepted,
        Rejected,
        Released, ///< The broker did not take it, through no fault of the message.
        Unknown, ///< It was written to the connection, which then failed.
        NotSent,
    };

    Kind kind = Kind::NotSent;
    QString error = {};
    QByteArray condition = {}; ///< The error symbol of Rejected, such as "amqp:decode-error".
};

/// A message that must be settled.
struct Received
{
    qint64 delivery = 0;
    QByteArray encoded; ///< Empty if the message exceeds ClientOptions::maxMessageBytes.
    qint64 size = 0; ///< In bytes, also in that case.
};

/// Keep leaves a message unsettled, so that the broker offers it again only on another connection.
enum class Settlement { Accept, Release, Reject, Keep };

/// A connection to an AMQP 1.0 broker. It adapts addresses and settlement to the product that the
/// broker announces, and exchanges heartbeats even while no method is running.
///
/// Methods block. Call them from one thread at a time. They fail with Stopped if `stop` is
/// requested, with Invalid if the broker refuses the request, and with Io or Timeout if the
/// connection fails. Replace the client once isConnected() is false, which a refusal or a stop can
/// also cause.
class Client
{
public:
    using LinkId = qint64;

    /// Connects to the first node that accepts the client. The error names the reason of each node.
    static Result<std::unique_ptr<Client>> connect(const ClientOptions &options,
                                                   const std::stop_token &stop);
    /// Waits briefly for pending settlements and closes. Durable subscriptions remain.
    virtual ~Client() = default;

    /// Returns false once the connection has failed or the broker has closed it or an open link.
    /// Thread-safe.
    virtual bool isConnected() const = 0;

    virtual Result<LinkId> openSender(const SenderOptions &options,
                                      const std::stop_token &stop) = 0;
    struct Outgoing
    {
        LinkId sender = 0;
        QByteArray encoded;
    };
    /// Sends the messages in order without waiting in between, and returns the outcome of each. It
    /// sends nothing more after an outcome other than Accepted, and waits while a live broker
    /// withholds credit; see SenderOptions::creditTimeout.
    virtual std::vector<SendOutcome> send(const std::vector<Outgoing> &messages,
                                          const std::stop_token &stop) = 0;

    /// Fails with Invalid if the broker would ignore the selector or the durable name.
    virtual Result<LinkId> openReceiver(const ReceiverOptions &options,
                                        const std::stop_token &stop) = 0;
    /// Waits for the next message. The broker sends none before the first call.
    virtual Result<Received> receive(LinkId receiver, const std::stop_token &stop) = 0;
    /// Settles a message and, with a broker that confirms this, waits for the confirmation.
    virtual Result<void> settle(qint64 delivery, Settlement settlement, const QString &reason,
                                const std::stop_token &stop) = 0;
};

} // namespace millrace::amqp
