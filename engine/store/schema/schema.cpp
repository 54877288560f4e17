// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/schema/schema.h"

#include "engine/base/literals.h"
#include "engine/model/config/column_names.h"
#include "engine/model/message/message_outcome.h"
#include "engine/store/search/search_index.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QRegularExpression>
#include <QVariant>

#include <algorithm>
#include <set>

namespace millrace {

namespace Schema {

namespace {

QByteArray sqlName(MetaDataColumnType type, const SqlDialect &dialect)
{
    switch (type) {
    case MetaDataColumnType::String: break;
    case MetaDataColumnType::Number: return dialect.numberType;
    case MetaDataColumnType::Boolean: return dialect.booleanType;
    case MetaDataColumnType::Timestamp: return dialect.timestampType;
    }
    return dialect.stringType;
}

MetaDataColumnType columnType(const QByteArray &sql, const SqlDialect &dialect)
{
    for (const MetaDataColumnType type :
         {MetaDataColumnType::Number, MetaDataColumnType::Boolean, MetaDataColumnType::Timestamp}) {
        if (sql == sqlName(type, dialect))
            return type;
    }
    return MetaDataColumnType::String;
}

// @ is the channel's number; BYTES, KEY and CLUSTERED depend on the dialect. Content is not
// clustered by key, which took twice the time and space. Foreign keys would cost a lookup per
// insert, and only this module writes these tables. The status indexes are partial, so that
// completed messages cost nothing; SQLite uses one only if the query repeats its condition.
constexpr const char *channelTables = R"sql(
CREATE TABLE IF NOT EXISTS d_m@ (id KEY PRIMARY KEY, server_id VARCHAR(36) NOT NULL, received_date BIGINT NOT NULL,
    processed BOOLEAN NOT NULL DEFAULT FALSE, original_id BIGINT, import_id BIGINT, import_channel_id VARCHAR(36),
    origin_channel_id TEXT, origin_message_id BIGINT, origin_metadata_id INT);
CREATE INDEX IF NOT EXISTS d_m@_date ON d_m@ (received_date);
CREATE INDEX IF NOT EXISTS d_m@_open ON d_m@ (processed) WHERE processed = FALSE;
CREATE TABLE IF NOT EXISTS d_mm@ (message_id BIGINT NOT NULL, id INT NOT NULL, server_id VARCHAR(36) NOT NULL,
    received_date BIGINT NOT NULL, status CHAR(1) NOT NULL, connector_name TEXT, send_attempts INT NOT NULL DEFAULT 0,
    send_date BIGINT, response_date BIGINT, error_code INT NOT NULL DEFAULT 0, chain_id INT NOT NULL, order_id INT NOT NULL,
    resolved_by BIGINT, send_result INT, revision INT, doubt INT, routes INT, queue_place BIGINT,
    PRIMARY KEY (message_id, id)) CLUSTERED;
CREATE INDEX IF NOT EXISTS d_mm@_status ON d_mm@ (status, message_id) WHERE status IN ('E', 'F', 'P', 'Q');
CREATE INDEX IF NOT EXISTS d_mm@_queue ON d_mm@ (id, status, server_id, message_id) WHERE status IN ('P', 'Q');
CREATE TABLE IF NOT EXISTS d_mc@ (message_id BIGINT NOT NULL, metadata_id INT NOT NULL, content_type INT NOT NULL,
    data_type VARCHAR(255), content BYTES, PRIMARY KEY (message_id, metadata_id, content_type));
CREATE TABLE IF NOT EXISTS d_mcm@ (message_id BIGINT NOT NULL, metadata_id INT NOT NULL, millrace_encrypted BYTES,
    PRIMARY KEY (message_id, metadata_id)) CLUSTERED;
CREATE INDEX IF NOT EXISTS d_mcm@_encrypted ON d_mcm@ (message_id) WHERE millrace_encrypted IS NOT NULL;
CREATE TABLE IF NOT EXISTS d_ma@ (id VARCHAR(255) NOT NULL, message_id BIGINT NOT NULL, type TEXT, segment_id INT NOT NULL,
    attachment_size INT NOT NULL, content BYTES);
CREATE INDEX IF NOT EXISTS d_ma@_message ON d_ma@ (message_id, id, segment_id);
CREATE TABLE IF NOT EXISTS d_ms@ (metadata_id INT, server_id VARCHAR(36) NOT NULL,
    received BIGINT NOT NULL DEFAULT 0, received_lifetime BIGINT NOT NULL DEFAULT 0,
    filtered BIGINT NOT NULL DEFAULT 0, filtered_lifetime BIGINT NOT NULL DEFAULT 0,
    sent BIGINT NOT NULL DEFAULT 0, sent_lifetime BIGINT NOT NULL DEFAULT 0,
    error BIGINT NOT NULL DEFAULT 0, error_lifetime BIGINT NOT NULL DEFAULT 0);
CREATE UNIQUE INDEX IF NOT EXISTS d_ms@_key ON d_ms@ (coalesce(metadata_id, -1), server_id);
CREATE TABLE IF NOT EXISTS d_msq@ (id BIGINT NOT NULL);
INSERT INTO d_msq@ (id) SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM d_msq@);
)sql";

// Separate from channelTables, which the migration to version 2 runs before these columns exist.
constexpr const char *originIndex = R"sql(
CREATE INDEX IF NOT EXISTS d_m@_origin ON d_m@ (origin_message_id, origin_channel_id) WHERE origin_message_id IS NOT NULL;
)sql";

