// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/rpc/server.h"

#include "engine/base/actor.h"
#include "engine/services/rpc/service_methods.h"

#include <QCoreApplication>
#include <QLocalSocket>

#include <unistd.h>

namespace millrace::rpc {

Server::Server(const EngineServices &services)
    : m_services(services), m_methods(serviceMethods(services))
{
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, &Server::accept);
}

Result<void> Server::listen(const QString &path)
{
    m_server.close();
    QLocalServer::removeServer(path);
    if (m_server.listen(path))
        return {};
    return Error{ErrorCode::Io,
                 u"The control socket %1 can't be opened: %2"_s.arg(path, m_server.errorString())};
}

void Server::finishCalls(const QString &method)
{
    for (QFutureWatcherBase *call : m_server.findChildren<QFutureWatcherBase *>(method))
        call->waitForFinished();
    QCoreApplication::sendPostedEvents();
}

void Server::accept()
{
    while (QLocalSocket *socket = m_server.nextPendingConnection()) {
        connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
        // The file's permissions say the same, unless someone has changed them.
        const std::optional<Actor> peer = Actor::ofPeer(int(socket->socketDescriptor()));
        if (!peer || (peer->userId != ::geteuid() && peer->userId != 0)) {
            socket->abort();
            continue;
        }
        const auto write = [socket](const QByteArray &line) {
            if (socket->state() != QLocalSocket::ConnectedState)
                return;
            socket->write(line);
            socket->flush(); // The event loop may exit before it writes the line.
        };
        const auto isCongested = [socket] { return socket->bytesToWrite() > 0; };
        auto *session = new Session(m_services, m_methods, {write, isCongested}, socket);
        connect(socket, &QLocalSocket::bytesWritten, session, &Session::publish,
                Qt::QueuedConnection);
        connect(socket, &QLocalSocket::readyRead, session,
                [socket, session, write, peer, input = LineBuffer()]() mutable {
                    if (!input.append(socket->readAll())) {
                        write(errorLine({}, Fault::InvalidRequest,
                                        {ErrorCode::Exhausted, u"The request is too large"_s}));
                        return socket->abort();
                    }
                    const ActorScope scope(*peer);
                    while (const std::optional<QByteArray> line = input.take())
                        session->receive(*line);
                });
    }
}

} // namespace millrace::rpc
