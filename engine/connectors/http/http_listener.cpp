// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/http/http_listener.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/decoded_text.h"
#include "engine/connectors/http_authenticator.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/waiting_sender.h"
#include "engine/net/in_flight_budget.h"

namespace millrace {

namespace {

std::vector<PropertySpec> listenerMessageSpecs()
{
    return {
        {.key = "xmlBody",
         .kind = PropertyKind::Choice,
         .defaultValue = "false",
         .label = SpecText::tr("Message content"),
         .help = SpecText::tr("An XML body wraps the request in an <HttpRequest> element."),
         .choices = {{"false", SpecText::tr("Plain body")}, {"true", SpecText::tr("XML body")}},
         .group = PropertyGroup::Content},
        {.key = "parseMultipart",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Parse multipart"),
         .help = SpecText::tr("Creates a separate element for each part."),
         .shownWhenKey = "xmlBody",
         .shownWhenValues = {"true"},
         .group = PropertyGroup::Content},
        {.key = "includeMetadata",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Include metadata"),
         .help = SpecText::tr(
             "Includes the URL, parameters and headers of the request in the XML."),
         .shownWhenKey = "xmlBody",
         .shownWhenValues = {"true"},
         .group = PropertyGroup::Content},
        {.key = "binaryMimeTypes",
         .defaultValue = BinaryMimeTypes::defaultPattern,
         .label = SpecText::tr("Binary MIME types"),
         .help = SpecText::tr("Requests of these types are encoded as Base64."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        {.key = "binaryMimeTypesRegex",
         .kind = PropertyKind::Flag,
         .defaultValue = "true",
         .label = SpecText::tr("Regular expression"),
         .help = SpecText::tr("If off, the MIME types are a comma-separated list of prefixes."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
    };
}

std::vector<PropertySpec> listenerResponseSpecs()
{
    return {
        {.key = "responseContentType",
         .defaultValue = "text/plain",
         .label = SpecText::tr("Response content type"),
         .help = SpecText::tr("The character set is appended unless one is specified."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Response,
         .target = TemplateTarget::Line},
        {.key = "responseDataTypeBinary",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Binary data"),
         .help = SpecText::tr("Decodes the content from Base64 before sending it."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Response},
        {.key = "responseStatusCode",
         .defaultValue = "",
         .label = SpecText::tr("Response status code"),
         .help = SpecText::tr("The HTTP status of the response. If this is empty or not a number, "
                              "it is 200, or 500 for an error response."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Response,
         .target = TemplateTarget::Line},
        {.key = "responseHeaders",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Response headers"),
         .help = SpecText::tr("Sent with the response to each message."),
         .use = PropertyUse::Template,
         .shownWhenKey = "useResponseHeadersVariable",
         .shownWhenValues = {"false"},
         .group = PropertyGroup::Response,
         .target = TemplateTarget::Headers},
        {.key = "responseHeadersVariable",
         .defaultValue = "",
         .label = SpecText::tr("Headers variable"),
         .help = SpecText::tr("The name of the map variable."),
         .shownWhenKey = "useResponseHeadersVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Response},
        {.key = "useResponseHeadersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use map for headers"),
         .help = SpecText::tr("Reads the headers from a map variable that maps each name to a "
                              "value or a list of values."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Response},
        {.key = "charset",
         .kind = PropertyKind::Encoding,
         .defaultValue = "UTF-8",
         .label = SpecText::tr("Encoding"),
         .help = SpecText::tr("The character set of responses."),
         .group = PropertyGroup::Response},
    };
}

std::vector<PropertySpec> listenerPathSpecs()
{
    return {
        {.key = "contextPath",
         .defaultValue = "",
         .label = SpecText::tr("Base context path"),
         .help = SpecText::tr("Requests outside this path get status 404.")},
        {.key = "timeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "30000",
         .label = SpecText::tr("Receive timeout"),
         .help = SpecText::tr(
             "Milliseconds for which a connection may be idle. 0 means no timeout."),
         .choices = {{"0", SpecText::tr("no timeout")}}},
        {.key = "staticResources",
         .kind = PropertyKind::Records,
         .defaultValue = "",
         .label = SpecText::tr("Static resources"),
         .help = SpecText::tr(
             "Texts and files that answer GET requests without creating a message."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Response,
         .target = TemplateTarget::Content,
         .itemName = "com.mirth.connect.connectors.http.HttpStaticResource",
         .columns = {{"contextPath", SpecText::tr("Context path")},
                     {"resourceType",
                      SpecText::tr("Resource type"),
                      PropertyKind::Choice,
                      {{"FILE", SpecText::tr("File")},
                       {"DIRECTORY", SpecText::tr("Directory")},
                       {"CUSTOM", SpecText::tr("Custom")}}},
                     {"value", SpecText::tr("Value")},
                     {"contentType", SpecText::tr("Content type")}}},
    };
}

ValueMap sourceMapOf(const HttpRequestHead &request, const HttpHeaders &parameters)
{
    ValueMap map = requestVariables(request, parameters);
    map.insert(u"contextPath"_s, QString::fromUtf8(request.path));
    map.insert(u"query"_s, QString::fromUtf8(request.query));
    map.insert(u"uri"_s, QString::fromUtf8(request.target));
    map.insert(u"url"_s, QString::fromUtf8(request.origin + request.path));
    return map;
}

ValueMap sampleRequestMap(const PropertyTree &settings)
{
    const SocketAddress local{u"127.0.0.1"_s,
                              quint16(settings.number("listenerConnectorProperties/port", 80))};
    const QByteArray host = local.host.toUtf8() + ':' + QByteArray::number(local.port);
    QByteArray path = settings.value("contextPath").trimmed();
    if (!path.startsWith('/'))
        path.prepend('/');
    return sourceMapOf({.method = "POST",
                        .target = path,
                        .path = path,
                        .query = {},
                        .protocol = "HTTP/1.1",
                        .origin = "http://" + host,
                        .headers = {{"Host", host}, {"Content-Type", "text/plain"}},
                        .local = local,
                        .peer = {local.host, 50000}},
                       {});
}

} // namespace

ConnectorType HttpListener::descriptor()
{
    ConnectorType type = describe(
        "80", joinSpecs({listenerMessageSpecs(), listenerResponseSpecs(), listenerPathSpecs()}));
    type.transportName = u"HTTP Listener"_s;
    RequestEncoding::describe(type);
    type.replies = ConnectorType::Replies::Always;
    type.noReplyHelp = SpecText::tr("The sender still gets an HTTP status, which is a success by "
                                    "default, even if the message fails.");
    type.propertiesClass = "com.mirth.connect.connectors.http.HttpReceiverProperties";
    type.elementClasses["responseHeaders"] = "linked-hash-map";
    // OIE takes these from the resource's context path, whatever the file says.
    type.otherSettings.opaque({"staticResources/*/queryParameters"});
    type.externalResources = [shared = type.externalResources](const PropertyTree &values) {
        std::vector<ExternalResource> resources = shared(values);
        for (const ExternalResource &folder : StaticResources::folders(values))
            resources.push_back(folder);
        return resources;
    };
    type.sourceMapKeys = sourceMapOf({}, {}).keys();
    type.sampleSourceMap = sampleRequestMap;
    type.dataType = [](const PropertyTree &values) {
        return values.flag("xmlBody", false) ? u"XML"_s : QString();
    };
    type.createSource = create;
    return type;
}

Result<std::unique_ptr<SourceConnector>> HttpListener::create(ConnectorContext &context)
{
    RETURN_IF_ERROR(checkSettings(context));
    const PropertyTree &values = context.config().properties;
    if (values.flag("xmlBody", false) && SourceSettings::from(values).processBatch)
        return Error{
            ErrorCode::Invalid,
            u"xmlBody is true, but only a plain body can be split into messages (processBatch is true)"_s};
    ASSIGN_OR_RETURN(const TextEncoding encoding, TextEncoding::from(values, "charset", "UTF-8"));
    ASSIGN_OR_RETURN(const RequestEncoding requestEncoding, RequestEncoding::from(values));
    const Result<BinaryMimeTypes> binaryTypes = BinaryMimeTypes::from(
        values.trimmed("binaryMimeTypes", QString::fromLatin1(BinaryMimeTypes::defaultPattern)),
        values.flag("binaryMimeTypesRegex", true));
    if (!binaryTypes)
        return Error{ErrorCode::Invalid, u"binaryMimeTypes is "_s + binaryTypes.error().message};
    return std::unique_ptr<SourceConnector>(
        std::make_unique<HttpListener>(context, encoding, requestEncoding, *binaryTypes));
}

HttpListener::HttpListener(ConnectorContext &context, const TextEncoding &encoding,
                           RequestEncoding requestEncoding, BinaryMimeTypes binaryTypes)
    : HttpSource(context), m_encoding(encoding), m_requestEncoding(std::move(requestEncoding)),
      m_contextPath(normalizedContextPath(properties().value("contextPath"))),
      m_wrapsInXml(properties().flag("xmlBody", false)),
      m_content{std::move(binaryTypes), properties().flag("parseMultipart", true),
                properties().flag("includeMetadata", false)},
      m_replies(context, encoding)
{}

HttpListener::~HttpListener()
{
    halt();
}

Result<void> HttpListener::start()
{
    ASSIGN_OR_RETURN(StaticResources resources, StaticResources::load(context(), m_encoding));
    m_resources = std::move(resources);
    return HttpSource::start();
}

void HttpListener::handle(HttpExchange &exchange)
{
    const HttpRequestHead &request = exchange.request();
    const std::optional<QByteArray> path = percentDecoded(request.path);
    if (!path || path->contains('\0') || (*path + '/').contains("/../"))
        return exchange.refuse({400, {ErrorCode::Invalid, u"the path is malformed"_s}});
    if (!(*path + '/').startsWith(m_contextPath + '/')) {
        (void)exchange.respond({.statusCode = 404});
        return;
    }

    const auto parameters = readParameters(exchange);
    if (!parameters)
        return exchange.refuse(parameters.error());

    ValueMap sourceMap = sourceMapOf(request, *parameters);
    if (m_resources->serve(exchange, path->mid(m_contextPath.size()), sourceMap))
        return;

    // Clients drop the body when they follow this redirect, so other methods are accepted as is.
    if (*path == m_contextPath && (request.method == "GET" || request.method == "HEAD")) {
        HttpReply redirect{.statusCode = 302};
        redirect.headers.emplace_back("Location", withQuery(request.path + '/', request.query));
        (void)exchange.respond(redirect);
        return;
    }
    receive(exchange, *parameters, std::move(sourceMap));
}

Result<RawMessage, HttpRefusal> HttpListener::toMessage(HttpExchange &exchange,
                                                        const HttpHeaders &parameters,
                                                        const QByteArray &body) const
{
    const HttpRequestHead &request = exchange.request();
    RawMessage message;
    const HttpContentType type = HttpContentType::of(request.headers);
    if (!m_wrapsInXml && m_content.binaryTypes.contains(type.mimeType)) {
        if (context().splitting() != Splitting::Off)
            return HttpRefusal(
                415, {ErrorCode::Invalid, u"a binary body cannot be split into messages"_s});
        message.content = body;
        message.form = ContentForm::Binary;
        return message;
    }
    if (!m_wrapsInXml) {
        message.content = body;
        if (context().splitting() == Splitting::Off) // A batch is decoded while it is split.
            decodeMessage(message, m_requestEncoding.ofBody(type, body));
        return message;
    }
    const Result<QByteArray> text = requestXml(request, parameters, body, m_content,
                                               m_requestEncoding, exchange.memory());
    if (!text)
        return text.error().code == ErrorCode::Invalid ? HttpRefusal(400, text.error())
                                                       : HttpRefusal::forMemory(text.error());
    message.content = *text;
    return message;
}

void HttpListener::receive(HttpExchange &exchange, const HttpHeaders &parameters,
                           ValueMap sourceMap)
{
    const HttpRequestHead &request = exchange.request();
    // Even a batch is read completely first, so that a failed upload can be repeated safely.
    const auto body = readContent(exchange);
    if (!body)
        return exchange.refuse(body.error());
    auto message = toMessage(exchange, parameters, hasFormBody(request) ? QByteArray("") : *body);
    if (!message)
        return exchange.refuse(message.error());
    if (const Result<void> reserved = exchange.memory().admit(
            std::max(body->size(), message->content.size()));
        !reserved)
        return exchange.refuse(HttpRefusal::forMemory(reserved.error()));
    message->sourceMap = std::move(sourceMap);

    const WaitingSender sender([&exchange] { return exchange.hasClientClosed(); });
    const auto answer = [&](const DispatchResult &result) {
        if (request.method != "GET" && request.method != "HEAD")
            sender.warnIfGone(result);
        deliver(exchange, result);
    };
    const bool isBatch = context().splitting() != Splitting::Off;
    MemorySource bytes(isBatch ? std::exchange(message->content, {}) : QByteArray());
    DecodedBatch batch(bytes,
                       isBatch
                           ? m_requestEncoding.ofBody(HttpContentType::of(request.headers), *body)
                           : TextEncoding());
    auto unanswered = isBatch ? dispatchBatchOrReply(context(), std::move(*message), batch,
                                                     {.earlyReply = {answer}, .decoding = &batch})
                              : context().dispatchOrReply(std::move(*message), {answer});
    if (!unanswered)
        return;
    Result<DispatchResult> &result = *unanswered;
    if (!result)
        return exchange.refuse(notAccepted(result.error()));
    if (isBatch && result->messageId == 0 && !body->isEmpty())
        return exchange.refuse({400, {ErrorCode::Invalid, u"the batch contains no message"_s}});
    result->permit.release(); // A client that reads slowly must not hold up the others.
    answer(*result);
}

void HttpListener::deliver(HttpExchange &exchange, const DispatchResult &result)
{
    Result<HttpReply> reply = m_replies.build(result);
    if (reply)
        compressIfAccepted(*reply, exchange.request());
    const Result<void> sent = reply ? exchange.respond(*reply) : Result<void>(reply.error());
    QString failure;
    if (!sent) {
        failure = u"the message was stored, but its response was not sent: "_s
            + sent.error().message;
        exchange.refuse({500, {sent.error().code, failure}});
    }
    if (result.delivered && (result.response || !sent))
        result.delivered(failure);
}

} // namespace millrace