// Added in version 7.
constexpr const char *originalIndex = R"sql(
CREATE INDEX IF NOT EXISTS d_m@_original ON d_m@ (original_id) WHERE original_id IS NOT NULL;
)sql";

// Added in version 9. It leads from a reprocessed message to the failures that it has taken over.
constexpr const char *repairIndex = R"sql(
CREATE INDEX IF NOT EXISTS d_mm@_repaired ON d_mm@ (resolved_by) WHERE resolved_by > 0;
)sql";

// Changed in version 10. The condition is isOpenFailure().
constexpr const char *failureIndex = R"sql(
CREATE INDEX IF NOT EXISTS d_mm@_failed ON d_mm@ (message_id)
    WHERE status = 'E' AND coalesce(send_result, 0) <> 4 AND resolved_by IS NULL;
)sql";
static_assert(int(SendResult::Routed) == 4);

// Added in version 11.
constexpr const char *importIndex = R"sql(
CREATE INDEX IF NOT EXISTS d_m@_imported ON d_m@ (import_id) WHERE import_id IS NOT NULL;
)sql";

// Added in version 12.
constexpr const char *queuePlaceIndex = R"sql(
CREATE INDEX IF NOT EXISTS d_mm@_placed ON d_mm@ (id, status, queue_place) WHERE queue_place IS NOT NULL;
)sql";

// Added in version 14. They find the few messages with errors, warnings or earlier attempts. SQLite
// would not see that `content_type = 17` implies an IN list.
constexpr const char *problemIndexes = R"sql(
CREATE INDEX IF NOT EXISTS d_mc@_trouble ON d_mc@ (content_type, message_id)
    WHERE content_type = 12 OR content_type = 13 OR content_type = 14 OR content_type = 17 OR content_type = 19;
CREATE INDEX IF NOT EXISTS d_mm@_error ON d_mm@ (message_id, id, error_code) WHERE error_code <> 0;
)sql";

// Added in version 15. It is not one of channelTables, so a copy row by row leaves it empty.
constexpr const char *wordListTable = R"sql(
CREATE TABLE IF NOT EXISTS d_mw@ (block KEY PRIMARY KEY, content BYTES);
)sql";
constexpr const char *formerSearchIndex = R"sql(
DROP TABLE IF EXISTS d_mxp@;
DROP TABLE IF EXISTS d_mx@;
DROP TABLE IF EXISTS d_mxf@;
)sql";

constexpr const char *workspaceTables = R"sql(
CREATE TABLE schema_version (version INT NOT NULL, key_id TEXT);
CREATE TABLE d_channels (local_channel_id KEY PRIMARY KEY, channel_id VARCHAR(36) NOT NULL UNIQUE);
CREATE TABLE removed_channels (local_channel_id KEY PRIMARY KEY);
CREATE TABLE channel (id VARCHAR(36) NOT NULL PRIMARY KEY, name TEXT NOT NULL, revision INT NOT NULL, channel BYTES NOT NULL);
CREATE TABLE configuration (category VARCHAR(255) NOT NULL, name VARCHAR(255) NOT NULL, value TEXT,
    PRIMARY KEY (category, name));
CREATE TABLE batch_position (channel_id VARCHAR(36) NOT NULL, input_id VARCHAR(64) NOT NULL, first_id BIGINT NOT NULL,
    sequence_id INT NOT NULL, total_size BIGINT NOT NULL, PRIMARY KEY (channel_id, input_id, sequence_id)) CLUSTERED;
)sql";

// Early workspaces of version 1 lack this table.
constexpr const char *eventTable = R"sql(
CREATE TABLE IF NOT EXISTS event (id KEY PRIMARY KEY, date_created BIGINT NOT NULL, name TEXT NOT NULL, event_level VARCHAR(16) NOT NULL,
    outcome VARCHAR(16) NOT NULL, attributes TEXT, user_id INT NOT NULL DEFAULT 0, ip_address VARCHAR(45), server_id VARCHAR(36) NOT NULL);
CREATE INDEX IF NOT EXISTS event_date ON event (date_created);
)sql";

