// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/simulated_peer.h"

#include "engine/base/literals.h"
#include "engine/settings/property_values.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// Returns `reply` with the MSA-2 of `model`, if both are HL7 acknowledgments.
QByteArray withControlIdOf(const QByteArray &model, QByteArray reply)
{
    // In Latin-1, the offsets of the characters are those of the bytes.
    static const QRegularExpression controlId(
        uR"(\A\s*MSH(.).*?[\r\n]MSA\1\w*\1((?:(?!\1)[^\r\n])*))"_s,
        QRegularExpression::DotMatchesEverythingOption);
    const QRegularExpressionMatch wanted = controlId.match(QString::fromLatin1(model));
    const QRegularExpressionMatch given = controlId.match(QString::fromLatin1(reply));
    if (wanted.hasMatch() && given.hasMatch())
        reply.replace(given.capturedStart(2), given.capturedLength(2),
                      wanted.captured(2).toLatin1());
    return reply;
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
    if (stored.response)
        return RecordedReply{*stored.response, stored.connectorMap};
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

SimulatedPeer::SimulatedPeer(const ConnectorConfig &destination, const ConnectorType &type,
                             const DataTypeRegistry &dataTypes)
    : m_payloadKey(sendsByScript(type, destination.properties) ? QByteArray() : type.payloadKey),
      m_complete(type.completeSimulatedResponse),
      m_validates(DestinationSettings::from(destination.properties).validateResponse)
{
    // The peer has its own settings, so it acknowledges with the default ones.
    if (type.awaitsReply || m_validates) {
        if (auto made = dataTypes.create(destination.transformer.outbound.name, {}))
            m_peerType = std::move(*made);
    }
}

Response SimulatedPeer::answer(const OutgoingMessage &message, const SimulatedReply &reply,
                               const QString &successText) const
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
        response.message = withControlIdOf(acknowledgment(message, MessageStatus::Transformed),
                                           reply.text);
        break;
    }

    if (response.status == MessageStatus::Sent) {
        response.statusMessage = successText;
        response.check = m_validates ? ResponseCheck::Validate : ResponseCheck::None;
    }

    if (m_complete)
        m_complete(message, response);
    return response;
}

Response SimulatedPeer::replay(const OutgoingMessage &message, const RecordedReply &recorded) const
{
    Response response = recorded.response;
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
QByteArray SimulatedPeer::acknowledgment(const OutgoingMessage &message, MessageStatus status) const
{
    if (!m_peerType)
        return {};
    // The payload may be something else than a message, such as SQL or an envelope.
    QByteArray content = m_payloadKey.isEmpty() ? QByteArray() : message.value(m_payloadKey);
    if (message.message->encoded && !m_peerType->metaData(content).type)
        content = message.message->encoded->data;
    const auto made = m_peerType->acknowledge(content, status, std::identity());
    return made && made->has_value() ? (*made)->message : QByteArray();
}

} // namespace millrace
