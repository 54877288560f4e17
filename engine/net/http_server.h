// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/http_exchange.h"
#include "engine/net/tcp_server.h"

#include <functional>

namespace millrace {

class InFlightBudget;

/// The settings and callbacks of an HttpServer. The callbacks run on its threads, several at once.
struct HttpServerOptions
{
    SocketAddress address = {};
    SharedTls tls = {};
    Socket::Timeout idleTimeout{30000}; ///< For each period of silence. Zero means no limit.
    qint64 maxHeadBytes = 8192;
    /// At this limit, a new connection replaces an idle one, or else waits.
    int maxConnections = 256;
    InFlightBudget *inFlight = nullptr; ///< For HttpExchange::memory(). Null if there is no limit.
    QString name = {}; ///< Part of the names of the threads.

    /// Responds to a request. If it does not, the client gets status 500.
    std::function<void(HttpExchange &)> handle = {};
    /// Called for each refused request and failed handshake.
    std::function<void(const SocketAddress &peer, const Error &)> failed = {};
    std::function<void(const SocketAddress &peer)> connected = {};
    std::function<void(const SocketAddress &peer)> disconnected = {};
    EndpointGate gate = {}; ///< Must be set for an endpoint of a workspace.
};

/// An HTTP/1.1 server that streams bodies in both directions. Each connection has its own thread,
/// so handlers may block, and the requests of a connection are handled in order.
///
/// Call start() and stop() one at a time. The other methods are thread-safe.
class HttpServer
{
public:
    ~HttpServer();

    /// Starts a stopped server. All callbacks must be set. Fails as Socket::listenOn() does.
    Result<void> start(HttpServerOptions options);
    /// Closes the port and waits for the handlers and their responses. Requests that are still
    /// arriving are refused with status 503. Returns whether the server was running.
    bool stop() { return m_server.stop(); }
    /// Makes responses fail instead of waiting for their clients, until the next start().
    void interrupt() { m_abort.raise(); }

    bool isStopping() const { return m_stop.isRaised(); }
    int connectionCount() const { return m_server.connectionCount(); }
    bool isFailing() const { return m_server.isFailing(); }

private:
    void serve(TcpConnection &connection);

    HttpServerOptions m_options;
    StopSignal m_stop;
    StopSignal m_abort;
    TcpServer m_server{m_stop};
};

} // namespace millrace
