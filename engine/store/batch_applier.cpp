// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/batch_applier.h"

#include "engine/base/literals.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/store/content/content_decoder.h"
#include "engine/store/message_rows.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/outcomes/warning_resolution.h"
#include "engine/store/search/search_index.h"
#include "engine/store/spool/spooled_attachments.h"
#include "engine/store/statistics/statistics.h"
#include "engine/store/statistics/totals.h"

#include <QVariant>

#include <algorithm>
#include <set>
#include <variant>

namespace millrace {

namespace {

constexpr qsizetype segmentSize = 10'000'000; // Bytes per attachment row, as in OIE.
// A larger row gets its own statement, because PostgreSQL limits the size of a statement's values.
constexpr qsizetype maxCollectedRowBytes = 64 << 10;

MissingRowError missingRow(MessageId messageId, MetaDataId connector)
{
    return [messageId, connector] {
        return Error{ErrorCode::NotFound,
                     u"message %1, connector %2: the row is gone"_s.arg(messageId).arg(connector)};
    };
}

void bindTime(SqlStatement &statement, int parameter, Timestamp time)
{
    if (time == 0)
        statement.bindNull(parameter);
    else
        statement.bind(parameter, time);
}

void bindOptional(SqlStatement &statement, int parameter, std::optional<qint64> number)
{
    if (number)
        statement.bind(parameter, *number);
    else
        statement.bindNull(parameter);
}

void bindResult(SqlStatement &statement, int parameter, std::optional<SendResult> result)
{
    bindOptional(statement, parameter, result ? std::optional(qint64(*result)) : std::nullopt);
}

void bindValue(SqlStatement &statement, int parameter, const Value &value)
{
    if (value.isNull())
        statement.bindNull(parameter);
    else if (const bool *flag = value.get<bool>())
        statement.bind(parameter, qint64(*flag));
    else if (const qint32 *small = value.get<qint32>())
        statement.bind(parameter, qint64(*small));
    else if (const qint64 *number = value.get<qint64>())
        statement.bind(parameter, *number);
    else if (const double *real = value.get<double>())
        statement.bind(parameter, *real);
    else if (const DateValue *date = value.get<DateValue>())
        statement.bind(parameter, date->time);
    else
        statement.bindCopy(parameter, value.toText());
}

template<typename Operation>
constexpr bool changesSearchedValues = std::is_same_v<Operation, WriteBatch::StoreContent>
    || std::is_same_v<Operation, WriteBatch::DeleteContent>
    || std::is_same_v<Operation, WriteBatch::RemoveContent>
    || std::is_same_v<Operation, WriteBatch::StoreMetaData>
    || std::is_same_v<Operation, WriteBatch::StoreEncryptedMetaData>
    || std::is_same_v<Operation, WriteBatch::ReopenMessage>;

// Leaves an operation without values as it is, since it stores nothing.
Result<void> encryptMetaData(WriteBatch::Operation &operation, const ChannelId &channelId,
                             const ContentCodec &codec)
{
    auto *plain = std::get_if<WriteBatch::StoreMetaData>(&operation);
    if (!plain)
        return {};
    if (std::ranges::all_of(std::as_const(plain->columns), &Value::isNull)) {
        plain->columns.clear();
        return {};
    }
    const auto row = RowIdentity::metaData(channelId, plain->messageId, plain->metaDataId);
    ASSIGN_OR_RETURN(QByteArray stored,
                     codec.encode(mapToStored(plain->columns), row, Protection::Encryption));
    operation = WriteBatch::StoreEncryptedMetaData{plain->messageId, plain->metaDataId,
                                                   std::move(stored)};
    return {};
}

// A database that is not in UTF-8 could refuse the text, but takes any bytes.
Result<void> encryptMetaDataBeyondAscii(WriteBatch &batch, const ContentCodec &codec)
{
    const auto isAscii = [](const Value &value) {
        return std::ranges::all_of(value.toText(),
                                   [](QChar each) { return each.unicode() < 0x80; });
    };
    for (WriteBatch::Operation &operation : batch.operations()) {
        const auto *plain = std::get_if<WriteBatch::StoreMetaData>(&operation);
        if (plain && !std::ranges::all_of(plain->columns, isAscii))
            RETURN_IF_ERROR(encryptMetaData(operation, batch.channelId(), codec));
    }
    return {};
}

// Returns whether `operation` must not overtake the insertion of `row`.
bool dependsOn(const WriteBatch::Operation &operation, const WriteBatch::StoreContent &row)
{
    return std::visit(
        [&row]<typename Operation>(const Operation &each) {
            if constexpr (std::is_same_v<Operation, WriteBatch::StoreContent>
                          || std::is_same_v<Operation, WriteBatch::DeleteContent>) {
                return each.messageId == row.messageId && each.metaDataId == row.metaDataId
                    && each.type == row.type;
            } else {
                return std::is_same_v<Operation, WriteBatch::RemoveContent>
                    || std::is_same_v<Operation, WriteBatch::ReopenMessage>
                    || std::is_same_v<Operation, WriteBatch::ResolveFailures>
                    || std::is_same_v<Operation, WriteBatch::ResolveWarnings>;
            }
        },
        operation);
}

} // namespace

Result<std::shared_ptr<const ChannelTables>> ChannelTables::load(SqlConnection &connection,
                                                                 LocalChannelId local,
                                                                 const QByteArray &serverId,
                                                                 const ChannelId &channelId,
                                                                 const ContentCodec &codec)
{
    ASSIGN_OR_RETURN(const auto columns, Schema::metaDataColumns(connection, local));
    return std::make_shared<const ChannelTables>(
        ChannelTables{local, columns, serverId, channelId, codec});
}

Result<void> encodeContents(WriteBatch &batch, const ContentCodec &codec, ContentSharing *sharing)
{
    const Protection protection = batch.settings().encryption.content ? Protection::Encryption
                                                                      : Protection::Checksum;
    for (WriteBatch::Operation &operation : batch.operations()) {
        // A destination that gets back its earlier content can outlive a filtered source's rows.
        const bool deletesRows = std::holds_alternative<WriteBatch::ReopenMessage>(operation)
            || std::holds_alternative<WriteBatch::RemoveContent>(operation);
        if (sharing && deletesRows)
            sharing->forgetBases();
        if (batch.settings().encryption.customMetaData)
            RETURN_IF_ERROR(encryptMetaData(operation, batch.channelId(), codec));
        auto *row = std::get_if<WriteBatch::StoreContent>(&operation);
        if (!row || row->isEncoded)
            continue;
        Result<QByteArray> stored = codec.encode(
            sharing ? sharing->prepare(row->messageId, row->metaDataId, row->type, row->content)
                    : CompressedValue::ofContent(row->content),
            RowIdentity::content(batch.channelId(), row->messageId, row->metaDataId, row->type,
                                 row->dataType),
            protection);
        if (!stored)
            return stored.error();
        row->content = std::move(*stored);
        row->isEncoded = true;
    }
    return {};
}

BatchApplier::BatchApplier(SqlConnection &connection, std::shared_ptr<const ChannelTables> tables)
    : m_connection(connection), m_tables(std::move(tables)), m_serverId(m_tables->serverId),
      m_local(m_tables->local), m_columns(m_tables->columns)
{}

Result<void> BatchApplier::apply(WriteBatch &batch)
{
    RETURN_IF_ERROR(encodeContents(batch, m_tables->codec));
    if (!m_connection.otherEncoding().isEmpty())
        RETURN_IF_ERROR(encryptMetaDataBeyondAscii(batch, m_tables->codec));
    m_encryption = batch.settings().encryption;
    // Starting a statement costs PostgreSQL more than inserting a small row, so content is
    // collected.
    const size_t maxRows = m_connection.isSqlite() ? 1 : maxContentRows;
    std::vector<const WriteBatch::StoreContent *> rows;
    for (WriteBatch::Operation &operation : batch.operations()) {
        if (rows.size() == maxRows || std::ranges::any_of(rows, [&operation](const auto *row) {
                return dependsOn(operation, *row);
            })) {
            RETURN_IF_ERROR(storeContents(rows));
            rows.clear();
        }
        const auto *row = std::get_if<WriteBatch::StoreContent>(&operation);
        if (row && row->content.size() <= maxCollectedRowBytes)
            rows.push_back(row);
        else
            RETURN_IF_ERROR(std::visit([this](auto &which) { return run(which); }, operation));
    }

    if (!rows.empty())
        RETURN_IF_ERROR(storeContents(rows));
    return invalidateWordLists(batch);
}

Result<void> BatchApplier::invalidateWordLists(const WriteBatch &batch)
{
    std::set<SearchIndex::Block> blocks;
    for (const WriteBatch::Operation &operation : batch.operations()) {
        std::visit(
            [&blocks]<typename Operation>(const Operation &each) {
                if constexpr (changesSearchedValues<Operation>)
                    blocks.insert(each.messageId / wordListMessages);
            },
            operation);
    }
    for (const SearchIndex::Block block : blocks) {
        ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::DeleteWordList));
        sql->bind(1, block);
        RETURN_IF_ERROR(sql->post());
    }
    return {};
}

