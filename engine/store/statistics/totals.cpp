// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/statistics/totals.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"

namespace millrace {

namespace {

constexpr std::chrono::seconds totalsMergeInterval{5};
constexpr int storedCounters = 8;

// Returns a list with `pattern` for each counter, in which % is the name of its column.
QString forEachCounter(const QString &pattern)
{
    QStringList items;
    for (const QString &name : {u"received"_s, u"filtered"_s, u"sent"_s, u"error"_s}) {
        items += QString(pattern).replace(u'%', name);
        items += QString(pattern).replace(u'%', name + u"_lifetime"_s);
    }
    return items.join(u", "_s);
}

QString sumsOfCounters()
{
    return forEachCounter(u"CAST(sum(%) AS BIGINT)"_s);
}

QString additionSql(const SqlConnection &connection, LocalChannelId local, const QString &values)
{
    const QString addition = u"% = "_s + QLatin1String(connection.dialect().greatest)
        + u"(0, s.% + excluded.%)"_s;
    return u"INSERT INTO d_ms%1 AS s (metadata_id, server_id, %2) VALUES (%3)"
           " ON CONFLICT (coalesce(metadata_id, -1), server_id) DO UPDATE SET %4;"_s.arg(
               QString::number(local), forEachCounter(u"%"_s), values, forEachCounter(addition));
}

// Adds the rows of totals_change that the statement `changes` returns to the tables of `target`.
Result<void> addChanges(SqlConnection &source, const QString &changes, SqlConnection &target)
{
    ASSIGN_OR_RETURN(QSqlQuery sums,
                     source.query(u"WITH changes AS (%1) SELECT local_channel_id, max(next_id),"
                                  " quote_nullable(metadata_id), quote_literal(server_id), %2"
                                  " FROM changes JOIN d_channels USING (local_channel_id)"
                                  " GROUP BY 1, metadata_id, server_id ORDER BY 1, 3"_s.arg(
                                      changes, sumsOfCounters())));

    QString sql;
    while (sums.next()) {
        const LocalChannelId local = sums.value(0).toLongLong();
        QStringList values;
        for (int column = 2; column < 4 + storedCounters; ++column)
            values += sums.value(column).toString();
        sql += additionSql(target, local, values.join(u','));
        if (const MessageId next = sums.value(1).toLongLong(); next > 0)
            sql += u"UPDATE d_msq%1 SET id = %2 WHERE id < %2;"_s.arg(local).arg(next);
    }
    return sql.isEmpty() ? Result<void>() : target.execute(sql.toUtf8());
}

Result<void> moveChanges(SqlConnection &connection, const QString &condition)
{
    return addChanges(
        connection, u"DELETE FROM totals_change WHERE %1 RETURNING *"_s.arg(condition), connection);
}

// All rows below these have been deleted. An open snapshot keeps them in the indexes, so each
// merge would take longer than the last if it began at the start.
struct MergedBelow
{
    qint64 transaction = 0;
    qint64 position = 0;
};

Result<MergedBelow> mergeFrom(SqlConnection &connection, const MergedBelow &merged)
{
    RETURN_IF_ERROR(connection.execute("SET synchronous_commit = off"));
    RETURN_IF_ERROR(connection.setLockTimeout(LockTimeout::brief));
    ASSIGN_OR_RETURN(QSqlQuery row,
                     connection.query(u"SELECT txid_snapshot_xmin(txid_current_snapshot()),"
                                      " (SELECT max(position) FROM journal_position"
                                      " WHERE position >= %1)"_s.arg(merged.position)));
    row.next();
    const MergedBelow next{row.value(0).toLongLong(), row.value(1).toLongLong()};

    RETURN_IF_ERROR(
        connection.query(u"DELETE FROM journal_position WHERE position >= %1 AND position < %2"_s
                             .arg(merged.position)
                             .arg(next.position)));

    const QString isNew = u"transaction_id >= %1"_s.arg(merged.transaction);
    const auto commitMove = [&connection](const QString &condition) -> Result<void> {
        SqlTransaction transaction(connection);
        RETURN_IF_ERROR(transaction.begin());
        RETURN_IF_ERROR(moveChanges(connection, condition));
        return transaction.commit();
    };
    const Result<void> moved = commitMove(isNew);
    if (moved)
        return next;

    // A channel whose tables are locked or broken must not hold up the others.
    ASSIGN_OR_RETURN(
        QSqlQuery channels,
        connection.query(u"SELECT DISTINCT local_channel_id FROM totals_change WHERE "_s + isNew));
    while (channels.next())
        (void)commitMove(isNew + u" AND local_channel_id = "_s + channels.value(0).toString());
    return moved.error();
}

void mergeUntilStopped(const std::stop_token &stop, const QString &database)
{
    const ThreadName name(u"Store Totals Merger"_s);
    std::unique_ptr<SqlConnection> connection;
    MergedBelow merged;
    const auto mergeOnce = [&]() -> Result<void> {
        if (!connection || connection->isLost()) {
            merged = {}; // The server may have lost the last merges in a crash.
            ASSIGN_OR_RETURN(connection, SqlConnection::open(database, DatabaseAccess::ReadWrite));
        }
        ASSIGN_OR_RETURN(merged, mergeFrom(*connection, merged));
        return {};
    };

    bool isFailing = false;
    while (sleepUnlessStopped(totalsMergeInterval, stop)) {
        const Result<void> result = mergeOnce();
        const bool fails = !result && result.error().code != ErrorCode::Busy;
        if (!std::exchange(isFailing, fails) && fails) {
            Log::warning("store", u"The statistics can't be merged, and stay in totals_change"_s,
                         {Log::reason(result.error())});
        }
    }

    const bool wasConnected = connection && !connection->isLost();
    if (!mergeOnce() && wasConnected && connection->isLost())
        (void)mergeOnce(); // After another failure, the next engine does it.
}

} // namespace

QByteArray Totals::changeSql(const SqlConnection &connection, LocalChannelId local)
{
    const QString parameters = u"?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10"_s;
    if (connection.isSqlite())
        return additionSql(connection, local, parameters).toUtf8();
    return u"INSERT INTO totals_change (local_channel_id, metadata_id, server_id, %1, next_id)"
           " VALUES (%2, %3, ?11)"_s.arg(forEachCounter(u"%"_s), QString::number(local), parameters)
               .toUtf8();
}

Result<ChannelStatistics> Totals::statistics(SqlConnection &connection, LocalChannelId local)
{
    // One statement reads both tables, so that a merge cannot come between them.
    const QString select = u"SELECT metadata_id, %1 FROM "_s.arg(forEachCounter(u"%"_s));
    QString parts = select + u"d_ms%1"_s.arg(local);
    if (!connection.isSqlite())
        parts += u" UNION ALL "_s + select
            + u"totals_change WHERE local_channel_id = %1"_s.arg(local);
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     connection.query(u"SELECT metadata_id, %1 FROM (%2) parts GROUP BY 1"_s.arg(
                         sumsOfCounters(), parts)));

