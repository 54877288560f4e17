// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/newer_deliveries.h"

#include "engine/model/config/channel_config.h"
#include "engine/model/message/run_record.h"
#include "engine/store/message_cursor.h"
#include "engine/store/search/patient_identity.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// Returns a search that finds at least the messages with these identifiers, and saves parsing the
// others. There is none if the identifiers are too many, or one may be escaped in the content.
std::vector<ContentCondition> searchForIdentifiers(const std::set<QString> &identifiers)
{
    constexpr size_t maxAlternatives = 200;
    static const QRegularExpression plain(uR"(\A[\w.-]{1,64}\z)"_s);
    if (identifiers.size() > maxAlternatives)
        return {};

    QStringList alternatives;
    for (const QString &identifier : identifiers) {
        if (!identifier.contains(plain))
            return {};
        alternatives += QRegularExpression::escape(identifier);
    }
    return {ContentCondition{
        alternatives.join(u'|'), ContentCondition::Kind::Pattern, {ContentType::Raw}}};
}

QString textOfKeyColumn(const Value &value)
{
    return value.isNull() ? QString() : value.toText();
}

} // namespace

NewerDeliveries::NewerDeliveries(MessageReader &reader, ChannelId channelId, Key key,
                                 MessageId since, std::stop_token stop)
    : m_reader(reader), m_channelId(std::move(channelId)), m_key(std::move(key)), m_since(since),
      m_stop(std::move(stop))
{}

Result<bool> NewerDeliveries::prepareFor(const std::vector<MessageId> &ids)
{
    std::set<std::vector<PatientKey>> seen{std::vector<PatientKey>()};
    std::vector<Patient> patients;
    for (std::set rest(ids.begin(), ids.end()); !rest.empty() && !m_stop.stop_requested();) {
        ASSIGN_OR_RETURN(const auto messages, takeNewest(rest));
        for (const ReadMessage &message : messages) {
            if (seen.insert(keysToFind(message.patient)).second)
                patients.push_back(message.patient);
        }
    }
    RETURN_IF_ERROR(read(patients));
    return std::ranges::any_of(patients,
                               [](const Patient &each) { return !each.identifier.isEmpty(); });
}

Result<std::optional<NewerDeliveries::ByDestination>> NewerDeliveries::newest(
    const ConnectorMessage &source)
{
    const Patient patient = patientOf(source.metaData, source.raw);
    const std::vector<PatientKey> keys = keysToFind(patient);
    if (keys.empty())
        return std::optional<ByDestination>();
    const auto isRead = [this](const PatientKey &key) { return m_readKeys.contains(key); };
    if (!std::ranges::all_of(keys, isRead))
        RETURN_IF_ERROR(read({patient}));

    const OrderNumbers orders = source.raw ? orderNumbersIn(source.raw->data) : OrderNumbers();
    ByDestination found;
    for (const PatientKey &key : keys) {
        for (const auto &[destination, deliveries] : m_deliveries[key]) {
            for (const auto &[issuer, newest] : deliveries.byIssuer) {
                if (!orders.canBeToldFrom(issuer))
                    found[destination].related.push_back(newest);
            }
            for (const QString &number : orders.numbers) {
                if (deliveries.byNumber.contains(number))
                    found[destination].related.push_back(deliveries.byNumber.at(number));
            }
            for (const OrderNumbers::Topic &topic : orders.topicsThatOvertake()) {
                if (deliveries.byTopic.contains(topic))
                    found[destination].overtaking.push_back(deliveries.byTopic.at(topic));
            }
        }
    }
    return std::optional(std::move(found));
}

// Returns where the other messages about `patient` are filed.
std::vector<NewerDeliveries::PatientKey> NewerDeliveries::keysToFind(const Patient &patient)
{
    const bool hasIdentifier = !patient.identifier.isEmpty();
    std::vector<PatientKey> keys;
    if (hasIdentifier)
        keys.emplace_back(Match::Identifier, patient.identifier);
    if (const QString value = textOfKeyColumn(patient.inColumn); !value.isEmpty())
        keys.emplace_back(hasIdentifier ? Match::ColumnWithoutIdentifier : Match::Column, value);
    return keys;
}

std::vector<NewerDeliveries::PatientKey> NewerDeliveries::keysToFileUnder(const Patient &patient)
{
    const QString value = textOfKeyColumn(patient.inColumn);
    std::vector<PatientKey> keys;
    if (!value.isEmpty())
        keys.emplace_back(Match::Column, value);
    if (!patient.identifier.isEmpty())
        keys.emplace_back(Match::Identifier, patient.identifier);
    else if (!value.isEmpty())
        keys.emplace_back(Match::ColumnWithoutIdentifier, value);
    return keys;
}

NewerDeliveries::Patient NewerDeliveries::patientOf(const ValueMap &metaData,
                                                    const std::optional<Content> &raw) const
{
    return {m_key.readsRaw && raw ? firstPatientIdentifier(raw->data) : QString(),
            m_key.column.isEmpty() ? Value() : metaData.value(m_key.column)};
}

