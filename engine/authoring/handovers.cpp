// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/handovers.h"

#include "engine/connectors/jms/jms_provider.h"

namespace millrace::authoring {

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
        const QString &type = config->transportName;
        if (type.startsWith(u"AS4 ") && number(u"as4Transfer"_s) > 0) {
            handovers.push_back(
                {Handover::Kind::As4Transfer, row.metaDataId, {}, number(u"as4Transfer"_s)});
        } else if (type == u"Document Publisher" && map.contains(u"documentId"_s)) {
            handovers.push_back({Handover::Kind::Document, row.metaDataId,
                                 config->properties.trimmed("documentType"),
                                 number(u"outboundStoreNumber"_s),
                                 map.value(u"documentId"_s).toText()});
        } else if (type.startsWith(u"JMS ") && JmsProvider::isEmbedded(config->properties)
                   && (row.isSource() || row.status == MessageStatus::Sent)) {
            handovers.push_back({Handover::Kind::Broker, row.metaDataId,
                                 config->properties.trimmed("destinationName")});
        }
    }
    return handovers;
}

} // namespace millrace::authoring