Result<bool> BatchApplier::isApplied(const WriteBatch &batch)
{
    for (const WriteBatch::Operation &operation : batch.operations()) {
        const auto *insert = std::get_if<WriteBatch::InsertMessage>(&operation);
        const auto *update = std::get_if<WriteBatch::UpdateStatus>(&operation);
        if (!insert && !update)
            continue;
        // The lock waits for the earlier transaction if the server is still committing it.
        Result<QSqlQuery> row = m_connection.query(
            u"SELECT status FROM d_mm%1 WHERE message_id = ? AND id = ?"_s.arg(m_local)
                + QLatin1String(m_connection.dialect().lockForUpdate),
            {insert ? insert->messageId : update->messageId,
             insert ? sourceMetaDataId : update->metaDataId});
        if (!row)
            return row.error();
        return row->next() && (insert || statusOf(row->value(0)) != update->previous);
    }
    return false;
}

Result<void> BatchApplier::run(const WriteBatch::InsertMessage &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::InsertMessage));
    sql->bind(1, operation.messageId);
    const QByteArray server = operation.importServerId.isEmpty()
        ? m_serverId
        : operation.importServerId.toUtf8();
    sql->bindText(2, server);
    sql->bind(3, operation.receivedDate);
    sql->bind(4, qint64(operation.processed));
    bindOptional(*sql, 5, operation.originalId);
    bindOptional(*sql, 6, operation.importId);
    const QByteArray importChannel = operation.importChannelId.isEmpty()
        ? QByteArray()
        : operation.importChannelId.toUtf8();
    sql->bindText(7, importChannel);
    const std::optional<MessageOrigin> &origin = operation.origin;
    const QByteArray originChannel = origin ? origin->channelId.toUtf8() : QByteArray();
    sql->bindText(8, originChannel);
    bindOptional(*sql, 9, origin ? std::optional(origin->messageId) : std::nullopt);
    bindOptional(*sql, 10, origin ? std::optional<qint64>(origin->metaDataId) : std::nullopt);
    RETURN_IF_ERROR(sql->post());
    if (!origin)
        return {};

    ASSIGN_OR_RETURN(SqlStatement *const route, statement(Sql::InsertRoute));
    const QByteArray targetChannel = m_tables->channelId.toUtf8();
    route->bindText(1, originChannel);
    route->bindText(2, targetChannel);
    return route->post();
}

