// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/db/sql_connection.h"
#include "engine/model/monitoring/statistics.h"
#include "engine/store/content/content_codec.h"
#include "engine/store/schema/schema.h"
#include "engine/store/write_batch.h"

#include <array>
#include <memory>
#include <span>

namespace millrace {

/// Describes one channel's tables. Immutable: a schema change replaces the whole object.
struct ChannelTables
{
    /// Reads the description from the database. Fails with Io, Busy or Corrupt.
    static Result<std::shared_ptr<const ChannelTables>> load(SqlConnection &connection,
                                                             LocalChannelId local,
                                                             const QByteArray &serverId,
                                                             const ChannelId &channelId,
                                                             const ContentCodec &codec);

    LocalChannelId local = 0;
    std::vector<MetaDataColumn> columns;
    QByteArray serverId;
    ChannelId channelId;
    ContentCodec codec;
};

/// Replaces the batch's content and encrypted metadata with their stored forms, unless that has
/// been done already. Fails like ContentCodec::encode(). With `sharing`, call it once for each
/// batch, in the order of submission.
Result<void> encodeContents(WriteBatch &batch, const ContentCodec &codec,
                            ContentSharing *sharing = nullptr);

/// Translates WriteBatch operations into SQL on one channel's tables. Each statement is prepared on
/// first use and then reused. The caller manages the transaction.
///
/// All methods can fail with Io, Busy or Corrupt. On PostgreSQL an error may only be reported by
/// the next SqlConnection::flush(). Use from one thread at a time.
class BatchApplier
{
public:
    /// `connection` must outlive the applier.
    BatchApplier(SqlConnection &connection, std::shared_ptr<const ChannelTables> tables);

    const std::shared_ptr<const ChannelTables> &tables() const { return m_tables; }

    /// Has the effect of the operations in order. Fails with NotFound if a row to update is
    /// missing. After a failure the batch is partly applied and the caller must roll back.
    Result<void> apply(WriteBatch &batch);
    /// Returns whether the batch's first status change or new message is in the database. Returns
    /// false for a batch with neither, which can safely be applied twice.
    Result<bool> isApplied(const WriteBatch &batch);
    /// Adds `difference` to the stored counters, which do not drop below zero, and raises the
    /// stored next message ID to `nextId` unless that is 0.
    Result<void> updateTotals(const ChannelStatistics &difference, MessageId nextId);

private:
    static constexpr size_t maxContentRows = 16; // In one statement.

    enum class Sql {
        InsertMessage,
        InsertRoute,
        InsertConnectorMessage,
        DeleteContent,
        StoreMetaData,
        UpdateStatus,
        UpdateStatusAndSend,
        UpdateErrorCode,
        UpdateSend,
        UpdateUnconfirmedReason,
        MarkProcessed,
        LockMessage,
        RemoveContent,
        RemoveFilteredContent,
        RemoveAttachments,
        RemoveAttachment,
        StoreAttachment,
        StoreBatchPosition,
        RemovePreviousPosition,
        RemoveBatchPosition,
        AddStatistics,
        StoreNextId,
        DeleteWordList,
        Count
    };

    Result<void> run(const WriteBatch::InsertMessage &operation);
    Result<void> run(WriteBatch::ReopenMessage &operation);
    Result<void> run(const WriteBatch::ResolveFailures &operation);
    Result<void> run(const WriteBatch::ResolveWarnings &operation);
    Result<void> run(const WriteBatch::StoreQueuePlace &operation);
    Result<void> run(const WriteBatch::InsertConnectorMessage &operation);
    Result<void> run(const WriteBatch::StoreContent &operation);
    Result<void> run(const WriteBatch::DeleteContent &operation);
    Result<void> run(const WriteBatch::StoreMetaData &operation);
    Result<void> run(const WriteBatch::StoreEncryptedMetaData &operation);
    Result<void> run(const WriteBatch::UpdateStatus &operation);
    Result<void> run(const WriteBatch::UpdateErrorCode &operation);
    Result<void> run(const WriteBatch::UpdateSend &operation);
    Result<void> run(const WriteBatch::UpdateUnconfirmedReason &operation);
    Result<void> run(const WriteBatch::MarkProcessed &operation);
    Result<void> run(const WriteBatch::RemoveContent &operation);
    Result<void> run(const WriteBatch::RemoveAttachments &operation);
    Result<void> run(const WriteBatch::StoreAttachment &operation);
    Result<void> run(const WriteBatch::StoreBatchPosition &operation);
    Result<void> run(const WriteBatch::RemoveBatchPosition &operation);

    Result<void> addTotals(std::optional<MetaDataId> connector,
                           const ConnectorStatistics &difference, MessageId nextId);
    Result<void> storeContents(std::span<const WriteBatch::StoreContent *const> rows);
    Result<void> expandDeltas(MessageId messageId);
    Result<void> storeNextId(MessageId next);
    Result<void> invalidateWordLists(const WriteBatch &batch);
    Result<void> lockBefore(WriteBatch::RemovalCondition when, MessageId messageId);

    Result<SqlStatement *> statement(Sql which);
    QByteArray text(Sql which) const;
    QByteArray templateText(Sql which) const;
    QByteArray contentText(size_t rowCount) const;
    QByteArray metaDataText() const;

    SqlConnection &m_connection;
    const std::shared_ptr<const ChannelTables> m_tables;
    const QByteArray &m_serverId;
    const LocalChannelId m_local;
    const std::vector<MetaDataColumn> &m_columns;
    EncryptionSettings m_encryption; ///< Of the batch being applied.
    /// Prepared on first use.
    std::array<std::unique_ptr<SqlStatement>, size_t(Sql::Count)> m_statements;
    /// Element i inserts i + 1 rows.
    std::array<std::unique_ptr<SqlStatement>, maxContentRows> m_contentStatements;
};

} // namespace millrace
