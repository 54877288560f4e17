// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/preview/simulated_connectors.h"

#include "engine/base/literals.h"
#include "engine/settings/property_values.h"

namespace millrace {

namespace {

class SimulatedDestination final : public DestinationConnector
{
public:
    // `real` is set if the connector can run without reaching anything.
    SimulatedDestination(ConnectorContext &context, const ConnectorType &type,
                         const DataTypeRegistry &dataTypes, const SimulatedReplies &replies,
                         std::unique_ptr<DestinationConnector> real)
        : DestinationConnector(context), m_payloadKey(type.payloadKey),
          m_complete(type.completeSimulatedResponse), m_replies(replies), m_real(std::move(real)),
          m_validates(DestinationSettings::from(properties()).validateResponse)
    {
        // The peer has its own settings, so it acknowledges with the default ones.
        if (type.awaitsReply || m_validates) {
            if (auto made = dataTypes.create(context.config().transformer.outbound.name, {}))
                m_peerType = std::move(*made);
        }
    }

    Response send(const OutgoingMessage &message, std::stop_token stop) override
    {
        const MetaDataId id = context().config().metaDataId;
        if (m_replies.onSend && message.properties)
            m_replies.onSend(*message.properties);
        const SimulatedReply reply = m_replies.chosen.contains(id) ? m_replies.chosen.at(id)
                                                                   : SimulatedReply();
        if (m_real && reply.kind == SimulatedReply::Kind::Ack)
            return m_real->send(message, stop);
        if (m_replies.recorded.contains(id))
            return replay(message, m_replies.recorded.at(id));

        Response response;
        switch (reply.kind) {
        case SimulatedReply::Kind::Ack:
            response.message = acknowledgment(message, MessageStatus::Transformed);
            break;
        case SimulatedReply::Kind::Nack:
            response.message = acknowledgment(message, MessageStatus::Error);
            if (response.message.isEmpty())
                response = failure(u"The simulated peer rejected the message"_s);
            break;
        case SimulatedReply::Kind::Timeout:
            return failure(u"Timeout waiting for the simulated peer"_s);
        case SimulatedReply::Kind::Text: response.message = reply.text; break;
        }

        if (response.status == MessageStatus::Sent) {
            response.statusMessage = u"Simulated in a preview"_s;
            response.check = m_validates ? ResponseCheck::Validate : ResponseCheck::None;
        }

        if (m_complete)
            m_complete(message, response);
        return response;
    }

private:
    Response replay(const OutgoingMessage &message, const RecordedReply &recorded) const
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

    // Without a queue, the channel turns this into ERROR.
    static Response failure(const QString &text) { return {MessageStatus::Queued, {}, text, text}; }

    // Returns empty content if the peer has no way to acknowledge this message.
    QByteArray acknowledgment(const OutgoingMessage &message, MessageStatus status) const
    {
        if (!m_peerType)
            return {};
        // The payload may be something else than a message, such as SQL or an envelope.
        QByteArray content = m_payloadKey.isEmpty() || m_real ? QByteArray()
                                                              : message.value(m_payloadKey);
        if (message.message->encoded && !m_peerType->metaData(content).type)
            content = message.message->encoded->data;
        const auto made = m_peerType->acknowledge(content, status, std::identity());
        return made && made->has_value() ? (*made)->message : QByteArray();
    }

    const QByteArray m_payloadKey;
    const std::function<void(const OutgoingMessage &, Response &)> m_complete;
    const SimulatedReplies &m_replies;
    const std::unique_ptr<DestinationConnector> m_real;
    const bool m_validates;
    std::unique_ptr<DataType> m_peerType; // Null if the connector expects no acknowledgment.
};

ConnectorType sourceType(const ConnectorConfig &source)
{
    ConnectorType type;
    type.transportName = source.transportName;
    type.createSource = [](ConnectorContext &context) -> Result<std::unique_ptr<SourceConnector>> {
        return std::make_unique<SourceConnector>(context);
    };
    return type;
}

// Most connectors of OIE and its plugins keep what they send in `template`.
ConnectorType unknownDestinationType(const ConnectorConfig &destination)
{
    ConnectorType type;
    type.transportName = destination.transportName;
    type.mode = ConnectorMode::Destination;
    if (destination.properties.child("template")) {
        PropertySpec payload;
        payload.key = type.payloadKey = "template";
        payload.kind = PropertyKind::MultiLine;
        payload.use = PropertyUse::Template;
        payload.target = TemplateTarget::Content;
        type.properties.push_back(payload);
    }
    return type;
}

ConnectorType destinationType(const ConnectorType &real, const DataTypeRegistry &dataTypes,
                              const SimulatedReplies &replies)
{
    ConnectorType type = real;
    type.jdbcSettings = nullptr; // Its driver is no reason to start the JVM.
    type.createDestination =
        [real, &dataTypes,
         &replies](ConnectorContext &context) -> Result<std::unique_ptr<DestinationConnector>> {
        Result<std::unique_ptr<DestinationConnector>> running =
            std::unique_ptr<DestinationConnector>();
        if (sendsByScript(real, context.config().properties))
            running = real.createDestination(context);
        if (!running)
            return running;
        return std::unique_ptr<DestinationConnector>(std::make_unique<SimulatedDestination>(
            context, real, dataTypes, replies, std::move(*running)));
    };
    return type;
}

} // namespace

bool sendsByScript(const ConnectorTypeInfo &type, const PropertyTree &properties)
{
    const auto payload = std::ranges::find(type.properties, type.payloadKey, &PropertySpec::key);
    return payload != type.properties.end()
        && effectiveSpecs({*payload}, properties).front().kind == PropertyKind::Script;
}

ConnectorRegistry simulatedConnectors(const ChannelConfig &channel, const ConnectorRegistry &real,
                                      const DataTypeRegistry &dataTypes,
                                      const SimulatedReplies &replies)
{
    std::vector<ConnectorType> types{sourceType(channel.source)};
    QStringList added;
    for (const ConnectorConfig &destination : channel.destinations) {
        if (added.contains(destination.transportName))
            continue;
        added << destination.transportName;
        const ConnectorType *type = real.find(destination.transportName, destination.mode);
        types.push_back(destinationType(type ? *type : unknownDestinationType(destination),
                                        dataTypes, replies));
    }
    return ConnectorRegistry(std::move(types), real.limits());
}

} // namespace millrace
