// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/schema/run_record_upgrade.h"

#include "engine/model/message/run_record.h"
#include "engine/store/load_queries.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/schema/schema.h"

namespace millrace {

namespace {

// A source map as version 12 has stored it.
struct OldSourceMap
{
    MessageId messageId;
    ValueMap entries;
    Protection protection;
};

ValueList itemsOfOldEntry(const Value &entry)
{
    return entry.list() ? *entry.list() : ValueList();
}

ConnectorSet connectorsOfOldEntry(const Value &entry)
{
    ConnectorSet ids;
    for (const Value &id : itemsOfOldEntry(entry))
        ids.insert(id.toText().toInt());
    return ids;
}

ValueMap membersOfOldEntry(const Value &entry)
{
    ValueMap map;
    if (const auto *object = entry.get<std::shared_ptr<const ValueObject>>()) {
        for (const auto &[key, member] : **object)
            map.insert(key, member);
    }
    return map;
}

bool hasOldEntries(const QByteArray &storedMap)
{
    constexpr QByteArrayView keys[] = {"repairedConnectors", "mayHaveArrivedAt", "editedFrom",
                                       "skippedDestinations", "earlierFailures"};
    return std::ranges::any_of(keys, [&](QByteArrayView key) { return storedMap.contains(key); });
}

RunRecord takeOldEntries(ValueMap &map, const MessageSummary &message)
{
    RunRecord run;
    run.takenOver = connectorsOfOldEntry(map.take(u"repairedConnectors"_s));
    run.mayHaveArrivedAt = connectorsOfOldEntry(map.take(u"mayHaveArrivedAt"_s));
    // A plain copy of an edited copy has inherited this entry.
    run.isEdited = map.take(u"editedFrom"_s).toText().toLongLong() == message.originalId;

    for (const Value &item : itemsOfOldEntry(map.take(u"skippedDestinations"_s))) {
        const ValueMap members = membersOfOldEntry(item);
        const auto number = [&members](const QString &key) {
            return members.value(key).toText().toInt();
        };
        run.skipped.push_back({number(u"metaDataId"_s), number(u"chainId"_s), number(u"orderId"_s),
                               membersOfOldEntry(members.value(u"channelMap"_s)),
                               membersOfOldEntry(members.value(u"responseMap"_s))});
    }

    // That was a list of guesses. The targets now find those failures through the earlier runs.
    map.remove(u"earlierFailures"_s);
    run.replaces = {message.messageId, message.originalId.value_or(message.messageId)};
    return run;
}

// Version 1.1 left a failure at the source open until its copies had reached all destinations.
// Returns those that they have reached, by original.
Result<std::map<MessageId, ConnectorSet>> destinationsOfCopies(const ChannelRows &channel)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT s.message_id, c.id FROM (SELECT message_id, received_date FROM d_mm%1"
            " WHERE %2 AND resolved_by IS NULL AND id = 0) s"
            " JOIN d_m%1 m ON m.original_id = s.message_id JOIN d_mm%1 c ON c.message_id = m.id"
            " WHERE m.import_id IS NULL AND m.received_date >= s.received_date AND c.id <> 0"_s.arg(
                QString::number(channel.local), isFailedConnector())));
    std::map<MessageId, ConnectorSet> reached;
    while (rows.next())
        reached[rows.value(0).toLongLong()].insert(rows.value(1).toInt());
    return reached;
}