// Added in version 4. The key of a content segment is 256 * sequence + segment. An interest is one
// subscription's claim on a message; the content is deleted with the last one.
constexpr const char *messagingTables = R"sql(
CREATE TABLE IF NOT EXISTS broker_sequence (id KEY PRIMARY KEY, reserved BIGINT NOT NULL);
CREATE TABLE IF NOT EXISTS broker_destination (id KEY PRIMARY KEY, kind INT NOT NULL, name TEXT NOT NULL, origin INT NOT NULL,
    settings TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS broker_subscription (id KEY PRIMARY KEY, kind INT NOT NULL, destination TEXT NOT NULL,
    client_id TEXT NOT NULL, name TEXT NOT NULL, selector BYTES NOT NULL, is_shared INT NOT NULL, no_local INT NOT NULL,
    delivered_through BIGINT NOT NULL);
CREATE TABLE IF NOT EXISTS broker_content (id KEY PRIMARY KEY, content BYTES NOT NULL);
CREATE TABLE IF NOT EXISTS broker_interest (sequence BIGINT NOT NULL, subscription BIGINT NOT NULL, destination BIGINT NOT NULL,
    priority INT NOT NULL, size INT NOT NULL, expiry BIGINT NOT NULL, delivery_count INT NOT NULL,
    PRIMARY KEY (sequence, subscription)) CLUSTERED;
CREATE TABLE IF NOT EXISTS broker_recent_id (producer TEXT NOT NULL, slot INT NOT NULL, sequence BIGINT NOT NULL,
    digest BYTES NOT NULL, PRIMARY KEY (producer, slot)) CLUSTERED;
CREATE TABLE IF NOT EXISTS outbound_document (number KEY PRIMARY KEY, connection_name TEXT NOT NULL, document_id TEXT NOT NULL,
    document_type TEXT NOT NULL, recipient TEXT NOT NULL, publisher TEXT NOT NULL, is_volatile INT NOT NULL,
    published BIGINT NOT NULL, size BIGINT NOT NULL, attempts INT NOT NULL, content BYTES NOT NULL);
CREATE INDEX IF NOT EXISTS outbound_document_order ON outbound_document (connection_name, number);
CREATE TABLE IF NOT EXISTS publish_audit (id KEY PRIMARY KEY, time BIGINT NOT NULL, status TEXT NOT NULL, document_id TEXT NOT NULL,
    number BIGINT NOT NULL, document_type TEXT NOT NULL, connection_name TEXT NOT NULL, recipient TEXT NOT NULL,
    publisher TEXT NOT NULL, attempt INT NOT NULL, error BYTES NOT NULL, content BYTES);
)sql";

// Added in version 5. Keys are hashes, since the IDs are chosen by partners. A transfer is
// unfinished while `expires` is 0.
constexpr const char *as4Tables = R"sql(
CREATE TABLE IF NOT EXISTS as4_transfer (id KEY PRIMARY KEY, direction INT NOT NULL, state INT NOT NULL, profile TEXT NOT NULL,
    message_key TEXT NOT NULL, group_key TEXT NOT NULL, expires BIGINT NOT NULL, content BYTES NOT NULL);
CREATE INDEX IF NOT EXISTS as4_transfer_message ON as4_transfer (message_key);
CREATE INDEX IF NOT EXISTS as4_transfer_group ON as4_transfer (group_key);
CREATE INDEX IF NOT EXISTS as4_transfer_expires ON as4_transfer (expires);
CREATE TABLE IF NOT EXISTS as4_fragment (transfer BIGINT NOT NULL, number BIGINT NOT NULL, state INT NOT NULL, size BIGINT NOT NULL,
    message_key TEXT NOT NULL, PRIMARY KEY (transfer, number)) CLUSTERED;
CREATE TABLE IF NOT EXISTS as4_event (id KEY PRIMARY KEY, transfer BIGINT NOT NULL, time BIGINT NOT NULL, name TEXT NOT NULL,
    fragment BIGINT NOT NULL, is_error INT NOT NULL, content BYTES NOT NULL, envelope BYTES);
CREATE INDEX IF NOT EXISTS as4_event_transfer ON as4_event (transfer, id);
CREATE TABLE IF NOT EXISTS as4_outbox (id KEY PRIMARY KEY, transfer BIGINT NOT NULL, kind INT NOT NULL, target TEXT NOT NULL,
    created BIGINT NOT NULL, content BYTES NOT NULL);
)sql";

// The position is where the journal continues after what has been applied.
constexpr const char *version6Tables = R"sql(
CREATE TABLE IF NOT EXISTS journal_position (position BIGINT NOT NULL);
INSERT INTO journal_position (position) SELECT 0 WHERE NOT EXISTS (SELECT 1 FROM journal_position);
CREATE TABLE IF NOT EXISTS journal_rejected (id KEY PRIMARY KEY, local_channel_id BIGINT NOT NULL, content BYTES NOT NULL);
)sql";

// Version 10 has replaced this with path_entry.
constexpr const char *version7Tables = R"sql(
CREATE TABLE IF NOT EXISTS failed_transfer (id KEY PRIMARY KEY, channel_id VARCHAR(36) NOT NULL, message_id BIGINT NOT NULL,
    resolved_by BIGINT);
CREATE INDEX IF NOT EXISTS failed_transfer_message ON failed_transfer (channel_id, message_id);
)sql";

// Added in version 10; see docs/internals/outcomes.md.
constexpr const char *pathTables = R"sql(
CREATE TABLE IF NOT EXISTS channel_route (sender_id TEXT NOT NULL, target_id VARCHAR(36) NOT NULL,
    PRIMARY KEY (sender_id, target_id)) CLUSTERED;
CREATE TABLE IF NOT EXISTS path_entry (kind INT NOT NULL, reference TEXT, channel_id VARCHAR(36) NOT NULL,
    message_id BIGINT NOT NULL, metadata_id INT, outcome INT NOT NULL, resolved_by BIGINT,
    target_channel_id VARCHAR(36), target_message_id BIGINT);
CREATE INDEX IF NOT EXISTS path_entry_message ON path_entry (channel_id, message_id);
CREATE UNIQUE INDEX IF NOT EXISTS path_entry_reference ON path_entry (kind, reference);
CREATE INDEX IF NOT EXISTS path_entry_target ON path_entry (target_channel_id, target_message_id);
)sql";

constexpr const char *earlierTransfers = R"sql(
INSERT INTO path_entry (kind, reference, channel_id, message_id, outcome, resolved_by)
    SELECT 2, CAST(id AS TEXT), channel_id, message_id, 4, resolved_by FROM failed_transfer;
