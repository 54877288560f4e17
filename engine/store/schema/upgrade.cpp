// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/schema/upgrade.h"

#include "engine/base/literals.h"
#include "engine/store/backup/compaction.h"
#include "engine/store/channel_rows.h"
#include "engine/store/config/sql_configuration_store.h"
#include "engine/store/schema/configuration_upgrade.h"
#include "engine/store/schema/run_record_upgrade.h"
#include "engine/store/schema/schema.h"

#include <array>

namespace millrace {

namespace {

// Runs an UPDATE whose parameters are `encoded` and then `keys`.
Result<void> replaceValue(SqlConnection &connection, const QString &sql,
                          const Result<QByteArray> &encoded, const QVariantList &keys)
{
    if (!encoded)
        return encoded.error();
    const auto updated = connection.query(sql, QVariantList{QVariant(*encoded)} + keys);
    return updated ? Result<void>() : updated.error();
}

Result<void> encodeOldContent(const ChannelRows &channel, MessageId id)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT metadata_id, content_type, data_type, is_compressed, content FROM d_mc%1 WHERE message_id = ?"_s
                .arg(channel.local),
            {id}));
    const QString sql =
        u"UPDATE d_mc%1 SET content = ? WHERE message_id = ? AND metadata_id = ? AND content_type = ?"_s
            .arg(channel.local);
    Result<void> state;
    while (state && rows.next()) {
        const MetaDataId connector = rows.value(0).toInt();
        const int type = rows.value(1).toInt();
        Result<QByteArray> content = rows.value(4).toByteArray();
        if (rows.value(3).toBool())
            content = decompressContent(*content);
        if (!content && content.error().code != ErrorCode::Corrupt)
            return content.error();
        if (!content) // It gets no checksum, so it will be reported as damaged.
            continue;
        // Version 1 stored connector passwords in the Sent content.
        const Protection protection = ContentType(type) == ContentType::Sent
            ? Protection::Encryption
            : Protection::Checksum;
        const auto row = RowIdentity::content(channel.id, id, connector, ContentType(type),
                                              rows.value(2).toString());
        state = replaceValue(channel.connection, sql,
                             channel.codec.encode(*content, row, protection),
                             {id, connector, type});
    }
    return state;
}

Result<void> encodeOldAttachments(const ChannelRows &channel, MessageId id)
{
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        channel.connection.query(
            u"SELECT id, type, segment_id, max(segment_id) OVER (PARTITION BY id), content FROM d_ma%1 WHERE message_id = ?"_s
                .arg(channel.local),
            {id}));
    const QString sql =
        u"UPDATE d_ma%1 SET content = ? WHERE message_id = ? AND id = ? AND segment_id = ?"_s.arg(
            channel.local);
    Result<void> state;
    while (state && rows.next()) {
        const QString attachmentId = rows.value(0).toString();
        const int segment = rows.value(2).toInt();
        const auto row = RowIdentity::attachment(
            channel.id, id, attachmentId, rows.value(1).toString(), segment, rows.value(3).toInt());
        state = replaceValue(
            channel.connection, sql,
            channel.codec.encode(rows.value(4).toByteArray(), row, Protection::Checksum),
            {id, attachmentId, segment});
    }
    return state;
}

Result<void> encodeOldMessages(const ChannelRows &channel)
{
    for (const auto &[table, encode] :
         {std::pair(u"d_mc"_s, &encodeOldContent), std::pair(u"d_ma"_s, &encodeOldAttachments)}) {
        const Result<void> encoded = channel.forEachId(table, u"message_id"_s,
                                                       std::bind_front(encode, channel));
        if (!encoded)
            return encoded;
    }
    return {};
}

Result<void> encryptOldConfiguration(SqlConnection &connection, const ContentCodec &codec)
{
    ASSIGN_OR_RETURN(QSqlQuery channels, connection.query(u"SELECT id, channel FROM channel"_s));
    ASSIGN_OR_RETURN(QSqlQuery settings,
                     connection.query(u"SELECT category, name, value FROM configuration"_s));
    Result<void> state;
    while (state && channels.next()) {
        const ChannelId id = channels.value(0).toString();
        state = replaceValue(connection, u"UPDATE channel SET channel = ? WHERE id = ?"_s,
                             codec.encode(channels.value(1).toByteArray(),
                                          RowIdentity::channelDefinition(id),
                                          Protection::Encryption),
                             {id});
    }
    while (state && settings.next())
        state = upsertSetting(connection, codec, settings.value(0).toString(),
                              settings.value(1).toString(), settings.value(2).toString());
    return state ? clearEngineRun(connection) : state;
}

