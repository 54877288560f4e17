// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// MLLP peers on plain loopback sockets. They share no code with the engine.

#include "tests/support/free_port.h"
#include "tests/support/wait.h"

#include <QByteArray>

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace millrace::test {

using testing::freePort;
/// Returns `content` framed by 0B and 1C 0D.
QByteArray mllpFrame(const QByteArray &content);

/// A blocking MLLP client. Check isConnected() after construction. Calls fail after ten seconds.
/// Not thread-safe.
class MllpClient
{
public:
    explicit MllpClient(quint16 port);
    ~MllpClient() { close(); }
    MllpClient(const MllpClient &) = delete;
    MllpClient &operator=(const MllpClient &) = delete;

    bool isConnected() const { return m_fd >= 0; }
    quint16 localPort() const;
    bool sendRaw(const QByteArray &bytes);
    bool send(const QByteArray &content) { return sendRaw(mllpFrame(content)); }
    /// Returns the next reply, or nullopt on disconnection or timeout.
    std::optional<QByteArray> receive();
    /// Sends `content` and returns the reply.
    std::optional<QByteArray> ask(const QByteArray &content);
    /// Discards input until the peer closes the connection. Returns false on timeout.
    bool waitForClose();
    /// Shuts down the sending direction only.
    void finishSending();
    void close();

private:
    int m_fd = -1;
    QByteArray m_buffer;
    qsizetype m_scanned = 0;
};

/// A scripted MLLP server on a port chosen by the system, with one thread per connection.
class MllpResponder
{
public:
    struct Answer
    {
        /// What to do after answering. Babble sends junk until the client disconnects.
        enum class Then { GoOn, Close, Babble };
        QByteArray bytes; ///< Sent verbatim. May be empty.
        Then then = Then::GoOn;
    };
    /// Called with each frame's content on the connection's thread.
    using Script = std::function<Answer(const QByteArray &content)>;

    /// `greeting` is sent verbatim to each new connection.
    explicit MllpResponder(Script script, QByteArray greeting = {});
    ~MllpResponder();
    MllpResponder(const MllpResponder &) = delete;
    MllpResponder &operator=(const MllpResponder &) = delete;

    quint16 port() const { return m_port; }
    /// Returns the number of connections accepted so far.
    int connectionCount() const { return m_connections; }
    int openConnectionCount() const { return m_openCount; }
    std::vector<QByteArray> received() const;
    /// Blocks until `count` frames have arrived in total. Returns false after waitTimeout.
    bool waitForFrames(int count) const { return m_frameCount.waitForAtLeast(count); }
    /// Blocks until all accepted connections are closed. Returns false after waitTimeout.
    bool waitUntilDisconnected() const { return m_openCount.waitFor(0); }
    /// Closes the open connections.
    void dropConnections();

    /// Returns a script that answers every frame with `content`.
    static Script always(const QByteArray &content);

private:
    void acceptAll();
    void talk(int fd);

    const Script m_script;
    const QByteArray m_greeting;
    int m_listening = -1;
    quint16 m_port = 0;
    std::atomic<int> m_connections = 0;
    Waitable<int> m_frameCount;
    Waitable<int> m_openCount;
    mutable std::mutex m_mutex;
    std::vector<int> m_open; // guarded by m_mutex
    std::vector<QByteArray> m_received; // guarded by m_mutex
    std::vector<std::thread> m_threads; // the acceptor's, until it has ended
    std::thread m_acceptor;
};

} // namespace millrace::test
