// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector_context.h"
#include "engine/net/connection_pool.h"
#include "engine/net/tcp_server.h"

#include <stop_token>

namespace millrace {

/// Accepts and keeps the clients of a TCP Sender in server mode, from start() to destruction.
/// Rejected connections are logged. Thread-safe.
class TcpClients
{
public:
    /// `context` must outlive this object. `tls` may be null.
    TcpClients(ConnectorContext &context, SharedTls tls, int maxClients);
    ~TcpClients();

    /// Call this once, before the other methods. Fails with Io.
    Result<void> start(Socket listening);
    /// Returns the address that clients connect to.
    const SocketAddress &address() const { return m_address; }
    /// Calls `use` for each connected client, and disconnects those for which it returns false.
    /// Concurrent calls take turns. Returns without any call if `stop` ends the wait.
    void forEach(const std::function<bool(PooledConnection &)> &use, std::stop_token stop);

private:
    struct Client
    {
        PooledConnection connection;
        QString peer;
    };

    void admit(TcpConnection &connection);
    void reportRejected(const QString &peer, const QString &why);

    ConnectorContext &m_context;
    SocketAddress m_address;
    const SharedTls m_tls;
    const size_t m_maxClients;
    StopSignal m_stop;

    std::mutex m_mutex; ///< Guards the next three members.
    std::condition_variable_any m_returned;
    std::list<Client> m_idle; ///< Oldest first.
    size_t m_inUse = 0; ///< The number of clients that forEach() has taken out.

    TcpServer m_server{m_stop}; ///< Has each client only during its handshake.
};

} // namespace millrace
