// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/server/endpoint.h"
#include "engine/broker/server/sasl_server.h"
#include "engine/net/amqp/transport.h"

#include <map>

namespace millrace::broker::wire {

/// Serves one client: its handshake, sessions and links. No method blocks. Use it on the broker's
/// thread, and not from the broker's callbacks.
class Connection
{
public:
    using Clock = amqp::Transport::Clock;

    struct Options
    {
        QString address = {}; ///< Empty for a connection within this process.
        SharedTls tls = {};
        SaslServer::Check checkPassword = {}; ///< If set, the client must log in.
    };

    Connection(Broker &broker, Socket socket, Options options);
    ~Connection();
    Q_DISABLE_COPY_MOVE(Connection)

    /// Returns 0 before the client has opened the connection and after it has left the broker.
    ConnectionId id() const { return m_state.id; }
    int descriptor() const { return m_transport.descriptor(); }
    /// Returns what to poll for.
    short wantedEvents();
    /// Takes what poll() has reported, and reads.
    void handleReadiness(short events);
    /// Returns whether service() has work that polling would not report.
    bool needsService() const { return m_state.needsService; }
    /// Handles what has been read, and writes.
    void service();
    /// Sends heartbeats and enforces timeouts. Call it several times a second.
    void tick(Clock::time_point now);
    void finishLogin(SaslServer::Verdict verdict);
    /// Leaves the broker at once, and gives the client a moment to read `condition`.
    void close(const Condition &condition, Broker::Departure departure);
    /// Returns whether the client has had its time to open the connection, so that another one may
    /// take its place at the limit.
    bool isReplaceable(Clock::time_point now) const;
    /// Returns whether the connection can be destroyed.
    bool isFinished() { return m_transport.isFinished(); }

private:
    void handleEvents();
    void handle(pn_event_t *event);
    void handleClientEvent(pn_event_t *event);
    void open();
    void beginSession(pn_session_t *session);
    void endSession(pn_session_t *session);
    void attach(pn_link_t *link);
    void serviceLinks();
    void writeOutput();
    void leaveBroker(Broker::Departure departure);
    bool mayRead() const;

    const QString m_address;
    amqp::Transport m_transport;
    SaslServer m_sasl;
    ConnectionState m_state;
    std::map<pn_link_t *, std::shared_ptr<Endpoint>> m_endpoints;
    int m_sessions = 0;
    /// These count until the answer is written. Proton falls silent if it runs out of channels.
    int m_endingSessions = 0;
    int m_abandonedDeliveries = 0;
    bool m_isClosing = false;
    bool m_isOutputBlocked = false;
    /// Since the peer last took all output, or since the connection began to close.
    int m_unansweredFrames = 0;
    std::optional<Clock::time_point> m_deadline; ///< For opening or closing.
};

} // namespace millrace::broker::wire
