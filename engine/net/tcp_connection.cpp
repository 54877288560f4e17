// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/tcp_connection.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

namespace millrace {

namespace {

constexpr std::chrono::seconds maxSilence{1};
constexpr std::chrono::milliseconds timePerByte{10}; // A serial line of 1200 baud keeps up.

// Returns the time of an event that the system records. Without one, that is when the peer
// connected.
TcpConnection::Clock::time_point timeOfLast(uint32_t tcp_info::*event, const Socket &socket)
{
    tcp_info info = {};
    socklen_t size = sizeof info;
    ::getsockopt(socket.descriptor(), IPPROTO_TCP, TCP_INFO, &info, &size);
    return TcpConnection::Clock::now() - std::chrono::milliseconds(info.*event);
}

int unreadBytes(const Socket &socket)
{
    int count = 0;
    ::ioctl(socket.descriptor(), FIONREAD, &count);
    return count;
}

} // namespace

TcpConnection::TcpConnection(Socket socket)
    : m_socket(std::move(socket)), m_peer(m_socket.peerAddress()),
      m_connectedAt(timeOfLast(&tcp_info::tcpi_last_data_sent, m_socket))
{
    // Silence in the system's backlog counts, or each of many peers there would get its own second.
    // But a peer that has sent enough for a handshake has been waiting for us.
    constexpr int shortestHandshake = 16;
    m_replaceableAt = (unreadBytes(m_socket) < shortestHandshake ? m_connectedAt : Clock::now())
        + maxSilence;
}

void TcpConnection::expectMessage()
{
    const std::lock_guard lock(m_mutex);
    const Clock::time_point now = Clock::now();
    m_progress = now;
    m_replaceableAt = now + maxSilence;
}

void TcpConnection::noteProgress(qsizetype bytes)
{
    const std::lock_guard lock(m_mutex);
    const Clock::time_point before = m_progress
        ? *m_progress
        : timeOfLast(&tcp_info::tcpi_last_data_recv, m_socket);
    const auto progress = std::min<Clock::time_point>(Clock::now(), before + bytes * timePerByte);
    m_progress = progress;
    m_replaceableAt = progress + maxStall;
}

void TcpConnection::keep()
{
    const std::lock_guard lock(m_mutex);
    m_replaceableAt = Clock::time_point::max();
}

bool TcpConnection::wasReplaced() const
{
    const std::lock_guard lock(m_mutex);
    return m_wasReplaced;
}

// Linux calls a socket writable while a third of its buffer is free, and half of that can go to
// overhead.
bool TcpConnection::mayBlockSending(qsizetype bytes) const
{
    int capacity = 0;
    socklen_t size = sizeof capacity;
    ::getsockopt(m_socket.descriptor(), SOL_SOCKET, SO_SNDBUF, &capacity, &size);
    pollfd writable{m_socket.descriptor(), POLLOUT, 0};
    return bytes > capacity / 6 || ::poll(&writable, 1, 0) != 1;
}

TcpConnection::Clock::time_point TcpConnection::replaceableAt() const
{
    const std::lock_guard lock(m_mutex);
    return m_wasReplaced ? Clock::time_point::max() : m_replaceableAt;
}

bool TcpConnection::tryToReplace()
{
    const std::lock_guard lock(m_mutex);
    if (m_wasReplaced || m_replaceableAt > Clock::now() || unreadBytes(m_socket) > 0)
        return false;
    m_wasReplaced = true;
    m_socket.finishReceiving();
    return true;
}

} // namespace millrace
