// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_write.h"
#include "engine/store/batch_applier.h"
#include "engine/store/spool/spooled_attachments.h"

#include <map>
#include <mutex>
#include <set>

namespace millrace {

/// The store's in-memory state of an open channel, shared by all writers.
struct OpenChannel
{
    ChannelId id;
    std::atomic<MessageId> nextId{1};

    std::mutex mutex; ///< Guards the next three members.
    ChannelStatistics statistics;
    ChannelStatistics unwritten; ///< Counts from Disabled mode that are not yet in the database.
    bool isFlushDue = false; ///< A writer is going to store `unwritten`.

    /// Null once the channel is removed. Changed only by tasks, while all writers are paused.
    std::shared_ptr<const ChannelTables> tables;
};

/// Adds the status changes of `batch` to `statistics`.
void countBatch(const WriteBatch &batch, ChannelStatistics &statistics);
/// Returns the ID after the highest one that `batch` inserts, or `next` if that is higher.
MessageId nextIdAfter(const WriteBatch &batch, MessageId next);
/// Completes a batch of Disabled mode without a writer, if possible, and returns whether it has.
bool countAtOnce(OpenChannel &channel, const WriteBatch &batch);

/// A WriteBatch as submitted to the WriterPool.
struct BatchWrite final : SqlWrite
{
    BatchWrite(std::shared_ptr<OpenChannel> target, WriteBatch changes, Durability required);
    QString description() const override;

    std::shared_ptr<OpenChannel> channel;
    WriteBatch batch;
    bool wasStoredEarlier = false; ///< By a commit whose outcome was unknown.
    /// From SpooledAttachments::keep(). An error is reported in order, so that it fails the series.
    Result<std::unique_ptr<SpooledAttachments::Lease>> lease =
        std::unique_ptr<SpooledAttachments::Lease>();
};

/// Applies BatchWrite objects, and updates each channel's statistics and next message ID in the
/// same transaction. Counters are written as increments, so parallel writers do not overwrite each
/// other. In Disabled mode they change in memory and are written by flush(). The batches of a new
/// message that share a transaction are merged, so that each row is written once.
///
/// A batch for a removed channel fails with NotFound; other errors are those of BatchApplier. Used
/// by one thread at a time.
class BatchHandler final : public WriteHandler
{
public:
    void begin(Isolation isolation) override;
    Result<void> apply(SqlConnection &connection, SqlWrite &write) override;
    Result<void> beforeCommit(SqlConnection &connection,
                              std::span<SqlWrite *const> applied) override;
    void afterCommit() override;
    void completed(SqlWrite &write) override;
    bool needsFlush() const override { return !m_unflushed.empty(); }
    Result<void> flush(SqlConnection &connection) override;
    void afterTask() override;
    void releaseStatements() override { m_appliers.clear(); }

private:
    struct ChannelUpdate
    {
        std::shared_ptr<OpenChannel> channel;
        ChannelStatistics before, after, change;
        MessageId nextId = 0; // 0 if no message was inserted.
    };
    using ChannelUpdates = std::map<LocalChannelId, ChannelUpdate>;

    struct NewMessage
    {
        const BatchSeries *series = nullptr;
        std::shared_ptr<OpenChannel> channel;
        WriteBatch batch;
    };

    bool merge(const BatchWrite &item);
    Result<void> applyMerged(SqlConnection &connection);
    BatchApplier &applierFor(SqlConnection &connection,
                             const std::shared_ptr<OpenChannel> &channel);
    Result<void> store(SqlConnection &connection, const ChannelUpdates &updates);

    std::map<std::shared_ptr<OpenChannel>, std::unique_ptr<BatchApplier>> m_appliers;
    Isolation m_isolation = Isolation::None;
    std::vector<NewMessage> m_merged; // Not yet applied.
    ChannelUpdates m_uncommitted;
    std::set<std::shared_ptr<OpenChannel>> m_unflushed;
};

} // namespace millrace
