// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/outcomes/failures.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/message_paths.h"
#include "engine/store/outcomes/warning_resolution.h"
#include "engine/store/schema/schema.h"
#include "engine/store/search/search_index.h"

namespace millrace {

namespace {

// The condition for a failed path entry, whether or not it is resolved.
QString isFailedEntry()
{
    return u"outcome = %1"_s.arg(storedOutcome(MessageOutcome::Failed));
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

// Resolves the failures of `ids` themselves, or reopens them if `note` is unset. Returns the
// messages that it has changed.
Result<std::vector<MessageId>> resolveInChannel(const ChannelRows &channel,
                                                const std::vector<MessageId> &ids,
                                                const std::vector<MetaDataId> &connectors,
                                                const std::optional<QString> &note)
{
    const QString local = QString::number(channel.local);
    const QString user = QString::number(resolvedByUser);
    const QString where = u"resolved_by %1 AND message_id IN (%2) AND "_s.arg(
        note ? u"IS NULL"_s : u"= "_s + user, sqlList(ids));
    const auto isChosen = [&connectors](const QString &column) {
        return connectors.empty() ? QString()
                                  : u" AND %1 IN (%2)"_s.arg(column, sqlList(connectors));
    };

    const QString rows = where + isFailedConnector() + isChosen(u"id"_s);
    const QString entries = where + isFailedEntry() + isChosen(u"metadata_id"_s);
    ASSIGN_OR_RETURN(const std::vector<MessageId> affected,
                     channel.idList(u"SELECT message_id FROM d_mm%1 WHERE %2 UNION %3"_s.arg(
                                        local, rows, pathEntryMessages(channel.local, entries)),
                                    {}));
    if (affected.empty())
        return affected;

    const QString change = u" SET resolved_by = %1 WHERE "_s.arg(note ? user : u"NULL"_s);
    SqlConnection &connection = channel.connection;
    RETURN_IF_ERROR(connection.query(u"UPDATE d_mm"_s + local + change + rows));
    RETURN_IF_ERROR(connection.query(
        u"UPDATE path_entry"_s + change + entries + u" AND channel_id = ?"_s, {channel.id}));
    RETURN_IF_ERROR(
        connection.query(u"DELETE FROM d_mc%1 WHERE message_id IN (%2) AND content_type = ?"_s.arg(
                             local, sqlList(affected)),
                         {int(ContentType::ResolutionNote)}));
    if (note) {
        for (const MessageId id : affected)
            RETURN_IF_ERROR(storeResolutionNote(channel, id, *note));
    }

    RETURN_IF_ERROR(SearchIndex::invalidate(connection, channel.local, affected));
    return affected;
}

} // namespace

Result<void> resolveByMessage(SqlConnection &connection, LocalChannelId local,
                              const ChannelId &channelId,
                              const WriteBatch::ResolveFailures &operation)
{
    const QString change =
        u" SET resolved_by = %1 WHERE resolved_by IS NULL AND message_id IN (%2)"_s.arg(
            QString::number(operation.messageId), sqlList(operation.earlier));
    if (operation.connectors.empty())
        return {};
    const QString connectors = sqlList(operation.connectors);
    RETURN_IF_ERROR(connection.query(u"UPDATE d_mm%1%2 AND status = 'E' AND id IN (%3)"_s.arg(
        QString::number(local), change, connectors)));
    RETURN_IF_ERROR(connection.query(
        u"UPDATE path_entry%1 AND channel_id = ? AND %2 AND (metadata_id IN (%3)%4)"_s.arg(
            change, isFailedEntry(), connectors,
            operation.includesTransfers ? u" OR metadata_id IS NULL"_s : QString()),
        {channelId}));
    return {};
}

Result<qint64> resolveByUser(const ChannelRows &channel, std::span<const MessageId> ids,
                             const UserResolution &resolution)
{
    std::set<MessageId> withWarnings;
    if (resolution.includesWarnings) {
        ASSIGN_OR_RETURN(withWarnings, resolveWarningsByUser(channel, ids, resolution));
    }
    if (!resolution.includesFailures)
        return qint64(withWarnings.size());

    // A message counts once, even if both its warnings and its failures have changed.
    const auto resolveOwn = [&](const std::vector<MessageId> &own) -> Result<qint64> {
        ASSIGN_OR_RETURN(const auto failed,
                         resolveInChannel(channel, own, resolution.connectors, resolution.note));
        std::set<MessageId> changed = withWarnings;
        changed.insert(failed.begin(), failed.end());
        return qint64(changed.size());
    };
    if (!resolution.followsPaths)
        return resolveOwn({ids.begin(), ids.end()});

    ASSIGN_OR_RETURN(const MessagePaths paths, MessagePaths::load(channel, ids));
    ASSIGN_OR_RETURN(
        std::vector<MessageId> withRepairs,
        channel.idList(withRepairsOf(channel.local, sqlList(ids)) + u"SELECT repair FROM repairs"_s,
                       {}));
    withRepairs.insert(withRepairs.end(), ids.begin(), ids.end());
    ASSIGN_OR_RETURN(qint64 count, resolveOwn(withRepairs));
    for (const auto &[id, routed] : paths.routedMessages(resolution.connectors)) {
        ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(channel.connection, id));
        MILLRACE_CHECK(local);
        ASSIGN_OR_RETURN(const auto changed,
                         resolveInChannel({channel.connection, channel.codec, id, *local, {}},
                                          routed, {}, resolution.note));
        count += std::ssize(changed);
    }
    return count;
}

QString isFailedConnector()
{
    return u"status = 'E' AND coalesce(send_result, 0) <> %1"_s.arg(int(SendResult::Routed));
}

QString isOwnMessage(LocalChannelId local)
{
    return u"message_id NOT IN (SELECT id FROM d_m%1 WHERE import_id IS NOT NULL)"_s.arg(local);
}

QString failedConnectorMessages(LocalChannelId local)
{
    return u"SELECT message_id FROM d_mm%1 WHERE %2 AND resolved_by IS NULL AND %3"_s.arg(
        QString::number(local), isFailedConnector(), isOwnMessage(local));
}

QString pathEntryMessages(LocalChannelId local, const QString &condition)
{
    return u"SELECT t.message_id FROM path_entry t WHERE t.channel_id = (SELECT channel_id "
           "FROM d_channels WHERE local_channel_id = %1) AND %2"_s.arg(QString::number(local),
                                                                       condition);
}

QString failedMessages(LocalChannelId local)
{
    return failedConnectorMessages(local) + u" UNION "_s
        + pathEntryMessages(local, isFailedEntry() + u" AND resolved_by IS NULL"_s);
}

// An entry can outlast its message. Unlike a join, the subquery always reads that by its key.
QString failedOnlyLaterCount(LocalChannelId local, const QString &condition)
{
    const QString entries = pathEntryMessages(
        local, u"%1 AND resolved_by IS NULL AND %2"_s.arg(isFailedEntry(), condition));
    return u"SELECT count(DISTINCT (SELECT id FROM d_m%1 WHERE id = e.message_id)) FROM (%2) e"
           " WHERE e.message_id NOT IN (%3)"_s.arg(QString::number(local), entries,
                                                   failedConnectorMessages(local));
}

Result<qint64> WarningCounter::count(SqlConnection &connection, LocalChannelId local)
{
    constexpr qint64 perCall = 10'000;
    const QString rows = u"FROM d_mc%1 WHERE content_type = %2"_s.arg(local).arg(
        int(ContentType::Warnings));
    const auto number = [&](const QString &sql) -> Result<qint64> {
        ASSIGN_OR_RETURN(QSqlQuery row, connection.query(sql.arg(rows)));
        return row.next() ? row.value(0).toLongLong() : 0;
    };

    ASSIGN_OR_RETURN(const MessageId first, number(u"SELECT min(message_id) %1"_s));
    Older &older = m_older[local];
    if (first != older.first || older.usesLeft-- == 0)
        older = {};
    if (first == 0)
        return 0;

    ASSIGN_OR_RETURN(const qint64 newer,
                     number(u"SELECT count(DISTINCT message_id) %1 AND message_id > "_s
                            + QString::number(older.last)));
    m_hasReused |= older.count > 0;
    if (older.count > 0 || newer < 2 * perCall)
        return older.count + newer;

    ASSIGN_OR_RETURN(const MessageId last,
                     number(u"SELECT DISTINCT message_id %1 ORDER BY 1 DESC LIMIT 1 OFFSET "_s
                            + QString::number(perCall)));
    older = {first, last, newer - perCall, newer / perCall - 1};
    return newer;
}

Result<std::vector<ChannelAttention>> countAttention(SqlConnection &connection,
                                                     WarningCounter &warnings)
{
    SqlTransaction snapshot(connection);
    RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(connection));
    std::map<ChannelId, ChannelAttention> later;
    ASSIGN_OR_RETURN(
        QSqlQuery entries,
        connection.query(
            u"SELECT channel_id, coalesce(metadata_id, -1), outcome, count(*) FROM"
            " (SELECT * FROM path_entry WHERE outcome = %1 UNION ALL"
            " SELECT * FROM path_entry WHERE %2 AND resolved_by IS NULL) t GROUP BY 2, 1, 3"_s.arg(
                QString::number(storedOutcome(MessageOutcome::Waiting)), isFailedEntry())));
    while (entries.next()) {
        ChannelAttention &channel = later[entries.value(0).toString()];
        const bool isWaiting = outcomeFromStored(entries.value(2).toInt())
            == MessageOutcome::Waiting;
        (isWaiting ? channel.waitingLater
                   : channel.failedLater)[entries.value(1).toInt()] = entries.value(3).toLongLong();
    }

    std::vector<ChannelAttention> counts;
    for (const auto &[id, local] : channels) {
        // If an entry has a reference, another store counts it too.
        ASSIGN_OR_RETURN(
            QSqlQuery row,
            connection.query(
                u"SELECT (SELECT count(DISTINCT message_id) FROM (%1) f),"
                " (%2), (%3)"_s.arg(failedConnectorMessages(local),
                                    failedOnlyLaterCount(local, u"TRUE"_s),
                                    failedOnlyLaterCount(local, u"reference IS NOT NULL"_s))));
        row.next();
        ASSIGN_OR_RETURN(const qint64 warned, warnings.count(connection, local));
        const ChannelAttention channel{id,
                                       row.value(0).toLongLong() + row.value(1).toLongLong(),
                                       row.value(2).toLongLong(),
                                       warned,
                                       later[id].waitingLater,
                                       later[id].failedLater};
        if (channel.failed + channel.warned > 0 || !channel.waitingLater.empty())
            counts.push_back(channel);
    }
    return counts;
}

} // namespace millrace
