// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/queue_queries.h"

#include "engine/base/literals.h"
#include "engine/store/content/content_decoder.h"
#include "engine/store/message_rows.h"

#include <algorithm>
#include <ranges>

namespace millrace::QueueQueries {

namespace {

// The FROM and WHERE clauses that select a queue's rows, with d_mm aliased c.
struct QueueRows
{
    QString from;
    QString where;
    QVariantList values;
};

// CROSS JOIN fixes SQLite's join order, so that it starts from the few unprocessed messages.
QueueRows queueRowsOf(LocalChannelId local, const ConnectorMessageQuery &query,
                      const QString &serverId)
{
    QueueRows rows{u"d_mm%1 c"_s.arg(local),
                   u"c.id = ? AND c.status = ? AND c.server_id = ? AND c.message_id "
                   "> ? AND c.message_id <= ?"_s,
                   {query.metaDataId, QString(QLatin1Char(char(query.status))), serverId,
                    query.after, query.upTo}};
    switch (query.status) {
    case MessageStatus::Received:
        rows.from = u"d_m%1 m CROSS JOIN d_mm%1 c"_s.arg(local);
        rows.where +=
            u" AND c.message_id = m.id AND m.processed = FALSE AND m.id > ? AND m.id <= ?"_s;
        rows.values << query.after << query.upTo;
        break;
    case MessageStatus::Pending:
    case MessageStatus::Queued: rows.where += u" AND c.status IN ('P', 'Q')"_s; break;
    case MessageStatus::Error:
    case MessageStatus::Filtered: rows.where += u" AND c.status IN ('E', 'F', 'P', 'Q')"_s; break;
    case MessageStatus::Transformed:
    case MessageStatus::Sent: break;
    }

    if (query.afterPlace)
        rows.where += u" AND c.queue_place IS NULL"_s;
    return rows;
}

QString orderOf(MessageStatus status)
{
    return status == MessageStatus::Received ? u"m.id"_s : u"c.message_id"_s;
}

// Extends queueRowsOf() to the content rows, aliased x.
QueueRows queueContentsOf(LocalChannelId local, const ConnectorMessageQuery &query,
                          const QString &serverId, MessageId last)
{
    ConnectorMessageQuery page = query;
    page.upTo = last;
    QueueRows rows = queueRowsOf(local, page, serverId);
    rows.from += u" CROSS JOIN d_mc%1 x"_s.arg(local);
    rows.where += u" AND x.message_id = c.message_id AND (x.metadata_id = c.id OR "
                  "(x.metadata_id = 0 AND x.content_type IN (%1, %2)))"_s.arg(
                      QString::number(int(ContentType::Encoded)),
                      QString::number(int(ContentType::SourceMap)));
    return rows;
}

Result<std::vector<ConnectorMessage>> queueRows(const ChannelRows &channel,
                                                const ConnectorMessageQuery &query)
{
    ASSIGN_OR_RETURN(const QString name, channel.channelName());
    const QueueRows wanted = queueRowsOf(channel.local, query, channel.serverId);
    ASSIGN_OR_RETURN(
        QSqlQuery found,
        channel.connection.query(
            u"SELECT %1, c.queue_place FROM %2 WHERE %3 ORDER BY %4 LIMIT ?"_s.arg(
                connectorMessageColumns, wanted.from, wanted.where, orderOf(query.status)),
            wanted.values + QVariantList{std::max(1, query.limit)}));
    std::vector<ConnectorMessage> rows;
    while (found.next()) {
        ConnectorMessage row = connectorMessageOf(found);
        row.queuePlace = optionalNumber(found.value(14));
        row.channelId = query.channelId;
        row.channelName = name;
        rows.push_back(std::move(row));
    }
    return rows;
}

// Results are fetched whole, so the page must be cut by stored size before it is fetched.
Result<void> dropBeyondBytes(const ChannelRows &channel, const ConnectorMessageQuery &query,
                             std::vector<ConnectorMessage> &rows)
{
    const QueueRows wanted = queueContentsOf(channel.local, query, channel.serverId,
                                             rows.back().messageId);
    ASSIGN_OR_RETURN(
        QSqlQuery sizes,
        channel.connection.query(
            u"SELECT x.message_id, sum(length(x.content) - %3) FROM %1 WHERE %2 GROUP BY "
            "x.message_id ORDER BY x.message_id"_s.arg(
                wanted.from, wanted.where,
                QString::number(ContentCodec::headerBytes + ContentCodec::checksumBytes)),
            wanted.values));
    qint64 bytes = 0;
    while (sizes.next() && bytes <= query.maxBytes) {
        bytes += sizes.value(1).toLongLong();
        if (bytes > query.maxBytes) {
            const MessageId last = sizes.value(0).toLongLong();
            std::erase_if(rows,
                          [last](const ConnectorMessage &row) { return row.messageId > last; });
        }
    }
    return {};
}

// Loads the content of `rows` and drops the rows beyond query.maxBytes.
Result<void> addQueueContents(const ChannelRows &channel, const ConnectorMessageQuery &query,
                              std::vector<ConnectorMessage> &rows)
{
    const QueueRows wanted = queueContentsOf(channel.local, query, channel.serverId,
                                             rows.back().messageId);
    ASSIGN_OR_RETURN(QSqlQuery contents,
                     channel.connection.query(
                         u"SELECT %1 FROM %2 WHERE %3 ORDER BY %4"_s.arg(
                             contentColumns, wanted.from, wanted.where, orderOf(query.status)),
                         wanted.values));
    const auto ids = rows | std::views::transform(&ConnectorMessage::messageId);
    ContentDecoder decoder(channel, u"message_id IN (%1)"_s.arg(sqlList(ids)));
    qint64 bytes = 0;
    auto row = rows.begin();
    while (contents.next()) {
        const MessageId id = contents.value(0).toLongLong();
        if (row->messageId != id && bytes > query.maxBytes)
            break;
        row = std::ranges::find(row, rows.end(), id, &ConnectorMessage::messageId);
        if (row == rows.end())
            return Error{ErrorCode::Corrupt, u"the content rows are out of order"_s};
        ASSIGN_OR_RETURN(const qint64 size, readContent(decoder, contents, *row));
        bytes += size;
    }

    if (bytes > query.maxBytes)
        rows.erase(row + 1, rows.end());
    return {};
}

// A message may have been processed again for other destinations, and that run may have failed at
// the source, or not have passed it yet. The `rows` with these `ids` then keep their earlier input.
Result<void> addKeptInputs(const ChannelRows &channel, const QString &ids,
                           std::vector<ConnectorMessage> &rows)
{
    ASSIGN_OR_RETURN(
        QSqlQuery kept,
        channel.connection.query(
            u"SELECT %1 FROM d_mm%2 s CROSS JOIN d_mc%2 x WHERE s.message_id IN (%3) AND s.id = 0"
            " AND s.status <> 'T' AND x.message_id = s.message_id AND x.metadata_id = 0"
            " AND x.content_type = %4"_s.arg(contentColumns, QString::number(channel.local), ids,
                                             QString::number(int(ContentType::EarlierRuns)))));
    ContentDecoder decoder(channel);
    while (kept.next()) {
        ConnectorMessage source;
        RETURN_IF_ERROR(readContent(decoder, kept, source));
        const auto row = std::ranges::find(rows, kept.value(0).toLongLong(),
                                           &ConnectorMessage::messageId);
        row->raw = keptEncodedContentOf(source);
    }
    return {};
}

Result<void> fillQueueRows(const ChannelRows &channel, const ConnectorMessageQuery &query,
                           std::vector<ConnectorMessage> &rows)
{
    RETURN_IF_ERROR(dropBeyondBytes(channel, query, rows));
    RETURN_IF_ERROR(addQueueContents(channel, query, rows));
    QStringList ids;
    for (const ConnectorMessage &row : rows)
        ids += QString::number(row.messageId);
    const bool waits = query.status == MessageStatus::Queued
        || query.status == MessageStatus::Pending;
    if (waits)
        RETURN_IF_ERROR(addKeptInputs(channel, ids.join(u','), rows));
    ASSIGN_OR_RETURN(const MetaDataRows columns, channel.metaData(ids.join(u',')));
    for (ConnectorMessage &row : rows)
        readMetaData(columns, row);
    return {};
}

// If query.afterPlace is set, leaves out the rows that have been given a place.
Result<std::vector<ConnectorMessage>> pageById(const ChannelRows &channel,
                                               const ConnectorMessageQuery &query)
{
    // A damaged database page fails a whole query. Halve the range until it ends before the damage
    // or is one damaged message.
    for (ConnectorMessageQuery page = query;;) {
        SqlTransaction snapshot(channel.connection);
        RETURN_IF_ERROR(snapshot.begin(SqlTransaction::Kind::Read));
        Result<std::vector<ConnectorMessage>> rows = queueRows(channel, page);
        if (!rows || rows->empty())
            return rows;
        const Result<void> filled = fillQueueRows(channel, page, *rows);
        if (filled)
            return rows;
        if (filled.error().code != ErrorCode::Corrupt)
            return Error{filled.error().code,
                         u"channel %1: %2"_s.arg(query.channelId, filled.error().message)};
        if (rows->size() == 1) {
            rows->front().damage = damageText(filled.error());
            return rows;
        }
        page.limit = int(rows->size() / 2);
    }
}

struct GivenPlace
{
    QueuePlace place = 0;
    MessageId messageId = 0; // Zero if there is none.
};

// Returns the first row in `order` of those that have been given a place after `after`.
Result<GivenPlace> givenPlace(const ChannelRows &channel, const ConnectorMessageQuery &query,
                              QueuePlace after, const QString &order)
{
    ASSIGN_OR_RETURN(
        QSqlQuery row,
        channel.connection.query(
            u"SELECT queue_place, message_id FROM d_mm%1 WHERE queue_place > ? AND id = ?"
            " AND status = ? AND server_id = ? ORDER BY queue_place %2 LIMIT 1"_s.arg(
                QString::number(channel.local), order),
            {after, query.metaDataId, QString(QLatin1Char(char(query.status))), channel.serverId}));
    if (!row.next())
        return GivenPlace();
    return GivenPlace{row.value(0).toLongLong(), row.value(1).toLongLong()};
}

} // namespace

// In the order of a queue, a page has the rows up to the next repaired one, or else that alone.
Result<std::vector<ConnectorMessage>> connectorMessages(const ChannelRows &channel,
                                                        const ConnectorMessageQuery &query)
{
    if (!query.afterPlace)
        return pageById(channel, query);
    for (QueuePlace after = *query.afterPlace;;) {
        ASSIGN_OR_RETURN(const GivenPlace next, givenPlace(channel, query, after, u"ASC"_s));
        ConnectorMessageQuery page = query;
        if (next.messageId != 0)
            page.upTo = std::min(query.upTo, next.place / queuePlacesPerId);
        Result<std::vector<ConnectorMessage>> rows = pageById(channel, page);
        if (!rows || !rows->empty() || next.messageId == 0)
            return rows;
        page.afterPlace.reset();
        page.after = next.messageId - 1;
        page.upTo = next.messageId;
        rows = pageById(channel, page);
        if (!rows || (!rows->empty() && rows->front().queuePlace == next.place))
            return rows;
        after = next.place; // It has left its place meanwhile.
    }
}

Result<QueueExtent> queueExtent(const ChannelRows &channel, MetaDataId metaDataId,
                                MessageStatus status)
{
    ConnectorMessageQuery query;
    query.channelId = channel.id;
    query.metaDataId = metaDataId;
    query.status = status;
    ASSIGN_OR_RETURN(const GivenPlace last, givenPlace(channel, query, 0, u"DESC"_s));
    const QueueRows wanted = queueRowsOf(channel.local, query, channel.serverId);
    ASSIGN_OR_RETURN(
        QSqlQuery row,
        channel.connection.query(
            u"SELECT count(*), min(c.message_id), max(c.message_id) FROM %1 WHERE %2"_s.arg(
                wanted.from, wanted.where),
            wanted.values));
    row.next();
    return QueueExtent{row.value(0).toLongLong(), row.value(1).toLongLong(),
                       row.value(2).toLongLong(), last.place};
}

Result<QStringList> namesInQueue(const ChannelRows &channel, MetaDataId metaDataId)
{
    const ConnectorMessageQuery query{.channelId = channel.id, .metaDataId = metaDataId};
    const QueueRows wanted = queueRowsOf(channel.local, query, channel.serverId);
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT DISTINCT c.connector_name FROM %1 WHERE %2"_s.arg(wanted.from, wanted.where),
            wanted.values));
    QStringList names;
    while (rows.next())
        names << rows.value(0).toString();
    names.sort();
    return names;
}