// Damaged rows stay as they are. The checksum of their base keeps them from being misread.
Result<void> BatchApplier::expandDeltas(MessageId messageId)
{
    const ChannelRows channel{m_connection, m_tables->codec, m_tables->channelId, m_local, {}};
    // Without the lock, this could undo what a queue stores meanwhile through another connection.
    const std::array stages{ContentType::ProcessedRaw, ContentType::Transformed,
                            ContentType::Encoded, ContentType::Sent};
    const QString sql = u"SELECT %1 FROM d_mc%2 x WHERE message_id = ? AND metadata_id <> 0"
                        " AND content_type IN (%3) ORDER BY metadata_id, content_type"_s.arg(
                            contentColumns, QString::number(m_local), sqlList(stages));
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        m_connection.query(sql + QLatin1String(m_connection.dialect().lockForUpdate), {messageId}));
    ContentDecoder decoder(channel);
    std::vector<WriteBatch::StoreContent> expanded;
    while (rows.next()) {
        const QByteArray stored = rows.value(4).toByteArray();
        if (ContentCodec::formOf(stored) == ValueForm::Whole)
            continue;
        const Result<QByteArray> content = decoder.decode(contentRowOf(rows));
        if (!content && content.error().code == ErrorCode::Corrupt)
            continue;
        RETURN_IF_ERROR(content);
        WriteBatch::StoreContent whole{
            messageId, rows.value(1).toInt(),    ContentType(rows.value(2).toInt()),
            {},        rows.value(3).toString(), true};
        ASSIGN_OR_RETURN(
            whole.content,
            channel.codec.encode(CompressedValue::ofContent(*content),
                                 RowIdentity::content(channel.id, messageId, whole.metaDataId,
                                                      whole.type, whole.dataType),
                                 ContentCodec::isEncrypted(stored) ? Protection::Encryption
                                                                   : Protection::Checksum));
        expanded.push_back(std::move(whole));
    }

    rows.clear(); // PostgreSQL cannot free a query while statements are posted.
    for (const WriteBatch::StoreContent &whole : expanded)
        RETURN_IF_ERROR(run(whole));
    return {};
}

