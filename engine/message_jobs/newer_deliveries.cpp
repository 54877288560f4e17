// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/newer_deliveries.h"

#include "engine/store/message_store.h"

namespace millrace {

Result<NewerDeliveries> NewerDeliveries::read(MessageReader &reader, const ChannelId &channelId,
                                              const QString &column, MessageId since,
                                              const std::stop_token &stop)
{
    NewerDeliveries deliveries;
    deliveries.m_column = column;
    // The messages come newest first, so the deliveries of a copy wait here for its original.
    std::map<MessageId, std::vector<std::pair<QString, MetaDataId>>> ofCopies;
    MessageQuery query;
    query.channelId = channelId;
    query.since = since;
    query.limit = 1000;
    while (!stop.stop_requested()) {
        ASSIGN_OR_RETURN(const MessagePage page, reader.find(query));
        for (const MessageSummary &message : page.messages) {
            std::vector<std::pair<QString, MetaDataId>> sent;
            if (const auto inherited = ofCopies.extract(message.messageId))
                sent = inherited.mapped();
            const QString key = deliveries.keyOf(message.metaData);
            for (const ConnectorSummary &connector : message.connectors) {
                if (connector.status == MessageStatus::Sent && !key.isEmpty())
                    sent.emplace_back(key, connector.metaDataId);
            }
            for (const auto &delivery : sent) {
                if (message.originalId)
                    ofCopies[*message.originalId].push_back(delivery);
                else
                    deliveries.m_newest.try_emplace(delivery, message.messageId);
            }
        }
        if (!page.more || page.messages.empty())
            break;
        query.before = page.messages.back().messageId;
    }
    return deliveries;
}

bool NewerDeliveries::exist(const ValueMap &metaData, MetaDataId destination,
                            MessageId original) const
{
    const auto newest = m_newest.find({keyOf(metaData), destination});
    return newest != m_newest.end() && newest->second > original;
}

QString NewerDeliveries::keyOf(const ValueMap &metaData) const
{
    const Value value = metaData.value(m_column);
    return value.isNull() ? QString() : value.toText();
}

} // namespace millrace
