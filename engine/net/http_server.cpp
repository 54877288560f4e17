// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/http_server.h"

#include "engine/base/literals.h"
#include "engine/net/http_connection.h"

namespace millrace {

HttpServer::~HttpServer()
{
    interrupt();
    stop();
}

Result<void> HttpServer::start(HttpServerOptions options)
{
    ASSIGN_OR_RETURN(Socket listening,
                     Socket::listenOn(options.gate, options.address.host, options.address.port));
    m_options = std::move(options);
    m_stop.reset();
    m_abort.reset();
    return m_server.start(std::move(listening),
                          {.maxConnections = m_options.maxConnections,
                           .acceptorName = u"HTTP Receiver Acceptor Thread on "_s + m_options.name,
                           .threadName = u"HTTP Receiver Thread on "_s + m_options.name,
                           .serve = [this](TcpConnection &connection) { serve(connection); },
                           .failed = m_options.failed,
                           .closed = m_options.disconnected});
}

void HttpServer::serve(TcpConnection &connection)
{
    m_options.connected(connection.peer());
    if (m_server.startTls(connection, m_options.tls))
        HttpConnection(connection, m_options, m_stop, m_abort).serve();
}

} // namespace millrace