Result<void> BatchApplier::run(WriteBatch::ReopenMessage &operation)
{
    std::optional<std::vector<MetaDataId>> connectors = operation.destinations;
    if (connectors && !operation.keepsSource) {
        // The other destinations keep their content, but lose the source's.
        RETURN_IF_ERROR(expandDeltas(operation.messageId));
        connectors->push_back(sourceMetaDataId);
    }
    const auto isReplaced = [&connectors](const QString &column) {
        return connectors ? u" AND %1 IN (%2)"_s.arg(column, sqlList(*connectors)) : QString();
    };

    operation.counted.clear(); // A batch may be applied again after its group was rolled back.
    {
        ASSIGN_OR_RETURN(
            QSqlQuery rows,
            m_connection.query(u"SELECT c.id, c.status, c.resolved_by FROM d_mm%1 c, d_m%1 m"
                               " WHERE c.message_id = ? AND m.id = c.message_id"
                               " AND m.import_id IS NULL AND c.server_id = ?"_s.arg(m_local)
                                   + isReplaced(u"c.id"_s),
                               {operation.messageId, QString::fromUtf8(m_serverId)}));
        while (rows.next()) {
            if (operation.keepsSource && !rows.isNull(2)) {
                return Error{ErrorCode::NotFound,
                             u"message %1 has been resolved"_s.arg(operation.messageId)};
            }
            operation.counted.push_back({rows.value(0).toInt(), statusOf(rows.value(1))});
        }
    }

    const ChannelRows channel{m_connection, m_tables->codec, m_tables->channelId, m_local, {}};
    const QString message = QString::number(operation.messageId);
    const auto remove = [&](const QString &table, const QString &condition) {
        return channel.queryAbout(
            message,
            u"DELETE FROM %1%2 WHERE message_id IN (?)"_s.arg(table).arg(m_local) + condition);
    };
    if (!operation.keepsSource)
        RETURN_IF_ERROR(
            remove(u"d_ma"_s, u" AND id NOT LIKE '"_s + keptAttachmentPrefix + u"%'"_s));
    for (const QString &id : std::as_const(operation.attachmentIds)) {
        RETURN_IF_ERROR(
            m_connection.query(u"DELETE FROM d_ma%1 WHERE message_id = ? AND id = ?"_s.arg(m_local),
                               {operation.messageId, id}));
    }
    // The note may be that of a destination that stays.
    const QString isNoNote = connectors
        ? u" AND content_type <> %1"_s.arg(int(ContentType::ResolutionNote))
        : QString();
    RETURN_IF_ERROR(remove(u"d_mcm"_s, isReplaced(u"metadata_id"_s)));
    RETURN_IF_ERROR(remove(u"d_mc"_s, isReplaced(u"metadata_id"_s) + isNoNote));
    RETURN_IF_ERROR(remove(u"d_mm"_s, isReplaced(u"id"_s)));
    // These entries say that a row or its copy was deleted, which the new row makes obsolete.
    RETURN_IF_ERROR(m_connection.query(
        u"DELETE FROM path_entry WHERE channel_id = ? AND message_id = ? AND kind = ?"
        " AND target_channel_id = channel_id"_s
            + isReplaced(u"metadata_id"_s),
        {m_tables->channelId, operation.messageId, int(Continuation::Kind::Removed)}));

    RETURN_IF_ERROR(m_connection.query(
        u"DELETE FROM path_entry WHERE channel_id = ? AND message_id = ? AND kind = ?"
        " AND outcome = ?"_s
            + isReplaced(u"metadata_id"_s),
        {m_tables->channelId, operation.messageId, int(Continuation::Kind::Document),
         storedOutcome(MessageOutcome::Filtered)}));

    ASSIGN_OR_RETURN(
        const QSqlQuery reset,
        channel.queryAbout(
            message,
            u"UPDATE d_m%1 SET processed = FALSE, import_id = NULL,"
            " import_channel_id = NULL, server_id = '%2'"
            " WHERE id IN (?) AND processed = TRUE"_s.arg(
                QString::number(m_local), QString::fromUtf8(m_serverId).replace(u'\'', u"''"_s))));
    if (reset.numRowsAffected() == 0)
        return Error{ErrorCode::NotFound,
                     u"message %1 is gone, or still being processed"_s.arg(operation.messageId)};
    return {};
}

Result<void> BatchApplier::run(const WriteBatch::ResolveFailures &operation)
{
    return resolveByMessage(m_connection, m_local, m_tables->channelId, operation);
}

Result<void> BatchApplier::run(const WriteBatch::ResolveWarnings &operation)
{
    RETURN_IF_ERROR(lockBefore(WriteBatch::RemovalCondition::Complete, operation.messageId));
    return resolveWarningsByCopy({m_connection, m_tables->codec, m_tables->channelId, m_local, {}},
                                 operation);
}

