// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http_source.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/connectors/http_authentication_properties.h"
#include "engine/connectors/http_authenticator.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/net/http_parser.h"
#include "engine/net/http_server.h"

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

constexpr char httpHostKey[] = "listenerConnectorProperties/host";
constexpr char httpPortKey[] = "listenerConnectorProperties/port";

Result<HttpServerOptions> readServerOptions(const PropertyTree &properties)
{
    HttpServerOptions options;
    ASSIGN_OR_RETURN(const quint16 port, readPort(properties, httpPortKey));
    ASSIGN_OR_RETURN(const qint64 timeout,
                     readNumber(properties, "timeout", options.idleTimeout.count(), 0,
                                std::numeric_limits<qint32>::max()));
    ASSIGN_OR_RETURN(const qint64 headBytes,
                     readNumber(properties, "requestHeaderSize", options.maxHeadBytes, 1,
                                std::numeric_limits<qint32>::max()));
    options.address = {properties.trimmed(httpHostKey, u"0.0.0.0"_s), port};
    options.idleTimeout = Socket::Timeout(timeout);
    options.maxHeadBytes = std::clamp<qint64>(headBytes, 256, HttpParser::maxHeadBytesLimit);
    return options;
}

std::vector<ExternalResource> httpSourceResources(const PropertyTree &properties)
{
    std::vector<ExternalResource> resources;
    resources.push_back({ExternalResource::Kind::Listens, httpPortKey,
                         fixedText(properties, httpHostKey, u"0.0.0.0"_s),
                         fixedPort(properties, httpPortKey)});
    const QByteArray urlKey = authenticationKey(ListenerAuthentication::OAuth2, "verificationURL");
    if (properties.find(urlKey))
        resources.push_back(urlResource(properties, urlKey));
    return resources;
}

} // namespace

QByteArray normalizedContextPath(QByteArray path)
{
    path = path.trimmed();
    while (path.endsWith('/'))
        path.chop(1);
    return path.isEmpty() || path.startsWith('/') ? path : path.prepend('/');
}

ConnectorType HttpSource::describe(const QByteArray &defaultPort,
                                   const std::vector<PropertySpec> &specs)
{
    ConnectorType type;
    type.mode = ConnectorMode::Source;
    type.iconName = u"globe"_s;
    type.properties = joinSpecs(
        {listenerConnectorSpecs(defaultPort), sourceConnectorSpecs(), specs});
    type.otherSettings.numbers({"requestHeaderSize"}); // Only in files from BridgeLink and OIE 4.7.
    type.summary = [](const PropertyTree &values) {
        return hostAndPort(values, httpHostKey, httpPortKey);
    };
    type.externalResources = httpSourceResources;
    addAuthenticationSettings(type);
    addTlsSettings(type, {TlsRole::Server});
    return type;
}

Result<void> HttpSource::checkSettings(ConnectorContext &context)
{
    RETURN_IF_ERROR(readServerOptions(context.config().properties));
    RETURN_IF_ERROR(HttpAuthenticator::create(context, {}));
    return {};
}

HttpSource::HttpSource(ConnectorContext &context)
    : SourceConnector(context), m_server(std::make_unique<HttpServer>())
{}

HttpSource::~HttpSource() = default;

Result<void> HttpSource::start()
{
    ASSIGN_OR_RETURN(HttpServerOptions options, readServerOptions(properties()));
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context(), TlsRole::Server));
    auto authenticator = HttpAuthenticator::create(
        context(), {.poll = [this] { return m_server->isStopping(); }});
    if (!authenticator)
        return authenticator.error();
    m_authenticator = std::move(*authenticator);

    options.tls = tls;
    options.gate = context().limits().gate;
    options.inFlight = context().limits().inFlight;
    options.name = u"%1 (%2)"_s.arg(context().channelName(), context().channelId());
    options.handle = [this](HttpExchange &exchange) { authenticateAndHandle(exchange); };
    options.failed = [this](const SocketAddress &peer, const Error &error) { report(peer, error); };
    options.connected = [this](const SocketAddress &peer) {
        context().connectionChanged(ConnectionState::Connected, peer.text());
    };
    options.disconnected = [this](const SocketAddress &peer) {
        context().connectionChanged(ConnectionState::Disconnected, peer.text());
    };
    RETURN_IF_ERROR(m_server->start(std::move(options)));
    context().connectionChanged(ConnectionState::Idle, endpoint());
    return {};
}

void HttpSource::stop()
{
    if (m_server->stop())
        context().connectionChanged(ConnectionState::Disconnected, endpoint());
}

void HttpSource::halt()
{
    interrupt();
    stop();
}

void HttpSource::interrupt()
{
    m_server->interrupt();
}

QString HttpSource::endpoint() const
{
    return hostAndPort(properties(), httpHostKey, httpPortKey);
}

int HttpSource::connectionCount() const
{
    return m_server->connectionCount();
}

bool HttpSource::isFailing() const
{
    return m_server->isFailing();
}

void HttpSource::authenticateAndHandle(HttpExchange &exchange)
{
    if (!m_authenticator)
        return handle(exchange);

    const HttpRequestHead &request = exchange.request();
    const auto parameters = readParameters(exchange);
    if (!parameters)
        return exchange.refuse(parameters.error());

    const auto verdict = m_authenticator->authenticate(exchange,
                                                       requestVariables(request, *parameters));
    if (!verdict)
        return exchange.refuse(verdict.error());
    if (!std::ranges::all_of(verdict->headers, isHttpToken, &HttpHeaders::value_type::first))
        return exchange.refuse(
            {500, {ErrorCode::Script, u"the authentication script set an invalid header name"_s}});

    exchange.addResponseHeaders(verdict->headers);
    if (verdict->isAccepted)
        return handle(exchange);

    // Most clients first try without credentials, which is not worth a log entry.
    if (hasHeader(request.headers, "Authorization")) {
        Log::warning("connector.http", u"Credentials were rejected"_s,
                     {{"channel", context().channelId()}, {"peer", request.peer.text()}});
    }
    (void)exchange.respond({.statusCode = 401});
}

Result<QByteArray, HttpRefusal> HttpSource::readContent(HttpExchange &exchange) const
{
    return readDecodedBody(exchange, context().limits().maxFrameBytes);
}

HttpRefusal HttpSource::notAccepted(const Error &error)
{
    const bool isTemporary = error.code == ErrorCode::Stopped || error.code == ErrorCode::Busy
        || error.code == ErrorCode::Io;
    return {isTemporary ? 503 : 500, error};
}

void HttpSource::report(const SocketAddress &peer, const Error &error) const
{
    Log::warning("connector.http", u"A request failed"_s,
                 {{"channel", context().channelId()}, {"peer", peer.text()}, Log::reason(error)});
    const QString text = u"%1: %2"_s.arg(peer.text(), error.message);
    context().connectionChanged(ConnectionState::Failure, text);
    context().reportSourceError(text);
}

} // namespace millrace
