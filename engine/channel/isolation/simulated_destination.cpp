// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/isolation/simulated_destination.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/encoded_text.h"
#include "engine/model/settings/property_values.h"

#include <QRegularExpression>

namespace millrace {

namespace {

constexpr QLatin1String originLeadIn(" (answered with ");

// Captures MSA-2 as the second group. In Latin-1, the offsets of the characters are those of the
// bytes.
QRegularExpressionMatch findAcknowledgedId(const QByteArray &reply)
{
    static const QRegularExpression controlId(
        uR"(\A\s*MSH(.).*?[\r\n]MSA\1\w*\1((?:(?!\1)[^\r\n])*))"_s,
        QRegularExpression::DotMatchesEverythingOption);
    return controlId.match(QString::fromLatin1(reply));
}

// Returns the first MSH-10 in `content`, which may be the XML of the Sent content. Returns nothing
// if there is no MSH segment.
std::optional<QString> sentControlId(const QByteArray &content)
{
    constexpr qsizetype longestHeader = 4000;
    static const QRegularExpression header(uR"(\AMSH([^\w\s.>])[^\r\n]*)"_s);
    const qsizetype start = content.indexOf("MSH");
    const auto found = header.match(QString::fromLatin1(content.mid(start, longestHeader)));
    if (start < 0 || !found.hasMatch())
        return std::nullopt;
    return found.captured().section(found.captured(1), 9, 9);
}

// Returns `reply` with `id` as its MSA-2, if it is an HL7 acknowledgment.
QByteArray withControlId(const QString &id, QByteArray reply)
{
    if (const QRegularExpressionMatch given = findAcknowledgedId(reply); given.hasMatch())
        reply.replace(given.capturedStart(2), given.capturedLength(2), id.toLatin1());
    return reply;
}

// Returns `reply` with the MSA-2 of `model`, if both are HL7 acknowledgments.
QByteArray withControlIdOf(const QByteArray &model, const QByteArray &reply)
{
    const QRegularExpressionMatch wanted = findAcknowledgedId(model);
    return wanted.hasMatch() ? withControlId(wanted.captured(2), reply) : reply;
}

bool isAcknowledgmentOfOwnId(const ConnectorMessage &stored)
{
    const QRegularExpressionMatch found = findAcknowledgedId(stored.response->message);
    const auto hasId = [&found](const std::optional<Content> &content) {
        return content && sentControlId(content->data) == found.captured(2);
    };
    return found.hasMatch() && (hasId(stored.encoded) || hasId(stored.sent));
}

bool readsReplyContent(const ConnectorType &type, const PropertyTree &settings)
{
    return sendsByScript(type, settings)
        || (type.getsReplyContent && type.getsReplyContent(settings));
}

} // namespace

ConnectorType unknownConnectorType(const ConnectorConfig &connector)
{
    ConnectorType type;
    type.transportName = connector.transportName;
    type.mode = connector.mode;
    if (connector.isSource()) {
        type.createSource =
            [](ConnectorContext &context) -> Result<std::unique_ptr<SourceConnector>> {
            return std::make_unique<SourceConnector>(context);
        };
        return type;
    }

    type.createDestination =
        [](ConnectorContext &) -> Result<std::unique_ptr<DestinationConnector>> {
        return Error{ErrorCode::Unsupported, u"Millrace does not have this connector"_s};
    };

    type.getsReplyContent = [](const PropertyTree &) { return true; };

    // Most connectors of OIE and its plugins keep what they send in `template`.
    if (connector.properties.child("template")) {
        PropertySpec payload;
        payload.key = type.payloadKey = "template";
        payload.kind = PropertyKind::MultiLine;
        payload.use = PropertyUse::Template;
        payload.target = TemplateTarget::Content;
        type.properties.push_back(payload);
    }
    return type;
}

std::optional<RecordedReply> recordedReplyOf(const ConnectorMessage &stored)
{
    if (stored.response) {
        RecordedReply reply{*stored.response, stored.connectorMap, isAcknowledgmentOfOwnId(stored)};
        QString &text = reply.response.statusMessage;
        if (const qsizetype origin = text.lastIndexOf(originLeadIn); origin >= 0)
            text.truncate(origin);
        return reply;
    }
    if (stored.sendAttempts > 0 && stored.status == MessageStatus::Error)
        return RecordedReply{{MessageStatus::Error, {}, {}, stored.processingError}};
    return std::nullopt;
}

bool sendsByScript(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    const auto payload = std::ranges::find(type.properties, type.payloadKey, &PropertySpec::key);
    return payload != type.properties.end()
        && effectiveSpecs({*payload}, properties).front().kind == PropertyKind::Script;
}

Response withOrigin(Response response, const QString &origin)
{
    if (!origin.isEmpty())
        response.statusMessage += originLeadIn + origin + u')';
    return response;
}

Response notSentResponse(const QString &reason)
{
    Response response{MessageStatus::Queued, {}, reason, reason};
    response.failure = SendResult::NotSent;
    return response;
}

SimulatedDestination::SimulatedDestination(ConnectorContext &context, const ConnectorType &type,
                                           const DataTypeRegistry &dataTypes,
                                           const QString &successText, Replies replies)
    : DestinationConnector(context), m_successText(successText), m_replies(std::move(replies)),
      m_payloadKey(sendsByScript(type, properties()) ? QByteArray() : type.payloadKey),
      m_complete(type.completeSimulatedResponse), m_refusal(type.refusal),
      m_readsReply(readsReplyContent(type, properties())),
      m_validates(m_readsReply && DestinationSettings::from(properties()).validateResponse)
{
    const auto target = std::ranges::find(type.properties, PropertyKind::Channel,
                                          &PropertySpec::kind);
    if (target != type.properties.end())
        m_channelKey = target->key;

    const auto encoding = std::ranges::find(type.properties, PropertyKind::Encoding,
                                            &PropertySpec::kind);
    const auto payload = std::ranges::find(type.properties, m_payloadKey, &PropertySpec::key);
    const bool sendsText = payload != type.properties.end() && isInUse(*payload, type, properties())
        && !properties().flag("binary", false) && !properties().flag("dataTypeBinary", false);
    if (encoding != type.properties.end() && sendsText)
        m_encoding = *encoding;

    // The peer has its own settings, so it acknowledges with the default ones.
    if (m_readsReply && (type.awaitsReply || m_validates)) {
        if (auto made = dataTypes.create(context.config().transformer.outbound.name, {}))
            m_peerType = std::move(*made);
    }
}

bool SimulatedDestination::discards(const PropertyTree &settings) const
{
    return !m_channelKey.isEmpty() && settings.trimmed(m_channelKey, u"none"_s) == u"none";
}

// Fails as the real connector would, for text that its encoding cannot hold.
Result<void> SimulatedDestination::checkEncoding(const OutgoingMessage &message) const
{
    if (!m_encoding)
        return {};
    const Result<TextEncoding> encoding = TextEncoding::from(*message.properties, m_encoding->key,
                                                             m_encoding->defaultValue);
    const bool namesOwnCharset = message.value("contentType").toLower().contains("charset=");
    if (!encoding || namesOwnCharset)
        return {};

    const EncodedText encoded(message.value(m_payloadKey), *encoding);
    const bool isDamaged = encoded.warning && !encoded.warning->is("charset-mismatch"_code);
    return isDamaged ? message.warn(*encoded.warning) : Result<void>();
}

Response SimulatedDestination::send(const OutgoingMessage &message, std::stop_token stop)
{
    if (const auto refused = m_refusal ? m_refusal(properties(), *message.properties)
                                       : std::nullopt)
        return *refused;
    if (const Result<void> encodable = checkEncoding(message); !encodable)
        return notSentResponse(encodable.error().message);

    using enum SimulatedReply::Kind;
    const PossibleReplies replies = m_replies(message);
    if (replies.host.behavior == EndpointRule::Behavior::IsDown)
        return notSentResponse(
            u"The simulated receiver %1 is down"_s.arg(replies.host.endpoint.address));
    if (replies.host.behavior == EndpointRule::Behavior::Refuses)
        return answer(message, {Nack});

    if (m_script && replies.chosen && replies.chosen->kind == Ack)
        return m_script->send(message, stop);
    if (replies.chosen)
        return answer(message, *replies.chosen);

    // The destination may have had another connector when it got the original reply.
    if (replies.original && (m_readsReply || replies.original->response.message.isEmpty())) {
        message.noteOrigin(u"the response to the original message"_s);
        return replay(message, *replies.original);
    }
    if (m_readsReply && !replies.sample.isEmpty()) {
        message.noteOrigin(u"the destination's sample reply"_s);
        return answer(message, {Text, replies.sample});
    }
    if (m_readsReply && !replies.inboundTemplate.trimmed().isEmpty()) {
        message.noteOrigin(u"the response transformer's inbound template"_s);
        return answer(message, {Text, replies.inboundTemplate});
    }
    message.noteOrigin(u"a plain success"_s);
    return answer(message, {Ack});
}

Response SimulatedDestination::answer(const OutgoingMessage &message,
                                      const SimulatedReply &reply) const
{
    // Without a queue, the channel turns this into ERROR.
    const auto failure = [](const QString &text) {
        return Response{MessageStatus::Queued, {}, text, text};
    };

    Response response;
    switch (reply.kind) {
    case SimulatedReply::Kind::Ack:
        response.message = acknowledgment(message, MessageStatus::Transformed);
        break;
    case SimulatedReply::Kind::Nack:
        response.message = acknowledgment(message, MessageStatus::Error);
        if (response.message.isEmpty()) {
            response = failure(u"The simulated peer rejected the message"_s);
            response.failure = SendResult::Refused;
        }
        break;
    case SimulatedReply::Kind::Timeout: return failure(u"Timeout waiting for the simulated peer"_s);
    case SimulatedReply::Kind::Text:
        if (m_readsReply) {
            response.message = withControlIdOf(acknowledgment(message, MessageStatus::Transformed),
                                               reply.text);
        }
        break;
    }

    if (response.status == MessageStatus::Sent) {
        response.statusMessage = m_successText;
        response.check = m_validates ? ResponseCheck::Validate : ResponseCheck::None;
    }

    if (m_complete)
        m_complete(message, response);
    return response;
}

Response SimulatedDestination::replay(const OutgoingMessage &message,
                                      const RecordedReply &recorded) const
{
    Response response = recorded.response;
    if (recorded.echoesControlId) {
        response.message = withControlIdOf(acknowledgment(message, MessageStatus::Transformed),
                                           response.message);
    }
    response.check = m_validates ? ResponseCheck::Validate : ResponseCheck::None;
    if (!m_complete)
        return response;

    // The simulation only tells which variables the connector sets.
    ValueMap &map = message.message->connectorMap;
    const ValueMap before = map;
    Response simulated = response;
    m_complete(message, simulated);
    for (auto entry = map.begin(); entry != map.end(); ++entry) {
        if (!before.contains(entry.key()))
            *entry = recorded.connectorMap.value(entry.key(), *entry);
    }
    return response;
}

// Returns empty content if the peer has no way to acknowledge this message.
QByteArray SimulatedDestination::acknowledgment(const OutgoingMessage &message,
                                                MessageStatus status) const
{
    if (!m_peerType)
        return {};
    // The payload may be something else than a message, such as SQL or an envelope.
    QByteArray content = m_payloadKey.isEmpty() ? QByteArray() : message.value(m_payloadKey);
    if (message.message->encoded && !m_peerType->metaData(content).type)
        content = message.message->encoded->data;
    const auto made = m_peerType->acknowledge(content, status, std::identity());
    if (!made || !made->has_value())
        return {};
    // The data type answers a missing control ID with "1", which the sender would refuse.
    const bool lacksId = sentControlId(content) == QString();
    return lacksId ? withControlId({}, (*made)->message) : (*made)->message;
}

} // namespace millrace