Result<void> BatchApplier::run(const WriteBatch::StoreQueuePlace &operation)
{
    return m_connection.execute(
        u"UPDATE d_mm%1 SET queue_place = %2 WHERE message_id = %3 AND id = %4"_s.arg(m_local)
            .arg(operation.place)
            .arg(operation.messageId)
            .arg(operation.metaDataId)
            .toUtf8());
}

Result<void> BatchApplier::run(const WriteBatch::InsertConnectorMessage &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::InsertConnectorMessage));
    const QByteArray status(1, char(operation.status));
    const QByteArray name = operation.connectorName.toUtf8();
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    sql->bindText(3, m_serverId);
    sql->bind(4, operation.receivedDate);
    sql->bindText(5, status);
    sql->bindText(6, name);
    sql->bind(7, qint64(operation.chainId));
    sql->bind(8, qint64(operation.orderId));
    sql->bind(9, qint64(operation.attempts));
    bindTime(*sql, 10, operation.sendDate);
    bindTime(*sql, 11, operation.responseDate);
    sql->bind(12, qint64(operation.errorCode));
    bindResult(*sql, 13, operation.sendResult);
    bindOptional(*sql, 14,
                 operation.revision > 0 ? std::optional<qint64>(operation.revision) : std::nullopt);
    return sql->post();
}

Result<void> BatchApplier::run(const WriteBatch::StoreContent &operation)
{
    return storeContents(std::array{&operation});
}

// No two of the rows may have the same key.
Result<void> BatchApplier::storeContents(std::span<const WriteBatch::StoreContent *const> rows)
{
    std::unique_ptr<SqlStatement> &sql = m_contentStatements.at(rows.size() - 1);
    if (!sql) {
        ASSIGN_OR_RETURN(auto prepared, m_connection.prepare(contentText(rows.size())));
        sql = std::move(prepared);
    }
    int parameter = 0;
    for (const WriteBatch::StoreContent *row : rows) {
        sql->bind(++parameter, row->messageId);
        sql->bind(++parameter, qint64(row->metaDataId));
        sql->bind(++parameter, qint64(row->type));
        if (row->dataType.isEmpty())
            sql->bindNull(++parameter);
        else
            sql->bindCopy(++parameter, row->dataType);
        sql->bindBytes(++parameter, row->content);
    }
    return sql->post();
}

Result<void> BatchApplier::run(const WriteBatch::DeleteContent &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::DeleteContent));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    sql->bind(3, qint64(operation.type));
    return sql->post();
}

Result<void> BatchApplier::run(const WriteBatch::StoreMetaData &operation)
{
    bool any = false;
    for (const MetaDataColumn &column : m_columns)
        any = any || !operation.columns.value(column.name).isNull();
    if (!any)
        return {};

    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::StoreMetaData));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    int parameter = 3;
    for (const MetaDataColumn &column : m_columns)
        bindValue(*sql, parameter++, operation.columns.value(column.name));
    sql->bindNull(parameter);
    return sql->post();
}

Result<void> BatchApplier::run(const WriteBatch::StoreEncryptedMetaData &operation)
{
    if (m_columns.empty())
        return {};

    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::StoreMetaData));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    const int encryptedParameter = 3 + int(m_columns.size());
    for (int parameter = 3; parameter < encryptedParameter; ++parameter)
        sql->bindNull(parameter);
    sql->bindBytes(encryptedParameter, operation.stored);
    return sql->post();
}

Result<void> BatchApplier::run(const WriteBatch::UpdateStatus &operation)
{
    const Result<SqlStatement *> sql = statement(operation.send ? Sql::UpdateStatusAndSend
                                                                : Sql::UpdateStatus);
    if (!sql)
        return sql.error();
    const QByteArray status(1, char(operation.now));
    (*sql)->bind(1, operation.messageId);
    (*sql)->bind(2, qint64(operation.metaDataId));
    (*sql)->bindText(3, status);
    if (operation.send) {
        (*sql)->bind(4, qint64(operation.send->attempts));
        bindTime(**sql, 5, operation.send->sendDate);
        bindTime(**sql, 6, operation.send->responseDate);
        bindResult(**sql, 7, operation.send->result);
    }
    return (*sql)->post(missingRow(operation.messageId, operation.metaDataId));
}

Result<void> BatchApplier::run(const WriteBatch::UpdateErrorCode &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::UpdateErrorCode));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    sql->bind(3, qint64(operation.errorCode));
    sql->bind(4, qint64(operation.preservedBits));
    return sql->post(missingRow(operation.messageId, operation.metaDataId));
}

