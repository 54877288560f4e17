// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/free_port.h"
#include "tests/support/wait.h"

#include <QByteArray>

#include <thread>
#include <vector>

#include <unistd.h>

namespace millrace::test {

/// The ways in which a peer of any TCP-based protocol can fail.
enum class PeerFault { Refuses, Stalls, Resets, SendsGarbage };

/// A loopback server or client that commits one fault on each connection. Aborts on socket errors.
class FaultyPeer
{
public:
    explicit FaultyPeer(PeerFault fault) : m_fault(fault) {}
    ~FaultyPeer()
    {
        if (m_acceptor.joinable()) {
            ::shutdown(m_listener, SHUT_RDWR);
            m_acceptor.join();
            ::close(m_listener);
        }
        for (const int fd : m_open)
            ::close(fd);
    }
    FaultyPeer(const FaultyPeer &) = delete;
    FaultyPeer &operator=(const FaultyPeer &) = delete;

    /// Acts as the server on `port`, which must come from freePort().
    void serve(quint16 port)
    {
        if (m_fault == PeerFault::Refuses)
            return;
        m_listener = openSocket(port, ::bind);
        ::listen(m_listener, SOMAXCONN);
        m_acceptor = std::thread([this] {
            for (int fd = -1; (fd = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0;)
                misbehave(fd);
        });
    }
    /// Acts as a client of `port`. Do not combine this with serve().
    void connectTo(quint16 port) { misbehave(openSocket(port, ::connect)); }
    /// Blocks until there has been a connection. Returns false on timeout.
    bool waitForConnection() const { return m_connections.waitForAtLeast(1); }

private:
    static int openSocket(quint16 port, int (*attach)(int, const sockaddr *, socklen_t))
    {
        const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const int on = 1;
        ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
        sockaddr_in address = {};
        address.sin_family = AF_INET;
        address.sin_port = htons(port);
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        if (attach(fd, reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0)
            qFatal("Cannot use port %d: %s", port, std::strerror(errno));
        return fd;
    }

    void misbehave(int fd)
    {
        if (m_fault == PeerFault::SendsGarbage) {
            QByteArray garbage;
            for (int i = 0; i < 4096; ++i)
                garbage += char(i * 37);
            ::send(fd, garbage.constData(), size_t(garbage.size()), MSG_NOSIGNAL);
            ::shutdown(fd, SHUT_WR);
        }
        if (m_fault == PeerFault::Resets) {
            const linger immediately{1, 0};
            ::setsockopt(fd, SOL_SOCKET, SO_LINGER, &immediately, sizeof immediately);
            ::close(fd);
        } else {
            m_open.push_back(fd);
        }
        ++m_connections;
    }

    const PeerFault m_fault;
    int m_listener = -1;
    std::vector<int> m_open;
    Waitable<int> m_connections;
    std::thread m_acceptor;
};

} // namespace millrace::test