DROP TABLE failed_transfer;
)sql";
static_assert(int(Continuation::Kind::Transfer) == 2 && storedOutcome(MessageOutcome::Failed) == 4);

constexpr const char *earlierRoutes = R"sql(
INSERT INTO channel_route (sender_id, target_id) SELECT DISTINCT m.origin_channel_id, c.channel_id FROM d_m@ m, d_channels c
    WHERE m.origin_message_id IS NOT NULL AND m.origin_channel_id IS NOT NULL AND c.local_channel_id = @ ON CONFLICT DO NOTHING;
)sql";

// Added in version 10; see VolumeHistory. A metadata_id of -1 marks the channel as a whole.
constexpr const char *volumeTables = R"sql(
CREATE TABLE IF NOT EXISTS volume_history (channel_id VARCHAR(36) NOT NULL, metadata_id INT NOT NULL, start_time BIGINT NOT NULL,
    messages BIGINT NOT NULL, errors BIGINT NOT NULL, waiting BIGINT NOT NULL, has_outage INT NOT NULL, deployments INT NOT NULL,
    PRIMARY KEY (channel_id, metadata_id, start_time)) CLUSTERED;
CREATE TABLE IF NOT EXISTS volume_position (channel_id VARCHAR(36) NOT NULL PRIMARY KEY, messages_through BIGINT NOT NULL,
    errors_through BIGINT NOT NULL) CLUSTERED;
)sql";

// Added in version 17; see VolumeHistory.
constexpr const char *volumeResultTables = R"sql(
CREATE TABLE IF NOT EXISTS volume_result (channel_id VARCHAR(36) NOT NULL, metadata_id INT NOT NULL, start_time BIGINT NOT NULL,
    filtered BIGINT NOT NULL, sent BIGINT NOT NULL, PRIMARY KEY (channel_id, metadata_id, start_time)) CLUSTERED;
CREATE TABLE IF NOT EXISTS volume_total (channel_id VARCHAR(36) NOT NULL, metadata_id INT NOT NULL, filtered BIGINT NOT NULL,
    sent BIGINT NOT NULL, since BIGINT NOT NULL, PRIMARY KEY (channel_id, metadata_id)) CLUSTERED;
)sql";

// Nothing says when these messages were filtered or sent. ? is the present time.
constexpr const char *earlierResults = R"sql(
INSERT INTO volume_total SELECT c.channel_id, coalesce(s.metadata_id, -1), sum(s.filtered_lifetime), sum(s.sent_lifetime), ?
    FROM d_ms@ s, d_channels c WHERE c.local_channel_id = @ GROUP BY 1, 2 ON CONFLICT DO NOTHING;
)sql";

// A copy has taken over a failure if it reached that connector, or failed at its own source.
constexpr const char *earlierRepairs = R"sql(
UPDATE d_mm@ SET resolved_by = (SELECT max(m.id) FROM d_m@ m JOIN d_mm@ x ON x.message_id = m.id
    WHERE m.original_id = d_mm@.message_id AND m.import_id IS NULL
    AND (x.id = d_mm@.id OR (x.id = 0 AND x.status = 'E')))
WHERE status = 'E' AND message_id IN (SELECT original_id FROM d_m@ WHERE original_id IS NOT NULL);
)sql";

// The changes from version 1 to version 2, for the workspace and for each channel.
constexpr const char *workspaceChanges2 = R"sql(
CREATE TABLE batch_position (channel_id VARCHAR(36) NOT NULL, input_id VARCHAR(64) NOT NULL, first_id BIGINT NOT NULL,
    sequence_id INT NOT NULL, total_size BIGINT NOT NULL, PRIMARY KEY (channel_id, input_id)) CLUSTERED;
ALTER TABLE schema_version ADD COLUMN key_id TEXT;
)sql";
constexpr const char *channelChanges2 = R"sql(
ALTER TABLE d_mc@ DROP COLUMN is_compressed;
ALTER TABLE d_mc@ DROP COLUMN is_encrypted;
ALTER TABLE d_ma@ DROP COLUMN encryption_header;
ALTER TABLE d_mcm@ ADD COLUMN millrace_encrypted BYTES;
)sql";

// The changes from version 2 to version 3.
constexpr const char *channelChanges3 = R"sql(
ALTER TABLE d_m@ ADD COLUMN origin_channel_id TEXT;
ALTER TABLE d_m@ ADD COLUMN origin_message_id BIGINT;
ALTER TABLE d_m@ ADD COLUMN origin_metadata_id INT;
)sql";

constexpr const char *channelChanges7 = "ALTER TABLE d_mm@ ADD COLUMN resolved_by BIGINT;";

// The changes from version 8 to version 9.
constexpr const char *channelChanges9 = R"sql(
ALTER TABLE d_mm@ ADD COLUMN send_result INT;
ALTER TABLE d_mm@ ADD COLUMN revision INT;
)sql";

// The changes from version 11 to version 12.
constexpr const char *channelChanges12 = R"sql(
ALTER TABLE d_mm@ ADD COLUMN doubt INT;
ALTER TABLE d_mm@ ADD COLUMN routes INT;
ALTER TABLE d_mm@ ADD COLUMN queue_place BIGINT;
)sql";

