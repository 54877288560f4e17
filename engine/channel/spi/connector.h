// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"

#include <stop_token>

namespace millrace {

/// The lifecycle that sources and destinations share. The channel calls start(), stop() and halt()
/// one at a time, and may start a stopped connector again. A constructor must not open anything,
/// because connectors are also constructed to validate a channel. No method may throw.
class Connector
{
public:
    /// `context` must outlive this object.
    explicit Connector(ConnectorContext &context) : m_context(context) {}
    virtual ~Connector() = default;
    Connector(const Connector &) = delete;
    Connector &operator=(const Connector &) = delete;

    /// Opens ports and starts threads. An error keeps the channel from starting and should name the
    /// resource, as in "port 6661 on 127.0.0.1 is already in use".
    virtual Result<void> start() { return {}; }
    /// Finishes the messages in progress, including their replies, and releases all resources.
    virtual void stop() {}
    /// Like stop(), but aborts connections instead of waiting for them.
    virtual void halt() { stop(); }
    /// Returns the address in use, such as "127.0.0.1:6661", or an empty string. Thread-safe.
    virtual QString endpoint() const { return {}; }

protected:
    ConnectorContext &context() const { return m_context; }
    /// Returns the properties as configured, with their templates unrendered.
    const PropertyTree &properties() const { return m_context.config().properties; }

private:
    ConnectorContext &m_context;
};

/// A connector that receives messages and passes them to ConnectorContext::dispatch() on its own
/// threads. Sources that poll derive from PollingSource.
class SourceConnector : public Connector
{
public:
    using Connector::Connector;

    /// Delivers the response for a recovered message. The connection on which the message arrived
    /// no longer exists. Called before start(). Must return promptly when the stop token is
    /// triggered.
    virtual Delivery respondToRecovered(const Response &, const ConnectorMessage &, std::stop_token)
    {
        return {};
    }
    /// Makes a stop() in progress abort its connections. Thread-safe, and must not block. The
    /// effect ends with the next start().
    virtual void interrupt() {}
    /// Returns the number of connected peers, or -1 if that does not apply. Thread-safe.
    virtual int connectionCount() const { return -1; }
    /// Returns whether its last attempt to get input or accept a connection failed. Thread-safe.
    virtual bool isFailing() const { return false; }
    /// Polls once on the calling thread, in place of the source's schedule. Fails as the poll does.
    virtual Result<void> pollOnRequest(const std::stop_token &)
    {
        return Error{ErrorCode::Invalid, QStringLiteral("The source does not poll on request")};
    }
    /// Returns false if all messages come from other channels or the user. Thread-safe.
    virtual bool hasOwnInput() const { return true; }
    /// Returns whether it takes over the inputs that DeliveryWatch holds. The channel then holds
    /// the undelivered ones when it starts. Called before start().
    virtual bool awaitsDelivery() { return false; }
};

/// A connector that sends messages. The channel takes care of templates, retries, queueing and
/// response transformers. It calls halt() while sends may be running, and stop() once they are
/// over.
class DestinationConnector : public Connector
{
public:
    using Connector::Connector;

    /// Sends `message` and waits for the outcome. A failure is a Response with status QUEUED if a
    /// retry may help, otherwise ERROR, and with Response::failure. Must return promptly when
    /// `stop` is requested. Called from several threads at once.
    virtual Response send(const OutgoingMessage &message, std::stop_token stop) = 0;
    /// Returns whether send() does nothing at all with these settings. The message's earlier steps
    /// then need not be committed first. Thread-safe.
    virtual bool discards(const PropertyTree &) const { return false; }
    /// Returns whether a send with these settings only asks for data, so that repeating it
    /// delivers nothing twice. Thread-safe.
    virtual bool onlyReads(const PropertyTree &) const { return false; }
    /// Returns whether send() only routes to other channels, with OutgoingMessage::trail. If so,
    /// the message's earlier commits need not be synced to disk before the send. Thread-safe.
    virtual bool onlyRoutes() const { return false; }
    /// Makes the next send get a new access token, if it uses one. Thread-safe, and must not block.
    virtual void discardToken() {}
};

} // namespace millrace
