// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/failures.h"

#include "engine/base/literals.h"
#include "engine/store/message_rows.h"
#include "engine/store/schema.h"
#include "engine/store/search/search_index.h"

#include <set>

namespace millrace {

namespace {

// Returns a query for the IDs of the messages whose transfers meet `condition`.
QString transferMessages(LocalChannelId local, const QString &condition)
{
    return u"SELECT t.message_id FROM failed_transfer t WHERE t.channel_id = (SELECT channel_id "
           "FROM d_channels WHERE local_channel_id = %1) AND %2"_s.arg(QString::number(local),
                                                                       condition);
}

// The condition is that of the partial index.
QString failedConnectorMessages(LocalChannelId local)
{
    return u"SELECT message_id FROM d_mm%1 WHERE status = 'E' AND resolved_by IS NULL"_s.arg(local);
}

// Extends the query `messages` by those whose failures they have taken over, directly or not.
QString withRepairedOriginals(LocalChannelId local, const QString &messages)
{
    return u"WITH RECURSIVE r(id) AS (SELECT message_id FROM (%2) s UNION SELECT o.message_id FROM "
           u"r"
           " JOIN d_mm%1 o ON o.resolved_by = r.id WHERE o.resolved_by > 0) SELECT id FROM r"_s.arg(
               QString::number(local), messages);
}

QString failedMessages(LocalChannelId local)
{
    return withRepairedOriginals(local,
                                 failedConnectorMessages(local) + u" UNION "_s
                                     + transferMessages(local, u"t.resolved_by IS NULL"_s));
}

// Returns the condition that the message whose ID is the expression `id` is queued or unfinished.
QString isWaiting(LocalChannelId local, const QString &id)
{
    return u"(EXISTS (SELECT 1 FROM d_m%1 w WHERE w.id = %2 AND w.processed = FALSE) OR EXISTS"
           " (SELECT 1 FROM d_mm%1 w WHERE w.message_id = %2 AND w.status IN ('P', 'Q')))"_s.arg(
               QString::number(local), id);
}

// Returns the start of a query with the table `repairs`. It pairs each message in the list `ids`,
// as `original`, with each that has taken over a failure from it, directly or not, as `repair`.
QString withRepairsOf(LocalChannelId local, const QString &ids)
{
    return u"WITH RECURSIVE repairs(original, repair) AS (SELECT message_id, resolved_by FROM "
           u"d_mm%1"
           " WHERE message_id IN (%2) AND +resolved_by > 0 UNION SELECT r.original, x.resolved_by "
           "FROM"
           " repairs r JOIN d_mm%1 x ON x.message_id = r.repair WHERE +x.resolved_by > 0) "_s.arg(
               QString::number(local), ids);
}

Result<void> storeResolutionNote(const ChannelRows &channel, MessageId id, const QString &note)
{
    constexpr ContentType type = ContentType::ResolutionNote;
    // The channel's settings are not known here, and the note may name a patient.
    ASSIGN_OR_RETURN(
        const QByteArray stored,
        channel.codec.encode(note.toUtf8(),
                             RowIdentity::content(channel.id, id, sourceMetaDataId, type, {}),
                             Protection::Encryption));
    RETURN_IF_ERROR(channel.connection.query(
        u"INSERT INTO d_mc%1 (message_id, metadata_id, content_type, content) VALUES (?, 0, ?, ?)"_s
            .arg(channel.local),
        {id, int(type), stored}));
    return {};
}

} // namespace

Result<void> resolveByMessage(SqlConnection &connection, LocalChannelId local,
                              const ChannelId &channelId,
                              const WriteBatch::ResolveFailures &operation)
{
    // The failure of a message may have passed on to a copy that the caller does not know.
    std::set<MessageId> earlier(operation.earlier.begin(), operation.earlier.end());
    for (size_t known = 0; std::exchange(known, earlier.size()) != earlier.size();) {
        ASSIGN_OR_RETURN(QSqlQuery rows,
                         connection.query(u"SELECT resolved_by FROM d_mm%1 WHERE message_id IN (%2)"
                                          " AND resolved_by > 0"_s.arg(QString::number(local),
                                                                       sqlList(earlier))));
        while (rows.next())
            earlier.insert(rows.value(0).toLongLong());
    }
    const QString change =
        u" SET resolved_by = %1 WHERE resolved_by IS NULL AND message_id IN (%2)"_s.arg(
            QString::number(operation.messageId), sqlList(earlier));
    if (!operation.connectors.empty()) {
        RETURN_IF_ERROR(connection.query(u"UPDATE d_mm%1%2 AND status = 'E' AND id IN (%3)"_s.arg(
            QString::number(local), change, sqlList(operation.connectors))));
    }
    if (operation.includesTransfers) {
        RETURN_IF_ERROR(connection.query(
            u"UPDATE failed_transfer%1 AND channel_id = ?"_s.arg(change), {channelId}));
    }
    return {};
}

Result<qint64> resolveByUser(const ChannelRows &channel, std::span<const MessageId> ids,
                             const UserResolution &resolution)
{
    const QString local = QString::number(channel.local);
    const QString user = QString::number(resolvedByUser);
    const std::optional<QString> &note = resolution.note;
    const bool isForAll = resolution.connectors.empty();
    const QString hasFailed = isForAll
        ? u"status = 'E'"_s
        : u"status = 'E' AND id IN (%1)"_s.arg(sqlList(resolution.connectors));
    ASSIGN_OR_RETURN(
        std::vector<MessageId> withRepairs,
        channel.idList(withRepairsOf(channel.local, sqlList(ids)) + u"SELECT repair FROM repairs"_s,
                       {}));
    withRepairs.insert(withRepairs.end(), ids.begin(), ids.end());
    const QString where = u"resolved_by %1 AND message_id IN (%2)"_s.arg(
        note ? u"IS NULL"_s : u"= "_s + user, sqlList(withRepairs));
    QString sql = u"SELECT DISTINCT message_id FROM d_mm%1 WHERE %2 AND %3"_s.arg(local, hasFailed,
                                                                                  where);
    if (isForAll)
        sql += u" UNION "_s + transferMessages(channel.local, where);
    ASSIGN_OR_RETURN(const std::vector<MessageId> affected, channel.idList(sql, {}));
    if (affected.empty())
        return 0;
    const QString change = u" SET resolved_by = %1 WHERE %2"_s.arg(note ? user : u"NULL"_s, where);
    SqlConnection &connection = channel.connection;
    RETURN_IF_ERROR(connection.query(u"UPDATE d_mm%1%2 AND %3"_s.arg(local, change, hasFailed)));
    if (isForAll) {
        RETURN_IF_ERROR(connection.query(
            u"UPDATE failed_transfer%1 AND channel_id = ?"_s.arg(change), {channel.id}));
    }
    RETURN_IF_ERROR(
        connection.query(u"DELETE FROM d_mc%1 WHERE message_id IN (%2) AND content_type = ?"_s.arg(
                             local, sqlList(affected)),
                         {int(ContentType::ResolutionNote)}));
    if (note) {
        for (const MessageId id : affected)
            RETURN_IF_ERROR(storeResolutionNote(channel, id, *note));
    }
    RETURN_IF_ERROR(SearchIndex::markPending(connection, channel.local, affected));
    return qint64(affected.size());
}

QString outcomeClause(const ChannelRows &channel, const std::vector<MessageOutcome> &outcomes)
{
    using enum MessageOutcome;
    // In this form, the database can start from the index of failures.
    const QString hasFailed = u"m.id IN (%1)"_s.arg(failedMessages(channel.local));
    if (outcomes == std::vector{Failed})
        return hasFailed;
    const auto hasStatus = [&channel](const QString &letters) {
        return u"EXISTS (SELECT 1 FROM d_mm%1 x WHERE x.message_id = m.id AND x.status IN (%2))"_s
            .arg(QString::number(channel.local), letters);
    };
    const QString awaitingRepair = withRepairedOriginals(
        channel.local,
        u"SELECT y.message_id FROM d_mm%1 y WHERE y.resolved_by > 0 AND %2"_s.arg(
            QString::number(channel.local), isWaiting(channel.local, u"y.resolved_by"_s)));
    const std::pair<MessageOutcome, QString> rules[] = {
        {Failed, hasFailed},
        {Waiting,
         u"m.processed = FALSE OR %1 OR m.id IN (%2)"_s.arg(hasStatus(u"'P', 'Q'"_s),
                                                            awaitingRepair)},
        {Resolved,
         u"%1 OR m.id IN (%2)"_s.arg(hasStatus(u"'E'"_s),
                                     transferMessages(channel.local, u"TRUE"_s))},
        {Delivered, hasStatus(u"'S'"_s)}};
    QString clause = u"CASE"_s;
    for (const auto &[outcome, condition] : rules)
        clause += u" WHEN %1 THEN %2"_s.arg(condition, QString::number(int(outcome)));
    return clause + u" ELSE %1 END IN (%2)"_s.arg(int(Filtered)).arg(sqlList(outcomes));
}

Result<std::map<MessageId, std::vector<FailedTransfer>>> failedTransfers(const ChannelRows &channel,
                                                                         const QString &ids)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(u"SELECT message_id, id, resolved_by FROM failed_transfer WHERE "
                                 "channel_id = ? AND message_id IN (%1) ORDER BY id"_s.arg(ids),
                                 {channel.id}));
    std::map<MessageId, std::vector<FailedTransfer>> transfers;
    while (rows.next()) {
        transfers[rows.value(0).toLongLong()].push_back(
            {rows.value(1).toLongLong(), optionalNumber(rows.value(2))});
    }
    return transfers;
}

