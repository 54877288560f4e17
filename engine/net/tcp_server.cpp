// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/tcp_server.h"

#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"
#include "engine/base/thread_name.h"

#include <algorithm>
#include <system_error>

#include <poll.h>

namespace millrace {

namespace {

// A peer that closes one connection and opens the next may be seen to do it in the other order.
constexpr std::chrono::milliseconds timeToClose{250};

// Returns whether the peer has closed or reset the connection, even if some input is still unread.
bool hasPeerClosed(TcpConnection &connection)
{
    return !connection.wasReplaced() && connection.socket().hasPeerClosed();
}

} // namespace

Result<void> TcpServer::start(Socket listening, TcpServerOptions options)
{
    m_options = std::move(options);
    m_isStopping = false;
    m_isFailing = false;
    try {
        m_acceptor = std::thread(&TcpServer::acceptConnections, this, std::move(listening));
    } catch (const std::system_error &) {
        return Error{ErrorCode::Io, u"no thread could be started"_s};
    }
    return {};
}

bool TcpServer::stop()
{
    if (!m_acceptor.joinable())
        return false;
    m_stop.raise();
    m_acceptor.join();
    std::unique_lock lock(m_mutex);
    m_isStopping = true;
    m_hasWork.notify_all();
    m_hasRoom.wait(lock, [this] { return m_workers.empty(); });
    lock.unlock();
    if (m_retired.joinable())
        m_retired.join();
    return true;
}

bool TcpServer::startTls(TcpConnection &connection, const SharedTls &tls) const
{
    const Result<void> secured = connection.socket().startTls(tls, {}, tlsHandshakeTimeout, m_stop);
    if (!secured && secured.error().code != ErrorCode::NotFound && !m_stop.isRaised())
        m_options.failed(connection.peer(), secured.error());
    return secured.ok();
}

int TcpServer::connectionCount() const
{
    const std::lock_guard lock(m_mutex);
    return int(m_connections.size());
}

void TcpServer::acceptConnections(Socket listening)
{
    const ThreadName name(m_options.acceptorName);
    for (;;) {
        pollfd ready[] = {{listening.descriptor(), POLLIN, 0}, {m_stop.descriptor(), POLLIN, 0}};
        ::poll(ready, 2, -1);
        if (m_stop.isRaised())
            break;
        Result<Socket> accepted = listening.acceptPending();
        if (accepted) {
            m_isFailing = false;
            admit(std::move(*accepted));
        } else if (accepted.error().code != ErrorCode::NotFound) {
            if (!m_isFailing.exchange(true))
                m_options.failed(
                    listening.localAddress(),
                    {ErrorCode::Io,
                     u"connections cannot be accepted: "_s + accepted.error().message});
            m_stop.waitFor(std::chrono::milliseconds(100)); // Most likely out of file descriptors.
        }
    }

    if (m_options.whenFull != TcpServerOptions::WhenFull::Close)
        return;
    // The system has already taken the data of the connections in its backlog. Closing the port
    // would drop it, although their peers may be gone.
    std::vector<Socket> waiting;
    for (auto next = listening.acceptPending(); next; next = listening.acceptPending())
        waiting.push_back(std::move(*next));
    {
        const Socket closing = std::move(listening);
    }

    for (Socket &socket : waiting)
        admit(std::move(socket));
}

void TcpServer::admit(Socket socket)
{
    std::list<TcpConnection> added;
    added.emplace_back(std::move(socket));
    const Connection connection = added.begin();
    const auto refuse = [&](const QString &why) {
        m_options.failed(connection->peer(), {ErrorCode::Io, why + u"; closed"_s});
    };

    const bool refusesWhenFull = m_options.whenFull == TcpServerOptions::WhenFull::Close;
    std::unique_lock lock(m_mutex);
    for (Room room = makeRoom(); room != Room::Free; room = makeRoom()) {
        const bool isStopping = m_stop.isRaised();
        if (isStopping && !(refusesWhenFull && hasPeerClosed(*connection))) {
            lock.unlock();
            if (refusesWhenFull)
                refuse(u"the listener stopped while connections were waiting at its limit"_s);
            return;
        }
        // There is one acceptor, so a series of refusals must not take `timeToClose` each.
        const auto deadline = connection->connectedAt()
            + (room == Room::None ? timeToClose * int(!m_wasLastRefused) : TcpConnection::maxStall);
        // A connection whose peer has closed ends as soon as its messages are processed. The new
        // peer may have sent its message and closed too, and would never learn of a refusal.
        if (refusesWhenFull && !isStopping && TcpConnection::Clock::now() > deadline
            && std::ranges::none_of(m_connections, hasPeerClosed)) {
            if (hasPeerClosed(*connection))
                break; // It exceeds the limit by one, since the next connection waits for it.
            m_wasLastRefused = true;
            lock.unlock();
            return refuse(
                u"the limit of %1 connections was reached"_s.arg(m_options.maxConnections));
        }
        m_hasRoom.wait_for(lock, std::chrono::milliseconds(20));
    }

    m_wasLastRefused = false;
    if (m_options.serving == TcpServerOptions::Serving::InOrder) {
        m_connections.splice(m_connections.end(), added);
        lock.unlock();
        serve(connection);
    } else if (handToWorker(connection)) {
        m_connections.splice(m_connections.end(), added);
    } else {
        lock.unlock();
        refuse(u"no thread could be started for it"_s);
    }
}

// Replaces the connection that has been without progress for longest. Requires m_mutex.
TcpServer::Room TcpServer::makeRoom()
{
    if (std::ssize(m_connections) < m_options.maxConnections)
        return Room::Free;
    int open = 0;
    std::vector<std::pair<TcpConnection::Clock::time_point, TcpConnection *>> candidates;
    for (TcpConnection &each : m_connections) {
        open += each.wasReplaced() ? 0 : 1;
        if (const auto time = each.replaceableAt(); time != TcpConnection::Clock::time_point::max())
            candidates.emplace_back(time, &each);
    }
    if (open < m_options.maxConnections)
        return Room::Free;
    std::ranges::sort(candidates);
    if (std::ranges::any_of(candidates,
                            [](const auto &each) { return each.second->tryToReplace(); }))
        return Room::Free;
    return candidates.empty() ? Room::None : Room::Later;
}

// Requires m_mutex.
bool TcpServer::handToWorker(Connection connection)
{
    if (m_idleWorkers <= m_unserved.size()) {
        const Worker worker = m_workers.emplace(m_workers.end());
        try {
            *worker = std::thread(&TcpServer::work, this, worker);
        } catch (const std::system_error &) {
            m_workers.erase(worker);
            return false;
        }
    }
    m_unserved.push_back(connection);
    m_hasWork.notify_one();
    return true;
}

// Threads are reused, because what they keep for scripts is costly to set up.
void TcpServer::work(Worker self)
{
    std::unique_lock lock(m_mutex);
    for (;;) {
        ++m_idleWorkers;
        m_hasWork.wait_for(lock, m_options.idleThreadLifetime,
                           [this] { return m_isStopping || !m_unserved.empty(); });
        --m_idleWorkers;
        if (m_unserved.empty())
            break;
        const Connection connection = m_unserved.front();
        m_unserved.pop_front();
        lock.unlock();
        serve(connection);
        lock.lock();
    }

    std::thread previous = std::exchange(m_retired, std::move(*self));
    m_workers.erase(self);
    m_hasRoom.notify_all();
    const bool hasCalmedDown = m_idleWorkers == 0 && !m_isStopping;
    lock.unlock();
    if (previous.joinable())
        previous.join();
    if (hasCalmedDown)
        returnFreeMemory();
}

void TcpServer::serve(Connection connection)
{
    const ThreadName name(m_options.threadName);
    const SocketAddress peer = connection->peer();
    try {
        m_options.serve(*connection);
    } catch (const std::bad_alloc &) {
        m_options.failed(peer, {ErrorCode::Exhausted, u"the system is out of memory; closed"_s});
    }
    {
        const std::lock_guard lock(m_mutex);
        m_connections.erase(connection);
        m_hasRoom.notify_all();
    }
    if (m_options.closed)
        m_options.closed(peer);
}

} // namespace millrace