    ChannelStatistics statistics;
    while (rows.next()) {
        ConnectorStatistics &row = rows.isNull(0) ? statistics.channel
                                                  : statistics.connectors[rows.value(0).toInt()];
        int column = 1;
        for (qint64 Counters::*counter :
             {&Counters::received, &Counters::filtered, &Counters::sent, &Counters::error}) {
            row.current.*counter = std::max(0LL, rows.value(column++).toLongLong());
            row.lifetime.*counter = std::max(0LL, rows.value(column++).toLongLong());
        }
    }

    // The redundant IN term lets SQLite use the partial index.
    ASSIGN_OR_RETURN(
        QSqlQuery queued,
        connection.query(u"SELECT id, count(*) FROM d_mm%1 WHERE status = 'Q' AND status IN ('P', "
                         "'Q') AND id <> 0 GROUP BY id"_s.arg(local)));
    while (queued.next()) {
        const qint64 count = queued.value(1).toLongLong();
        for (ConnectorStatistics *row :
             {&statistics.connectors[queued.value(0).toInt()], &statistics.channel}) {
            row->current.queued += count;
            row->lifetime.queued += count;
        }
    }
    return statistics;
}

Result<MessageId> Totals::nextId(SqlConnection &connection, LocalChannelId local)
{
    QString parts =
        u"SELECT id FROM d_msq%1 UNION ALL SELECT max(id) + 1 FROM d_m%1 WHERE id > 0"_s;
    if (!connection.isSqlite())
        parts += u" UNION ALL SELECT max(next_id) FROM totals_change WHERE local_channel_id = %1"_s;
    ASSIGN_OR_RETURN(QSqlQuery row,
                     connection.query(u"SELECT max(id) FROM (%1) parts"_s.arg(parts.arg(local))));
    row.next();
    return std::max<MessageId>(1, row.value(0).toLongLong());
}

Result<void> Totals::merge(SqlConnection &connection, LocalChannelId local)
{
    if (connection.isSqlite())
        return {};
    return moveChanges(connection, u"local_channel_id = %1"_s.arg(local));
}

Result<void> Totals::mergeIntoCopy(SqlConnection &source, SqlConnection &target)
{
    if (source.isSqlite())
        return {};
    RETURN_IF_ERROR(addChanges(source, u"SELECT * FROM totals_change"_s, target));
    return target.execute("DELETE FROM journal_position"
                          " WHERE position < (SELECT max(position) FROM journal_position)");
}

TotalsMerger::TotalsMerger(const QString &database) : m_thread(mergeUntilStopped, database) {}

} // namespace millrace
