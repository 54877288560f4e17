// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/tcp_clients.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QScopeGuard>

namespace millrace {

TcpClients::TcpClients(ConnectorContext &context, SharedTls tls, int maxClients)
    : m_context(context), m_tls(std::move(tls)), m_maxClients(size_t(maxClients))
{}

TcpClients::~TcpClients()
{
    m_server.stop();
    for (Client &client : m_idle) {
        client.connection.socket.finishSending();
        m_context.connectionChanged(ConnectionState::Disconnected, client.peer);
    }
}

Result<void> TcpClients::start(Socket listening)
{
    using enum TcpServerOptions::Serving;
    constexpr int maxHandshakes = 64;
    m_address = listening.localAddress();
    const QString name = u"TCP Sender Server Acceptor Thread on %1 (%2)"_s.arg(
        m_context.channelName(), m_context.channelId());
    const auto report = [this](const SocketAddress &peer, const Error &error) {
        reportRejected(peer.text(), error.message);
    };
    return m_server.start(std::move(listening),
                          {.maxConnections = maxHandshakes,
                           .serving = m_tls ? InParallel : InOrder,
                           .acceptorName = name,
                           .threadName = name,
                           .serve = [this](TcpConnection &connection) { admit(connection); },
                           .failed = report});
}

void TcpClients::admit(TcpConnection &connection)
{
    if (!m_server.startTls(connection, m_tls))
        return;
    connection.keep();
    if (connection.wasReplaced())
        return;
    const QString peer = connection.peer().text();
    QStringList gone;
    std::unique_lock lock(m_mutex);
    m_idle.remove_if([&gone](Client &client) {
        const bool isGone = client.connection.socket.discardInput(&client.connection.unread)
            != SocketOutcome::Done;
        if (isGone)
            gone << client.peer;
        return isGone;
    });
    const bool hasRoom = m_idle.size() + m_inUse < m_maxClients;
    if (hasRoom)
        m_idle.push_back({PooledConnection{std::move(connection.socket())}, peer});
    lock.unlock();

    for (const QString &each : std::as_const(gone))
        m_context.connectionChanged(ConnectionState::Disconnected, each);
    if (hasRoom)
        m_context.connectionChanged(ConnectionState::Connected, peer);
    else
        reportRejected(peer, u"the limit of %1 connections was reached"_s.arg(m_maxClients));
}

void TcpClients::forEach(const std::function<bool(PooledConnection &)> &use, std::stop_token stop)
{
    std::list<Client> taken;
    {
        std::unique_lock lock(m_mutex);
        if (!m_returned.wait(lock, stop, [this] { return m_inUse == 0; }) || m_idle.empty())
            return;
        taken.swap(m_idle);
        m_inUse = taken.size();
    }

    // If `use` runs out of memory, the connection that may be inside a frame is not kept.
    std::list<Client> kept;
    const auto putBack = qScopeGuard([&] {
        const std::lock_guard lock(m_mutex);
        m_idle.splice(m_idle.begin(), taken);
        m_idle.splice(m_idle.begin(), kept);
        m_inUse = 0;
        m_returned.notify_all();
    });

    while (!taken.empty()) {
        Client client = std::move(taken.front());
        taken.pop_front();
        if (client.connection.socket.discardInput(&client.connection.unread) == SocketOutcome::Done
            && use(client.connection))
            kept.push_back(std::move(client));
        else
            m_context.connectionChanged(ConnectionState::Disconnected, client.peer);
    }
}

void TcpClients::reportRejected(const QString &peer, const QString &why)
{
    Log::warning(
        "connector.tcp", u"Connection failure"_s,
        {{"channel", m_context.channelId()}, {"peer", peer}, Log::reason({ErrorCode::Io, why})});
    m_context.connectionChanged(ConnectionState::Failure, u"%1: %2"_s.arg(peer, why));
}

} // namespace millrace
