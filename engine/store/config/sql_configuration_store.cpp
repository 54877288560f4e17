// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/config/sql_configuration_store.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/sql_connection.h"
#include "engine/db/writer_pool.h"

namespace millrace {

namespace {

Result<QString> decodeSetting(const ContentCodec &codec, const QString &category,
                              const QString &name, const QVariant &stored)
{
    const Result<QByteArray> value = codec.decode(QByteArray::fromBase64(stored.toByteArray()),
                                                  RowIdentity::setting(category, name));
    if (!value)
        return Error{value.error().code,
                     u"The stored setting %1/%2 is damaged: %3"_s.arg(category, name,
                                                                      value.error().message)};
    return QString::fromUtf8(*value);
}

Result<void> runStatement(SqlConnection &connection, const QString &sql, const QVariantList &values)
{
    const Result<QSqlQuery> query = connection.query(sql, values);
    return query ? Result<void>() : Result<void>(query.error());
}

} // namespace

Result<void> clearEngineRun(SqlConnection &connection)
{
    return connection.execute(
        "DELETE FROM configuration WHERE category = 'core' AND name = 'engine.run'");
}

Result<std::optional<QString>> selectSetting(SqlConnection &connection, const ContentCodec &codec,
                                             const QString &category, const QString &name)
{
    ASSIGN_OR_RETURN(
        QSqlQuery row,
        connection.query(u"SELECT value FROM configuration WHERE category = ? AND name = ?"_s,
                         {category, name}));
    if (!row.next())
        return std::optional<QString>();
    ASSIGN_OR_RETURN(const QString value, decodeSetting(codec, category, name, row.value(0)));
    return std::optional(value);
}

Result<void> upsertSetting(SqlConnection &connection, const ContentCodec &codec,
                           const QString &category, const QString &name, const QString &value)
{
    ASSIGN_OR_RETURN(
        const QByteArray stored,
        codec.encode(value.toUtf8(), RowIdentity::setting(category, name), Protection::Encryption));
    const Result<QSqlQuery> saved = connection.query(
        u"INSERT INTO configuration (category, name, value) VALUES (?, ?, ?)"
        " ON CONFLICT (category, name) DO UPDATE SET value = excluded.value"_s,
        {category, name, QString::fromLatin1(stored.toBase64())});
    return saved ? Result<void>() : saved.error();
}

Result<std::vector<StoredChannel>> SqlConfigurationStore::channels()
{
    std::vector<StoredChannel> channels;
    const Result<void> read = m_writers.read([this, &channels](
                                                 SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(
            QSqlQuery query,
            connection.query(
                u"SELECT id, name, revision, channel FROM channel ORDER BY name, id"_s));
        while (query.next()) {
            const ChannelId id = query.value(0).toString();
            const QString name = query.value(1).toString();
            const Result<QByteArray> xml = m_codec.decode(query.value(3).toByteArray(),
                                                          RowIdentity::channelDefinition(id));
            if (xml)
                channels.push_back({id, name, query.value(2).toInt(), *xml});
            else
                Log::error("store", u"A stored channel is damaged; it is preserved but not used"_s,
                           {{"channel", name}, {"reason", xml.error().message}});
        }
        return {};
    });
    if (!read)
        return read.error();
    return channels;
}

Result<void> SqlConfigurationStore::saveChannel(const StoredChannel &channel,
                                                const StoredSettings &settings)
{
    ASSIGN_OR_RETURN(const QByteArray xml,
                     m_codec.encode(channel.xml, RowIdentity::channelDefinition(channel.id),
                                    Protection::Encryption));
    return write(
        u"INSERT INTO channel (id, name, revision, channel) VALUES (?, ?, ?, ?) ON CONFLICT "
        "(id) DO UPDATE"
        " SET name = excluded.name, revision = excluded.revision, channel = excluded.channel"_s,
        {channel.id, channel.name, channel.revision, xml}, settings);
}

Result<void> SqlConfigurationStore::removeStoredChannel(const ChannelId &id)
{
    return write(u"DELETE FROM channel WHERE id = ?"_s, {id});
}

Result<std::optional<QString>> SqlConfigurationStore::setting(const QString &category,
                                                              const QString &name)
{
    std::optional<QString> value;
    const Result<void> read = m_writers.read([this, &category, &name,
                                              &value](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(const auto selected, selectSetting(connection, m_codec, category, name));
        value = selected;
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
        [this, &category, &values](SqlConnection &connection) -> Result<void> {
            ASSIGN_OR_RETURN(
                QSqlQuery query,
                connection.query(u"SELECT name, value FROM configuration WHERE category = ?"_s,
                                 {category}));
            while (query.next()) {
                const QString name = query.value(0).toString();
                ASSIGN_OR_RETURN(const QString value,
                                 decodeSetting(m_codec, category, name, query.value(1)));
                values[name] = value;
            }
            return {};
        });
    if (!read)
        return read.error();
    return values;
}

Result<QStringList> SqlConfigurationStore::settingNames(const QString &category)
{
    QStringList names;
    const Result<void> read = m_writers.read([&](SqlConnection &connection) -> Result<void> {
        Result<QSqlQuery> rows = connection.query(
            u"SELECT name FROM configuration WHERE category = ?"_s, {category});
        while (rows && rows->next())
            names << rows->value(0).toString();
        return rows ? Result<void>() : rows.error();
    });
    return read ? Result<QStringList>(names) : read.error();
}

Result<void> SqlConfigurationStore::saveSettings(const StoredSettings &settings)
{
    return settings.empty() ? Result<void>() : write({}, {}, settings);
}

Result<void> SqlConfigurationStore::removeSetting(const QString &category, const QString &name)
{
    return saveSettings({{category, name, std::nullopt}});
}

Result<void> SqlConfigurationStore::saveSetting(const QString &category, const QString &name,
                                                const QString &value)
{
    return m_writers.write([&](SqlConnection &connection) {
        return upsertSetting(connection, m_codec, category, name, value);
    });
}

Result<void> SqlConfigurationStore::write(const QString &sql, const QVariantList &values,
                                          const StoredSettings &settings)
{
    return m_writers.write([&](SqlConnection &connection) {
        SqlTransaction transaction(connection);
        Result<void> state = transaction.begin();
        if (state && !sql.isEmpty())
            state = runStatement(connection, sql, values);
        for (const auto &[category, name, value] : settings) {
            if (!state)
                break;
            state = value
                ? upsertSetting(connection, m_codec, category, name, *value)
                : runStatement(connection,
                               u"DELETE FROM configuration WHERE category = ? AND name = ?"_s,
                               {category, name});
        }
        return state ? transaction.commit() : state;
    });
}

} // namespace millrace
