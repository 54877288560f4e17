// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/message_removal.h"

#include "engine/base/literals.h"
#include "engine/model/message/run_record.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/outcomes/message_paths.h"
#include "engine/store/search/search_index.h"

#include <QVariant>

namespace millrace {

namespace {

Result<std::vector<MessageId>> removableIds(SqlConnection &connection, LocalChannelId local,
                                            const MessageRemoval &removal,
                                            std::span<const MessageId> ids)
{
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     connection.query(u"SELECT m.id FROM d_m%1 m WHERE m.id IN (%2)"_s.arg(
                                          QString::number(local), sqlList(ids))
                                      + removableCondition(local, removal)));
    std::vector<MessageId> found;
    while (rows.next())
        found.push_back(rows.value(0).toLongLong());
    return found;
}

Result<std::map<MetaDataId, qint64>> queuedRows(SqlConnection &connection, LocalChannelId local,
                                                const QString &where)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(
            u"SELECT id, count(*) FROM d_mm%1 WHERE %2 AND status = 'Q' AND id <> 0 GROUP BY id"_s
                .arg(QString::number(local), where)));
    std::map<MetaDataId, qint64> queued;
    while (rows.next())
        queued[rows.value(0).toInt()] = rows.value(1).toLongLong();
    return queued;
}

Result<int> deleteFrom(SqlConnection &connection, const char *table, LocalChannelId local,
                       const QString &where)
{
    return connection.change("DELETE FROM " + QByteArray(table) + QByteArray::number(local)
                             + " WHERE " + where.toUtf8());
}

} // namespace

QString removableCondition(LocalChannelId local, const MessageRemoval &removal)
{
    using Spare = MessageRemoval::Spare;
    QString condition;
    if (removal.spare != Spare::Nothing)
        condition += u" AND m.processed = TRUE"_s;
    if (removal.spare == Spare::Waiting || removal.spare == Spare::WaitingOrErrored) {
        condition += u" AND NOT EXISTS (SELECT 1 FROM d_mm%1 w WHERE w.message_id = "
                     "m.id AND w.status IN (%2))"_s.arg(
                         QString::number(local),
                         removal.spare == Spare::Waiting ? u"'Q', 'P'"_s : u"'E', 'Q', 'P'"_s);
    }

    // Nothing else says that these have failed.
    if (removal.spare == Spare::WaitingOrErrored) {
        condition += u" AND m.id NOT IN (%1)"_s.arg(pathEntryMessages(
            local,
            u"t.outcome = %1 AND t.resolved_by IS NULL AND t.reference IS NULL"_s.arg(
                storedOutcome(MessageOutcome::Failed))));
    }

    if (removal.receivedBefore) {
        condition += u" AND EXISTS (SELECT 1 FROM d_mm%1 s WHERE s.message_id = m.id "
                     "AND s.id = 0 AND s.received_date < %2)"_s.arg(local)
                         .arg(*removal.receivedBefore);
    }
    return condition;
}

// The earlier runs of a message are stored with its source, so they outlive the rows of `removed`.
Result<void> removeFromEarlierRuns(const ChannelRows &channel, const QString &messages,
                                   const std::vector<MetaDataId> &removed)
{
    constexpr ContentType type = ContentType::EarlierRuns;
    const QString table = u"d_mc%1"_s.arg(channel.local);
    const QString isRow = u"metadata_id = 0 AND content_type = %1"_s.arg(int(type));
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT message_id, content FROM %1 WHERE %2 AND %3"_s.arg(table, isRow, messages),
            {}));
    std::map<MessageId, QByteArray> contents;
    while (rows.next())
        contents[rows.value(0).toLongLong()] = rows.value(1).toByteArray();

    for (const auto &[id, stored] : contents) {
        const auto identity = RowIdentity::content(channel.id, id, sourceMetaDataId, type, {});
        const Result<QByteArray> decoded = channel.codec.decode(stored, identity);
        if (!decoded) // Nobody else can read it either.
            continue;

        ConnectorMessage source;
        source.earlierRuns = *decoded;
        std::vector<EarlierRun> runs = earlierRunsOf(source);
        for (EarlierRun &run : runs) {
            std::erase_if(run.connectorMessages, [&removed](const ConnectorMessage &row) {
                return !row.isSource() && std::ranges::count(removed, row.metaDataId) > 0;
            });
        }

        const Protection protection = ContentCodec::isEncrypted(stored) ? Protection::Encryption
                                                                        : Protection::Checksum;
        ASSIGN_OR_RETURN(const QByteArray rest,
                         channel.codec.encode(earlierRunsToStored(runs), identity, protection));
        RETURN_IF_ERROR(channel.connection.query(
            u"UPDATE %1 SET content = ? WHERE message_id = ? AND %2"_s.arg(table, isRow),
            {rest, id}));
    }
    return {};
}

