// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/channel_rows.h"

#include "engine/base/literals.h"
#include "engine/store/schema/schema.h"

namespace millrace {

namespace {

Value metaDataValue(const QVariant &stored, MetaDataColumnType type)
{
    if (stored.isNull())
        return {};
    switch (type) {
    case MetaDataColumnType::Number: return stored.toDouble();
    case MetaDataColumnType::Boolean: return stored.toBool();
    case MetaDataColumnType::Timestamp: return DateValue{stored.toLongLong()};
    case MetaDataColumnType::String: break;
    }
    return stored.toString();
}

bool hasColumnType(const Value &value, MetaDataColumnType type)
{
    switch (type) {
    case MetaDataColumnType::Number: return value.get<double>() != nullptr;
    case MetaDataColumnType::Boolean: return value.get<bool>() != nullptr;
    case MetaDataColumnType::Timestamp: return value.get<DateValue>() != nullptr;
    case MetaDataColumnType::String: break;
    }
    return value.get<QString>() != nullptr;
}

// `row` has the message ID, the connector, the encrypted values and then `columns`.
Result<ValueMap> metaDataOf(const ChannelRows &channel, const QSqlQuery &row,
                            const std::vector<MetaDataColumn> &columns)
{
    Result<ValueMap> decrypted = ValueMap();
    if (!row.isNull(2)) {
        const Result<QByteArray> stored = channel.codec.decode(
            row.value(2).toByteArray(),
            RowIdentity::metaData(channel.id, row.value(0).toLongLong(), row.value(1).toInt()));
        decrypted = stored ? mapFromStored(*stored) : Result<ValueMap>(stored.error());
    }

    if (!decrypted)
        return Error{decrypted.error().code, u"custom metadata: "_s + decrypted.error().message};
    ValueMap values;
    int index = 3;
    for (const MetaDataColumn &column : columns) {
        const Value value = decrypted->value(column.name);
        values.insert(column.name,
                      hasColumnType(value, column.type)
                          ? value
                          : metaDataValue(row.value(index), column.type));
        ++index;
    }
    return values;
}

Result<std::vector<MessageId>> idsIn(Result<QSqlQuery> rows)
{
    RETURN_IF_ERROR(rows);
    std::vector<MessageId> ids;
    while (rows->next())
        ids.push_back(rows->value(0).toLongLong());
    return ids;
}

} // namespace

Result<void> ChannelRows::forEachId(const QString &table, const QString &column,
                                    const std::function<Result<void>(MessageId)> &visit) const
{
    const QString sql = u"SELECT DISTINCT %1 FROM %2%3 WHERE %1 > ? ORDER BY %1 LIMIT 1000"_s.arg(
        column, table, QString::number(local));
    for (MessageId after = 0;;) {
        ASSIGN_OR_RETURN(const std::vector<MessageId> ids, idList(sql, {after}));
        if (ids.empty())
            return {};
        for (const MessageId messageId : ids) {
            if (std::exchange(after, messageId) >= messageId)
                return Error{ErrorCode::Corrupt,
                             u"the IDs of %1%2 are out of order"_s.arg(table).arg(local)};
            RETURN_IF_ERROR(visit(messageId));
        }
    }
}

Result<std::vector<MessageId>> ChannelRows::idList(const QString &sql,
                                                   const QVariantList &values) const
{
    return idsIn(connection.query(sql, values));
}

// A parameter would cost PostgreSQL two more round trips.
Result<QSqlQuery> ChannelRows::queryAbout(const QString &ids, QString sql,
                                          QVariantList values) const
{
    if (connection.isSqlite() && !ids.isEmpty() && !ids.contains(u','))
        values.prepend(ids.toLongLong());
    else
        sql.replace(sql.indexOf(u"(?)") + 1, 1, ids);
    return connection.query(sql, values);
}

Result<std::vector<MessageId>> ChannelRows::idsAbout(const QString &ids, const QString &sql,
                                                     const QVariantList &values) const
{
    return idsIn(queryAbout(ids, sql, values));
}

Result<QString> ChannelRows::channelName() const
{
    ASSIGN_OR_RETURN(QSqlQuery row,
                     connection.query(u"SELECT name FROM channel WHERE id = ?"_s, {id}));
    return row.next() ? row.value(0).toString() : QString();
}

Result<MetaDataRows> ChannelRows::metaData(const QString &ids) const
{
    ASSIGN_OR_RETURN(const std::vector<MetaDataColumn> columns,
                     Schema::metaDataColumns(connection, local));
    QString names;
    for (const MetaDataColumn &column : columns)
        names += u", "_s + QString::fromUtf8(Schema::quoted(column.name));
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     queryAbout(ids,
                                u"SELECT message_id, metadata_id, millrace_encrypted"_s + names
                                    + u" FROM d_mcm"_s + QString::number(local)
                                    + u" WHERE message_id IN (?)"_s));
    MetaDataRows result;
    while (rows.next()) {
        result.emplace(std::pair(rows.value(0).toLongLong(), rows.value(1).toInt()),
                       metaDataOf(*this, rows, columns));
    }
    return result;
}

Result<qint64> ChannelRows::number(const QString &sql) const
{
    ASSIGN_OR_RETURN(QSqlQuery row, connection.query(sql));
    row.next();
    return row.value(0).toLongLong();
}

} // namespace millrace