Result<void> BatchApplier::run(const WriteBatch::UpdateSend &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::UpdateSend));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    sql->bind(3, qint64(operation.attempts));
    bindTime(*sql, 4, operation.sendDate);
    bindTime(*sql, 5, operation.responseDate);
    bindResult(*sql, 6, operation.result);
    return sql->post(missingRow(operation.messageId, operation.metaDataId));
}

Result<void> BatchApplier::run(const WriteBatch::UpdateUnconfirmedReason &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::UpdateUnconfirmedReason));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.metaDataId));
    sql->bind(3, qint64(operation.doubt));
    sql->bind(4, qint64(operation.routes));
    return sql->post(missingRow(operation.messageId, operation.metaDataId));
}

Result<void> BatchApplier::run(const WriteBatch::MarkProcessed &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::MarkProcessed));
    sql->bind(1, operation.messageId);
    return sql->post(missingRow(operation.messageId, sourceMetaDataId));
}

Result<void> BatchApplier::run(const WriteBatch::RemoveContent &operation)
{
    RETURN_IF_ERROR(lockBefore(operation.when, operation.messageId));
    const bool all = operation.scope == WriteBatch::RemovalScope::All;
    const Result<SqlStatement *> sql = statement(all ? Sql::RemoveContent
                                                     : Sql::RemoveFilteredContent);
    if (!sql)
        return sql.error();
    (*sql)->bind(1, operation.messageId);
    (*sql)->bind(2, qint64(operation.when == WriteBatch::RemovalCondition::Always));
    return (*sql)->post();
}

Result<void> BatchApplier::run(const WriteBatch::RemoveAttachments &operation)
{
    RETURN_IF_ERROR(lockBefore(operation.when, operation.messageId));
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::RemoveAttachments));
    sql->bind(1, operation.messageId);
    sql->bind(2, qint64(operation.when == WriteBatch::RemovalCondition::Always));
    return sql->post();
}

// One writer may finish the last destination while another marks the message processed. Locking the
// row ensures that the second sees the change of the first.
Result<void> BatchApplier::lockBefore(WriteBatch::RemovalCondition when, MessageId messageId)
{
    if (when == WriteBatch::RemovalCondition::Always
        || m_connection.dialect().lockForUpdate.isEmpty())
        return {};
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::LockMessage));
    sql->bind(1, messageId);
    return sql->post();
}

// Stores the attachment in segments numbered from 1. An empty attachment has one segment. The
// content of a streamed one is its SpoolReference by now.
Result<void> BatchApplier::run(const WriteBatch::StoreAttachment &operation)
{
    const Result<SqlStatement *> remove = statement(Sql::RemoveAttachment);
    const Result<SqlStatement *> insert = statement(Sql::StoreAttachment);
    if (!remove || !insert)
        return remove ? insert.error() : remove.error();
    const QByteArray id = operation.attachment.id.toUtf8();
    const QByteArray type = operation.attachment.type.toUtf8();
    (*remove)->bind(1, operation.messageId);
    (*remove)->bindText(2, id);
    RETURN_IF_ERROR((*remove)->post());

    const QByteArray &content = operation.attachment.content;
    const qsizetype segmentCount = std::max<qsizetype>(
        1, (content.size() + segmentSize - 1) / segmentSize);
    for (int index = 0; index < segmentCount; ++index) {
        const int segment = operation.attachment.streamed ? SpoolReference::segment : index + 1;
        const qsizetype start = index * segmentSize;
        const qsizetype size = std::min(segmentSize, content.size() - start);
        const auto row = RowIdentity::attachment(m_tables->channelId, operation.messageId,
                                                 operation.attachment.id, operation.attachment.type,
                                                 segment, segmentCount);
        const Result<QByteArray> part = m_tables->codec.encode(
            QByteArray::fromRawData(content.constData() + start, size), row,
            m_encryption.attachments ? Protection::Encryption : Protection::Checksum);
        if (!part)
            return part.error();
        (*insert)->bind(1, operation.messageId);
        (*insert)->bindText(2, id);
        (*insert)->bindText(3, type);
        (*insert)->bind(4, qint64(segment));
        (*insert)->bind(5, qint64(size));
        (*insert)->bindBytes(6, *part);
        const Result<void> inserted = (*insert)->post(
            missingRow(operation.messageId, sourceMetaDataId));
        if (!inserted)
            return inserted;
    }
    return {};
}

