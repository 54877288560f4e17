// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_sender.h"

#include "engine/base/literals.h"
#include "engine/connectors/gateway_response.h"
#include "engine/connectors/http/http_oauth.h"
#include "engine/connectors/http/http_request_builder.h"
#include "engine/connectors/http/http_xml.h"
#include "engine/connectors/http/operation_outcome.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/setting_rules.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tcp_connect.h"
#include "engine/connectors/tls_properties.h"
#include "engine/datatype/data_type.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/values/multi_map.h"
#include "engine/net/mime.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>

namespace millrace {

namespace {

const std::vector<PropertyChoice> &methods()
{
    static const std::vector<PropertyChoice> all = {{"post", SpecText::tr("POST")},
                                                    {"get", SpecText::tr("GET")},
                                                    {"put", SpecText::tr("PUT")},
                                                    {"delete", SpecText::tr("DELETE")},
                                                    {"patch", SpecText::tr("PATCH")}};
    return all;
}

QString displayedUrl(const PropertyTree &properties)
{
    return QString::fromUtf8(maskedUrl(properties.value("host").trimmed()));
}

Result<BinaryMimeTypes> binaryMimeTypes(const PropertyTree &properties)
{
    return BinaryMimeTypes::from(
        properties.trimmed("responseBinaryMimeTypes",
                           QString::fromLatin1(BinaryMimeTypes::defaultPattern)),
        properties.flag("responseBinaryMimeTypesRegex", true));
}

std::vector<PropertySpec> requestSpecs()
{
    return {
        {.key = "host",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("URL"),
         .help = SpecText::tr("The request URL, starting with http:// or https://."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .target = TemplateTarget::Url},
        {.key = "useProxyServer",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use proxy server"),
         .help = SpecText::tr("Sends the request through a proxy server."),
         .rank = PropertyRank::Rare},
        {.key = "proxyAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "",
         .label = SpecText::tr("Proxy address"),
         .help = SpecText::tr("The host name or address of the proxy server."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useProxyServer",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare},
        {.key = "proxyPort",
         .kind = PropertyKind::Port,
         .defaultValue = "",
         .label = SpecText::tr("Proxy port"),
         .help = SpecText::tr("The port on that host."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useProxyServer",
         .shownWhenValues = {"true"},
         .validate = portOrTemplate,
         .requiredWhen = always,
         .rank = PropertyRank::Rare},
        {.key = "method",
         .kind = PropertyKind::Choice,
         .defaultValue = "post",
         .label = SpecText::tr("Method"),
         .help = SpecText::tr("GET and DELETE send no content."),
         .choices = methods(),
         .choiceCase = Qt::CaseInsensitive},
        {.key = "headers",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Headers"),
         .help = SpecText::tr(
             "Sent with the request. Content-Encoding: gzip compresses the content."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useHeadersVariable",
         .shownWhenValues = {"false"},
         .target = TemplateTarget::Headers},
        {.key = "parameters",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Query parameters"),
         .help = SpecText::tr("Appended to the URL, or sent as the body if the content type is "
                              "application/x-www-form-urlencoded."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useParametersVariable",
         .shownWhenValues = {"false"},
         .target = TemplateTarget::Parameters},
        {.key = "useHeadersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use map for headers"),
         .help = SpecText::tr("Reads the headers from a map variable that maps each name to a "
                              "value or a list of values."),
         .rank = PropertyRank::Rare},
        {.key = "headersVariable",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Headers variable"),
         .help = SpecText::tr("The name of the map variable."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useHeadersVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Line},
        {.key = "useParametersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use map for query parameters"),
         .help = SpecText::tr("Reads the parameters from a map variable that maps each name to a "
                              "value or a list of values."),
         .rank = PropertyRank::Rare},
        {.key = "parametersVariable",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Parameters variable"),
         .help = SpecText::tr("The name of the map variable."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useParametersVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Line},
    };
}

std::vector<PropertySpec> responseSpecs()
{
    return {
        {.key = "responseXmlBody",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Response as XML"),
         .help = SpecText::tr("The response is wrapped in an <HttpResponse> element.")},
        {.key = "responseParseMultipart",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Parse multipart"),
         .help = SpecText::tr("Creates a separate element for each part."),
         .shownWhenKey = "responseXmlBody",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "responseIncludeMetadata",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Include metadata"),
         .help = SpecText::tr("Includes the status line and headers of the response in the XML."),
         .shownWhenKey = "responseXmlBody",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "responseBinaryMimeTypes",
         .kind = PropertyKind::Text,
         .defaultValue = BinaryMimeTypes::defaultPattern,
         .label = SpecText::tr("Binary MIME types"),
         .help = SpecText::tr("Responses of these types are encoded as Base64."),
         .use = PropertyUse::Template,
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Line},
        {.key = "responseBinaryMimeTypesRegex",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Regular expression"),
         .help = SpecText::tr("If off, the MIME types are a comma-separated list of prefixes."),
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> contentSpecs()
{
    return {
        {.key = "multipart",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Multipart"),
         .help = SpecText::tr("The content is sent as a file in a multipart/form-data body."),
         .shownWhenKey = "method",
         .shownWhenValues = {"post"},
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        {.key = "useAuthentication",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use authentication"),
         .help = SpecText::tr("Sends credentials when the server requests them."),
         .group = PropertyGroup::Authentication},
        {.key = "authenticationType",
         .kind = PropertyKind::Choice,
         .defaultValue = "Basic",
         .label = SpecText::tr("Authentication type"),
         .help = SpecText::tr("Basic sends the password unencrypted. Digest sends only a hash."),
         .choices = {{"Basic", SpecText::tr("Basic")}, {"Digest", SpecText::tr("Digest")}},
         .choiceCase = Qt::CaseInsensitive,
         .shownWhenKey = "useAuthentication",
         .shownWhenValues = {"true"},
         .group = PropertyGroup::Authentication},
        {.key = "usePreemptiveAuthentication",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Preemptive"),
         .help = SpecText::tr("Sends Basic credentials with the first request. Digest always "
                              "waits for a challenge."),
         .shownWhenKey = "authenticationType",
         .shownWhenValues = {"Basic"},
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Authentication},
        usernameSpec("useAuthentication"),
        passwordSpec("useAuthentication"),
        {.key = "content",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("Content"),
         .help = SpecText::tr("The request body."),
         .use = PropertyUse::Template,
         .shownWhenKey = "method",
         .shownWhenValues = {"post", "put", "patch"},
         .target = TemplateTarget::Content},
        {.key = "contentType",
         .kind = PropertyKind::Text,
         .defaultValue = "text/plain",
         .label = SpecText::tr("Content type"),
         .help = SpecText::tr("The character set is appended unless one is specified."),
         .use = PropertyUse::Template,
         .shownWhenKey = "method",
         .shownWhenValues = {"post", "put", "patch"},
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Line},
        {.key = "dataTypeBinary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Binary data"),
         .help = SpecText::tr("Decodes the content from Base64 before sending it."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        {.key = "charset",
         .kind = PropertyKind::Encoding,
         .defaultValue = "UTF-8",
         .label = SpecText::tr("Encoding"),
         .help = SpecText::tr("The character set of the request, and of a response that declares "
                              "none. NONE omits it from the content type.")},
        {.key = "socketTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "30000",
         .label = SpecText::tr("Timeout"),
         .help = SpecText::tr("The connect and read timeout in milliseconds. 0 means no timeout."),
         .use = PropertyUse::Template,
         .choices = {{"0", SpecText::tr("no timeout")}}},
    };
}

Result<ActionOutcome> testHttpConnection(const ActionRequest &request)
{
    const PropertyTree &properties = request.properties;
    if (properties.flag("useProxyServer", false))
        return testUrlConnection(
            request.context.limits().gate,
            "http://" + hostAndPort(properties, "proxyAddress", "proxyPort").toUtf8(), {},
            request.stop);
    ASSIGN_OR_RETURN(const SharedTls tls,
                     loadTls(properties, request.context.limits(), TlsRole::Client));
    return testUrlConnection(request.context.limits().gate, properties.value("host"), tls,
                             request.stop);
}

// Returns where `response` says that `request` must be sent instead.
std::optional<QUrl> movedTo(const HttpRequest &request, const HttpResponse &response)
{
    const int status = response.statusCode;
    if (status < 300 || status > 308 || status == 303 || (status == 304 && request.method == "GET"))
        return std::nullopt;
    return QUrl::fromEncoded(request.url)
        .resolved(QUrl::fromEncoded(headerValue(response.headers, "Location")));
}

void setResponseVariables(const HttpResponse &answer, ValueMap &map)
{
    map.insert(u"responseStatusCode"_s, qint32(answer.statusCode));
    map.insert(u"responseStatusLine"_s, QString::fromUtf8(answer.statusLine));
    map.insert(u"responseHeaders"_s, MultiMap::fromPairs(MultiMap::Kind::Headers, answer.headers));
}

// Puts a zero between the characters of ASCII text, which then matches in either byte order.
QByteArray asInUtf16(const QByteArray &text)
{
    QByteArray spread;
    for (const char character : text)
        spread.append(character).append('\0');
    return spread.chopped(1);
}

// Also finds a token whose "+", "/" and "=" are escaped as in a URL, in JSON or in HTML.
void maskTokenIn(QByteArray &text, const QByteArray &token)
{
    text.replace(token, credentialMask).replace(token.toPercentEncoding(), credentialMask);
    const QByteArrayList parts = QByteArray(token).replace('+', '/').replace('=', '/').split('/');
    if (!std::ranges::all_of(parts,
                             [&text](const QByteArray &part) { return text.contains(part); }))
        return;

    QStringList literals;
    for (const QByteArray &part : parts)
        literals << QRegularExpression::escape(QString::fromLatin1(part));
    const QRegularExpression escaped(literals.join(uR"((?:\\?[+/=]|(?:%|\\u00)\w\w|&#?\w+;))"_s));
    text =
        QString::fromLatin1(text).replace(escaped, QString::fromLatin1(credentialMask)).toLatin1();
}

// Some servers quote the token, as in "Invalid access token: ...", and responses are stored.
void maskEchoedToken(HttpResponse &response, const QByteArray &token)
{
    constexpr qsizetype shortestDistinct = 12; // A shorter text could be in the content by chance.
    if (token.size() < shortestDistinct)
        return;

    maskTokenIn(response.statusLine, token);
    for (auto &[name, value] : response.headers)
        maskTokenIn(value, token);
    maskTokenIn(response.body, token);
    response.body.replace(asInUtf16(token), asInUtf16(credentialMask));
}

void setHttpFailure(Response &response, const QString &reason)
{
    const QByteArray content = response.message;
    response = sendFailure(MessageStatus::Queued, SendResult::MayHaveArrived, u"HTTP Sender"_s,
                           reason);
    response.message = content;
}

// The outcome of a request that got `head`, with status 2xx or 303, and then failed with `error`.
Response unreadResponse(const HttpRequest &request, const HttpResponse &head, const Error &error,
                        const OutgoingMessage &message)
{
    setResponseVariables(head, message.message->connectorMap);
    const QString what =
        u"The server answered with status %1, but its response could not be read"_s.arg(
            head.statusCode);
    const bool needsResponse = head.statusCode == 303 || request.method == "GET"
        || message.properties->flag("destinationConnectorProperties/validateResponse", false);
    // A status of 2xx is not the last word if the response was to be validated.
    if (needsResponse)
        return withoutRetry(sendFailure(MessageStatus::Error, SendResult::MayHaveArrived,
                                        u"HTTP Sender"_s, what, error.message));
    message.message->addWarning(
        diagnostic("damaged-response/unread"_code, {QString::number(head.statusCode)}));
    Response response;
    response.statusMessage = what + u": "_s + error.message;
    return response;
}

// HL7 v2 and other text keep text/plain, which their servers commonly expect.
QByteArrayList contentTypeFor(const PropertyTree &properties, const ConnectorContent &content)
{
    if (sendsBinaryMessage(properties, "content", content))
        return {content.dataType == dicomName ? "application/dicom" : "application/octet-stream"};
    const TextKind syntax = DataTypeRegistry::shared().formatOf(content.dataType).syntax;
    if (syntax == TextKind::Json)
        return {content.isFhir ? "application/fhir+json" : "application/json"};
    if (syntax == TextKind::Xml)
        return {"application/xml"};
    return {};
}

} // namespace

ConnectorType HttpSender::descriptor()
{
    ConnectorType type;
    type.transportName = u"HTTP Sender"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.http.HttpDispatcherProperties";
    type.properties = propertySpecs();
    type.elementClasses["headers"] = "linked-hash-map";
    type.elementClasses["parameters"] = "linked-hash-map";
    type.iconName = u"globe"_s;
    type.summary = [](const PropertyTree &properties) {
        return u"%1 %2"_s.arg(properties.trimmed("method", u"post"_s).toUpper(),
                              displayedUrl(properties));
    };

    type.payloadKey = "content";
    type.settingRules = {{{"contentType"}, contentTypeFor},
                         binaryPayloadRule("dataTypeBinary", type.payloadKey)};
    type.externalResources = externalResources;
    type.isolateSettings = [](PropertyTree &settings) { settings.set("useProxyServer", "false"); };
    type.createDestination = create;
    type.getsReplyContent = [](const PropertyTree &) { return true; };
    type.completeSimulatedResponse = [](const OutgoingMessage &message, Response &response) {
        const bool isSent = response.status == MessageStatus::Sent;
        HttpResponse answer;
        answer.statusCode = isSent ? 200 : 500;
        answer.statusLine = isSent ? "HTTP/1.1 200 OK" : "HTTP/1.1 500 Internal Server Error";
        setResponseVariables(answer, message.message->connectorMap);
    };

    type.addAction(testConnectionAction("host"), testHttpConnection);
    addHttpGiveUpSettings(type);
    addNackSetting(type);
    addTlsSettings(type, {TlsRole::Client});
    addOAuthSettings(type);
    type.showWhile({"dataTypeBinary"}, [](const PropertyTree &settings) {
        const QString method = settings.trimmed("method").toLower();
        return method != u"get" && method != u"delete";
    });
    return type;
}

std::vector<PropertySpec> HttpSender::propertySpecs()
{
    return joinSpecs(
        {destinationConnectorSpecs(), requestSpecs(), responseSpecs(), contentSpecs()});
}

std::vector<ExternalResource> HttpSender::externalResources(const PropertyTree &properties)
{
    // The server may be reachable only through the proxy.
    if (properties.flag("useProxyServer", false))
        return {{ExternalResource::Kind::Connects, "proxyAddress",
                 fixedText(properties, "proxyAddress"), fixedPort(properties, "proxyPort")},
                {ExternalResource::Kind::Connects, "host"}};
    return {urlResource(properties, "host")};
}

Result<std::unique_ptr<DestinationConnector>> HttpSender::create(ConnectorContext &context)
{
    const QString method = context.config().properties.trimmed("method", u"post"_s).toLower();
    if (std::none_of(methods().begin(), methods().end(), [&method](const PropertyChoice &choice) {
            return method == QLatin1String(choice.value);
        }))
        return Error{
            ErrorCode::Invalid,
            u"method is \"%1\", but it must be post, get, put, delete or patch"_s.arg(method)};
    RETURN_IF_ERROR(httpCharset(context.config().properties));
    // A value with variables is not known until a message is sent.
    if (!context.config().properties.value("responseBinaryMimeTypes").contains("${")) {
        if (const Result<BinaryMimeTypes> binary = binaryMimeTypes(context.config().properties);
            !binary)
            return Error{ErrorCode::Invalid,
                         u"responseBinaryMimeTypes is "_s + binary.error().message};
    }
    return std::unique_ptr<DestinationConnector>(std::make_unique<HttpSender>(context));
}

Result<void> HttpSender::start()
{
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context(), TlsRole::Client));
    ASSIGN_OR_RETURN(const auto client, loadOAuthClient(context()));
    m_tls = tls;
    m_oAuth = client;
    return {};
}

void HttpSender::stop()
{
    m_clients.clear();
}

QString HttpSender::endpoint() const
{
    return displayedUrl(properties());
}

Response HttpSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    Result<HttpRequest> request = buildHttpRequest(context(), message);
    if (!request)
        return failure(MessageStatus::Error, SendResult::NotSent, request.error().message);
    request->tls = m_tls;
    request->gate = context().limits().gate;
    context().connectionChanged(ConnectionState::Sending, endpoint());
    if (m_oAuth)
        return sendWithToken(std::move(*request), message, stop);
    return outcomeOf(*request, exchange(*request, *message.message, stop), message);
}

bool HttpSender::onlyReads(const PropertyTree &settings) const
{
    const QString method = settings.trimmed("method").toUpper();
    return method == u"GET" || method == u"HEAD";
}

HttpSender::Exchange HttpSender::exchange(const HttpRequest &request, ConnectorMessage &message,
                                          const std::stop_token &stop)
{
    std::unique_ptr<HttpClient> client = m_clients.take();
    Result<HttpResponse> answer = client->send(request, {.token = stop});
    Exchange exchanged{std::move(answer), client->initialResponse(), sendResultOfFailure(*client)};
    if (client->wasRepeated()) {
        message.addWarning(diagnostic("possible-duplicate/retry"_code));
        exchanged.resultOfFailure = std::max(exchanged.resultOfFailure, SendResult::MayHaveArrived);
    }
    m_clients.put(std::move(client)); // Also after a failure, because it holds the cookies.
    return exchanged;
}

// A token can be revoked before it expires, so one that is answered with 401 is replaced once.
Response HttpSender::sendWithToken(HttpRequest request, const OutgoingMessage &message,
                                   const std::stop_token &stop)
{
    OAuthClient client = withCredentialsOf(*m_oAuth, message);
    client.proxy = request.proxy;
    QByteArrayList sentTokens;
    for (int attempt = 1;; ++attempt) {
        const Result<QByteArray> token = m_tokens.get(client, m_tls, request.connectTimeout,
                                                      {.token = stop});
        if (!token) {
            const QString what = u"No OAuth token"_s;
            context().connectionChanged(ConnectionState::Failure,
                                        what + u": "_s + token.error().message);
            return sendFailure(MessageStatus::Queued,
                               attempt == 1 ? SendResult::NotSent : SendResult::Refused,
                               u"HTTP Sender"_s, what, token.error().message);
        }

        removeHeader(request.headers, "Authorization");
        request.headers.emplace_back("Authorization", "Bearer " + *token);
        Exchange exchanged = exchange(request, *message.message, stop);
        sentTokens << *token;
        for (const QByteArray &each : std::as_const(sentTokens)) {
            maskEchoedToken(exchanged.initial, each);
            if (exchanged.answer)
                maskEchoedToken(*exchanged.answer, each);
        }

        const HttpResponse &last = exchanged.answer ? *exchanged.answer : exchanged.initial;
        const int status = last.statusCode;
        const bool isTokenRefused = status == 401
            || (status == 400
                && headerValue(last.headers, "WWW-Authenticate").contains("invalid_token"));

        // The 401 is lost if the server closes the connection in the middle of a long upload.
        constexpr qsizetype longUpload = 64 << 10;
        const bool wasCutOff = status == 0 && exchanged.resultOfFailure != SendResult::NotSent
            && request.body && request.body->size() > longUpload;
        // A permission that is granted later comes only with a new token.
        const bool lacksPermission = status == 403;
        if (isTokenRefused || wasCutOff || lacksPermission)
            m_tokens.discard(*token);
        // With these, the server may have taken the message, and only refuses to show the result.
        const bool mayBeAccepted = exchanged.initial.statusCode == 303
            || exchanged.initial.statusCode == 302;
        if (!isTokenRefused || mayBeAccepted || attempt == 2)
            return outcomeOf(request, std::move(exchanged), message);
    }
}

Response HttpSender::outcomeOf(const HttpRequest &request, Exchange exchanged,
                               const OutgoingMessage &message)
{
    auto &[answer, initial, result] = exchanged;
    const bool wasSentElsewhere = initial.statusCode == 303 && namesOtherHost(request.url, initial);
    if (!answer && wasSentElsewhere) {
        return withBackoff(
            failure(MessageStatus::Queued, result,
                    u"The server redirects the request with status 303 to another host: "_s
                        + answer.error().message));
    }
    if (!answer && (initial.statusCode / 100 == 2 || initial.statusCode == 303)) {
        context().connectionChanged(ConnectionState::Idle, endpoint());
        return unreadResponse(request, initial, answer.error(), message);
    }
    if (!answer && answer.error().code == ErrorCode::Stopped)
        return failure(MessageStatus::Queued, result, u"the channel was halted"_s);
    if (!answer)
        return failure(MessageStatus::Queued, result, answer.error().message);
    context().connectionChanged(ConnectionState::Idle, endpoint());
    if (hasHeader(answer->headers, "Content-Encoding")) { // These describe the compressed body.
        for (const char *name : {"Content-Encoding", "Content-Length", "Content-MD5"})
            removeHeader(answer->headers, name);
    }
    Response response = responseOf(*answer, message);
    if (const std::optional<QUrl> target = movedTo(request, *answer)) {
        setHttpFailure(response,
                       u"The server redirects the request with status %1 to %2."_s.arg(
                           QString::number(answer->statusCode),
                           target->toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery)));
    } else if (initial.statusCode == 303 && hasPasswordField(answer->body)) {
        setHttpFailure(response,
                       u"The server redirects the request with status 303 to a login page."_s);
    } else if (wasSentElsewhere && request.body && startsLikeHtml(answer->body)) {
        setHttpFailure(
            response,
            u"The server redirects the request with status 303 to a web page on another host."_s);
    }
    response.failure = result;

    // After a redirect, the answer is to another request, and may be from a gateway.
    RetryAdvice advice = retryAdviceOf(*answer, properties());
    advice.refusesMessage &= initial.statusCode / 100 != 3
        && !isTableUnset(context(), message, {"headers", "useHeadersVariable", "headersVariable"})
        && !isTableUnset(context(), message,
                         {"parameters", "useParametersVariable", "parametersVariable"});
    message.advise(advice);

    // Forms confirm a request with these, and login gateways turn it away with them.
    const bool mayBeAccepted = initial.statusCode == 303 || answer->statusCode == 302;
    if (!mayBeAccepted || response.status == MessageStatus::Sent)
        return response;
    return wasSentElsewhere || isGatewayResponse(request.url, *answer) ? withBackoff(response)
                                                                       : withoutRetry(response);
}

Response HttpSender::responseOf(const HttpResponse &answer, const OutgoingMessage &message) const
{
    const PropertyTree &properties = *message.properties;
    setResponseVariables(answer, message.message->connectorMap);

    const Result<std::optional<TextEncoding>> configured = httpCharset(properties);
    const TextEncoding defaultValue = configured && *configured ? **configured : TextEncoding();
    const Result<BinaryMimeTypes> binary = binaryMimeTypes(properties);
    const HttpContentType type = HttpContentType::of(answer.headers);
    Response response;
    if (properties.flag("responseXmlBody", false)) {
        response.message = responseXml(
            answer, defaultValue,
            {.binaryTypes = binary ? *binary : BinaryMimeTypes(),
             .parsesMultipart = properties.flag("responseParseMultipart", true),
             .includesMetadata = properties.flag("responseIncludeMetadata", false)});
    } else if (binary && binary->contains(type.mimeType)) {
        response.message = mimeBase64(answer.body);
    } else {
        const TextEncoding encoding = defaultValue.withContentType(type.charsetName());
        response.message = encoding.decode(answer.body);
        if (const std::optional<Diagnostic> warning = encoding.mismatchWith(response.message))
            message.message->addWarning(*warning);
    }
    if (properties.flag("destinationConnectorProperties/validateResponse", false))
        response.check = ResponseCheck::Validate;
    if (answer.statusCode < 400)
        return response;
    response.status = MessageStatus::Queued;
    response.statusMessage = u"Received error response from HTTP server: "_s
        + QString::fromUtf8(answer.statusLine);
    const QString reason = operationOutcomeReason(answer.body);
    response.error = u"HTTP Sender error\nERROR MESSAGE: "_s + response.statusMessage
        + (reason.isEmpty() ? reason : u": "_s + reason) + QLatin1Char('\n')
        + QString::fromUtf8(response.message);
    return response;
}

Response HttpSender::failure(MessageStatus status, SendResult result, const QString &detail)
{
    context().connectionChanged(ConnectionState::Failure,
                                endpoint() + QLatin1String(": ") + detail);
    return sendFailure(status, result, u"HTTP Sender"_s, u"Error connecting to HTTP server"_s,
                       detail);
}

} // namespace millrace
