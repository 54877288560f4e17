// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/tcp_clients.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"

#include <QScopeGuard>

namespace millrace {

TcpClients::TcpClients(ConnectorContext &context, Socket listening, SharedTls tls, int maxClients)
    : m_context(context), m_listening(std::move(listening)), m_address(m_listening.localAddress()),
      m_tls(std::move(tls)), m_maxClients(size_t(maxClients)),
      m_acceptor([this] { acceptConnections(); })
{}

TcpClients::~TcpClients()
{
    m_stop.raise();
    m_acceptor.join();
    m_handshakeThreads.shutDown();
    for (Client &client : m_idle) {
        client.connection.socket.finishSending();
        m_context.connectionChanged(ConnectionState::Disconnected, client.peer);
    }
}

void TcpClients::acceptConnections()
{
    constexpr int maxHandshakes = 64;
    const ThreadName name(u"TCP Sender Server Acceptor Thread on %1 (%2)"_s.arg(
        m_context.channelName(), m_context.channelId()));
    while (!m_stop.isRaised()) {
        std::optional<Socket> accepted = m_listening.accept(m_stop);
        if (!accepted) {
            if (!m_stop.waitFor(Socket::Timeout(100))) // Probably out of file descriptors.
                reportRejected(m_address.text(), m_listening.errorText());
            continue;
        }
        if (!m_tls) {
            admit(*std::move(accepted));
            continue;
        }
        const auto socket = std::make_shared<Socket>(*std::move(accepted));
        const auto handshake = [this, socket] {
            admit(std::move(*socket));
            --m_handshakes;
        };
        if (++m_handshakes > maxHandshakes || !m_handshakeThreads.run(handshake).valid()) {
            --m_handshakes;
            reportRejected(socket->peerAddress().text(), u"too many handshakes are in progress"_s);
        }
    }
}

void TcpClients::admit(Socket socket)
{
    const QString peer = socket.peerAddress().text();
    if (const auto secured = socket.startTls(m_tls, {}, tlsHandshakeTimeout, m_stop); !secured) {
        if (secured.error().code != ErrorCode::NotFound && !m_stop.isRaised())
            reportRejected(peer, secured.error().message);
        return;
    }
    QStringList gone;
    std::unique_lock lock(m_mutex);
    m_idle.remove_if([&gone](Client &client) {
        const bool isGone = client.connection.socket.discardInput() != SocketOutcome::Done;
        if (isGone)
            gone << client.peer;
        return isGone;
    });
    const bool hasRoom = m_idle.size() + m_inUse < m_maxClients;
    if (hasRoom)
        m_idle.push_back({PooledConnection{std::move(socket)}, peer});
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
        if (client.connection.socket.discardInput() == SocketOutcome::Done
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
