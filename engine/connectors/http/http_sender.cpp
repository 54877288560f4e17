// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_sender.h"

#include "engine/base/literals.h"
#include "engine/connectors/http/http_request_builder.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"

#include <QUrl>
#include <QUuid>

#include <algorithm>

namespace millrace {

namespace {

constexpr int maxRedirects = 50;
constexpr char defaultBinaryMimeTypes[] = "application/.*(?<!json|xml)$|image/.*|video/.*|audio/.*";

const std::vector<PropertyChoice> &methods()
{
    static const std::vector<PropertyChoice> all = {{"post", u"POST"_s},
                                                    {"get", u"GET"_s},
                                                    {"put", u"PUT"_s},
                                                    {"delete", u"DELETE"_s},
                                                    {"patch", u"PATCH"_s}};
    return all;
}

Result<BinaryMimeTypes> binaryMimeTypes(const PropertyTree &properties)
{
    return BinaryMimeTypes::from(
        properties.trimmed("responseBinaryMimeTypes", QString::fromLatin1(defaultBinaryMimeTypes)),
        properties.flag("responseBinaryMimeTypesRegex", true));
}

std::vector<PropertySpec> requestSpecs()
{
    return {
        {.key = "host",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = u"URL"_s,
         .help = u"The request URL, starting with http:// or https://."_s,
         .use = PropertyUse::Template,
         .validate = notEmpty},
        {.key = "useProxyServer",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Use proxy server"_s,
         .help = u"Sends the request through a proxy server."_s,
         .rank = PropertyRank::Rare},
        {.key = "proxyAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "",
         .label = u"Proxy address"_s,
         .help = u"The host name or address of the proxy server."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useProxyServer",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "proxyPort",
         .kind = PropertyKind::Port,
         .defaultValue = "",
         .label = u"Proxy port"_s,
         .help = u"The port on that host."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useProxyServer",
         .shownWhenValues = {"true"},
         .validate = portOrTemplate,
         .rank = PropertyRank::Rare},
        {.key = "method",
         .kind = PropertyKind::Choice,
         .defaultValue = "post",
         .label = u"Method"_s,
         .help = u"GET and DELETE send no content."_s,
         .choices = methods()},
        {.key = "headers",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = u"Headers"_s,
         .help = u"Sent with the request. Content-Encoding: gzip compresses the content."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useHeadersVariable",
         .shownWhenValues = {"false"}},
        {.key = "parameters",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = u"Query parameters"_s,
         .help = u"Appended to the URL, or sent as the body if the content type is "
                 "application/x-www-form-urlencoded."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useParametersVariable",
         .shownWhenValues = {"false"}},
        {.key = "useHeadersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Use map for headers"_s,
         .help = u"Reads the headers from a map variable that maps each name to a "
                 "value or a list of values."_s,
         .rank = PropertyRank::Rare},
        {.key = "headersVariable",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = u"Headers variable"_s,
         .help = u"The name of the map variable."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useHeadersVariable",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "useParametersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Use map for query parameters"_s,
         .help = u"Reads the parameters from a map variable that maps each name to a "
                 "value or a list of values."_s,
         .rank = PropertyRank::Rare},
        {.key = "parametersVariable",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = u"Parameters variable"_s,
         .help = u"The name of the map variable."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useParametersVariable",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> responseSpecs()
{
    return {
        {.key = "responseXmlBody",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Response as XML"_s,
         .help = u"The response is wrapped in an <HttpResponse> element."_s},
        {.key = "responseParseMultipart",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Parse multipart"_s,
         .help = u"Creates a separate element for each part."_s,
         .shownWhenKey = "responseXmlBody",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "responseIncludeMetadata",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Include metadata"_s,
         .help = u"Includes the status line and headers of the response in the XML."_s,
         .shownWhenKey = "responseXmlBody",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "responseBinaryMimeTypes",
         .kind = PropertyKind::Text,
         .defaultValue = defaultBinaryMimeTypes,
         .label = u"Binary MIME types"_s,
         .help = u"Responses of these types are encoded as Base64."_s,
         .use = PropertyUse::Template,
         .rank = PropertyRank::Rare},
        {.key = "responseBinaryMimeTypesRegex",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = u"Regular expression"_s,
         .help = u"If off, the MIME types are a comma-separated list of prefixes."_s,
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> contentSpecs()
{
    return {
        {.key = "multipart",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Multipart"_s,
         .help = u"The content is sent as a file in a multipart/form-data body."_s,
         .shownWhenKey = "method",
         .shownWhenValues = {"post"},
         .rank = PropertyRank::Rare},
        {.key = "useAuthentication",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Use authentication"_s,
         .help = u"Sends credentials when the server requests them."_s},
        {.key = "authenticationType",
         .kind = PropertyKind::Choice,
         .defaultValue = "Basic",
         .label = u"Authentication type"_s,
         .help = u"Basic sends the password unencrypted. Digest sends only a hash."_s,
         .choices = {{"Basic", u"Basic"_s}, {"Digest", u"Digest"_s}},
         .shownWhenKey = "useAuthentication",
         .shownWhenValues = {"true"}},
        {.key = "usePreemptiveAuthentication",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Preemptive"_s,
         .help = u"Sends Basic credentials with the first request. Digest always "
                 "waits for a challenge."_s,
         .shownWhenKey = "authenticationType",
         .shownWhenValues = {"Basic"},
         .rank = PropertyRank::Rare},
        {.key = "username",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = u"Username"_s,
         .help = u"The username for authentication."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useAuthentication",
         .shownWhenValues = {"true"}},
        {.key = "password",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = u"Password"_s,
         .help = u"The password for authentication."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "useAuthentication",
         .shownWhenValues = {"true"}},
        {.key = "content",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = u"Content"_s,
         .help = u"The request body."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "method",
         .shownWhenValues = {"post", "put", "patch"}},
        {.key = "contentType",
         .kind = PropertyKind::Text,
         .defaultValue = "text/plain",
         .label = u"Content type"_s,
         .help = u"The character set is appended unless one is specified."_s,
         .use = PropertyUse::Template,
         .shownWhenKey = "method",
         .shownWhenValues = {"post", "put", "patch"}},
        {.key = "dataTypeBinary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = u"Binary data"_s,
         .help = u"Decodes the content from Base64 before sending it."_s,
         .rank = PropertyRank::Rare},
        {.key = "charset",
         .kind = PropertyKind::Encoding,
         .defaultValue = "UTF-8",
         .label = u"Encoding"_s,
         .help = u"The character set of the request, and of a response that declares "
                 "none. NONE omits it from the content type."_s},
        {.key = "socketTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "30000",
         .label = u"Timeout"_s,
         .help = u"The connect and read timeout in milliseconds. 0 means no timeout."_s,
         .use = PropertyUse::Template},
    };
}

} // namespace

std::vector<PropertySpec> HttpSender::propertySpecs()
{
    return joinSpecs(
        {destinationConnectorSpecs(), requestSpecs(), responseSpecs(), contentSpecs()});
}

std::vector<ExternalResource> HttpSender::externalResources(const PropertyTree &properties)
{
    if (properties.flag("useProxyServer", false)) // the proxy reaches the server, if anyone does
        return {{ExternalResource::Kind::Connects, "proxyAddress",
                 fixedText(properties, "proxyAddress"), fixedPort(properties, "proxyPort")}};
    const QUrl url(properties.trimmed("host"));
    if (url.host().contains(QLatin1Char('$')) || url.authority().contains(QLatin1Char('$')))
        return {};
    const int port = url.port(url.scheme() == QLatin1String("https") ? 443 : 80);
    return {{ExternalResource::Kind::Connects, "host", url.host(), quint16(port)}};
}

Result<std::unique_ptr<DestinationConnector>> HttpSender::create(const ChannelConfig &channel,
                                                                 const ConnectorConfig &config,
                                                                 ConnectorHost &host,
                                                                 qint64 maxResponseBytes)
{
    const QString method = config.properties.trimmed("method", u"post"_s).toLower();
    if (std::none_of(methods().begin(), methods().end(), [&method](const PropertyChoice &choice) {
            return method == QLatin1String(choice.value);
        }))
        return Error{
            ErrorCode::Invalid,
            u"method is \"%1\", but it must be post, get, put, delete or patch"_s.arg(method)};
    if (const Result<std::optional<Charset>> charset = httpCharset(config.properties); !charset)
        return charset.error();
    if (!config.properties.value("responseBinaryMimeTypes")
             .contains("${")) { // else only known for each message
        if (const Result<BinaryMimeTypes> binary = binaryMimeTypes(config.properties); !binary)
            return binary.error();
    }
    return std::unique_ptr<DestinationConnector>(
        std::make_unique<HttpSender>(channel, config, host, maxResponseBytes));
}

HttpSender::HttpSender(const ChannelConfig &channel, const ConnectorConfig &config,
                       ConnectorHost &host, qint64 maxResponseBytes)
    : DestinationConnector(channel, config, host), m_maxResponseBytes(maxResponseBytes)
{}

void HttpSender::stop()
{
    m_clients.clear();
}

QString HttpSender::endpoint() const
{
    return properties().trimmed("host");
}

Response HttpSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    Result<HttpRequest> request = buildHttpRequest(message);
    if (!request)
        return failure(MessageStatus::Error, request.error().message);
    request->maxResponseBytes = m_maxResponseBytes;
    connectionChanged(ConnectionState::Sending, endpoint());
    const Result<HttpResponse> answer = exchange(std::move(*request),
                                                 authenticationOf(*message.properties), stop);
    if (!answer)
        return failure(MessageStatus::Queued, answer.error().message);
    connectionChanged(ConnectionState::Idle, endpoint());
    return responseOf(*answer, message);
}

Result<HttpResponse> HttpSender::exchange(HttpRequest request,
                                          std::optional<Authentication> authentication,
                                          std::stop_token stop)
{
    std::unique_ptr<HttpClient> client = m_clients.take();
    for (int redirects = 0; redirects <= maxRedirects; ++redirects) {
        Result<HttpResponse> answer = authenticated(*client, request, authentication, stop);
        if (!answer)
            return answer;
        const QByteArray target = redirectTarget(request, *answer);
        if (target.isEmpty()) {
            m_clients.put(std::move(client));
            return answer;
        }
        if (followRedirect(request, *answer, target))
            authentication.reset();
    }
    return Error{ErrorCode::Io, u"the server redirected more than %1 times"_s.arg(maxRedirects)};
}

Result<HttpResponse> HttpSender::authenticated(HttpClient &client, const HttpRequest &request,
                                               const std::optional<Authentication> &authentication,
                                               std::stop_token stop)
{
    if (!authentication)
        return client.exchange(request, stop);
    HttpRequest signedRequest = request;
    std::erase_if(signedRequest.headers, [](const auto &header) {
        return header.first.compare("Authorization", Qt::CaseInsensitive) == 0;
    });
    if (authentication->isPreemptive && !authentication->isDigest) {
        signedRequest.headers.emplace_back("Authorization",
                                           basicAuthorization(authentication->credentials));
        return client.exchange(signedRequest, stop);
    }
    Result<HttpResponse> answer = client.exchange(request, stop);
    if (!answer || answer->statusCode != 401)
        return answer;
    std::optional<QByteArray> authorization;
    if (authentication->isDigest) {
        authorization = digestAuthorization(answer->headers, authentication->credentials,
                                            request.method, requestTarget(request.url),
                                            QUuid::createUuid().toByteArray(QUuid::Id128));
    } else if (asksForBasic(answer->headers)) {
        authorization = basicAuthorization(authentication->credentials);
    }
    if (!authorization)
        return answer;
    signedRequest.headers.emplace_back("Authorization", *authorization);
    return client.exchange(signedRequest, stop);
}

std::optional<HttpSender::Authentication> HttpSender::authenticationOf(
    const PropertyTree &properties)
{
    if (!properties.flag("useAuthentication", false))
        return std::nullopt;
    return Authentication{
        .credentials = {properties.value("username"), properties.value("password")},
        .isDigest = properties.trimmed("authenticationType")
                        .compare(QLatin1String("Digest"), Qt::CaseInsensitive)
            == 0,
        .isPreemptive = properties.flag("usePreemptiveAuthentication", false)};
}

Response HttpSender::responseOf(const HttpResponse &answer, const OutgoingMessage &message) const
{
    const PropertyTree &properties = *message.properties;
    ValueObject headers;
    for (const auto &[name, value] : answer.headers) {
        const QString key = QString::fromUtf8(name);
        auto known = std::find_if(headers.begin(), headers.end(), [&key](const auto &header) {
            return header.first.compare(key, Qt::CaseInsensitive) == 0;
        });
        if (known == headers.end())
            known = headers.insert(headers.end(), {key, ValueList()});
        ValueList values = *known->second.list();
        values.emplace_back(QString::fromUtf8(value));
        known->second = std::move(values);
    }
    ValueMap &map = message.message->connectorMap;
    map.insert(u"responseStatusCode"_s, qint32(answer.statusCode));
    map.insert(u"responseStatusLine"_s, QString::fromUtf8(answer.statusLine));
    map.insert(u"responseHeaders"_s, std::move(headers));

    const Result<std::optional<Charset>> configured = httpCharset(properties);
    const Charset defaultValue = configured && *configured ? **configured
                                                           : Charset::named({}).value();
    const Result<BinaryMimeTypes> binary = binaryMimeTypes(properties);
    const HttpContentType type = HttpContentType::parse(
        headerValue(answer.headers, "Content-Type"));
    Response response;
    if (properties.flag("responseXmlBody", false)) {
        response.message = responseXml(
            answer, defaultValue, binary ? *binary : BinaryMimeTypes(),
            {.parseMultipart = properties.flag("responseParseMultipart", true),
             .includeMetadata = properties.flag("responseIncludeMetadata", false)});
    } else if (binary && binary->contains(type.mimeType)) {
        response.message = answer.body.toBase64();
    } else {
        response.message = type.charset(defaultValue).toUtf8(answer.body);
    }
    if (properties.flag("destinationConnectorProperties/validateResponse", false))
        response.check = ResponseCheck::Validate;
    if (answer.statusCode < 400)
        return response;
    response.status = MessageStatus::Queued;
    response.statusMessage = u"Received error response from HTTP server: "_s
        + QString::fromUtf8(answer.statusLine);
    response.error = u"HTTP Sender error\nERROR MESSAGE: "_s + response.statusMessage
        + QLatin1Char('\n') + QString::fromUtf8(response.message);
    return response;
}

Response HttpSender::failure(MessageStatus status, const QString &detail)
{
    connectionChanged(ConnectionState::Failure, endpoint() + QLatin1String(": ") + detail);
    return sendFailure(status, u"HTTP Sender"_s, u"Error connecting to HTTP server"_s, detail);
}

} // namespace millrace
