// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/channel_rows.h"

#include "engine/base/literals.h"
#include "engine/store/schema.h"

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

} // namespace

Result<std::vector<MessageId>> ChannelRows::idList(const QString &sql,
                                                   const QVariantList &values) const
{
    Result<QSqlQuery> rows = connection.query(sql, values);
    if (!rows)
        return rows.error();
    std::vector<MessageId> ids;
    while (rows->next())
        ids.push_back(rows->value(0).toLongLong());
    return ids;
}

Result<QString> ChannelRows::channelName() const
{
    Result<QSqlQuery> row = connection.query(u"SELECT name FROM channel WHERE id = ?"_s, {id});
    if (!row)
        return row.error();
    return row->next() ? row->value(0).toString() : QString();
}

Result<MetaDataRows> ChannelRows::metaData(const QString &ids) const
{
    const Result<std::vector<MetaDataColumn>> columns = Schema::metaDataColumns(connection, local);
    if (!columns)
        return columns.error();
    QString names;
    for (const MetaDataColumn &column : *columns)
        names += u", "_s + QString::fromUtf8(Schema::quoted(column.name));
    Result<QSqlQuery> rows = connection.query(u"SELECT message_id, metadata_id"_s + names
                                              + u" FROM d_mcm"_s + QString::number(local)
                                              + u" WHERE message_id IN ("_s + ids + u")"_s);
    if (!rows)
        return rows.error();
    MetaDataRows result;
    while (rows->next()) {
        ValueMap &values = result[{rows->value(0).toLongLong(), rows->value(1).toInt()}];
        int index = 2;
        for (const MetaDataColumn &column : *columns)
            values.insert(column.name, metaDataValue(rows->value(index++), column.type));
    }
    return result;
}

Result<qint64> ChannelRows::number(const QString &sql) const
{
    Result<QSqlQuery> row = connection.query(sql);
    if (!row)
        return row.error();
    row->next();
    return row->value(0).toLongLong();
}

} // namespace millrace