// Added in version 12, on PostgreSQL. Once an administrator publishes a table for logical
// replication, its rows cannot be updated or deleted unless it has a primary key or this.
constexpr const char *workspaceIdentities = R"sql(
ALTER TABLE schema_version REPLICA IDENTITY FULL;
ALTER TABLE journal_position REPLICA IDENTITY FULL;
ALTER TABLE path_entry REPLICA IDENTITY FULL;
)sql";
constexpr const char *channelIdentities = R"sql(
ALTER TABLE d_ma@ REPLICA IDENTITY FULL;
ALTER TABLE d_ms@ REPLICA IDENTITY FULL;
ALTER TABLE d_msq@ REPLICA IDENTITY FULL;
)sql";

// Added in version 14, on PostgreSQL; see totals.h.
constexpr const char *appendedTotals = R"sql(
CREATE TABLE IF NOT EXISTS totals_change (transaction_id BIGINT NOT NULL DEFAULT txid_current(), local_channel_id BIGINT NOT NULL,
    metadata_id INT, server_id VARCHAR(36) NOT NULL, received INT NOT NULL, received_lifetime INT NOT NULL,
    filtered INT NOT NULL, filtered_lifetime INT NOT NULL, sent INT NOT NULL, sent_lifetime INT NOT NULL,
    error INT NOT NULL, error_lifetime INT NOT NULL, next_id BIGINT NOT NULL);
ALTER TABLE totals_change REPLICA IDENTITY FULL;
CREATE INDEX IF NOT EXISTS totals_change_transaction ON totals_change (transaction_id);
CREATE INDEX IF NOT EXISTS totals_change_channel ON totals_change (local_channel_id);
CREATE INDEX IF NOT EXISTS journal_position_order ON journal_position (position);
)sql";

// Added in version 14, for the periodic counts.
constexpr const char *openWorkIndexes = R"sql(
CREATE INDEX IF NOT EXISTS path_entry_waiting ON path_entry (outcome, channel_id, message_id) WHERE outcome = 3;
CREATE INDEX IF NOT EXISTS path_entry_failed ON path_entry (outcome, channel_id, message_id) WHERE outcome = 4 AND resolved_by IS NULL;
CREATE INDEX IF NOT EXISTS publish_audit_kept ON publish_audit (status, connection_name) WHERE content IS NOT NULL;
)sql";
static_assert(storedOutcome(MessageOutcome::Waiting) == 3);

// Version 14 has added sequence_id to the key.
constexpr const char *postgresChanges14 = R"sql(
DROP INDEX IF EXISTS batch_position_former;
ALTER TABLE batch_position DROP CONSTRAINT batch_position_pkey, ADD PRIMARY KEY (channel_id, input_id, sequence_id);
)sql";
constexpr const char *sqliteChanges14 = R"sql(
ALTER TABLE batch_position RENAME TO former_position;
CREATE TABLE batch_position (channel_id VARCHAR(36) NOT NULL, input_id VARCHAR(64) NOT NULL, first_id BIGINT NOT NULL,
    sequence_id INT NOT NULL, total_size BIGINT NOT NULL, PRIMARY KEY (channel_id, input_id, sequence_id)) WITHOUT ROWID;
INSERT INTO batch_position SELECT * FROM former_position;
DROP TABLE former_position;
)sql";

const char *onlyOnPostgres(const char *sql, const SqlConnection &connection)
{
    return connection.isSqlite() ? "" : sql;
}

struct TableChanges
{
    QByteArrayList workspace;
    QByteArrayList eachChannel = {};
};

TableChanges tableChanges(int version, const SqlConnection &connection)
{
    const auto onPostgres = [&](const char *sql) { return onlyOnPostgres(sql, connection); };
    switch (version) {
    case 2: return {{eventTable, workspaceChanges2}, {channelChanges2, channelTables}};
    case 3: return {{}, {channelChanges3, originIndex}};
    case 4: return {{messagingTables}};
    case 5: return {{as4Tables}};
    case 6: return {{version6Tables}};
    case 7: return {{version7Tables}, {channelChanges7, originalIndex, earlierRepairs}};
    case 9: return {{}, {channelChanges9, repairIndex}};
    case 10:
        return {{pathTables, volumeTables, version7Tables, earlierTransfers},
                {"DROP INDEX IF EXISTS d_mm@_failed;", failureIndex, earlierRoutes}};
    case 11: return {{}, {importIndex}};
    case 12:
        return {{onPostgres(workspaceIdentities)},
                {channelChanges12, queuePlaceIndex, onPostgres(channelIdentities)}};
    case 14:
        return {{connection.isSqlite() ? sqliteChanges14 : postgresChanges14,
                 onPostgres(appendedTotals), openWorkIndexes},
                {"DROP INDEX IF EXISTS d_mc@_warned;", problemIndexes}};
    case 15:
        return {{"DROP TABLE IF EXISTS indexed_channels;"}, {wordListTable, formerSearchIndex}};
    case 17: return {{volumeResultTables}, {earlierResults}};
    }
    return {};
}

QByteArray withTypes(const char *sql, const SqlDialect &dialect)
{
    return QByteArray(sql)
        .replace(" BYTES", " " + dialect.bytesType)
        .replace(" KEY PRIMARY", " " + dialect.keyType + " PRIMARY")
        .replace("CLUSTERED", dialect.clustered);
}

