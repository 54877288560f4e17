// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/socket.h"

#include <QByteArrayList>

#include <condition_variable>
#include <functional>
#include <list>
#include <mutex>
#include <thread>

namespace millrace {

/// The endpoints of a pooled connection.
struct ConnectionKey
{
    SocketAddress remote;
    SocketAddress local; ///< An empty host and port 0 mean any.

    bool operator==(const ConnectionKey &) const = default;
};

/// A connection and what its user needs to remember about it.
struct PooledConnection
{
    Socket socket;
    QByteArrayList requestIds = {}; ///< Recent requests, to which late replies may still arrive.
    QByteArray lastVerdict = {}; ///< What the latest reply said, to recognize a repetition.
    QByteArray unread = {}; ///< The start of what a client has sent since its last response.
};

/// Which connections take() may return. Own allows only those that the calling thread put back,
/// which preserves the order of its sends. Any falls back to those of other threads.
enum class ConnectionOwner { Own, Any };

/// Keeps idle TCP connections for reuse and closes them after a timeout. Broken connections are
/// discarded, so no method fails.
///
/// take() and put() are thread-safe. Call start() and stop() from one thread.
class ConnectionPool
{
public:
    using Closed = std::function<void(const ConnectionKey &)>;
    /// Gets what the peer has sent while a connection was idle, and its last verdict.
    using Received = std::function<void(const QByteArray &bytes, const QByteArray &lastVerdict)>;

    /// Starts pooling. Connections are closed after `idleTime`, or never if it is zero. `closed` is
    /// called for each one that the pool closes, and `received` within about a second of the input.
    /// Both are called on any thread, without a lock.
    void start(Socket::Timeout idleTime, Closed closed, Received received);
    /// Closes the idle connections and any that are put back later.
    void stop();

    /// Removes and returns a live connection without unread input, or nothing if there is none.
    std::optional<PooledConnection> take(const ConnectionKey &key, ConnectionOwner owner);
    /// Adds an idle connection, closing the oldest if the pool is full.
    void put(const ConnectionKey &key, PooledConnection connection);

private:
    using Clock = std::chrono::steady_clock;
    struct Idle
    {
        ConnectionKey key;
        PooledConnection connection;
        std::thread::id thread;
        Clock::time_point since;
    };
    void watch(std::stop_token stop);
    bool readInput(PooledConnection &connection);
    std::optional<PooledConnection> pick(const ConnectionKey &key, ConnectionOwner owner);
    // Call without m_mutex.
    void close(std::list<Idle> connections);

    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    std::list<Idle> m_idle; ///< Oldest first. Guarded by m_mutex.
    bool m_isStarted = false; ///< Guarded by m_mutex.
    Socket::Timeout m_idleTime{0}; ///< Constant after start().
    Closed m_closed; ///< Constant after start().
    Received m_received; ///< Constant after start().
    std::jthread m_watcher;
};

} // namespace millrace