// Each position is a new row, of which the highest counts. totals.h says why it is no update.
Result<void> BatchApplier::run(const WriteBatch::StoreBatchPosition &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::StoreBatchPosition));
    sql->bindCopy(1, operation.channelId);
    sql->bindCopy(2, operation.position.inputId);
    bindOptional(*sql, 3, operation.position.firstId);
    sql->bind(4, qint64(operation.position.sequenceId));
    sql->bind(5, operation.position.bytes);
    RETURN_IF_ERROR(sql->post());

    ASSIGN_OR_RETURN(SqlStatement *const remove, statement(Sql::RemovePreviousPosition));
    remove->bindCopy(1, operation.channelId);
    remove->bindCopy(2, operation.position.inputId);
    remove->bind(3, qint64(operation.position.sequenceId) - 1);
    return remove->post();
}

Result<void> BatchApplier::run(const WriteBatch::RemoveBatchPosition &operation)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::RemoveBatchPosition));
    sql->bindCopy(1, operation.channelId);
    sql->bindCopy(2, operation.inputId);
    return sql->post();
}

Result<void> BatchApplier::updateTotals(const ChannelStatistics &difference, MessageId nextId)
{
    if (isStored(difference.channel) || nextId != 0)
        RETURN_IF_ERROR(addTotals(std::nullopt, difference.channel, nextId));
    for (const auto &[connector, change] : difference.connectors) {
        if (isStored(change))
            RETURN_IF_ERROR(addTotals(connector, change, 0));
    }
    return {};
}

Result<void> BatchApplier::addTotals(std::optional<MetaDataId> connector,
                                     const ConnectorStatistics &difference, MessageId nextId)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::AddStatistics));
    if (connector)
        sql->bind(1, qint64(*connector));
    else
        sql->bindNull(1);
    sql->bindText(2, m_serverId);
    int parameter = 3;
    for (qint64 Counters::*counter :
         {&Counters::received, &Counters::filtered, &Counters::sent, &Counters::error}) {
        sql->bind(parameter++, difference.current.*counter);
        sql->bind(parameter++, difference.lifetime.*counter);
    }

    if (!m_connection.isSqlite())
        sql->bind(parameter, nextId);
    else if (nextId != 0)
        RETURN_IF_ERROR(storeNextId(nextId));
    return sql->post();
}

Result<void> BatchApplier::storeNextId(MessageId next)
{
    ASSIGN_OR_RETURN(SqlStatement *const sql, statement(Sql::StoreNextId));
    sql->bind(1, next);
    return sql->post();
}

Result<SqlStatement *> BatchApplier::statement(Sql which)
{
    std::unique_ptr<SqlStatement> &cached = m_statements[size_t(which)];
    if (!cached) {
        Result<std::unique_ptr<SqlStatement>> prepared = m_connection.prepare(text(which));
        if (!prepared)
            return prepared.error();
        cached = std::move(prepared).value();
    }
    return cached.get();
}

QByteArray BatchApplier::text(Sql which) const
{
    if (which == Sql::StoreMetaData)
        return metaDataText();
    return templateText(which).replace('@', QByteArray::number(m_local));
}