Result<std::optional<qint64>> firstNumber(SqlConnection &connection, const QString &sql,
                                          const QVariantList &values = {})
{
    ASSIGN_OR_RETURN(QSqlQuery query, connection.query(sql, values));
    if (!query.next() || query.isNull(0))
        return std::optional<qint64>();
    return std::optional<qint64>(query.value(0).toLongLong());
}

QStringList tablesCreatedBy(const char *sql)
{
    static const QRegularExpression creation(u"CREATE TABLE (?:IF NOT EXISTS )?(\\S+)"_s);
    const QString text = QString::fromLatin1(sql);
    QStringList names;
    for (auto matches = creation.globalMatch(text); matches.hasNext();)
        names << matches.next().captured(1);
    return names;
}

// The names of columns in use are in upper case, so none of them starts with this.
constexpr QLatin1String retiredPrefix("retired_");

// The name under which a column keeps its values while the channel does not have it. It is a hash
// because the column's own name may already be as long as the database allows.
QString retiredName(const MetaDataColumn &column)
{
    const QByteArray identity = sqlName(column.type, SqlDialect::sqlite()) + ' '
        + column.name.toUtf8();
    const QByteArray hash = QCryptographicHash::hash(identity, QCryptographicHash::Sha256);
    return retiredPrefix + QString::fromLatin1(hash.first(16).toHex());
}

bool isRetired(const MetaDataColumn &column)
{
    return column.name.startsWith(retiredPrefix);
}

// Includes the retired columns.
Result<std::vector<MetaDataColumn>> storedColumns(SqlConnection &connection, LocalChannelId local)
{
    ASSIGN_OR_RETURN(QSqlQuery query,
                     connection.query(connection.dialect().columnsOf.arg(u"d_mcm%1"_s.arg(local))));
    std::vector<MetaDataColumn> columns;
    while (query.next()) {
        const QString name = query.value(0).toString();
        if (!isReservedColumnName(name))
            columns.push_back(
                {name, columnType(query.value(1).toByteArray(), connection.dialect()), {}});
    }
    return columns;
}

QByteArray addColumnSql(LocalChannelId local, const MetaDataColumn &column,
                        const SqlDialect &dialect)
{
    return "ALTER TABLE d_mcm" + QByteArray::number(local) + " ADD COLUMN " + quoted(column.name)
        + " " + sqlName(column.type, dialect) + ";";
}

QByteArray renameColumnSql(LocalChannelId local, const QString &from, const QString &to)
{
    return "ALTER TABLE d_mcm" + QByteArray::number(local) + " RENAME COLUMN " + quoted(from)
        + " TO " + quoted(to) + ";";
}

Result<void> checkColumnNames(const std::vector<MetaDataColumn> &columns, const SqlDialect &dialect)
{
    if (const auto problem = columnNameProblem(columns, dialect.maxColumnNameBytes))
        return Error{ErrorCode::Invalid, problem->text()};
    return {};
}

} // namespace

QByteArray quoted(const QString &name)
{
    return '"' + name.toUtf8().replace('"', "\"\"") + '"';
}

Result<int> storedVersion(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(const auto allTables,
                     firstNumber(connection, connection.dialect().tableCount));
    if (allTables == 0)
        return 0;

    ASSIGN_OR_RETURN(
        const auto tables,
        firstNumber(connection, connection.dialect().tableCountLike.arg(u"schema\\_version"_s)));
    if (tables != 1)
        return Error{ErrorCode::Corrupt, u"%1 is not a Millrace database"_s.arg(connection.name())};

    ASSIGN_OR_RETURN(const auto version,
                     firstNumber(connection, u"SELECT max(version) FROM schema_version"_s));
    if (version.value_or(0) < 1)
        return Error{ErrorCode::Corrupt, u"%1 has no version"_s.arg(connection.name())};
    if (*version > currentVersion)
        return Error{ErrorCode::Newer,
                     u"%1 was written by a newer version of Millrace (schema version "
                     "%2; this version supports %3)"_s.arg(connection.name())
                         .arg(*version)
                         .arg(currentVersion)};
    return int(*version);
}

Result<void> checkEncoding(const SqlConnection &connection)
{
    const QByteArray encoding = connection.otherEncoding();
    if (encoding.isEmpty())
        return {};
    return Error{ErrorCode::Invalid,
                 u"the database has the encoding %1, which lacks some characters. Use one from "
                 "\"CREATE DATABASE name ENCODING 'UTF8' LOCALE 'C.UTF-8' TEMPLATE template0\". To "
                 "move a workspace "
                 "there, run millrace backup and millrace restore"_s.arg(QLatin1String(encoding))};
}

Result<void> createWorkspaceTables(SqlConnection &connection, const QString &keyId)
{
    RETURN_IF_ERROR(checkEncoding(connection));
    const SqlDialect &dialect = connection.dialect();
    RETURN_IF_ERROR(connection.execute(
        withTypes(workspaceTables, dialect) + withTypes(eventTable, dialect)
        + withTypes(messagingTables, dialect) + withTypes(as4Tables, dialect)
        + withTypes(version6Tables, dialect) + withTypes(pathTables, dialect)
        + withTypes(volumeTables, dialect) + withTypes(volumeResultTables, dialect)
        + onlyOnPostgres(workspaceIdentities, connection)
        + onlyOnPostgres(appendedTotals, connection) + openWorkIndexes));
    const auto inserted = connection.query(u"INSERT INTO schema_version VALUES (?, ?)"_s,
                                           {currentVersion, keyId});
    return inserted ? Result<void>() : inserted.error();
}