Result<std::map<MessageId, MessageOutcome>> unfinishedRepairs(const ChannelRows &channel,
                                                              const QString &ids)
{
    using enum MessageOutcome;
    const QString hasFailed = u"EXISTS (%1 AND message_id = repair) OR EXISTS (%2)"_s.arg(
        failedConnectorMessages(channel.local),
        transferMessages(channel.local, u"t.message_id = repair AND t.resolved_by IS NULL"_s));
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            withRepairsOf(channel.local, ids)
            + u"SELECT original, max(CASE WHEN %1 THEN %2 WHEN %3 THEN %4 END) FROM repairs GROUP BY original"_s
                  .arg(hasFailed, QString::number(int(Failed)),
                       isWaiting(channel.local, u"repair"_s), QString::number(int(Waiting)))));
    std::map<MessageId, MessageOutcome> outcomes;
    while (rows.next()) {
        if (!rows.isNull(1))
            outcomes[rows.value(0).toLongLong()] = MessageOutcome(rows.value(1).toInt());
    }
    return outcomes;
}

Result<std::vector<ChannelAttention>> countAttention(SqlConnection &connection)
{
    SqlTransaction snapshot(connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(connection));
    std::vector<ChannelAttention> counts;
    for (const auto &[id, local] : channels) {
        ASSIGN_OR_RETURN(
            QSqlQuery row,
            connection.query(
                u"SELECT (SELECT count(DISTINCT message_id) FROM (%2) f),"
                " (SELECT count(*) FROM d_m%1 WHERE id IN (%3) AND id NOT IN (%2)),"
                " (SELECT count(DISTINCT message_id) FROM d_mc%1 WHERE content_type = %4)"_s.arg(
                    QString::number(local), failedConnectorMessages(local),
                    transferMessages(local, u"t.resolved_by IS NULL"_s),
                    QString::number(int(ContentType::Warnings)))));
        row.next();
        const qint64 inTransfer = row.value(1).toLongLong();
        const ChannelAttention channel{id, row.value(0).toLongLong() + inTransfer, inTransfer,
                                       row.value(2).toLongLong()};
        if (channel.failed + channel.warned > 0)
            counts.push_back(channel);
    }
    return counts;
}

} // namespace millrace