Result<QueuedIds> queuedIds(const ChannelRows &channel)
{
    const QString sql = u"SELECT id, message_id FROM d_mm%1 WHERE status IN ('P', 'Q') AND id <> 0"
                        " AND server_id = ? ORDER BY coalesce(queue_place, message_id * %2)"_s.arg(
                            QString::number(channel.local), QString::number(queuePlacesPerId));
    ASSIGN_OR_RETURN(QSqlQuery rows, channel.connection.query(sql, {channel.serverId}));
    QueuedIds queues;
    while (rows.next())
        queues[rows.value(0).toInt()].push_back(rows.value(1).toLongLong());
    return queues;
}

Result<std::vector<MessageId>> unfinishedIds(const ChannelRows &channel, MessageId after,
                                             MessageId upTo, int limit)
{
    return channel.idList(u"SELECT m.id FROM d_m%1 m CROSS JOIN d_mm%1 c"
                          " WHERE c.message_id = m.id AND c.id = 0 AND m.processed = FALSE "
                          "AND m.id > ? AND m.id <= ? AND c.message_id > ?"
                          " AND c.server_id = ? AND c.status <> 'R'"
                          " ORDER BY m.id LIMIT ?"_s.arg(channel.local),
                          {after, upTo, after, channel.serverId, limit});
}

Result<std::vector<MessageId>> pendingIds(const ChannelRows &channel, MessageId after,
                                          MessageId upTo, int limit)
{
    return channel.idList(
        u"SELECT DISTINCT c.message_id FROM d_mm%1 c WHERE c.status = 'P' AND c.status IN ('E', "
        "'F', 'P', 'Q')"
        " AND c.id <> 0 AND c.server_id = ? AND c.message_id > ? AND c.message_id <= ?"
        " ORDER BY c.message_id LIMIT ?"_s.arg(channel.local),
        {channel.serverId, after, upTo, limit});
}

} // namespace millrace::QueueQueries