Result<void> alterTables(SqlConnection &connection, int version)
{
    const TableChanges changes = tableChanges(version, connection);
    QByteArray sql = changes.workspace.join();
    QString numbers = u"SELECT local_channel_id FROM d_channels"_s;
    if (version == 15) // The former search index of a removed channel has patient data too.
        numbers += u" UNION SELECT local_channel_id FROM removed_channels"_s;
    ASSIGN_OR_RETURN(QSqlQuery channels, connection.query(numbers));
    while (channels.next())
        sql += changes.eachChannel.join().replace('@', channels.value(0).toByteArray());
    channels.finish();
    sql.replace('?', QByteArray::number(QDateTime::currentMSecsSinceEpoch()));
    sql += "UPDATE schema_version SET version = " + QByteArray::number(version);
    return connection.execute(withTypes(sql.constData(), connection.dialect()));
}

Result<QString> storedKeyId(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(QSqlQuery row, connection.query(u"SELECT key_id FROM schema_version"_s));
    return row.next() ? row.value(0).toString() : QString();
}

QStringList workspaceTableNames()
{
    QStringList names;
    for (const char *tables : {workspaceTables, eventTable, messagingTables, as4Tables,
                               version6Tables, pathTables, volumeTables, volumeResultTables})
        names += tablesCreatedBy(tables);
    return names;
}

QStringList channelTableNames(LocalChannelId local)
{
    return tablesCreatedBy(channelTables).replaceInStrings(u"@"_s, QString::number(local));
}

Result<std::map<ChannelId, LocalChannelId>> localChannelIds(SqlConnection &connection)
{
    ASSIGN_OR_RETURN(QSqlQuery rows,
                     connection.query(u"SELECT channel_id, local_channel_id FROM d_channels"_s));
    std::map<ChannelId, LocalChannelId> channels;
    while (rows.next())
        channels[rows.value(0).toString()] = rows.value(1).toLongLong();
    return channels;
}

Result<std::optional<LocalChannelId>> localChannelId(SqlConnection &connection,
                                                     const ChannelId &channelId)
{
    return firstNumber(
        connection, u"SELECT local_channel_id FROM d_channels WHERE channel_id = ?"_s, {channelId});
}

Result<LocalChannelId> createChannelTables(SqlConnection &connection, const ChannelId &channelId,
                                           const std::vector<MetaDataColumn> &columns)
{
    ASSIGN_OR_RETURN(auto existing, localChannelId(connection, channelId));
    LocalChannelId local = existing.value_or(0);
    if (!existing.has_value()) {
        ASSIGN_OR_RETURN(
            const auto next,
            firstNumber(
                connection,
                u"SELECT 1 + %1((SELECT coalesce(max(local_channel_id), 0) FROM d_channels),"
                " (SELECT coalesce(max(local_channel_id), 0) FROM removed_channels))"_s.arg(
                    QLatin1String(connection.dialect().greatest))));
        local = next.value_or(1);
        const auto inserted = connection.query(u"INSERT INTO d_channels VALUES (?, ?)"_s,
                                               {local, channelId});
        if (!inserted)
            return inserted.error();
    } else if (!connection.isSqlite()) {
        // CREATE INDEX IF NOT EXISTS would lock the table even if there is nothing to create.
        ASSIGN_OR_RETURN(const auto tables,
                         firstNumber(connection,
                                     connection.dialect().tableCountLike.arg(
                                         u"d\\_msq"_s + QString::number(local))));
        if (tables == 1)
            return local;
    }
    QByteArray sql = withTypes(channelTables, connection.dialect())
        + withTypes(wordListTable, connection.dialect()) + originIndex + originalIndex + repairIndex
        + failureIndex + importIndex + queuePlaceIndex + problemIndexes
        + onlyOnPostgres(channelIdentities, connection);
    const QString &disableCompression = connection.dialect().disableCompression;
    if (!existing.has_value() && !disableCompression.isEmpty()) {
        for (const QString &table : {u"d_mc@"_s, u"d_ma@"_s})
            sql += disableCompression.arg(table, u"content"_s).toUtf8();
    }
    sql.replace('@', QByteArray::number(local));

    if (checkColumnNames(columns, connection.dialect())) {
        const QByteArray lastFixed = "millrace_encrypted " + connection.dialect().bytesType;
        QByteArray definitions = lastFixed;
        for (const MetaDataColumn &column : columns)
            definitions += ", " + quoted(column.name.toUpper()) + ' '
                + sqlName(column.type, connection.dialect());
        sql.replace(lastFixed, definitions);
    }
    RETURN_IF_ERROR(connection.execute(sql));
    return local;
}

Result<void> removeChannelNumber(SqlConnection &connection, const ChannelId &channelId)
{
    ASSIGN_OR_RETURN(const auto local, localChannelId(connection, channelId));
    if (!local.has_value())
        return {};
    const QByteArray number = QByteArray::number(*local);
    return connection.execute(
        QByteArray("INSERT INTO removed_channels VALUES (@);"
                   "DELETE FROM journal_rejected WHERE local_channel_id = @;"
                   "DELETE FROM d_channels WHERE local_channel_id = @;")
            .append(
                onlyOnPostgres("DELETE FROM totals_change WHERE local_channel_id = @;", connection))
            .replace('@', number));
}

