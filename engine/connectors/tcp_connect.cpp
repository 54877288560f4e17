// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp_connect.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/model/secrets/credentials.h"

#include <QDeadlineTimer>
#include <QUrl>

namespace millrace {

namespace {

constexpr Socket::Timeout testConnectionTimeout{10000};

Socket::Timeout finiteTlsTimeout(Socket::Timeout configured)
{
    return configured.count() > 0 ? configured : tlsHandshakeTimeout;
}

Result<ActionOutcome> tryConnection(const EndpointGate &gate, const ConnectionKey &key,
                                    const SharedTls &tls, const std::stop_token &token)
{
    StopSignal stop;
    const std::stop_callback wake(token, [&stop] { stop.raise(); });
    Result<Socket> socket = openTcpConnection(gate, key, tls, TcpTraffic::SendOnly,
                                              testConnectionTimeout, stop);
    if (!socket) {
        return Error{
            socket.error().code,
            u"Could not connect to %1: %2"_s.arg(key.remote.text(), socket.error().message)};
    }
    const SocketAddress peer = gate.isIsolated() ? socket->peerAddress() : key.remote;
    socket->finishSending();
    return ActionOutcome{
        (tls ? u"Connected to %1 with TLS."_s : u"Connected to %1."_s).arg(peer.text())};
}

} // namespace

Result<Socket> openTcpConnection(const EndpointGate &gate, const ConnectionKey &key,
                                 const SharedTls &tls, TcpTraffic traffic, Socket::Timeout timeout,
                                 const StopSignal &stop)
{
    Result<Socket> socket = Socket::connectTo(gate, key.remote.host, key.remote.port,
                                              key.local.host, key.local.port, timeout, stop);
    if (!socket)
        return socket;
    Result<void> secured = socket->startTls(tls, key.remote.host, finiteTlsTimeout(timeout), stop);
    if (secured && traffic == TcpTraffic::SendOnly)
        secured = socket->awaitTlsAcceptance(finiteTlsTimeout(timeout), stop);
    if (!secured)
        return secured.error();
    return socket;
}

void awaitTlsClose(Socket &socket, Socket::Timeout timeout, const StopSignal &stop)
{
    const QDeadlineTimer deadline(finiteTlsTimeout(timeout));
    QByteArray buffer(4096, Qt::Uninitialized);
    QByteArrayView ignored;
    while (const qint64 left = deadline.remainingTime()) {
        if (socket.receive(buffer, ignored, Socket::Timeout(left), stop) != SocketOutcome::Done)
            return;
    }
}

Result<ActionOutcome> testTcpConnection(const ActionRequest &request, QByteArrayView localHostKey)
{
    const PropertyTree &properties = request.properties;
    ASSIGN_OR_RETURN(const quint16 port, readPort(properties, "remotePort"));
    ConnectionKey key;
    key.remote = {properties.trimmed("remoteAddress"), port};
    if (key.remote.host.isEmpty())
        return Error{ErrorCode::Invalid, u"remoteAddress is empty"_s};
    // The local port is left free for the deployed connector.
    if (properties.flag("overrideLocalBinding", false))
        key.local.host = properties.trimmed(localHostKey);
    ASSIGN_OR_RETURN(const SharedTls tls,
                     loadTls(properties, request.context.limits(), TlsRole::Client));
    return tryConnection(request.context.limits().gate, key, tls, request.stop);
}

Result<ActionOutcome> testUrlConnection(const EndpointGate &gate, const QByteArray &url,
                                        SharedTls tls, const std::stop_token &stop)
{
    const QUrl server = QUrl::fromEncoded(url.first(UrlLayout(url).path).trimmed());
    const bool isSecure = server.scheme() == "https"_L1;
    if (!server.isValid() || server.host().isEmpty() || (!isSecure && server.scheme() != "http"_L1))
        return Error{ErrorCode::Invalid,
                     u"The URL must start with http:// or https:// and a fixed host."_s};
    if (tls && !isSecure)
        return Error{ErrorCode::Invalid,
                     u"TLS is enabled, but the URL does not start with https://"_s};
    if (isSecure && !tls) {
        ASSIGN_OR_RETURN(const SharedTls defaults, TlsContext::create({}, TlsRole::Client));
        tls = defaults;
    }
    ConnectionKey key;
    key.remote = {server.host(QUrl::FullyEncoded), quint16(server.port(isSecure ? 443 : 80))};
    return tryConnection(gate, key, tls, stop);
}

} // namespace millrace
