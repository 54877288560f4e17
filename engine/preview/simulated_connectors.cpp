// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/preview/simulated_connectors.h"

#include "engine/base/literals.h"
#include "engine/channel/simulated_peer.h"

#include <algorithm>

namespace millrace {

namespace {

class SimulatedDestination final : public DestinationConnector
{
public:
    // `real` is set if the connector can run without reaching anything.
    SimulatedDestination(ConnectorContext &context, const ConnectorType &type,
                         const DataTypeRegistry &dataTypes, const SimulatedReplies &replies,
                         std::unique_ptr<DestinationConnector> real)
        : DestinationConnector(context), m_peer(context.config(), type, dataTypes),
          m_replies(replies), m_real(std::move(real))
    {
        const auto target = std::ranges::find(type.properties, PropertyKind::Channel,
                                              &PropertySpec::kind);
        if (target != type.properties.end())
            m_channelKey = target->key;
    }

    bool discards(const PropertyTree &settings) const override
    {
        return !m_channelKey.isEmpty() && settings.trimmed(m_channelKey, u"none"_s) == u"none";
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
            return m_peer.replay(message, m_replies.recorded.at(id));
        return m_peer.answer(message, reply, u"Simulated in a preview"_s);
    }

private:
    const SimulatedPeer m_peer;
    const SimulatedReplies &m_replies;
    const std::unique_ptr<DestinationConnector> m_real;
    QByteArray m_channelKey; ///< The setting with the target of a Channel Writer.
};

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

ConnectorRegistry simulatedConnectors(const ChannelConfig &channel, const ConnectorRegistry &real,
                                      const DataTypeRegistry &dataTypes,
                                      const SimulatedReplies &replies)
{
    std::vector<ConnectorType> types{unknownConnectorType(channel.source)};
    QStringList added;
    for (const ConnectorConfig &destination : channel.destinations) {
        if (added.contains(destination.transportName))
            continue;
        added << destination.transportName;
        const ConnectorType *type = real.find(destination.transportName, destination.mode);
        types.push_back(
            destinationType(type ? *type : unknownConnectorType(destination), dataTypes, replies));
    }
    return ConnectorRegistry(std::move(types), real.limits());
}

} // namespace millrace
