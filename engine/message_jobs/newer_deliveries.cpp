// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/message_jobs/newer_deliveries.h"

#include "engine/store/message_store.h"
#include "engine/store/search/patient_identity.h"

#include <QRegularExpression>

namespace millrace {

namespace {

ValueMap identifierAsColumn(const ConnectorMessage &source)
{
    return {{patientField, source.raw ? patientIn(source.raw->data).identifier : QString()}};
}

// Returns a search that finds at least the messages with these identifiers, and saves parsing the
// others. There is none if the identifiers are too many, or one may be escaped in the content.
std::vector<ContentCondition> searchForIdentifiers(const std::vector<Value> &identifiers)
{
    constexpr size_t maxAlternatives = 200;
    static const QRegularExpression plain(uR"(\A[\w.-]{1,64}\z)"_s);
    if (identifiers.size() > maxAlternatives)
        return {};

    QStringList alternatives;
    for (const Value &identifier : identifiers) {
        if (!identifier.toText().contains(plain))
            return {};
        alternatives += QRegularExpression::escape(identifier.toText());
    }
    return {ContentCondition{
        alternatives.join(u'|'), ContentCondition::Kind::Pattern, {ContentType::Raw}}};
}

} // namespace

NewerDeliveries::NewerDeliveries(MessageReader &reader, ChannelId channelId, QString column,
                                 MessageId since, std::stop_token stop)
    : m_reader(reader), m_channelId(std::move(channelId)), m_column(std::move(column)),
      m_since(since), m_stop(std::move(stop))
{}

Result<bool> NewerDeliveries::prepareFor(const std::vector<MessageId> &ids)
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
    if (values.empty())
        return false;
    RETURN_IF_ERROR(read(values));
    return true;
}

Result<std::optional<NewerDeliveries::ByDestination>> NewerDeliveries::newest(
    const ConnectorMessage &source)
{
    const ValueMap metaData = m_column == patientField ? identifierAsColumn(source)
                                                       : source.metaData;
    const QString key = keyOf(metaData);
    if (key.isEmpty())
        return std::optional<ByDestination>();
    if (!m_readKeys.contains(key))
        RETURN_IF_ERROR(read({metaData.value(m_column)}));
    return std::optional(m_newest[key]);
}

// Returns the messages that may have one of `values` as their key.
Result<std::set<MessageId>> NewerDeliveries::candidatesFor(const std::vector<Value> &values) const
{
    if (m_column != patientField)
        return m_reader.idsWithValues(m_channelId, m_column, values, m_since);

    MessageQuery query;
    query.channelId = m_channelId;
    query.contents = searchForIdentifiers(values);
    query.limit = 10'000;

    std::set<MessageId> ids;
    ASSIGN_OR_RETURN(const MessageId last, m_reader.highestId(m_channelId));
    for (query.since = m_since; *query.since <= last && !m_stop.stop_requested();
         query.since = query.before) {
        query.before = *query.since + query.limit;
        ASSIGN_OR_RETURN(const auto found, m_reader.findIds(query));
        ids.insert(found.begin(), found.end());
    }
    return ids;
}

Result<void> NewerDeliveries::addIdentifiers(std::vector<MessageSummary> &messages) const
{
    constexpr qint64 bytesPerBatch = 4 << 20;
    const std::vector<ContentType> omitted = contentTypesExcept({ContentType::Raw});
    std::vector<MessageId> ids;
    std::ranges::transform(messages, std::back_inserter(ids), &MessageSummary::messageId);

    for (size_t done = 0; done < ids.size();) {
        ASSIGN_OR_RETURN(
            const auto batch,
            m_reader.loadBatch(m_channelId, std::span(ids).subspan(done), omitted, bytesPerBatch));
        for (const Result<Message> &message : batch) {
            if (message && !message->connectorMessages.empty())
                messages[done].metaData = identifierAsColumn(message->connectorMessages.front());
            ++done;
        }
    }
    return {};
}

Result<void> NewerDeliveries::read(const std::vector<Value> &values)
{
    ASSIGN_OR_RETURN(std::set<MessageId> rest, candidatesFor(values));
    // The deliveries of a copy wait here for its original, which may have another value. Each
    // points to its entry in m_newest.
    std::map<MessageId, std::vector<MessageId *>> ofCopies;
    while (!rest.empty() && !m_stop.stop_requested()) {
        ASSIGN_OR_RETURN(const auto messages, takeNewest(rest));
        for (const MessageSummary &message : messages) {
            std::vector<MessageId *> sent;
            if (const auto inherited = ofCopies.extract(message.messageId))
                sent = inherited.mapped();
            const QString key = keyOf(message.metaData);
            for (const ConnectorSummary &connector : message.connectors) {
                if (key.isEmpty())
                    break;
                if (connector.status == MessageStatus::Sent)
                    sent.push_back(&m_newest[key][connector.metaDataId].sent);
                if (connector.status == MessageStatus::Queued
                    || connector.status == MessageStatus::Pending)
                    sent.push_back(&m_newest[key][connector.metaDataId].queued);
            }

            const std::optional<MessageId> &original = message.originalId;
            for (MessageId *delivery : sent) {
                if (!original) {
                    *delivery = std::max(*delivery, message.messageId);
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
    if (m_column == patientField)
        RETURN_IF_ERROR(addIdentifiers(page.messages));
    return std::move(page.messages);
}

QString NewerDeliveries::keyOf(const ValueMap &metaData) const
{
    const Value value = metaData.value(m_column);
    return value.isNull() ? QString() : value.toText();
}

} // namespace millrace
