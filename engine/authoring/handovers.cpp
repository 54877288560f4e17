// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/handovers.h"

#include "engine/connectors/jms/jms_provider.h"

namespace millrace::authoring {

std::optional<Handover::Kind> handoverKindOf(const ConnectorConfig &connector)
{
    const QString &type = connector.transportName;
    if (type.startsWith(u"AS4 "))
        return Handover::Kind::As4Transfer;
    if (type == u"Document Publisher")
        return Handover::Kind::Document;
    if (type.startsWith(u"JMS ") && JmsProvider::isEmbedded(connector.properties))
        return Handover::Kind::Broker;
    return std::nullopt;
}

std::vector<Handover> handoversOf(const Message &message, const ChannelConfig &channel)
{
    std::vector<Handover> handovers;
    for (const ConnectorMessage &row : message.connectorMessages) {
        const ConnectorConfig *config = channel.connector(row.metaDataId);
        if (!config)
            continue;
        const ValueMap &map = row.isSource() ? row.sourceMap : row.connectorMap;
        const auto number = [&map](const QString &key) {
            return map.value(key).toText().toLongLong();
        };
        const std::optional<Handover::Kind> kind = handoverKindOf(*config);
        if (kind == Handover::Kind::As4Transfer && number(u"as4Transfer"_s) > 0) {
            handovers.push_back(
                {Handover::Kind::As4Transfer, row.metaDataId, {}, number(u"as4Transfer"_s)});
        } else if (kind == Handover::Kind::Document && map.contains(u"documentId"_s)) {
            handovers.push_back({Handover::Kind::Document, row.metaDataId,
                                 config->properties.trimmed("documentType"),
                                 number(u"outboundStoreNumber"_s),
                                 map.value(u"documentId"_s).toText()});
        } else if (kind == Handover::Kind::Broker
                   && (row.isSource() || row.status == MessageStatus::Sent)) {
            handovers.push_back({Handover::Kind::Broker, row.metaDataId,
                                 config->properties.trimmed("destinationName")});
        }
    }
    return handovers;
}

} // namespace millrace::authoring
