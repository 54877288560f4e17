// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/web_service/web_service_sender.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/connectors/attachment_entries.h"
#include "engine/connectors/base64_text.h"
#include "engine/connectors/gateway_response.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/connectors/web_service/web_service_actions.h"
#include "engine/model/secrets/credentials.h"
#include "engine/net/http_content.h"
#include "engine/text/deflate.h"

namespace millrace {

namespace {

std::vector<PropertySpec> endpointSpecs()
{
    return {
        {.key = "wsdlUrl",
         .defaultValue = "",
         .label = SpecText::tr("WSDL URL"),
         .help = SpecText::tr("The description of the service, as an http:, https: or file: URL."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .target = TemplateTarget::Url},
        {.key = "service",
         .defaultValue = "",
         .label = SpecText::tr("Service"),
         .help = SpecText::tr("A name from the WSDL, written as {namespace}name."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .target = TemplateTarget::Line},
        {.key = "port",
         .defaultValue = "",
         .label = SpecText::tr("Port / Endpoint"),
         .help = SpecText::tr("A name from the WSDL, written as {namespace}name."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .target = TemplateTarget::Line},
        {.key = "operation",
         .defaultValue = "Press Get Operations",
         .label = SpecText::tr("Operation"),
         .help = SpecText::tr("Used only to generate the envelope.")},
        {.key = "locationURI",
         .defaultValue = "",
         .label = SpecText::tr("Location URI"),
         .help = SpecText::tr(
             "Where requests are sent. If empty, the address in the WSDL is used."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Url},
        {.key = "socketTimeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "30000",
         .label = SpecText::tr("Socket timeout"),
         .help = SpecText::tr("The connect and read timeout in milliseconds. 0 means no timeout."),
         .use = PropertyUse::Template,
         .choices = {{"0", SpecText::tr("no timeout")}}},
        {.key = "useAuthentication",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use authentication"),
         .help = SpecText::tr("Sends Basic credentials with each request."),
         .group = PropertyGroup::Authentication},
        usernameSpec("useAuthentication"),
        passwordSpec("useAuthentication"),
    };
}

std::vector<PropertySpec> invocationSpecs()
{
    return {
        {.key = "envelope",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("SOAP envelope"),
         .help = SpecText::tr(
             "Must be well-formed XML. Insert text with ${XmlUtil.encode($name)}."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content,
         .syntax = PropertySyntax::Xml},
        {.key = "oneWay",
         .kind = PropertyKind::Choice,
         .defaultValue = "false",
         .label = SpecText::tr("Invocation type"),
         .help = SpecText::tr("A one-way call expects no envelope in response."),
         .choices = {{"false", SpecText::tr("Two-way")}, {"true", SpecText::tr("One-way")}}},
        {.key = "headers",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Headers"),
         .help = SpecText::tr("HTTP headers. SOAP headers belong in the envelope."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseHeadersVariable",
         .shownWhenValues = {"false"},
         .target = TemplateTarget::Headers},
        {.key = "headersVariable",
         .defaultValue = "",
         .label = SpecText::tr("Headers variable"),
         .help = SpecText::tr("The name of the map variable."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseHeadersVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare,
         .target = TemplateTarget::Line},
        {.key = "isUseHeadersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use map for headers"),
         .help = SpecText::tr("Reads the headers from a map variable that maps each name to a "
                              "value or a list of values."),
         .rank = PropertyRank::Rare},
    };
}

std::vector<PropertySpec> mtomSpecs()
{
    const auto list = [](const char *key, TemplateTarget target,
                         std::vector<PropertyColumn> columns) {
        return PropertySpec{
            .key = key,
            .kind = PropertyKind::TextList,
            .defaultValue = "",
            .label = SpecText::tr("Attachments"),
            .help = SpecText::tr("The content is Base64. The envelope refers to it as cid:ID."),
            .use = PropertyUse::Template,
            .shownWhenKey = "isUseAttachmentsVariable",
            .shownWhenValues = {"false"},
            .group = PropertyGroup::Content,
            .target = target,
            .columns = std::move(columns)};
    };

    return {
        {.key = "useMtom",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use MTOM"),
         .help = SpecText::tr("Sends binary attachments along with the envelope."),
         .group = PropertyGroup::Content},
        list("attachmentNames", TemplateTarget::Line,
             {{"attachmentNames", SpecText::tr("ID")},
              {"attachmentContents", SpecText::tr("Content")},
              {"attachmentTypes", SpecText::tr("MIME type")}}),
        list("attachmentContents", TemplateTarget::Content, {}),
        list("attachmentTypes", TemplateTarget::Line, {}),
        {.key = "attachmentsVariable",
         .defaultValue = "",
         .label = SpecText::tr("Attachments variable"),
         .help = SpecText::tr("The name of the map variable."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseAttachmentsVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Line},
        {.key = "isUseAttachmentsVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use list for attachments"),
         .help = SpecText::tr(
             "Reads the attachments from a map variable with a list of AttachmentEntry objects."),
         .shownWhenKey = "useMtom",
         .shownWhenValues = {"true"},
         .group = PropertyGroup::Content},
    };
}

std::vector<PropertySpec> operationSpecs()
{
    return {
        {.key = "soapAction",
         .defaultValue = "",
         .label = SpecText::tr("SOAP action"),
         .help = SpecText::tr("Tells the service which operation is meant."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
        {.key = "wsdlDefinitionMap/map",
         .kind = PropertyKind::Hidden,
         .defaultValue = "",
         .label = {},
         .help = {}},
    };
}

QString serviceSummary(const PropertyTree &settings)
{
    const QByteArray location = settings.value("locationURI").trimmed();
    return QString::fromUtf8(
        maskedUrl(location.isEmpty() ? settings.value("wsdlUrl").trimmed() : location));
}

std::vector<ExternalResource> serviceResources(const PropertyTree &settings)
{
    std::vector<ExternalResource> resources;
    if (!QUrl(settings.trimmed("wsdlUrl")).isLocalFile())
        resources.push_back(urlResource(settings, "wsdlUrl"));
    if (resources.empty() || !settings.trimmed("locationURI").isEmpty())
        resources.push_back(urlResource(settings, "locationURI"));
    resources.front().isAuxiliary = resources.size() > 1;
    return resources;
}

Result<std::vector<AttachmentEntry>> listedAttachments(const PropertyTree &settings)
{
    const auto items = [&settings](QByteArrayView key) {
        return settings.find(key) ? settings.find(key)->children : std::vector<PropertyTree>();
    };
    const auto names = items("attachmentNames");
    const auto contents = items("attachmentContents");
    const auto types = items("attachmentTypes");
    if (contents.size() != names.size() || types.size() != names.size())
        return Error{ErrorCode::Invalid, u"each attachment needs an ID, content and a MIME type"_s};
    std::vector<AttachmentEntry> entries;
    for (size_t i = 0; i < names.size(); ++i)
        entries.push_back({names[i].text, contents[i].text, types[i].text});
    return entries;
}

Result<std::vector<MimePart>> mtomParts(const ConnectorContext &context,
                                        const OutgoingMessage &message)
{
    const auto entries = message.properties->flag("isUseAttachmentsVariable", false)
        ? attachmentEntriesOf(context, message)
        : listedAttachments(*message.properties);
    if (!entries)
        return entries.error();

    std::vector<MimePart> parts;
    for (const AttachmentEntry &entry : *entries) {
        const std::optional<QByteArray> bytes = bytesFromBase64(entry.content);
        if (!bytes)
            return Error{ErrorCode::Invalid,
                         u"attachment %1 is not Base64"_s.arg(parts.size() + 1)};
        const QByteArray id = entry.name.trimmed();
        const QByteArray type = entry.mimeType.trimmed();
        parts.push_back(
            {{{"Content-Id", id.startsWith('<') ? id : '<' + id + '>'},
              {"Content-Type", type.isEmpty() ? QByteArray("application/octet-stream") : type},
              {"Content-Transfer-Encoding", "binary"}},
             *bytes});
    }
    return parts;
}

Result<MimePart> buildSoapRequest(const ConnectorContext &context, const OutgoingMessage &message,
                                  SoapVersion version)
{
    const QByteArray xml = message.value("envelope");
    ASSIGN_OR_RETURN(const SoapEnvelope envelope, SoapEnvelope::parse(xml));
    if (envelope.version() != version)
        return Error{ErrorCode::Invalid,
                     u"the port needs an envelope with the namespace "_s
                         + QString::fromUtf8(soapNamespace(version))};
    std::optional<std::vector<MimePart>> attachments;
    if (message.properties->flag("useMtom", false)) {
        ASSIGN_OR_RETURN(std::vector<MimePart> parts, mtomParts(context, message));
        attachments = std::move(parts);
    }
    ASSIGN_OR_RETURN(
        HttpHeaders headers,
        outgoingHeaders(context, message, {"headers", "isUseHeadersVariable", "headersVariable"}));
    Result<MimePart> request = soapRequest(version, xml, message.value("soapAction").trimmed(),
                                           attachments);
    if (!request)
        return request;

    if (attachments) // Only the generated one has the boundary.
        removeHeader(headers, "Content-Type");
    request->headers.emplace_back("Accept", soapMediaType(version) + ", multipart/related");
    request->headers.emplace_back("User-Agent", "Millrace");
    for (const auto &header : headers)
        removeHeader(request->headers, header.first);
    request->headers.insert(request->headers.end(), headers.begin(), headers.end());
    if (headerValue(headers, "Content-Encoding").toLower() == "gzip")
        request->body = deflateBytes(request->body, DeflateFormat::Gzip);
    return request;
}

Response invocationFailure(MessageStatus status, SendResult result, const QString &detail)
{
    return sendFailure(status, result, u"Web Service Sender"_s, u"Error invoking web service"_s,
                       detail);
}

// Whether the service may have acted on a request that got this status.
bool mayHaveAccepted(int statusCode)
{
    return statusCode / 100 == 2 || statusCode == 302 || statusCode == 303;
}

Response soapResponse(const QByteArray &url, const HttpResponse &answer,
                      const OutgoingMessage &message)
{
    const PropertyTree &settings = *message.properties;
    const Result<SoapEnvelope> envelope = SoapEnvelope::read({answer.headers, answer.body});
    Response response;
    if (const XmlElement *fault = envelope ? envelope->fault() : nullptr) {
        response = invocationFailure(MessageStatus::Error, SendResult::Refused,
                                     faultReason(*fault));
        response.message = fault->toXml();
    } else if (answer.statusCode / 100 != 2) {
        response = invocationFailure(MessageStatus::Queued, sendResultOfStatus(answer.statusCode),
                                     QString::fromUtf8(answer.statusLine));
    } else if (!envelope && startsLikeHtml(answer.body)) {
        response = invocationFailure(MessageStatus::Queued, sendResultOfStatus(answer.statusCode),
                                     u"the response is not SOAP but a web page"_s);
    } else if (settings.flag("oneWay", false) && (envelope || answer.body.trimmed().isEmpty())) {
        response.statusMessage = u"Invoked one way operation successfully."_s;
    } else if (answer.body.isEmpty() && (answer.statusCode == 202 || answer.statusCode == 204)) {
        response.statusMessage = u"The service accepted the request without a response."_s;
    } else if (!envelope) {
        response = invocationFailure(MessageStatus::Queued, sendResultOfStatus(answer.statusCode),
                                     u"the response is not SOAP: "_s + envelope.error().message);
    } else {
        response.statusMessage = u"Invoked two way operation successfully."_s;
        response.message = R"(<?xml version="1.0" encoding="UTF-8" standalone="no"?>)"
            + envelope->root().toXml();
        if (envelope->hasOtherParts())
            message.message->addWarning(diagnostic("damaged-response/attachments"_code));
    }

    if (response.status != MessageStatus::Queued || !mayHaveAccepted(answer.statusCode))
        return response;
    // Servers describe every redirect in HTML, so there it says nothing.
    const bool isWebPage = answer.statusCode / 100 == 2 && startsLikeHtml(answer.body);
    return isWebPage || isGatewayResponse(url, answer) ? withBackoff(response)
                                                       : withoutRetry(response);
}

} // namespace

ConnectorType WebServiceSender::descriptor()
{
    ConnectorType type;
    type.transportName = u"Web Service Sender"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.ws.WebServiceDispatcherProperties";
    type.properties = joinSpecs({destinationConnectorSpecs(), endpointSpecs(), invocationSpecs(),
                                 mtomSpecs(), operationSpecs()});
    type.elementClasses["headers"] = "linked-hash-map";
    type.elementClasses["wsdlDefinitionMap/map"] = "linked-hash-map";
    type.iconName = u"globe"_s;
    type.summary = serviceSummary;
    type.getsReplyContent = [](const PropertyTree &settings) {
        return !settings.flag("oneWay", false);
    };
    type.payloadKey = "envelope";
    type.expectsPayload = true;
    type.externalResources = serviceResources;
    type.overriddenSettings = [](const PropertyTree &settings) {
        constexpr char key[] = "destinationConnectorProperties/validateResponse";
        std::vector<SettingProblem> problems;
        if (settings.flag(key, false))
            problems.push_back({key, diagnostic("ineffective-setting/soap-validation"_code)});
        return problems;
    };

    type.createDestination = [](ConnectorContext &context) {
        return Result<std::unique_ptr<DestinationConnector>>(
            std::make_unique<WebServiceSender>(context));
    };

    addWebServiceActions(type);
    addHttpGiveUpSettings(type);
    addNackSetting(type);
    addTlsSettings(type, {TlsRole::Client});
    return type;
}

Result<void> WebServiceSender::start()
{
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(context(), TlsRole::Client));
    m_tls = tls;
    return {};
}

void WebServiceSender::stop()
{
    m_clients.clear();
    const std::lock_guard lock(m_mutex);
    m_ports.clear();
}

QString WebServiceSender::endpoint() const
{
    return serviceSummary(properties());
}

Response WebServiceSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    const QString address = endpoint();
    context().connectionChanged(ConnectionState::Sending, address);
    Response response = invoke(message, stop);
    // The reason is left out because it may quote the message.
    context().connectionChanged(response.status == MessageStatus::Queued ? ConnectionState::Failure
                                                                         : ConnectionState::Idle,
                                address);
    return response;
}

Response WebServiceSender::invoke(const OutgoingMessage &message, const std::stop_token &stop)
{
    const auto dispatchFailure = [](MessageStatus status, const Error &error) {
        return sendFailure(status, SendResult::NotSent, u"Web Service Sender"_s,
                           u"Error creating web service dispatch"_s, error.message);
    };
    const SoapClient client(*message.properties, context().limits(), m_tls, stop);
    const Result<WsdlPort> port = findPort(client, *message.properties);
    if (!port)
        return dispatchFailure(MessageStatus::Queued, port.error());
    const Result<MimePart> request = buildSoapRequest(context(), message, port->version);
    if (!request) { // Reading an attachment may fail temporarily.
        const ErrorCode code = request.error().code;
        const bool isFinal = code == ErrorCode::Invalid || code == ErrorCode::Exhausted
            || code == ErrorCode::Corrupt;
        return dispatchFailure(isFinal ? MessageStatus::Error : MessageStatus::Queued,
                               request.error());
    }
    std::unique_ptr<HttpClient> http = m_clients.take();
    const Result<HttpResponse> answer = client.post(*http, *port, *request);
    if (!answer) {
        // The client may still have the state of an earlier request if this one was never made.
        const bool wasAttempted = answer.error().code != ErrorCode::Invalid;
        Response failure = invocationFailure(
            MessageStatus::Queued, wasAttempted ? sendResultOfFailure(*http) : SendResult::NotSent,
            answer.error().message);
        if (wasAttempted && http->wasRepeated())
            failure.failure = std::max(failure.failure, SendResult::MayHaveArrived);
        return wasAttempted && mayHaveAccepted(http->initialResponse().statusCode)
            ? withoutRetry(failure)
            : failure;
    }
    const bool wasRepeated = http->wasRepeated();
    m_clients.put(std::move(http));
    const Budget::Suspension suspension; // The message is delivered, even if the channel halts now.

    RetryAdvice advice = retryAdviceOf(*answer, properties());
    advice.refusesMessage &= !startsLikeHtml(answer->body); // A web page is from a gateway.
    advice.refusesMessage &= !isTableUnset(context(), message,
                                           {"headers", "isUseHeadersVariable", "headersVariable"});
    message.advise(advice);

    Response response = soapResponse(client.addressOf(*port), *answer, message);
    if (wasRepeated) {
        message.message->addWarning(diagnostic("possible-duplicate/retry"_code));
        response.failure = std::max(response.failure, SendResult::MayHaveArrived);
    }
    return response;
}

Result<WsdlPort> WebServiceSender::findPort(const SoapClient &client, const PropertyTree &settings)
{
    QByteArrayList key;
    for (const char *name : {"wsdlUrl", "service", "port", "username", "password"})
        key.append(settings.value(name));
    {
        const std::lock_guard lock(m_mutex);
        if (const WsdlPort *known = m_ports.object(key))
            return *known;
    }
    ASSIGN_OR_RETURN(const Wsdl wsdl, client.loadWsdl(Wsdl::Schemas::Skip));
    Result<WsdlPort> port = client.selectedPort(wsdl);
    if (port) {
        const std::lock_guard lock(m_mutex);
        m_ports.insert(key, new WsdlPort(*port));
    }
    return port;
}

} // namespace millrace
