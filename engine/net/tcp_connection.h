// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/socket.h"

#include <mutex>

namespace millrace {

/// A connection of a TcpServer, which knows whether its peer makes progress. That matters only
/// while the server is at its limit and another peer waits: a connection can then be replaced if it
/// has not begun a message for a second, or its message is three seconds behind 100 bytes per
/// second. Being replaced ends its input, but a reply can still be sent.
///
/// The socket belongs to the serving thread. The other methods are thread-safe.
class TcpConnection
{
public:
    using Clock = std::chrono::steady_clock;
    /// How long a message that has begun may stall.
    static constexpr std::chrono::seconds maxStall{3};

    explicit TcpConnection(Socket socket);

    Socket &socket() { return m_socket; }
    const SocketAddress &peer() const { return m_peer; }
    /// Returns when the peer connected, which may be long before it was accepted.
    Clock::time_point connectedAt() const { return m_connectedAt; }

    /// Waits for another message, as a new connection does for its first.
    void expectMessage();
    /// Records that `bytes` of a message have arrived, and that the rest is awaited.
    void noteProgress(qsizetype bytes);
    /// Protects the connection until the next call of expectMessage() or noteProgress().
    void keep();
    bool wasReplaced() const;
    /// Returns whether sending `bytes` now might have to wait for the peer to read.
    bool mayBlockSending(qsizetype bytes) const;

    /// Returns when the connection can be replaced, or the latest possible time if it cannot.
    Clock::time_point replaceableAt() const;
    /// Ends the input if replaceableAt() has passed and none is unread. Returns true at most once.
    bool tryToReplace();

private:
    Socket m_socket;
    const SocketAddress m_peer;
    const Clock::time_point m_connectedAt;
    mutable std::mutex m_mutex; ///< Guards the members below.
    std::optional<Clock::time_point> m_progress; ///< The time that the bytes so far account for.
    Clock::time_point m_replaceableAt;
    bool m_wasReplaced = false;
};

} // namespace millrace
