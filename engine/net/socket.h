// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/workspace/endpoint_gate.h"
#include "engine/net/tls.h"

#include <QByteArray>
#include <QString>

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

namespace millrace {

/// Owns a POSIX file descriptor.
class FileDescriptor
{
public:
    FileDescriptor() = default;
    explicit FileDescriptor(int fd) : m_fd(fd) {}
    FileDescriptor(FileDescriptor &&other) noexcept : m_fd(std::exchange(other.m_fd, -1)) {}
    FileDescriptor &operator=(FileDescriptor &&other) noexcept;
    ~FileDescriptor() { close(); }
    void close();
    int get() const { return m_fd; }
    bool isOpen() const { return m_fd >= 0; }

private:
    int m_fd = -1;
};

/// A flag that interrupts blocking Socket calls. It stays raised until reset(). Thread-safe.
class StopSignal
{
public:
    StopSignal();
    void raise();
    /// Lowers the flag. No thread may be waiting.
    void reset();
    bool isRaised() const { return m_raised; }
    /// Sleeps for `time` or until raised. Returns whether the flag is raised.
    bool waitFor(std::chrono::milliseconds time) const;
    int descriptor() const { return m_event.get(); }

private:
    FileDescriptor m_event;
    std::atomic<bool> m_raised = false;
};

/// A host and a TCP port.
struct SocketAddress
{
    QString host;
    quint16 port = 0;

    QString text() const { return host + QLatin1Char(':') + QString::number(port); }
    bool operator==(const SocketAddress &) const = default;
};

/// How a socket operation ended. Closed means closed by the peer. For Failed, see
/// Socket::errorText().
enum class SocketOutcome { Done, TimedOut, Stopped, Closed, Failed };

/// A TCP socket, optionally with TLS, whose blocking calls a timeout or a StopSignal can interrupt.
/// Use it from one thread at a time.
class Socket
{
public:
    /// Zero means no timeout.
    using Timeout = std::chrono::milliseconds;

    /// Opens a listening socket, on all interfaces if `host` is empty. Fails with Busy (port in
    /// use), Invalid (unknown address) or Io.
    static Result<Socket> listenOn(const QString &host, quint16 port);
    /// Connects, trying each address of `host`. An empty `localHost` and a `localPort` of 0 let the
    /// system choose. Fails with Timeout, Stopped, Io or Invalid (unknown local address).
    static Result<Socket> connectTo(const QString &host, quint16 port, const QString &localHost,
                                    quint16 localPort, Timeout timeout, const StopSignal &stop);
    /// Like the other overloads, for an endpoint. They also fail as `gate` does. An isolated
    /// workspace ignores the local address, and TLS expects the name of a redirection's target.
    static Result<Socket> listenOn(const EndpointGate &gate, const QString &host, quint16 port);
    static Result<Socket> connectTo(const EndpointGate &gate, const QString &host, quint16 port,
                                    const QString &localHost, quint16 localPort, Timeout timeout,
                                    const StopSignal &stop);
    /// Returns both ends of a connection within this process. They have no addresses. Fails with
    /// Io.
    static Result<std::pair<Socket, Socket>> connectedPair();

    /// Waits for a connection. Returns nothing if `stop` is raised or accepting fails.
    std::optional<Socket> accept(const StopSignal &stop);
    /// Takes a waiting connection without blocking. Fails with NotFound if there is none, or Io.
    Result<Socket> acceptPending();
    /// Performs a handshake within `timeout`, after which all data is encrypted. Does nothing if
    /// `tls` is null. A client passes the host that it connected to. Fails with Timeout, Stopped,
    /// NotFound (the peer just disconnected, as port monitors do) or Io.
    Result<void> startTls(const SharedTls &tls, const QString &peerHost, Timeout timeout,
                          const StopSignal &stop);
    /// In TLS 1.3, a server rejects a client certificate only after the client's handshake has
    /// ended (RFC 8446, appendix E.1.2). A client that expects no reply calls this to wait for that
    /// decision. Silence for `timeout` counts as acceptance. Fails with Stopped or Io.
    Result<void> awaitTlsAcceptance(Timeout timeout, const StopSignal &stop);
    /// Waits for at least one byte and reads into `buffer`, up to its size. `received` views the
    /// bytes read and is empty unless the outcome is Done. `stop` takes precedence over data.
    SocketOutcome receive(QByteArray &buffer, QByteArrayView &received, Timeout timeout,
                          const StopSignal &stop);
    /// Sends all of `bytes`. Times out if the peer accepts nothing for `stall`.
    SocketOutcome send(const QByteArray &bytes, Timeout stall, const StopSignal &stop);
    /// Discards pending input without blocking. Returns Closed or Failed if the peer is gone, or
    /// TimedOut if it keeps sending. The start of that input is appended to `excerpt`, if given.
    SocketOutcome discardInput(QByteArray *excerpt = nullptr);
    /// Shuts down the sending side so that the peer can read everything before the socket closes.
    void finishSending();
    /// Makes receive() return Closed once the pending input has been read. May be called from any
    /// thread.
    void finishReceiving();
    /// Returns whether the peer has closed or reset the connection, even if some input is still
    /// unread. This is also true after finishReceiving().
    bool hasPeerClosed() const;

    /// Returns the non-blocking descriptor, for a library that does its own reading and writing.
    int descriptor() const { return m_fd.get(); }
    SocketAddress localAddress() const;
    SocketAddress peerAddress() const;
    /// Returns the reason for the last failure.
    QString errorText() const;
    /// After Closed, returns whether TLS ended without its closing message. The data received may
    /// then be incomplete (RFC 8446, section 6.1).
    bool wasCutOff() const { return m_tls && m_tls->wasCutOff(); }

private:
    explicit Socket(FileDescriptor fd) : m_fd(std::move(fd)) {}
    SocketOutcome waitFor(short events, Timeout timeout, const StopSignal &stop);
    SocketOutcome failed();
    SocketOutcome discardRawInput(QByteArray *excerpt = nullptr);
    template<typename Attempt>
    SocketOutcome runTls(const Attempt &attempt, Timeout timeout, const StopSignal &stop);

    FileDescriptor m_fd;
    std::unique_ptr<TlsSession> m_tls; ///< Null for plain TCP.
    QString m_redirectedHost;
    std::shared_ptr<void> m_heldPort; ///< See EndpointDirectory::holdPort().
    int m_error = 0;
};

} // namespace millrace
