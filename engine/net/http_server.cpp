// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_server.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"
#include "engine/net/http_connection.h"

#include <QScopeGuard>

#include <algorithm>

namespace millrace {

HttpServer::~HttpServer()
{
    interrupt();
    stop();
}

Result<void> HttpServer::start(HttpServerOptions options)
{
    ASSIGN_OR_RETURN(Socket listening,
                     Socket::listenOn(options.address.host, options.address.port));
    m_options = std::move(options);
    m_stop.reset();
    m_abort.reset();
    m_pool = std::make_unique<WorkerPool>();
    m_acceptor = std::thread(&HttpServer::acceptConnections, this, std::move(listening));
    return {};
}

bool HttpServer::stop()
{
    if (!m_acceptor.joinable())
        return false;
    m_stop.raise();
    m_acceptor.join();
    m_pool.reset();
    return true;
}

int HttpServer::connectionCount() const
{
    const std::lock_guard lock(m_mutex);
    return int(m_connections.size());
}

void HttpServer::acceptConnections(Socket listening)
{
    const ThreadName name(u"HTTP Receiver Acceptor Thread on "_s + m_options.name);
    for (;;) {
        std::optional<Socket> socket = listening.accept(m_stop);
        while (socket && !isStopping() && !makeRoom())
            m_stop.waitFor(std::chrono::milliseconds(20));
        if (isStopping())
            return;
        if (!socket) {
            m_options.failed(m_options.address, {ErrorCode::Io, listening.errorText()});
            m_stop.waitFor(std::chrono::seconds(1)); // Most likely out of file descriptors.
            continue;
        }
        const auto owner = std::make_shared<HttpConnection>(std::move(*socket), m_options, m_stop,
                                                            m_abort);
        {
            const std::lock_guard lock(m_mutex);
            m_connections.push_back(owner);
        }
        const auto started = m_pool->run([this, connection = owner.get(), peer = owner->peer()] {
            const ThreadName receiver(u"HTTP Receiver Thread on "_s + m_options.name);
            const auto release = qScopeGuard([&] {
                remove(connection);
                m_options.disconnected(peer);
            });
            m_options.connected(peer);
            connection->serve();
        });
        if (!started.valid()) {
            m_options.failed(owner->peer(), {ErrorCode::Io, u"no thread could be started"_s});
            remove(owner.get());
        }
    }
}

// Returns whether another connection may be served. Idle and slow peers must not lock senders out.
bool HttpServer::makeRoom()
{
    const std::lock_guard lock(m_mutex);
    return int(m_connections.size()) < m_options.maxConnections
        || std::ranges::any_of(m_connections, [](const auto &each) { return each->evictIfIdle(); });
}

void HttpServer::remove(const HttpConnection *connection)
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_connections,
                  [connection](const auto &each) { return each.get() == connection; });
}

} // namespace millrace
