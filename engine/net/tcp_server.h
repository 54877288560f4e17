// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/tcp_connection.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <list>
#include <thread>

namespace millrace {

/// The settings and callbacks of a TcpServer. The callbacks run on its threads, several at once.
struct TcpServerOptions
{
    /// What happens to a new connection at the limit, if none can be replaced. With Close, it still
    /// waits for up to TcpConnection::maxStall while one may become replaceable.
    enum class WhenFull { Wait, Close };
    /// InOrder runs `serve` on the accepting thread, so it must not block.
    enum class Serving { InParallel, InOrder };

    int maxConnections = 1;
    WhenFull whenFull = WhenFull::Wait;
    Serving serving = Serving::InParallel;
    std::chrono::milliseconds idleThreadLifetime{10000};
    QString acceptorName = {}; ///< The name of the accepting thread.
    QString threadName = {}; ///< The name of the serving threads.

    /// Serves a connection, which is closed afterward. It may take the socket after keep().
    std::function<void(TcpConnection &)> serve = {};
    /// Called for a refused connection, a failed handshake or lack of memory, and with the server's
    /// own address when accepting begins to fail.
    std::function<void(const SocketAddress &peer, const Error &)> failed = {};
    /// Called after `serve`, when the connection no longer counts. Optional.
    std::function<void(const SocketAddress &peer)> closed = {};
};

/// Accepts connections and serves each on a thread of its own. At the limit, a new connection
/// replaces one that makes no progress, as TcpConnection defines it. Below the limit, no peer is
/// ever disconnected for being slow or idle.
///
/// Call start() and stop() one at a time. The other methods are thread-safe.
class TcpServer
{
public:
    /// Raising `stop` ends accepting, and must also make `serve` return. It must outlive the
    /// server.
    explicit TcpServer(StopSignal &stop) : m_stop(stop) {}
    ~TcpServer() { stop(); }

    /// Starts a stopped server on a socket from Socket::listenOn(). Fails with Io.
    Result<void> start(Socket listening, TcpServerOptions options);
    /// If the server is running, raises the signal, closes the port, waits until all connections
    /// have been served, and returns true.
    bool stop();
    /// Performs the handshake for `serve`, unless `tls` is null. Returns false if it fails, and
    /// reports that unless the peer only opened the port, as monitors do.
    bool startTls(TcpConnection &connection, const SharedTls &tls) const;
    int connectionCount() const;
    /// Returns whether the last attempt to accept a connection failed.
    bool isFailing() const { return m_isFailing; }

private:
    using Connection = std::list<TcpConnection>::iterator;
    using Worker = std::list<std::thread>::iterator;
    enum class Room { Free, Later, None };

    void acceptConnections(Socket listening);
    void admit(Socket socket);
    Room makeRoom();
    bool handToWorker(Connection connection);
    void work(Worker self);
    void serve(Connection connection);

    StopSignal &m_stop;
    TcpServerOptions m_options;
    std::thread m_acceptor;
    std::atomic<bool> m_isFailing = false;

    mutable std::mutex m_mutex; ///< Guards the members below. Precedes that of a connection.
    std::condition_variable m_hasWork;
    std::condition_variable m_hasRoom;
    std::list<TcpConnection> m_connections; ///< Oldest first.
    std::deque<Connection> m_unserved;
    std::list<std::thread> m_workers;
    std::thread m_retired; ///< The worker that ended last. The next one to end joins it.
    size_t m_idleWorkers = 0;
    bool m_isStopping = false;
    bool m_wasLastRefused = false; ///< Whether the previous connection found no room.
};

} // namespace millrace
