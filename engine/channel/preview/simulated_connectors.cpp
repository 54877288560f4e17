// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/preview/simulated_connectors.h"

#include "engine/base/literals.h"

namespace millrace {

namespace {

// A destination always has a reply here, so that a new template cannot change the result of a test.
PossibleReplies possibleReplies(const SimulatedReplies &replies, MetaDataId id, bool isScript)
{
    const SimulatedReply chosen = replies.chosen.contains(id) ? replies.chosen.at(id)
                                                              : SimulatedReply();
    const bool runsScript = isScript && chosen.kind == SimulatedReply::Kind::Ack;
    if (replies.recorded.contains(id) && !runsScript)
        return {.original = replies.recorded.at(id)};
    return {.chosen = chosen};
}

ConnectorType destinationType(const ConnectorType &real, const DataTypeRegistry &dataTypes,
                              const SimulatedReplies &replies)
{
    ConnectorType type = real;
    type.jdbcSettings = nullptr; // It needs no driver.
    type.createDestination =
        [real, &dataTypes,
         &replies](ConnectorContext &context) -> Result<std::unique_ptr<DestinationConnector>> {
        const MetaDataId id = context.config().metaDataId;
        const bool isScript = sendsByScript(real, context.config().properties);
        auto simulated = std::make_unique<SimulatedDestination>(
            context, real, dataTypes, u"Simulated in a preview"_s,
            [&replies, id, isScript](const OutgoingMessage &message) {
                if (replies.onSend && message.properties)
                    replies.onSend(*message.properties);
                return possibleReplies(replies, id, isScript);
            });
        if (isScript) {
            ASSIGN_OR_RETURN(auto script, real.createDestination(context));
            simulated->setScript(std::move(script));
        }
        return std::unique_ptr<DestinationConnector>(std::move(simulated));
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
