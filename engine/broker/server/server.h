// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/broker.h"
#include "engine/net/socket.h"

namespace millrace::broker {

/// Where and for whom the server listens.
struct ListenOptions
{
    QString host;
    quint16 port = 0; ///< 0 selects a free port.
    SharedTls tls = {}; ///< If set, clients must use TLS.
    /// Checks a user's password. If set, clients must log in. Otherwise any name is accepted. It
    /// is slow, so it is not called on the server's thread. Must be thread-safe.
    std::function<bool(const QString &user, const QString &password)> authenticate = {};
};

/// Runs a Broker on a thread of its own, and serves it over AMQP 1.0. Thread-safe. The methods
/// block until that thread has done their work, so they must not be called from it.
class Server
{
public:
    /// Starts the thread and opens the broker there, offline. Sets `options.post`. Fails as
    /// Broker::open() does.
    static Result<std::unique_ptr<Server>> start(BrokerOptions options);
    /// Goes offline and closes the broker.
    virtual ~Server() = default;

    /// Starts to accept local connections.
    virtual void goOnline() = 0;
    /// Closes the port and all connections, with the condition amqp:connection:forced.
    virtual void goOffline() = 0;
    /// Goes online and listens, in place of any earlier port. Fails with Invalid for an address
    /// other than loopback unless there are TLS and authentication, and as Socket::listenOn() does.
    virtual Result<SocketAddress> listen(const ListenOptions &options) = 0;
    /// Returns a connection that needs neither TLS nor a login. Fails with Io while offline.
    virtual Result<Socket> connectLocally() = 0;
    /// Fails with NotFound.
    virtual Result<void> closeConnection(ConnectionId connection) = 0;

    /// Runs `task` on the server's thread, without blocking.
    virtual void post(std::function<void(Broker &)> task) = 0;
};

} // namespace millrace::broker