Result<void> convertToVersion2(const Upgrade &upgrade)
{
    SqlConnection &connection = upgrade.connection;
    const ContentCodec &codec = upgrade.codec;
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(connection));
    RETURN_IF_ERROR(encryptOldConfiguration(connection, codec));
    for (const auto &[id, local] : channels)
        RETURN_IF_ERROR(encodeOldMessages({connection, codec, id, local, {}}));
    RETURN_IF_ERROR(Schema::alterTables(connection, 2));
    RETURN_IF_ERROR(
        connection.query(u"UPDATE schema_version SET key_id = ?"_s, {codec.key().id()}));
    return {};
}

// Version 1 left deleted passwords and messages in free pages. Removing them before the conversion
// ensures that a crash cannot skip it.
Result<void> purgeVersion1(SqlConnection &connection)
{
    RETURN_IF_ERROR(freeAllRemovedSlices(connection));
    if (!connection.isSqlite())
        return {};
    return connection.execute("PRAGMA secure_delete = ON; PRAGMA temp_store = FILE; VACUUM");
}

// The conversion from version 1 leaves the unencrypted rows in the log or in dead tuples.
Result<void> discardReplacedRows(SqlConnection &connection)
{
    return connection.execute(connection.isSqlite() ? "PRAGMA wal_checkpoint(TRUNCATE)"
                                                    : "VACUUM FULL channel, configuration");
}

// One of the steps that bring a database to `version`.
struct Migration
{
    int version;
    Result<void> (*apply)(const Upgrade &);
};

template<int version>
Result<void> alterTables(const Upgrade &upgrade)
{
    return Schema::alterTables(upgrade.connection, version);
}

// Versions 8 and 16 only keep earlier programs from reading what is stored since.
constexpr auto migrations = std::to_array<Migration>({
    {2, convertToVersion2},
    {3, alterTables<3>},
    {4, alterTables<4>},
    {5, alterTables<5>},
    {6, alterTables<6>},
    {7, alterTables<7>},
    {9, alterTables<9>},
    {10, alterTables<10>},
    {11, alterTables<11>},
    {12, alterTables<12>},
    {13, convertToVersion13},
    {14, alterTables<14>},
    {15, alterTables<15>},
    {17, alterTables<17>},
    {18, addDestinationsOfTransfers},
    {18, removeDefaultBrokerLimits},
    {18, disableChannelsWithoutScripts},
    {18, storeOutputLocations},
    {18, convertStoredSettings},
    {18, convertStoredJobs},
});
static_assert(migrations.back().version == Schema::currentVersion);

Result<void> runMigrations(const Upgrade &upgrade, int version)
{
    if (version == 0)
        return Schema::createWorkspaceTables(upgrade.connection, upgrade.codec.key().id());

    for (const Migration &migration : migrations) {
        if (migration.version > version)
            RETURN_IF_ERROR(migration.apply(upgrade));
    }
    return upgrade.connection.execute("UPDATE schema_version SET version = "
                                      + QByteArray::number(Schema::currentVersion));
}

Result<void> createOrUpgrade(const Upgrade &upgrade)
{
    ASSIGN_OR_RETURN(const int version, Schema::storedVersion(upgrade.connection));
    const bool wasUnencrypted = version == 1;
    if (wasUnencrypted)
        RETURN_IF_ERROR(purgeVersion1(upgrade.connection));

    SqlTransaction transaction(upgrade.connection);
    RETURN_IF_ERROR(transaction.begin());
    RETURN_IF_ERROR(runMigrations(upgrade, version));
    RETURN_IF_ERROR(transaction.commit());

    if (wasUnencrypted)
        return discardReplacedRows(upgrade.connection);
    return {};
}

Error upgradeError(SqlConnection &connection, Error cause)
{
    if (cause.code == ErrorCode::Corrupt) {
        cause.message += u". Use an intact copy, or let the previous version of Millrace deliver "
                         "the queues and export the channels and messages, then import them into "
                         "a new workspace."_s;
    }
    return {cause.code,
            u"%1 can't be brought to schema version %2: %3"_s.arg(
                connection.name(), QString::number(Schema::currentVersion), cause.message)};
}

} // namespace

Result<void> checkBeforeUpgrade(SqlConnection &connection)
{
    if (!connection.isSqlite())
        return {};
    Result<QSqlQuery> rows = connection.query(u"PRAGMA quick_check(1)"_s);
    if (!rows && rows.error().code != ErrorCode::Corrupt)
        return upgradeError(connection, rows.error());
    if (rows && rows->next() && rows->value(0).toString() == u"ok"_s)
        return {};
    return upgradeError(connection, {ErrorCode::Corrupt, u"it is damaged, and was not changed"_s});
}

Result<void> upgradeDatabase(const Upgrade &upgrade)
{
    if (const Result<void> upgraded = createOrUpgrade(upgrade); !upgraded)
        return upgradeError(upgrade.connection, upgraded.error());
    return {};
}

} // namespace millrace
