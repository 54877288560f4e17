// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/amqp/drain_responder.h"
#include "engine/net/amqp/frame_filter.h"
#include "engine/net/socket.h"

#include <proton/condition.h>
#include <proton/connection_driver.h>

namespace millrace::amqp {

/// Moves bytes between a socket, with optional TLS, and Qpid Proton's protocol engine. No method
/// blocks. Use it, and all of Proton's objects that belong to it, from one thread at a time.
///
/// Configure connection() and transport() first. Then repeat until isFinished(): handle each
/// nextEvent(), call tick() and write(), and unless hasWork(), poll descriptor() for
/// wantedEvents(); then call read(). A failure of the socket or of TLS arrives like any other, as
/// PN_TRANSPORT_ERROR followed by PN_TRANSPORT_CLOSED.
class Transport
{
public:
    using Clock = std::chrono::steady_clock;
    enum class Role { Client, Server };

    /// `socket` must not have started TLS. If `tls` is set, read() and write() perform the
    /// handshake first. A client passes the host that it connected to.
    Transport(Socket socket, Role role, const SharedTls &tls = {}, const QString &peerHost = {});
    ~Transport();
    Transport(const Transport &) = delete;
    Transport &operator=(const Transport &) = delete;

    pn_connection_t *connection() const { return m_driver.connection; }
    pn_transport_t *transport() const { return m_driver.transport; }
    const Socket &socket() const { return m_socket; }
    int descriptor() const { return m_socket.descriptor(); }

    /// Returns null if there is none. The event is valid until the next call.
    pn_event_t *nextEvent();
    /// Returns POLLIN, POLLOUT, both or neither.
    short wantedEvents();
    /// Returns whether events or input are waiting that polling would not report.
    bool hasWork();
    /// Reads once, at most 64 KiB, so that a busy peer cannot starve others.
    void read();
    /// Writes until nothing is left or the socket is full.
    void write();
    /// Sends heartbeats and detects a silent peer. Returns when to call it again, if ever.
    std::optional<Clock::time_point> tick(Clock::time_point now);
    /// Drops the connection without sending anything more. `condition` is an AMQP error symbol.
    void abort(const char *condition, const QString &description);
    /// Returns whether both directions are closed and all events have been taken.
    bool isFinished();

private:
    bool finishHandshake();
    bool hasInput() const { return !m_unread.isEmpty() || !m_checked.isEmpty(); }
    bool takeFrame();
    void receive();
    /// Returns whether all of m_ownOutput has been sent.
    bool writeOwnOutput();
    /// Returns the number of bytes that the socket took.
    qsizetype send(QByteArrayView bytes);
    void failSocket(const QString &reason);

    Socket m_socket;
    SharedTls m_tlsContext;
    std::unique_ptr<TlsSession> m_tls; ///< Null for plain TCP.
    pn_connection_driver_t m_driver = {};
    QByteArray m_buffer;
    QByteArrayView m_unread; ///< The part of m_buffer that m_filter has not taken yet.
    FrameFilter m_filter;
    QByteArrayView m_checked; ///< The part of m_filter's frame that Proton has not taken yet.
    std::optional<DrainResponder> m_drains; ///< Only a server has one.
    QByteArray m_ownOutput; ///< Its frames that have not been sent. They precede further output.
    short m_handshakeEvents = 0; ///< What the handshake waits for; 0 once it is complete.
    short m_readEvents; ///< TLS may have to write in order to read, and the reverse.
    short m_writeEvents;
};

/// Returns "description (name)", or an empty string if `condition` is not set.
QString conditionText(pn_condition_t *condition);

} // namespace millrace::amqp
