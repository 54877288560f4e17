// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/newer_deliveries.h"

#include "engine/store/message_store.h"

namespace millrace {

NewerDeliveries::NewerDeliveries(MessageReader &reader, ChannelId channelId, QString column,
                                 MessageId since, std::stop_token stop)
    : m_reader(reader), m_channelId(std::move(channelId)), m_column(std::move(column)),
      m_since(since), m_stop(std::move(stop))
{}

Result<void> NewerDeliveries::prepareFor(const std::vector<MessageId> &ids)
{
    std::set<QString> keys{QString()};
    std::vector<Value> values;
    for (std::set rest(ids.begin(), ids.end()); !rest.empty() && !m_stop.stop_requested();) {
        ASSIGN_OR_RETURN(const auto messages, takeNewest(rest));
        for (const MessageSummary &message : messages) {
            if (keys.insert(keyOf(message.metaData)).second)
                values.push_back(message.metaData.value(m_column));
        }
    }
    return read(values);
}

Result<bool> NewerDeliveries::exist(const ValueMap &metaData, MetaDataId destination,
                                    MessageId original)
{
    const QString key = keyOf(metaData);
    if (!key.isEmpty() && !m_readKeys.contains(key))
        RETURN_IF_ERROR(read({metaData.value(m_column)}));

    const auto newest = m_newest.find({key, destination});
    return newest != m_newest.end() && newest->second > original;
}

Result<void> NewerDeliveries::read(const std::vector<Value> &values)
{
    ASSIGN_OR_RETURN(std::set<MessageId> rest,
                     m_reader.idsWithValues(m_channelId, m_column, values, m_since));
    // The deliveries of a copy wait here for its original, which may have another value.
    std::map<MessageId, std::vector<std::pair<QString, MetaDataId>>> ofCopies;
    while (!rest.empty() && !m_stop.stop_requested()) {
        ASSIGN_OR_RETURN(const auto messages, takeNewest(rest));
        for (const MessageSummary &message : messages) {
            std::vector<std::pair<QString, MetaDataId>> sent;
            if (const auto inherited = ofCopies.extract(message.messageId))
                sent = inherited.mapped();
            const QString key = keyOf(message.metaData);
            for (const ConnectorSummary &connector : message.connectors) {
                if (connector.status == MessageStatus::Sent && !key.isEmpty())
                    sent.emplace_back(key, connector.metaDataId);
            }

            const std::optional<MessageId> &original = message.originalId;
            for (const auto &delivery : sent) {
                if (!original) {
                    MessageId &newest = m_newest[delivery];
                    newest = std::max(newest, message.messageId);
                } else if (*original >= m_since && *original < message.messageId) {
                    ofCopies[*original].push_back(delivery);
                    rest.insert(*original);
                }
            }
        }
    }

    for (const Value &value : values)
        m_readKeys.insert(value.toText());
    return {};
}

// Removes the highest of `ids`, and returns their messages, newest first.
Result<std::vector<MessageSummary>> NewerDeliveries::takeNewest(std::set<MessageId> &ids) const
{
    MessageQuery query;
    query.channelId = m_channelId;
    query.limit = 1000;
    while (!ids.empty() && std::ssize(query.ids) < query.limit)
        query.ids.push_back(ids.extract(std::prev(ids.end())).value());
    ASSIGN_OR_RETURN(MessagePage page, m_reader.find(query));
    return std::move(page.messages);
}

QString NewerDeliveries::keyOf(const ValueMap &metaData) const
{
    const Value value = metaData.value(m_column);
    return value.isNull() ? QString() : value.toText();
}

} // namespace millrace
