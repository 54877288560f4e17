// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/web_service_listener.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/waiting_sender.h"
#include "engine/connectors/web_service/default_service.h"
#include "engine/net/http_content.h"
#include "engine/net/in_flight_budget.h"

namespace millrace {

namespace {

constexpr char defaultServiceClass[] = "com.mirth.connect.connectors.ws.DefaultAcceptMessage";

std::vector<PropertySpec> serviceSpecs()
{
    return {
        {.key = "className",
         .defaultValue = defaultServiceClass,
         .label = SpecText::tr("Service class name"),
         .help = SpecText::tr("Only the default service is supported."),
         .rank = PropertyRank::Rare},
        {.key = "serviceName",
         .defaultValue = "Mirth",
         .label = SpecText::tr("Service name"),
         .help = SpecText::tr(
             "The service is at /services/NAME, and its WSDL at /services/NAME?wsdl."),
         .validate = notEmpty},
        {.key = "soapBinding",
         .kind = PropertyKind::Choice,
         .defaultValue = "DEFAULT",
         .label = SpecText::tr("Binding"),
         .help = SpecText::tr("The SOAP version that clients must use. The default is 1.1."),
         .choices = {{"DEFAULT", SpecText::tr("Default")},
                     {"SOAP11HTTP", SpecText::tr("SOAP 1.1")},
                     {"SOAP12HTTP", SpecText::tr("SOAP 1.2")}}},
    };
}

HttpReply utf8Reply(int status, const QByteArray &mediaType, const QByteArray &body)
{
    HttpReply reply{.statusCode = status, .body = body};
    reply.headers.emplace_back("Content-Type", mediaType + "; charset=utf-8");
    return reply;
}

} // namespace

ConnectorType WebServiceListener::descriptor()
{
    ConnectorType type = describe("8081", serviceSpecs());
    type.transportName = u"Web Service Listener"_s;
    type.replies = ConnectorType::Replies::Always;
    type.propertiesClass = "com.mirth.connect.connectors.ws.WebServiceReceiverProperties";
    type.createSource = create;
    return type;
}

Result<std::unique_ptr<SourceConnector>> WebServiceListener::create(ConnectorContext &context)
{
    RETURN_IF_ERROR(checkSettings(context));
    const QString name = context.config().properties.trimmed("className");
    if (!name.isEmpty() && name != QLatin1String(defaultServiceClass))
        return Error{ErrorCode::Unsupported,
                     u"className is \"%1\", but only %2 is supported"_s.arg(
                         name, QLatin1String(defaultServiceClass))};
    return std::unique_ptr<SourceConnector>(std::make_unique<WebServiceListener>(context));
}

WebServiceListener::WebServiceListener(ConnectorContext &context)
    : HttpSource(context),
      m_version(properties().trimmed("soapBinding") == "SOAP12HTTP"_L1 ? SoapVersion::Soap12
                                                                       : SoapVersion::Soap11),
      m_path("/services/" + properties().value("serviceName", "Mirth").trimmed())
{}

WebServiceListener::~WebServiceListener()
{
    halt();
}

void WebServiceListener::handle(HttpExchange &exchange)
{
    const HttpRequestHead &request = exchange.request();
    const QByteArray path = QByteArray::fromPercentEncoding(request.path);
    if (path != m_path && !path.startsWith(m_path + '/')) {
        (void)exchange.respond(utf8Reply(404, "text/plain", "There is no such service.\n"));
    } else if (request.method == "POST") {
        acceptMessage(exchange);
    } else if (request.method == "GET" || request.method == "HEAD") {
        (void)exchange.respond(description(request));
    } else {
        HttpReply reply = utf8Reply(405, "text/plain", "Send SOAP requests with POST.\n");
        reply.headers.emplace_back("Allow", "GET, HEAD, POST");
        (void)exchange.respond(reply);
    }
}

HttpReply WebServiceListener::description(const HttpRequestHead &request) const
{
    const QByteArray address = request.origin + m_path.toPercentEncoding("/");
    if (request.query.toLower() == "wsdl")
        return utf8Reply(200, "text/xml", default_service::wsdl(m_version, address));
    if (request.query == "xsd=1")
        return utf8Reply(200, "text/xml", default_service::schema());
    // Monitors expect success, but a client that tried to send a message must not see one.
    const bool hasContent = !request.query.isEmpty()
        || hasHeader(request.headers, "Transfer-Encoding")
        || headerValue(request.headers, "Content-Length").toLongLong() > 0;
    return utf8Reply(hasContent ? 400 : 200, "text/plain",
                     "Send SOAP requests with POST. See " + address + "?wsdl\n");
}

void WebServiceListener::acceptMessage(HttpExchange &exchange)
{
    const HttpRequestHead &request = exchange.request();
    const QByteArray mediaType = soapMediaType(m_version);
    const auto type = HttpContentType::of(request.headers);
    if (type.mimeType != mediaType && type.mimeType != "multipart/related") {
        exchange.refuse({415,
                         {ErrorCode::Invalid,
                          u"the content type must be "_s + QString::fromLatin1(mediaType)}});
        return;
    }
    const Result<QByteArray, HttpRefusal> body = readContent(exchange);
    if (!body) {
        exchange.refuse(body.error());
        return;
    }
    auto content = default_service::readRequest(m_version, {request.headers, *body},
                                                context().limits().message);
    if (!content) {
        report(request.peer, content.error());
        (void)exchange.respond(
            utf8Reply(500, mediaType, faultEnvelope(m_version, content.error())));
        return;
    }
    if (const Result<void> reserved = exchange.memory().admit(
            std::max(body->size(), content->size()));
        !reserved) {
        exchange.refuse(HttpRefusal::forMemory(reserved.error()));
        return;
    }

    RawMessage message;
    message.content = std::move(*content);
    const WaitingSender sender([&exchange] { return exchange.hasClientClosed(); });
    const auto answer = [&](const DispatchResult &result) {
        sender.warnIfGone(result);
        // An empty reply would not tell the sender of the failure, as an HL7 acknowledgment does.
        const std::optional<Response> &response = result.response;
        // After the destinations have run, a fault could make the sender repeat what some have got.
        const bool respondsBeforeSending = properties().trimmed(
                                               "sourceConnectorProperties/responseVariable")
            == u"Auto-generate (After source transformer)";
        const bool needsFault = respondsBeforeSending && response
            && response->status == MessageStatus::Error && response->message.isEmpty();
        const SoapFault fault(SoapFault::Kind::Receiver, u"The message could not be processed"_s);
        const Result<void> sent = exchange.respond(
            needsFault ? utf8Reply(500, mediaType, faultEnvelope(m_version, fault))
                       : utf8Reply(200, mediaType, default_service::reply(m_version, response)));
        result.delivered(sent ? QString() : sent.error().message);
    };
    auto unanswered = context().dispatchOrReply(std::move(message), {answer});
    if (!unanswered)
        return;
    Result<DispatchResult> &result = *unanswered;
    // These are not faults, because senders treat a fault as final and would not retry.
    if (!result) {
        exchange.refuse(notAccepted(result.error()));
    } else if (result->messageId == 0) {
        exchange.refuse({400, {ErrorCode::Invalid, u"the batch contains no message"_s}});
    } else {
        result->permit.release(); // A client that reads slowly must not hold up the others.
        answer(*result);
    }
}

} // namespace millrace