Result<void> convertSourceMap(const ChannelRows &channel, OldSourceMap map,
                              const ConnectorSet &reachedByCopies)
{
    const auto store = [&](MetaDataId connector, ContentType type,
                           const QByteArray &content) -> Result<void> {
        const auto row = RowIdentity::content(channel.id, map.messageId, connector, type, {});
        ASSIGN_OR_RETURN(const QByteArray stored,
                         channel.codec.encode(content, row, map.protection));
        RETURN_IF_ERROR(channel.connection.query(
            u"INSERT INTO d_mc%1 (message_id, metadata_id, content_type, content)"
            " VALUES (?, ?, ?, ?) ON CONFLICT (message_id, metadata_id, content_type)"
            " DO UPDATE SET content = excluded.content"_s.arg(channel.local),
            {map.messageId, connector, int(type), stored}));
        return {};
    };

    ASSIGN_OR_RETURN(const auto found,
                     LoadQueries::outlines(channel, QString::number(map.messageId)));
    if (found.empty())
        return {};
    RunRecord run = takeOldEntries(map.entries, found.front());
    for (const MetaDataId id : reachedByCopies)
        run.skipped.push_back({id});

    for (const ConnectorSummary &row : found.front().connectors) {
        const RunRecord own = row.metaDataId == sourceMetaDataId ? run : recordForNext(run);
        RETURN_IF_ERROR(store(row.metaDataId, ContentType::RunRecord, own.toStored()));
    }
    return store(sourceMetaDataId, ContentType::SourceMap, mapToStored(map.entries));
}

Result<void> convertSourceMaps(const ChannelRows &channel)
{
    ASSIGN_OR_RETURN(auto reached, destinationsOfCopies(channel));
    const QString nextPage =
        u"SELECT %1 FROM d_mc%2 x WHERE message_id > ? AND metadata_id = 0 AND content_type = %3"
        " ORDER BY message_id LIMIT 200"_s.arg(contentColumns)
            .arg(channel.local)
            .arg(int(ContentType::SourceMap));

    for (MessageId last = 0, start = -1; last != start;) {
        start = last;
        std::vector<OldSourceMap> maps;
        ASSIGN_OR_RETURN(QSqlQuery rows, channel.connection.query(nextPage, {start}));
        while (rows.next()) {
            last = rows.value(0).toLongLong();
            const Result<QByteArray> content = contentOf(channel, rows);
            if (!content && content.error().code != ErrorCode::Corrupt)
                return content.error();
            if (!content || !(hasOldEntries(*content) || reached.contains(last)))
                continue;

            const bool isEncrypted = ContentCodec::isEncrypted(rows.value(4).toByteArray());
            if (const Result<ValueMap> entries = mapFromStored(*content))
                maps.push_back(
                    {last, *entries, isEncrypted ? Protection::Encryption : Protection::Checksum});
        }

        for (const OldSourceMap &map : maps)
            RETURN_IF_ERROR(convertSourceMap(channel, map, reached[map.messageId]));
    }
    return {};
}

// What a connector has routed before its received date belongs to an earlier run. But version 12
// renewed that date when it repeated only the send. Such a message has earlier attempts, unless its
// content has been removed.
Result<void> restoreStartsOfRuns(const ChannelRows &channel)
{
    const auto hasContent = [&channel](ContentType type) {
        return u"EXISTS (SELECT 1 FROM d_mc%1 x WHERE x.message_id = d_mm%1.message_id"
               " AND x.metadata_id = 0 AND x.content_type = %2)"_s.arg(channel.local)
                   .arg(int(type));
    };
    const QString sourceDate = u"(SELECT s.received_date FROM d_mm%1 s"
                               " WHERE s.message_id = d_mm%1.message_id AND s.id = 0)"_s.arg(
                                   channel.local);
    return channel.connection.execute(
        u"UPDATE d_mm%1 SET received_date = %2"
        " WHERE routes > 0 AND received_date > %2 AND (%3 OR NOT %4)"_s
            .arg(QString::number(channel.local), sourceDate,
                 hasContent(ContentType::EarlierAttempts), hasContent(ContentType::Raw))
            .toUtf8());
}

} // namespace

Result<void> convertToVersion13(const Upgrade &upgrade)
{
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(upgrade.connection));
    for (const auto &[id, local] : channels) {
        const ChannelRows channel{upgrade.connection, upgrade.codec, id, local, {}};
        RETURN_IF_ERROR(convertSourceMaps(channel));
        RETURN_IF_ERROR(restoreStartsOfRuns(channel));
    }
    return {};
}

} // namespace millrace