// Deletes child rows before their parents, so that there are never orphans.
Result<RemovedSlice> removeSlice(const ChannelRows &channel, const MessageRemoval &removal,
                                 std::span<const MessageId> ids)
{
    using Part = MessageRemoval::Part;
    SqlConnection &connection = channel.connection;
    const LocalChannelId local = channel.local;
    SqlTransaction transaction(connection);
    RETURN_IF_ERROR(transaction.begin());
    ASSIGN_OR_RETURN(const std::vector<MessageId> removable,
                     removableIds(connection, local, removal, ids));
    RemovedSlice slice;
    slice.counts.messages = qint64(removable.size());
    if (removable.empty())
        return slice;
    RETURN_IF_ERROR(MessagePaths::prepareRemoval(channel, removal, removable));

    const QString messages = u"message_id IN (%1)"_s.arg(sqlList(removable));
    const bool someConnectors = removal.part == Part::ConnectorMessages;
    const QString connectors = someConnectors ? u" IN (%1)"_s.arg(sqlList(removal.connectors))
                                              : QString();
    const QString byOwner = someConnectors ? messages + u" AND metadata_id"_s + connectors
                                           : messages;
    const QString byId = someConnectors ? messages + u" AND id"_s + connectors : messages;
    if (removal.part != Part::Contents) {
        Result<std::map<MetaDataId, qint64>> queued = queuedRows(connection, local, byId);
        if (!queued)
            return queued.error();
        slice.queued = std::move(queued).value();
    }

    if (someConnectors)
        RETURN_IF_ERROR(removeFromEarlierRuns(channel, messages, removal.connectors));

    struct Step
    {
        const char *table;
        QString where;
        bool isWanted;
    };
    const Step steps[] = {
        {"d_ma", messages, !someConnectors},
        {"d_mcm", byOwner, removal.part != Part::Contents},
        {"d_mc", byOwner, true},
        {"d_mm", byId, removal.part != Part::Contents},
        {"d_m", u"id IN (%1)"_s.arg(sqlList(removable)), removal.part == Part::Messages},
    };
    for (const Step &step : steps) {
        if (!step.isWanted)
            continue;
        ASSIGN_OR_RETURN(const int deleted, deleteFrom(connection, step.table, local, step.where));
        if (qstrcmp(step.table, "d_mc") == 0)
            slice.counts.contents = deleted;
    }
    RETURN_IF_ERROR(SearchIndex::invalidate(connection, local, removable));
    const Result<void> committed = transaction.commit();
    return committed ? Result<RemovedSlice>(std::move(slice))
                     : Result<RemovedSlice>(committed.error());
}

QByteArray clearingSql(LocalChannelId local, const ClearStatisticsRequest &clearing)
{
    static const std::pair<MessageStatus, const char *> columns[] = {
        {MessageStatus::Received, "received"},
        {MessageStatus::Filtered, "filtered"},
        {MessageStatus::Sent, "sent"},
        {MessageStatus::Error, "error"}};
    QByteArrayList zeroes;
    for (const auto &[status, column] : columns) {
        if (std::find(clearing.statuses.begin(), clearing.statuses.end(), status)
            == clearing.statuses.end())
            continue;
        zeroes += column + QByteArray(" = 0");
        if (clearing.includeLifetime)
            zeroes += column + QByteArray("_lifetime = 0");
    }

    QByteArrayList rows;
    if (clearing.channelTotals)
        rows += "metadata_id IS NULL";
    if (!clearing.connectors)
        rows += "metadata_id IS NOT NULL";
    else if (!clearing.connectors->empty())
        rows += "metadata_id IN (" + sqlList(*clearing.connectors).toLatin1() + ")";
    if (zeroes.isEmpty() || rows.isEmpty())
        return {};

    return "UPDATE d_ms" + QByteArray::number(local) + " SET " + zeroes.join(", ") + " WHERE "
        + rows.join(" OR ");
}

} // namespace millrace
