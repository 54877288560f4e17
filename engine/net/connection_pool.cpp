// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/connection_pool.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace millrace {

namespace {

// Bounds the connections left behind by threads that have exited.
constexpr size_t maxIdleConnections = 64;
constexpr std::chrono::seconds inputCheckInterval(1);

} // namespace

void ConnectionPool::start(Socket::Timeout idleTime, Closed closed, Received received)
{
    m_idleTime = idleTime;
    m_closed = std::move(closed);
    m_received = std::move(received);
    {
        const std::lock_guard lock(m_mutex);
        m_isStarted = true;
    }
    m_watcher = std::jthread([this](std::stop_token stop) { watch(stop); });
}

void ConnectionPool::stop()
{
    m_watcher = std::jthread();
    std::list<Idle> all;
    {
        const std::lock_guard lock(m_mutex);
        m_isStarted = false;
        all.swap(m_idle);
    }
    close(std::move(all));
}

std::optional<PooledConnection> ConnectionPool::take(const ConnectionKey &key,
                                                     ConnectionOwner owner)
{
    while (std::optional<PooledConnection> connection = pick(key, owner)) {
        if (readInput(*connection))
            return connection;
        if (m_closed)
            m_closed(key);
    }
    return std::nullopt;
}

std::optional<PooledConnection> ConnectionPool::pick(const ConnectionKey &key,
                                                     ConnectionOwner owner)
{
    const std::thread::id own = std::this_thread::get_id();
    const std::lock_guard lock(m_mutex);
    auto found = std::find_if(m_idle.begin(), m_idle.end(), [&](const Idle &idle) {
        return idle.key == key && idle.thread == own;
    });
    if (found == m_idle.end() && owner == ConnectionOwner::Any)
        found = std::find_if(m_idle.begin(), m_idle.end(),
                             [&](const Idle &idle) { return idle.key == key; });
    if (found == m_idle.end())
        return std::nullopt;
    PooledConnection connection = std::move(found->connection);
    m_idle.erase(found);
    return connection;
}

void ConnectionPool::put(const ConnectionKey &key, PooledConnection connection)
{
    std::list<Idle> unwanted;
    std::list<Idle> wanted;
    wanted.push_back({key, std::move(connection), std::this_thread::get_id(), Clock::now()});
    {
        const std::lock_guard lock(m_mutex);
        if (!m_isStarted)
            unwanted.swap(wanted);
        else if (m_idle.size() == maxIdleConnections)
            unwanted.splice(unwanted.end(), m_idle, m_idle.begin());
        m_idle.splice(m_idle.end(), wanted);
    }
    m_changed.notify_all();
    close(std::move(unwanted));
}

// Returns false if the peer has closed the connection.
bool ConnectionPool::readInput(PooledConnection &connection)
{
    QByteArray unread;
    const SocketOutcome outcome = connection.socket.discardInput(&unread);
    if (!unread.isEmpty() && m_received)
        m_received(unread, connection.lastVerdict);
    return outcome == SocketOutcome::Done;
}

// A peer can still reject the last message, and no further one may follow for hours.
void ConnectionPool::watch(std::stop_token stop)
{
    const auto expiryOf = [this](const Idle &idle) {
        return m_idleTime > Socket::Timeout::zero() ? idle.since + m_idleTime
                                                    : Clock::time_point::max();
    };
    while (!stop.stop_requested()) {
        std::list<Idle> old;
        std::vector<std::pair<QByteArray, QByteArray>> inputs;
        {
            std::unique_lock lock(m_mutex);
            if (!m_changed.wait(lock, stop, [this] { return !m_idle.empty(); }))
                return;
            const Clock::time_point next = std::min<Clock::time_point>(
                expiryOf(m_idle.front()), Clock::now() + inputCheckInterval);
            // put() would wake this thread for each message.
            std::condition_variable_any().wait_until(lock, stop, next, [] { return false; });

            while (!m_idle.empty() && expiryOf(m_idle.front()) <= Clock::now())
                old.splice(old.end(), m_idle, m_idle.begin());
            for (Idle &idle : m_idle) {
                QByteArray unread;
                (void)idle.connection.socket.discardInput(&unread); // take() drops a broken one.
                if (!unread.isEmpty() && m_received)
                    inputs.emplace_back(unread, idle.connection.lastVerdict);
            }
        }
        for (const auto &[bytes, lastVerdict] : inputs)
            m_received(bytes, lastVerdict);
        close(std::move(old));
    }
}

void ConnectionPool::close(std::list<Idle> connections)
{
    for (Idle &idle : connections) {
        readInput(idle.connection);
        idle.connection.socket.finishSending();
        if (m_closed)
            m_closed(idle.key);
    }
}

} // namespace millrace
