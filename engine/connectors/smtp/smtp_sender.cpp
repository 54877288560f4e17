// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/smtp/smtp_sender.h"

#include "engine/base/literals.h"
#include "engine/connectors/attachment_entries.h"
#include "engine/connectors/base64_text.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/retry_properties.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"
#include "engine/connectors/tls_properties.h"
#include "engine/net/http_content.h"

namespace millrace {

namespace {

PropertySpec withoutCondition(PropertySpec spec)
{
    spec.shownWhenValues.clear();
    return spec;
}

std::vector<PropertySpec> mailServerSpecs()
{
    return {
        {.key = "smtpHost",
         .kind = PropertyKind::HostName,
         .defaultValue = "",
         .label = SpecText::tr("SMTP host"),
         .help = SpecText::tr("The host name or address of the mail server."),
         .use = PropertyUse::Template,
         .requiredWhen = always},
        {.key = "smtpPort",
         .kind = PropertyKind::Port,
         .defaultValue = "25",
         .label = SpecText::tr("SMTP port"),
         .help = SpecText::tr("Usually 25, 587 for STARTTLS or 465 for SSL."),
         .use = PropertyUse::Template,
         .requiredWhen = always},
        {.key = "overrideLocalBinding",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Override local binding"),
         .help = SpecText::tr("If off, the operating system chooses the local address and port."),
         .rank = PropertyRank::Rare},
        {.key = "localAddress",
         .kind = PropertyKind::HostName,
         .defaultValue = "0.0.0.0",
         .label = SpecText::tr("Local address"),
         .help = SpecText::tr("The local address of the connection."),
         .use = PropertyUse::Template,
         .shownWhenKey = "overrideLocalBinding",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare},
        {.key = "localPort",
         .kind = PropertyKind::Port,
         .defaultValue = "0",
         .label = SpecText::tr("Local port"),
         .help = SpecText::tr("The local port of the connection. 0 means any."),
         .use = PropertyUse::Template,
         .choices = {{"0", SpecText::tr("any")}},
         .shownWhenKey = "overrideLocalBinding",
         .shownWhenValues = {"true"},
         .rank = PropertyRank::Rare},
        {.key = "timeout",
         .kind = PropertyKind::Duration,
         .defaultValue = "5000",
         .label = SpecText::tr("Send timeout"),
         .help = SpecText::tr("The connect and read timeout in milliseconds. 0 means no timeout."),
         .use = PropertyUse::Template,
         .choices = {{"0", SpecText::tr("no timeout")}}},
        {.key = "encryption",
         .kind = PropertyKind::Choice,
         .defaultValue = "none",
         .label = SpecText::tr("Encryption"),
         .help = SpecText::tr(
             "With STARTTLS or SSL, nothing is sent unless the connection is encrypted."),
         .choices = {{"none", SpecText::tr("None")},
                     {"TLS", SpecText::tr("STARTTLS")},
                     {"SSL", SpecText::tr("SSL")}},
         .choiceCase = Qt::CaseInsensitive},
        {.key = "authentication",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use authentication"),
         .help = SpecText::tr("Logs in to the mail server."),
         .group = PropertyGroup::Authentication},
        {.key = "authType",
         .kind = PropertyKind::Choice,
         .defaultValue = "NONE",
         .label = SpecText::tr("Authentication type"),
         .help = SpecText::tr("How to log in. Default logs in only if “Use authentication” is on, "
                              "and the other choices always log in."),
         .choices = {{"NONE", SpecText::tr("Default")},
                     {"BASIC", SpecText::tr("Password")},
                     {"OAUTH", SpecText::tr("OAuth 2.0")}},
         .group = PropertyGroup::Authentication},
        withoutCondition(usernameSpec({})),
        withoutCondition(passwordSpec({})),
    };
}

// These have the names that BridgeLink gives them.
std::vector<PropertySpec> mailOAuthSpecs()
{
    std::vector<PropertySpec> specs{
        {.key = "oAuthTokenEndpointUrl",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Token endpoint URL"),
         .help = SpecText::tr("Where the client ID and secret are exchanged for a token."),
         .requiredWhen = always},
        {.key = "oAuthClientId",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Client ID"),
         .help = SpecText::tr("The ID of the application at the identity provider."),
         .requiredWhen = always},
        {.key = "oAuthClientSecret",
         .kind = PropertyKind::Password,
         .defaultValue = "",
         .label = SpecText::tr("Client secret"),
         .help = SpecText::tr("The secret of that application."),
         .requiredWhen = always},
        {.key = "oAuthScope",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("OAuth scope"),
         .help = SpecText::tr(
             "For Microsoft 365, enter https://outlook.office365.com/.default here.")},
    };

    for (PropertySpec &spec : specs) {
        spec.shownWhenKey = "authType";
        spec.shownWhenValues = {"OAUTH"};
        spec.group = PropertyGroup::Authentication;
    }
    return specs;
}

enum class MailLogin { None, Password, OAuth };

MailLogin mailLoginOf(const PropertyTree &properties)
{
    const QString type = properties.trimmed("authType");
    if (type == "OAUTH"_L1)
        return MailLogin::OAuth;
    return type == "BASIC"_L1 || properties.flag("authentication", false) ? MailLogin::Password
                                                                          : MailLogin::None;
}

std::optional<OAuthClient> oAuthClientOf(const PropertyTree &properties)
{
    if (mailLoginOf(properties) != MailLogin::OAuth)
        return std::nullopt;
    return OAuthClient{properties.trimmed("oAuthTokenEndpointUrl"),
                       properties.trimmed("oAuthClientId"), properties.string("oAuthClientSecret"),
                       properties.trimmed("oAuthScope")};
}

// OIE does not know the elements for OAuth, so a connector has them only while it uses them.
void addMailLoginConditions(ConnectorType &type)
{
    type.optionalElements.push_back({"authType", "authType", {"BASIC", "OAUTH"}});
    for (const PropertySpec &spec : mailOAuthSpecs())
        type.optionalElements.push_back({spec.key, "authType", {"OAUTH"}});
    type.showWhile({"authentication"}, [](const PropertyTree &properties) {
        return properties.trimmed("authType", u"NONE"_s) == "NONE"_L1;
    });
    type.showWhile({"username"}, [](const PropertyTree &properties) {
        return mailLoginOf(properties) != MailLogin::None;
    });
    std::ranges::find(type.properties, QByteArray("username"), &PropertySpec::key)->requiredWhen =
        always;
    type.showWhile({"password"}, [](const PropertyTree &properties) {
        return mailLoginOf(properties) == MailLogin::Password;
    });
}

std::vector<SettingProblem> mailSettingWarnings(const PropertyTree &properties)
{
    const std::optional<OAuthClient> client = oAuthClientOf(properties);
    if (!client)
        return {};
    std::vector<SettingProblem> problems;
    if (isPlainHttpOverNetwork(properties, "oAuthTokenEndpointUrl")) {
        problems.push_back(
            {"oAuthTokenEndpointUrl", diagnostic("unencrypted-credentials/secret"_code)});
    }
    const QString encryption = properties.trimmed("encryption").toLower();
    if ((encryption.isEmpty() || encryption == "none"_L1) && !isTlsEnabled(properties)
        && !isLoopbackHost(properties.trimmed("smtpHost"))) {
        problems.push_back({"encryption", diagnostic("unencrypted-credentials/token"_code)});
    }
    return problems;
}

bool hasNoCopies(const PropertyTree &properties)
{
    return properties.trimmed("cc").isEmpty() && properties.trimmed("bcc").isEmpty();
}

std::vector<PropertySpec> mailHeaderSpecs()
{
    return {
        {.key = "to",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("To"),
         .help = SpecText::tr("The recipients, separated by commas."),
         .use = PropertyUse::Template,
         .requiredWhen = hasNoCopies,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::MailAddresses,
         .namesReceiver = true},
        {.key = "from",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("From"),
         .help = SpecText::tr("The address of the sender."),
         .use = PropertyUse::Template,
         .requiredWhen = always,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::MailAddresses},
        {.key = "cc",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Cc"),
         .help = SpecText::tr("The recipients of copies."),
         .use = PropertyUse::Template,
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::MailAddresses,
         .namesReceiver = true},
        {.key = "bcc",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Bcc"),
         .help = SpecText::tr("Recipients that the others do not see."),
         .use = PropertyUse::Template,
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::MailAddresses,
         .namesReceiver = true},
        {.key = "replyTo",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Reply to"),
         .help = SpecText::tr("The addresses that replies go to."),
         .use = PropertyUse::Template,
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::MailAddresses},
        {.key = "headers",
         .kind = PropertyKind::StringMap,
         .defaultValue = "",
         .label = SpecText::tr("Headers"),
         .help = SpecText::tr("Further headers of the email."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseHeadersVariable",
         .shownWhenValues = {"false"},
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Headers},
        {.key = "headersVariable",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Headers variable"),
         .help = SpecText::tr("The name of the map variable."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseHeadersVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Line},
        {.key = "isUseHeadersVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use map for headers"),
         .help = SpecText::tr("Reads the headers from a map variable that maps each name to a "
                              "value or a list of values."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
        {.key = "subject",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Subject"),
         .help = SpecText::tr("The subject of the email."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Parameters},
    };
}

std::vector<PropertySpec> mailContentSpecs()
{
    return {
        charsetSpec(),
        {.key = "html",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("HTML body"),
         .help = SpecText::tr("Sends the body as HTML instead of plain text."),
         .group = PropertyGroup::Content},
        {.key = "body",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("The body of the email."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
        {.key = "attachments",
         .kind = PropertyKind::Records,
         .defaultValue = "",
         .label = SpecText::tr("Attachments"),
         .help = SpecText::tr(
             "The content is text for text types and application/xml, and otherwise Base64."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseAttachmentsVariable",
         .shownWhenValues = {"false"},
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Content,
         .itemName = "com.mirth.connect.connectors.smtp.Attachment",
         .columns = {{"name", SpecText::tr("Name")},
                     {"content", SpecText::tr("Content")},
                     {"mimeType", SpecText::tr("MIME type")}}},
        {.key = "attachmentsVariable",
         .kind = PropertyKind::Text,
         .defaultValue = "",
         .label = SpecText::tr("Attachments variable"),
         .help = SpecText::tr("The name of the map variable."),
         .use = PropertyUse::Template,
         .shownWhenKey = "isUseAttachmentsVariable",
         .shownWhenValues = {"true"},
         .requiredWhen = always,
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Line},
        {.key = "isUseAttachmentsVariable",
         .kind = PropertyKind::Flag,
         .defaultValue = "false",
         .label = SpecText::tr("Use list for attachments"),
         .help = SpecText::tr("Reads the attachments from a map variable that holds a list of "
                              "AttachmentEntry objects."),
         .rank = PropertyRank::Rare,
         .group = PropertyGroup::Content},
    };
}

QString smtpAddress(const PropertyTree &properties)
{
    return hostAndPort(properties, "smtpHost", "smtpPort");
}

// A mail is encrypted if that is required now, or was when the message was queued.
Result<SmtpServer> smtpServerOf(const PropertyTree &rendered, const PropertyTree &configured,
                                const SharedTls &tls, const EndpointGate &gate)
{
    QString security = configured.trimmed("encryption");
    const auto isPlain = [&security] {
        return security.isEmpty() || security.toLower() == "none"_L1;
    };

    if (isPlain())
        security = rendered.trimmed("encryption");
    if (isPlain() && tls)
        security = wantsStartTls(configured) ? u"TLS"_s : u"SSL"_s;
    Result<SmtpServer> server = SmtpServer::from(
        {.host = rendered.string("smtpHost"),
         .port = rendered.string("smtpPort"),
         .timeout = rendered.string("timeout"),
         .security = security,
         .authenticates = mailLoginOf(configured) != MailLogin::None,
         .user = rendered.string("username"),
         .password = rendered.string("password"),
         .oAuth = oAuthClientOf(configured)});
    if (!server)
        return server;

    server->tls = tls;
    server->gate = gate;
    if (rendered.flag("overrideLocalBinding", false)) {
        ASSIGN_OR_RETURN(const qint64 port, readNumber(rendered, "localPort", 0, 0, 65535));
        server->localAddress = {rendered.trimmed("localAddress"), quint16(port)};
    }
    return server;
}

Result<SmtpServer> smtpServerOf(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(const SharedTls tls, loadTls(request.context, TlsRole::Client));
    return smtpServerOf(request.properties, request.properties, tls, request.context.limits().gate);
}

Result<ActionOutcome> testSmtpConnection(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(const SmtpServer server, smtpServerOf(request));
    RETURN_IF_ERROR(checkSmtpServer(server, {.token = request.stop}));
    return ActionOutcome{.message = u"Connected to %1."_s.arg(server.address.text())};
}

Result<ActionOutcome> sendTestEmail(const ActionRequest &request)
{
    ASSIGN_OR_RETURN(const SmtpServer server, smtpServerOf(request));
    const Mail mail = testMail(request.properties.trimmed("from"),
                               request.properties.trimmed("to"));
    RETURN_IF_ERROR(sendMail(server, mail, {.token = request.stop}));
    return ActionOutcome{.message = u"Sent a test email to %1."_s.arg(mail.to)};
}

Result<std::vector<AttachmentEntry>> mailAttachmentEntries(const ConnectorContext &context,
                                                           const OutgoingMessage &message)
{
    if (message.properties->flag("isUseAttachmentsVariable", false))
        return attachmentEntriesOf(context, message);
    std::vector<AttachmentEntry> entries;
    if (const PropertyTree *table = message.properties->find("attachments")) {
        for (const PropertyTree &row : table->children)
            entries.push_back({row.value("name"), row.value("content"), row.value("mimeType")});
    }
    return entries;
}

} // namespace

ConnectorType SmtpSender::descriptor()
{
    ConnectorType type;
    type.transportName = u"SMTP Sender"_s;
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "com.mirth.connect.connectors.smtp.SmtpDispatcherProperties";
    type.properties = joinSpecs({destinationConnectorSpecs(), mailServerSpecs(), mailOAuthSpecs(),
                                 mailHeaderSpecs(), mailContentSpecs()});
    type.elementClasses.emplace("headers", "linked-hash-map");
    type.iconName = u"send"_s;
    type.summary = smtpAddress;
    type.summaryLabel = SpecText::tr("SMTP host");
    type.payloadKey = "body";
    type.externalResources = [](const PropertyTree &properties) -> std::vector<ExternalResource> {
        return {{ExternalResource::Kind::Connects, "smtpHost", fixedText(properties, "smtpHost"),
                 fixedPort(properties, "smtpPort")}};
    };

    type.getsReplyContent = [](const PropertyTree &) { return true; };
    type.createDestination =
        [](ConnectorContext &context) -> Result<std::unique_ptr<DestinationConnector>> {
        const auto encoding = TextEncoding::from(context.config().properties);
        if (!encoding)
            return encoding.error();
        return std::unique_ptr<DestinationConnector>(std::make_unique<SmtpSender>(context));
    };

    type.overriddenSettings = mailSettingWarnings;
    addMailLoginConditions(type);
    type.addAction(testConnectionAction("smtpPort"), testSmtpConnection);
    type.addAction({.id = "send-test-email",
                    .label = SpecText::tr("Send test email"),
                    .help = SpecText::tr("Sends a short fixed text to the addresses in To."),
                    .afterKey = "from"},
                   sendTestEmail);
    addGiveUpSetting(type);
    addTlsSettings(type, {TlsRole::Client});
    return type;
}

Result<void> SmtpSender::start()
{
    ASSIGN_OR_RETURN(const SharedTls loaded, loadTls(context(), TlsRole::Client));
    m_tls = loaded;
    return {};
}

QString SmtpSender::endpoint() const
{
    return smtpAddress(properties());
}

Response SmtpSender::send(const OutgoingMessage &message, std::stop_token stop)
{
    Result<SmtpServer> server = smtpServerOf(*message.properties, properties(), m_tls,
                                             context().limits().gate);
    if (!server)
        return failure(MessageStatus::Queued, SendResult::NotSent, server.error());

    server->tokens = &m_tokens;
    const Result<Mail> mail = mailOf(message);
    context().connectionChanged(ConnectionState::Sending, endpoint());
    MailFailure failed;
    const Result<QByteArray> id = mail ? sendMail(*server, *mail, {.token = stop}, &failed)
                                       : Result<QByteArray>(mail.error());
    if (!id) {
        message.advise({.refusesMessage = failed.isRefusedForGood});
        const bool isPermanent = id.error().code == ErrorCode::Invalid;
        return failure(isPermanent ? MessageStatus::Error : MessageStatus::Queued, failed.result,
                       id.error());
    }

    context().connectionChanged(ConnectionState::Idle, endpoint());
    Response response;
    response.message = *id;
    response.statusMessage = u"Email sent successfully."_s;
    return response;
}

Result<Mail> SmtpSender::mailOf(const OutgoingMessage &message) const
{
    const PropertyTree &settings = *message.properties;
    ASSIGN_OR_RETURN(const TextEncoding encoding, TextEncoding::from(settings));
    ASSIGN_OR_RETURN(std::vector<MailPart> attachments, attachmentsOf(message, encoding));
    const QByteArray type = settings.flag("html", false) ? "text/html" : "text/plain";
    const QByteArray text = withMailLineBreaks(settings.value("body"));
    ASSIGN_OR_RETURN(const QByteArray body, message.encode(text, encoding));
    ASSIGN_OR_RETURN(
        const HttpHeaders headers,
        nameValues(context(), message, {"headers", "isUseHeadersVariable", "headersVariable"}));
    return Mail{.from = settings.string("from"),
                .to = settings.string("to"),
                .cc = settings.string("cc"),
                .bcc = settings.string("bcc"),
                .replyTo = settings.string("replyTo"),
                .subject = settings.string("subject"),
                .headers = headers,
                .body = {body, type + "; charset=" + encoding.nameFor(text)},
                .attachments = std::move(attachments)};
}

Result<std::vector<MailPart>> SmtpSender::attachmentsOf(const OutgoingMessage &message,
                                                        const TextEncoding &encoding) const
{
    ASSIGN_OR_RETURN(const std::vector<AttachmentEntry> entries,
                     mailAttachmentEntries(context(), message));
    std::vector<MailPart> parts;
    for (const AttachmentEntry &entry : entries) {
        MailPart &part = parts.emplace_back();
        part.fileName = QString::fromUtf8(entry.name);
        part.contentType = entry.mimeType.contains('/') ? entry.mimeType.trimmed()
                                                        : QByteArray("text/plain");
        const HttpContentType type = HttpContentType::parse(part.contentType);
        if (type.mimeType.startsWith("text/") || type.mimeType == "application/xml") {
            ASSIGN_OR_RETURN(
                const QByteArray encoded,
                message.encode(entry.content, encoding.withContentType(type.charsetName())));
            part.content = encoded;
            const QString declared = QString::fromLatin1(type.charsetName());
            if (declared.isEmpty())
                part.contentType += "; charset=" + encoding.nameFor(entry.content);
            else if (!Charset::find(declared))
                return Error{ErrorCode::Invalid,
                             u"attachment %1 has an unknown character set"_s.arg(parts.size())};
        } else if (const std::optional<QByteArray> bytes = bytesFromBase64(entry.content)) {
            part.content = *bytes;
        } else {
            return Error{
                ErrorCode::Invalid,
                u"attachment %1 is not Base64, as its MIME type requires"_s.arg(parts.size())};
        }
    }
    return parts;
}

Response SmtpSender::failure(MessageStatus status, SendResult result, const Error &error)
{
    // The server's reply may quote a recipient, so it stays out of the connection log.
    context().connectionChanged(ConnectionState::Failure, endpoint());
    return sendFailure(status, result, u"SMTP Sender"_s, u"Error sending email message"_s,
                       error.message);
}

} // namespace millrace
