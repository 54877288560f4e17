// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/sql_configuration_store.h"

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"

namespace millrace {

Result<std::optional<QString>> selectSetting(SqlConnection &connection, const QString &category,
                                             const QString &name)
{
    Result<QSqlQuery> row = connection.query(
        u"SELECT value FROM configuration WHERE category = ? AND name = ?"_s, {category, name});
    if (!row)
        return row.error();
    return row->next() ? std::optional(row->value(0).toString()) : std::nullopt;
}

Result<void> upsertSetting(SqlConnection &connection, const QString &category, const QString &name,
                           const QString &value)
{
    const Result<QSqlQuery> saved = connection.query(
        u"INSERT INTO configuration (category, name, value) VALUES (?, ?, ?)"
        " ON CONFLICT (category, name) DO UPDATE SET value = excluded.value"_s,
        {category, name, value});
    return saved ? Result<void>() : saved.error();
}

Result<std::vector<StoredChannel>> SqlConfigurationStore::channels()
{
    std::vector<StoredChannel> channels;
    const Result<void> read = m_writers.read(
        [&channels](SqlConnection &connection) -> Result<void> {
            Result<QSqlQuery> query = connection.query(
                u"SELECT id, name, revision, channel FROM channel ORDER BY name, id"_s);
            if (!query)
                return query.error();
            while (query->next()) {
                channels.push_back({query->value(0).toString(), query->value(1).toString(),
                                    query->value(2).toInt(), query->value(3).toByteArray()});
            }
            return {};
        });
    if (!read)
        return read.error();
    return channels;
}

Result<void> SqlConfigurationStore::saveChannel(const StoredChannel &channel)
{
    return write(
        u"INSERT INTO channel (id, name, revision, channel) VALUES (?, ?, ?, ?) ON CONFLICT "
        "(id) DO UPDATE"
        " SET name = excluded.name, revision = excluded.revision, channel = excluded.channel"_s,
        {channel.id, channel.name, channel.revision, channel.xml});
}

Result<void> SqlConfigurationStore::removeStoredChannel(const ChannelId &id)
{
    return write(u"DELETE FROM channel WHERE id = ?"_s, {id});
}

Result<std::optional<QString>> SqlConfigurationStore::setting(const QString &category,
                                                              const QString &name)
{
    std::optional<QString> value;
    const Result<void> read = m_writers.read(
        [&category, &name, &value](SqlConnection &connection) -> Result<void> {
            const auto selected = selectSetting(connection, category, name);
            if (!selected)
                return selected.error();
            value = *selected;
            return {};
        });
    if (!read)
        return read.error();
    return value;
}

Result<std::map<QString, QString>> SqlConfigurationStore::settings(const QString &category)
{
    std::map<QString, QString> values;
    const Result<void> read = m_writers.read(
        [&category, &values](SqlConnection &connection) -> Result<void> {
            Result<QSqlQuery> query = connection.query(
                u"SELECT name, value FROM configuration WHERE category = ?"_s, {category});
            if (!query)
                return query.error();
            while (query->next())
                values[query->value(0).toString()] = query->value(1).toString();
            return {};
        });
    if (!read)
        return read.error();
    return values;
}

Result<void> SqlConfigurationStore::removeSetting(const QString &category, const QString &name)
{
    return write(u"DELETE FROM configuration WHERE category = ? AND name = ?"_s, {category, name});
}

Result<void> SqlConfigurationStore::saveSetting(const QString &category, const QString &name,
                                                const QString &value)
{
    return m_writers.write([&](SqlConnection &connection) {
        return upsertSetting(connection, category, name, value);
    });
}

Result<void> SqlConfigurationStore::write(const QString &sql, const QVariantList &values)
{
    return m_writers.write([&sql, &values](SqlConnection &connection) -> Result<void> {
        const Result<QSqlQuery> query = connection.query(sql, values);
        return query ? Result<void>() : Result<void>(query.error());
    });
}

} // namespace millrace