// Returns the messages that may be about one of `patients`.
Result<std::set<MessageId>> NewerDeliveries::candidatesFor(
    const std::vector<Patient> &patients) const
{
    std::set<QString> identifiers;
    std::vector<Value> values;
    for (const Patient &patient : patients) {
        if (!patient.identifier.isEmpty())
            identifiers.insert(patient.identifier);
        if (!textOfKeyColumn(patient.inColumn).isEmpty())
            values.push_back(patient.inColumn);
    }

    std::set<MessageId> ids;
    if (!values.empty()) {
        ASSIGN_OR_RETURN(ids, m_reader.idsWithValues(m_channelId, m_key.column, values, m_since));
    }
    if (identifiers.empty())
        return ids;

    MessageQuery query;
    query.channelId = m_channelId;
    query.contents = searchForIdentifiers(identifiers);
    query.limit = 10'000;

    ASSIGN_OR_RETURN(const MessageId last, m_reader.highestId(m_channelId));
    for (query.since = m_since; *query.since <= last && !m_stop.stop_requested();
         query.since = query.before) {
        query.before = *query.since + query.limit;
        ASSIGN_OR_RETURN(const auto found, m_reader.findIds(query));
        ids.insert(found.begin(), found.end());
    }
    return ids;
}

// Returns the entries of m_deliveries that the deliveries of `message` count for.
std::vector<MessageId *> NewerDeliveries::entriesOf(const ReadMessage &message)
{
    std::vector<MessageId *> entries;
    for (const PatientKey &key : keysToFileUnder(message.patient)) {
        if (!m_readKeys.contains(key))
            continue;
        for (const auto &[destination, member] : message.deliveries) {
            Deliveries &deliveries = m_deliveries[key][destination];
            entries.push_back(&(deliveries.byIssuer[message.orders.issuer].*member));
            for (const QString &number : message.orders.numbers)
                entries.push_back(&(deliveries.byNumber[number].*member));
            for (const OrderNumbers::Topic &topic : message.orders.topics())
                entries.push_back(&(deliveries.byTopic[topic].*member));
        }
    }
    return entries;
}

Result<void> NewerDeliveries::read(const std::vector<Patient> &patients)
{
    ASSIGN_OR_RETURN(std::set<MessageId> rest, candidatesFor(patients));
    for (const Patient &patient : patients)
        std::ranges::copy(keysToFind(patient), std::inserter(m_readKeys, m_readKeys.end()));

    // The entries of a copy wait here for its original, which may be about another patient.
    std::map<MessageId, std::vector<MessageId *>> ofCopies;
    while (!rest.empty() && !m_stop.stop_requested()) {
        ASSIGN_OR_RETURN(const auto messages, takeNewest(rest));
        for (const ReadMessage &message : messages) {
            const MessageId id = message.id;
            std::vector<MessageId *> entries = entriesOf(message);
            if (const auto inherited = ofCopies.extract(id))
                std::ranges::copy(inherited.mapped(), std::back_inserter(entries));

            const std::optional<MessageId> &original = message.original;
            for (MessageId *entry : entries) {
                if (!original) {
                    *entry = std::max(*entry, id);
                } else if (*original >= m_since && *original < id) {
                    ofCopies[*original].push_back(entry);
                    rest.insert(*original);
                }
            }
        }
    }
    return {};
}

NewerDeliveries::ReadMessage NewerDeliveries::readFrom(const Message &message) const
{
    ReadMessage read;
    read.id = message.messageId;
    read.original = message.importId ? std::nullopt : message.originalId;
    for (const ConnectorMessage &row : message.connectorMessages) {
        if (row.status == MessageStatus::Sent)
            read.deliveries[row.metaDataId] = &Newest::sent;
        else if (row.status == MessageStatus::Queued || row.status == MessageStatus::Pending)
            read.deliveries[row.metaDataId] = &Newest::queued;
    }

    const ConnectorMessage *source = connectorAt(message, sourceMetaDataId);
    if (!source)
        return read;
    read.patient = patientOf(source->metaData, source->raw);
    const auto isWanted = [this](const PatientKey &key) { return m_readKeys.contains(key); };
    if (source->raw && !read.deliveries.empty()
        && std::ranges::any_of(keysToFileUnder(read.patient), isWanted))
        read.orders = orderNumbersIn(source->raw->data);
    return read;
}

// Removes the highest of `ids`, and returns their messages, newest first.
Result<std::vector<NewerDeliveries::ReadMessage>> NewerDeliveries::takeNewest(
    std::set<MessageId> &ids) const
{
    constexpr size_t maxTaken = 1000;
    std::vector<MessageId> taken;
    while (!ids.empty() && taken.size() < maxTaken)
        taken.push_back(ids.extract(std::prev(ids.end())).value());

    const auto parts = MessageCursor::Parts::only({ContentType::Raw}, MessageDetails::MetaData);
    std::vector<ReadMessage> messages;
    for (MessageCursor cursor(m_reader, m_channelId, taken, parts); !cursor.atEnd();) {
        const Result<Message> message = cursor.next();
        if (message)
            messages.push_back(readFrom(*message));
        else if (message.error().code != ErrorCode::NotFound)
            return message.error(); // It could be the newer one.
    }
    return messages;
}

QStringList offeredKeyColumns(const ChannelConfig &channel)
{
    QStringList names;
    for (const MetaDataColumn &column : channel.metaDataColumns) {
        const bool isDefault = column.name == "SOURCE"_L1 || column.name == "TYPE"_L1;
        if (!isDefault)
            names += column.name;
    }
    return names;
}

} // namespace millrace