// text() replaces @ with the channel's number.
QByteArray BatchApplier::templateText(Sql which) const
{
    // ?1 is the message ID; ?2 is true for unconditional removal.
    static const QByteArray ifAlwaysOrComplete =
        " AND (?2 = 1 OR (EXISTS (SELECT 1 FROM d_m@ WHERE id = ?1 AND processed)"
        " AND NOT EXISTS (SELECT 1 FROM d_mm@ WHERE message_id = ?1 AND status NOT IN ('F', 'S', "
        "'T'))))";
    static const QByteArray deleteContent =
        "DELETE FROM d_mc@ WHERE message_id = ?1 AND content_type NOT IN ("
        + sqlList(std::array{ContentType::Warnings, ContentType::ResolvedWarnings}).toUtf8() + ')';
    switch (which) {
    case Sql::InsertMessage:
        return "INSERT INTO d_m@ (id, server_id, received_date, processed, original_id, import_id, "
               "import_channel_id, origin_channel_id, origin_message_id, origin_metadata_id)"
               " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)";
    case Sql::InsertRoute:
        return "INSERT INTO channel_route (sender_id, target_id) VALUES (?1, ?2)"
               " ON CONFLICT DO NOTHING";
    case Sql::InsertConnectorMessage:
        return "INSERT INTO d_mm@ (message_id, id, server_id, received_date, status, "
               "connector_name, chain_id, order_id, send_attempts, send_date, response_date, "
               "error_code, send_result, revision)"
               " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14)";
    case Sql::DeleteContent:
        return "DELETE FROM d_mc@ WHERE message_id = ?1 AND metadata_id = ?2 AND content_type = ?3";
    case Sql::UpdateStatus: return "UPDATE d_mm@ SET status = ?3 WHERE message_id = ?1 AND id = ?2";
    case Sql::UpdateStatusAndSend:
        return "UPDATE d_mm@ SET status = ?3, send_attempts = ?4, send_date = ?5, response_date = "
               "?6, send_result = ?7 WHERE message_id = ?1 AND id = ?2";
    case Sql::UpdateErrorCode:
        return "UPDATE d_mm@ SET error_code = (error_code & ?4) | ?3 WHERE message_id = ?1 AND id "
               "= ?2";
    case Sql::UpdateSend:
        return "UPDATE d_mm@ SET send_attempts = ?3, send_date = ?4, response_date = ?5, "
               "send_result = ?6 WHERE "
               "message_id = ?1 AND id = ?2";
    case Sql::UpdateUnconfirmedReason:
        return "UPDATE d_mm@ SET doubt = ?3, routes = ?4 WHERE message_id = ?1 AND id = ?2";
    case Sql::MarkProcessed: return "UPDATE d_m@ SET processed = TRUE WHERE id = ?1";
    case Sql::LockMessage:
        return "SELECT id FROM d_m@ WHERE id = ?1" + m_connection.dialect().lockForUpdate;
    case Sql::RemoveContent: return deleteContent + ifAlwaysOrComplete;
    case Sql::RemoveFilteredContent:
        return deleteContent
            + " AND metadata_id IN (SELECT id FROM d_mm@ WHERE message_id = ?1 AND status = 'F')"
            + ifAlwaysOrComplete;
    case Sql::RemoveAttachments:
        return "DELETE FROM d_ma@ WHERE message_id = ?1" + ifAlwaysOrComplete;
    case Sql::RemoveAttachment: return "DELETE FROM d_ma@ WHERE message_id = ?1 AND id = ?2";
    case Sql::StoreAttachment: // There is no foreign key, so check that the message exists.
        return "INSERT INTO d_ma@ (message_id, id, type, segment_id, attachment_size, content)"
               " SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE EXISTS (SELECT 1 FROM d_m@ WHERE id = ?1)";
    case Sql::StoreBatchPosition:
        return "INSERT INTO batch_position (channel_id, input_id, first_id, sequence_id, "
               "total_size)"
               " VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (channel_id, input_id, sequence_id)"
               " DO UPDATE SET total_size = excluded.total_size";
    case Sql::RemovePreviousPosition:
        return "DELETE FROM batch_position WHERE channel_id = ?1 AND input_id = ?2"
               " AND sequence_id = ?3";
    case Sql::RemoveBatchPosition:
        return "DELETE FROM batch_position WHERE channel_id = ?1 AND input_id = ?2";
    case Sql::AddStatistics: return Totals::changeSql(m_connection, m_local);
    case Sql::StoreNextId: return "UPDATE d_msq@ SET id = ?1 WHERE id < ?1";
    case Sql::DeleteWordList: return SearchIndex::invalidationSql(m_local);
    case Sql::StoreMetaData:
    case Sql::Count: break;
    }
    return {};
}

QByteArray BatchApplier::contentText(size_t rowCount) const
{
    constexpr size_t columnCount = 5;
    QByteArray values;
    for (size_t i = 0; i < rowCount * columnCount; ++i)
        values += (i == 0                     ? "?"
                       : i % columnCount == 0 ? "), (?"
                                              : ", ?")
            + QByteArray::number(i + 1);
    return "INSERT INTO d_mc" + QByteArray::number(m_local)
        + " (message_id, metadata_id, content_type, data_type, content) VALUES (" + values
        + ") ON CONFLICT (message_id, metadata_id, content_type) DO UPDATE"
          " SET data_type = excluded.data_type, content = excluded.content";
}

// A null value does not overwrite a stored one.
QByteArray BatchApplier::metaDataText() const
{
    const QByteArray table = "d_mcm" + QByteArray::number(m_local);
    QByteArray names, parameters, updates;
    int parameter = 3;
    for (const MetaDataColumn &column : m_columns) {
        const QByteArray name = Schema::quoted(column.name);
        names += ", " + name;
        parameters += ", ?" + QByteArray::number(parameter++);
        updates += (updates.isEmpty() ? "" : ", ") + name + " = coalesce(excluded." + name + ", "
            + table + "." + name + ")";
    }
    names += ", millrace_encrypted";
    parameters += ", ?" + QByteArray::number(parameter);
    updates += ", millrace_encrypted = excluded.millrace_encrypted";
    return "INSERT INTO " + table + " (message_id, metadata_id" + names + ") VALUES (?1, ?2"
        + parameters + ") ON CONFLICT (message_id, metadata_id) DO UPDATE SET " + updates;
}

} // namespace millrace