Result<LocalChannelId> recreateChannelTables(SqlConnection &connection, const ChannelId &channelId,
                                             MessageId nextId)
{
    ASSIGN_OR_RETURN(const auto old, localChannelId(connection, channelId));
    if (!old.has_value())
        return Error{ErrorCode::NotFound, u"channel %1 has no tables"_s.arg(channelId)};

    ASSIGN_OR_RETURN(const std::vector<MetaDataColumn> columns, metaDataColumns(connection, *old));
    RETURN_IF_ERROR(removeChannelNumber(connection, channelId));
    const Result<LocalChannelId> renewed = createChannelTables(connection, channelId);
    if (!renewed)
        return renewed.error();
    RETURN_IF_ERROR(reconcileMetaDataColumns(connection, *renewed, columns));

    const QByteArray number = QByteArray::number(*renewed);
    const Result<void> copied = connection.execute(
        "INSERT INTO d_ms" + number + " SELECT * FROM d_ms" + QByteArray::number(*old)
        + ";"
          "UPDATE d_msq"
        + number + " SET id = " + QByteArray::number(nextId));
    return copied ? renewed : Result<LocalChannelId>(copied.error());
}

Result<bool> freeRemovedSlice(SqlConnection &connection, int messagesPerSlice)
{
    const auto local = firstNumber(connection,
                                   u"SELECT min(local_channel_id) FROM removed_channels"_s);
    if (!local || !local->has_value())
        return local ? Result<bool>(false) : Result<bool>(local.error());
    const auto oldest = connection.dialect().dropsTablesQuickly
        ? Result<std::optional<qint64>>(std::optional<qint64>())
        : firstNumber(connection, u"SELECT min(id) FROM d_m%1"_s.arg(**local));
    if (!oldest)
        return oldest.error();

    // The word lists go first. Version 1, whose upgrade calls this, has none.
    const QByteArray number = QByteArray::number(**local);
    QByteArray sql = "DROP TABLE IF EXISTS d_mw" + number + ";";
    if (oldest->has_value()) {
        const QByteArray upTo = number + " WHERE message_id < "
            + QByteArray::number(**oldest + messagesPerSlice) + ";";
        for (const char *table : {"d_mc", "d_mcm", "d_mm", "d_ma"})
            sql += "DELETE FROM " + QByteArray(table) + upTo;

        sql += "DELETE FROM d_m" + QByteArray(upTo).replace("message_id", "id");
    } else { // Lock the tables in the same order as readers, to avoid a deadlock.
        for (const char *table : {"d_m", "d_mcm", "d_mm", "d_mc", "d_ma", "d_ms", "d_msq"})
            sql += "DROP TABLE " + QByteArray(table) + number + ";";
        sql += "DELETE FROM removed_channels WHERE local_channel_id = " + number + ";";
    }
    SqlTransaction transaction(connection);
    RETURN_IF_ERROR(transaction.begin());
    RETURN_IF_ERROR(connection.execute(sql));
    const Result<void> committed = transaction.commit();
    return committed ? Result<bool>(true) : Result<bool>(committed.error());
}

Result<void> reconcileMetaDataColumns(SqlConnection &connection, LocalChannelId local,
                                      const std::vector<MetaDataColumn> &columns)
{
    RETURN_IF_ERROR(checkColumnNames(columns, connection.dialect()));
    ASSIGN_OR_RETURN(const auto existing, storedColumns(connection, local));
    const auto contains = [](const std::vector<MetaDataColumn> &list,
                             const MetaDataColumn &wanted) {
        return std::any_of(list.begin(), list.end(), [&wanted](const MetaDataColumn &column) {
            return column.name == wanted.name && column.type == wanted.type;
        });
    };
    std::vector<MetaDataColumn> wanted = columns;
    for (MetaDataColumn &column : wanted)
        column.name = column.name.toUpper();

    QByteArray sql;
    for (const MetaDataColumn &column : existing) {
        if (!isRetired(column) && !contains(wanted, column))
            sql += renameColumnSql(local, column.name, retiredName(column));
    }
    bool restoresValues = false;
    for (const MetaDataColumn &column : wanted) {
        if (contains(existing, column))
            continue;
        if (const QString retired = retiredName(column);
            contains(existing, {retired, column.type, {}})) {
            sql += renameColumnSql(local, retired, column.name);
            restoresValues = true;
        } else {
            sql += addColumnSql(local, column, connection.dialect());
        }
    }
    const Result<void> altered = sql.isEmpty() ? Result<void>() : connection.execute(sql);
    // Lists that were made in the meantime lack the words of the restored values.
    return altered && restoresValues ? SearchIndex::clear(connection, local) : altered;
}

Result<void> copyMetaDataColumns(SqlConnection &source, SqlConnection &target, LocalChannelId local)
{
    ASSIGN_OR_RETURN(const auto columns, storedColumns(source, local));
    RETURN_IF_ERROR(checkColumnNames(columns, target.dialect()));
    QByteArray sql;
    for (const MetaDataColumn &column : columns)
        sql += addColumnSql(local, column, target.dialect());
    return sql.isEmpty() ? Result<void>() : target.execute(sql);
}

Result<std::vector<MetaDataColumn>> metaDataColumns(SqlConnection &connection, LocalChannelId local)
{
    Result<std::vector<MetaDataColumn>> columns = storedColumns(connection, local);
    if (columns)
        std::erase_if(*columns, isRetired);
    return columns;
}

} // namespace Schema
} // namespace millrace
