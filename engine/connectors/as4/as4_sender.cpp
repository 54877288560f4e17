// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/as4/as4_sender.h"

#include "engine/base/literals.h"
#include "engine/connectors/name_values.h"
#include "engine/connectors/send_failure.h"
#include "engine/connectors/shared_properties.h"

#include <QCryptographicHash>

namespace millrace {

namespace {

constexpr char profileKey[] = "exchangeProfile";

std::vector<PropertySpec> as4SenderSpecs()
{
    return {
        {.key = profileKey,
         .defaultValue = "",
         .label = SpecText::tr("Exchange profile"),
         .help = SpecText::tr("The name of an outbound AS4 profile of this workspace. It "
                              "determines the partner, the security and the splitting."),
         .use = PropertyUse::Template,
         .validate = notEmpty,
         .target = TemplateTarget::Line,
         .namesReceiver = true,
         .namedItem = WorkspaceItem::As4Profile},
        {.key = "ebmsConversationId",
         .defaultValue = "",
         .label = SpecText::tr("Conversation ID"),
         .help = SpecText::tr("If empty, each message starts its own conversation."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
        {.key = "ebmsRefToMessageId",
         .defaultValue = "",
         .label = SpecText::tr("Refers to message ID"),
         .help = SpecText::tr("The AS4 message that this one answers, if any."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Line},
        {.key = "ebmsProperties",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Message properties"),
         .help = SpecText::tr("Sent in the AS4 header, which only TLS encrypts."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Parameters},
        {.key = "ebmsPartProperties",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Part properties"),
         .help = SpecText::tr(
             "Describe each payload. Sent in the AS4 header, which only TLS encrypts."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Parameters},
        {.key = "ebmsPropertyTypes",
         .kind = PropertyKind::NameValues,
         .defaultValue = "",
         .label = SpecText::tr("Property types"),
         .help = SpecText::tr("The type attribute of the message or part property with this name."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Parameters},
        {.key = "payloadMimeType",
         .defaultValue = "",
         .label = SpecText::tr("MIME type"),
         .help = SpecText::tr("If empty, an attachment keeps its type, and text is text/plain."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Line},
        {.key = "payloadFileName",
         .defaultValue = "",
         .label = SpecText::tr("File name"),
         .help = SpecText::tr(
             "Names the first payload. Sent in the AS4 header, which only TLS encrypts."),
         .use = PropertyUse::Template,
         .group = PropertyGroup::Content,
         .target = TemplateTarget::Parameters},
        {.key = "template",
         .kind = PropertyKind::MultiLine,
         .defaultValue = "${message.encodedData}",
         .label = SpecText::tr("Template"),
         .help = SpecText::tr("The content to send. Each streamed attachment in it, and each text "
                              "between them, becomes one payload."),
         .use = PropertyUse::Template,
         .target = TemplateTarget::Content},
    };
}

// The date is stored with the message. It tells apart those that have the same number.
QString as4MessageId(const QString &workspaceId, const ConnectorMessage &message)
{
    const QStringList parts{workspaceId, message.channelId, QString::number(message.messageId),
                            QString::number(message.metaDataId),
                            QString::number(message.receivedDate)};
    const QByteArray hash = QCryptographicHash::hash(parts.join(u'\n').toUtf8(),
                                                     QCryptographicHash::Sha256);
    return QString::fromLatin1(hash.left(16).toHex()) + u"@millrace"_s;
}

// XML cannot hold most control characters. Unlike a placeholder, their codes keep names distinct.
QString escapedFileName(const QString &name)
{
    QString escaped;
    for (const QChar c : name) {
        if (c.category() == QChar::Other_Control || c.isNonCharacter())
            escaped += QString::fromLatin1(QString(c).toUtf8().toPercentEncoding());
        else
            escaped += c;
    }
    return escaped;
}

std::vector<as4::Property> typedProperties(const PropertyTree &settings, const char *key)
{
    const auto types = nameValues(settings.find("ebmsPropertyTypes"));
    std::vector<as4::Property> properties;
    for (const auto &[name, value] : nameValues(settings.find(key))) {
        properties.push_back({QString::fromUtf8(name), QString::fromUtf8(value)});
        for (const auto &[typedName, type] : types) {
            if (typedName == name)
                properties.back().type = QString::fromUtf8(type);
        }
    }
    return properties;
}

std::vector<as4::Payload> payloadsOf(const std::vector<Attachment> &parts,
                                     const PropertyTree &properties)
{
    std::vector<as4::Payload> payloads;
    for (const Attachment &part : parts) {
        if (!part.streamed && part.content.trimmed().isEmpty())
            continue;
        const bool isText = !part.streamed && part.content.isValidUtf8();
        as4::Payload &payload = payloads.emplace_back();
        payload.content = part.streamed ? *part.streamed : Blob(part.content);
        payload.mimeType = properties.trimmed("payloadMimeType");
        if (payload.mimeType.isEmpty())
            payload.mimeType = part.type;
        if (payload.mimeType.isEmpty())
            payload.mimeType = isText ? u"text/plain"_s : u"application/octet-stream"_s;
        payload.properties = typedProperties(properties, "ebmsPartProperties");
        if (isText
            && std::ranges::count(payload.properties, u"CharacterSet"_s, &as4::Property::name) == 0)
            payload.properties.push_back({u"CharacterSet"_s, u"UTF-8"_s});
    }

    if (const QString name = properties.trimmed("payloadFileName");
        !name.isEmpty() && !payloads.empty())
        payloads.front().properties.push_back({u"FileName"_s, escapedFileName(name)});
    return payloads;
}

} // namespace

ConnectorType As4Sender::descriptor(const As4Access &access)
{
    ConnectorType type;
    type.transportName = u"AS4 Sender"_s;
    type.writesToWorkspace = [](const PropertyTree &) { return true; };
    type.mode = ConnectorMode::Destination;
    type.propertiesClass = "millrace.connectors.As4SenderProperties";
    type.properties = joinSpecs({destinationConnectorSpecs(), as4SenderSpecs()});
    type.iconName = u"globe"_s;
    type.summary = [](const PropertyTree &properties) { return properties.trimmed(profileKey); };
    type.summaryLabel = SpecText::tr("Exchange profile");
    type.payloadKey = "template";
    type.expectsPayload = true;
    type.keepsAttachmentsApart = true;
    type.streamedKey = [](const PropertyTree &) { return QByteArray("template"); };
    type.createDestination = [access](ConnectorContext &context) {
        return std::unique_ptr<DestinationConnector>(std::make_unique<As4Sender>(context, access));
    };
    return type;
}

Response As4Sender::send(const OutgoingMessage &message, std::stop_token)
{
    const auto fail = [](const Error &error) {
        const bool mayPass = error.code == ErrorCode::Exhausted || error.code == ErrorCode::Io
            || error.code == ErrorCode::Busy;
        // A commit that has failed may still have reached the database.
        const SendResult result = error.code == ErrorCode::Io ? SendResult::MayHaveArrived
                                                              : SendResult::NotSent;
        return sendFailure(mayPass ? MessageStatus::Queued : MessageStatus::Error, result,
                           u"AS4 Sender"_s, u"Error submitting the message"_s, error.message);
    };
    if (!m_access.submit)
        return fail({ErrorCode::Invalid, u"there is no workspace"_s});

    const auto parts = message.splitAtAttachments(message.value("template"));
    if (!parts)
        return fail(parts.error());

    const PropertyTree &values = *message.properties;
    as4::Submission submission{.profile = values.trimmed(profileKey),
                               .messageId = as4MessageId(m_access.workspaceId, *message.message),
                               .conversationId = values.trimmed("ebmsConversationId"),
                               .refToMessageId = values.trimmed("ebmsRefToMessageId"),
                               .properties = typedProperties(values, "ebmsProperties"),
                               .payloads = payloadsOf(*parts, values),
                               .channelId = context().channelId(),
                               .channelMessageId = message.message->messageId,
                               .connector = message.message->metaDataId};
    const Result<as4::TransferId> transfer = m_access.submit(submission);
    if (!transfer)
        return fail(transfer.error());

    message.message->connectorMap.insert(u"as4Transfer"_s, *transfer);
    Response response;
    response.statusMessage = u"Submitted as AS4 message %1 (transfer %2)"_s.arg(
        submission.messageId, QString::number(*transfer));
    return response;
}

QString As4Sender::endpoint() const
{
    return properties().trimmed(profileKey);
}

} // namespace millrace
