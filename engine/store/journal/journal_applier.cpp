// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/journal/journal_applier.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/engine_presence.h"
#include "engine/store/batch_handler.h"
#include "engine/store/journal/log_damage.h"

#include <QFileInfo>

namespace millrace {

namespace {

// A transaction on PostgreSQL holds this from storing a position until it ends.
const QByteArray journalPositionLock = "pg_advisory_xact_lock("
    + QByteArray::number(EnginePresence::engineLockKey + 2) + ')';

// On PostgreSQL each position is a new row, of which the highest counts; see totals.h.
QByteArray storePositionSql(const SqlConnection &connection, const QByteArray &position)
{
    if (connection.isSqlite())
        return "UPDATE journal_position SET position = " + position;
    return "INSERT INTO journal_position SELECT CAST(" + position + " AS BIGINT) FROM "
        + journalPositionLock;
}

Result<void> keepForLater(SqlConnection &connection, const JournaledBatch &item)
{
    const auto inserted = connection.query(
        u"INSERT INTO journal_rejected (id, local_channel_id, content)"
        " SELECT coalesce(max(id), 0) + 1, ?, ? FROM journal_rejected"_s,
        {item.tables->local, batchToRecord(item.batch)});
    return inserted ? Result<void>() : inserted.error();
}

// Writes journaled batches within a transaction that the caller manages. It can be used again for
// the next transaction.
class JournalApplier
{
public:
    // Savepoints are slow, so they are used only once a batch has been rejected.
    enum class OnRejection { Fail, SetAside };

    JournalApplier(SqlConnection &connection, OnRejection onRejection)
        : m_connection(connection), m_onRejection(onRejection)
    {}

    static bool isRejection(const Error &error)
    {
        return error.code != ErrorCode::Io && error.code != ErrorCode::Busy;
    }

    Result<void> apply(std::span<JournaledBatch> batches, std::optional<qint64> position)
    {
        m_channels.clear();
        // Nothing else refers to the tables of a channel that has been changed or removed.
        std::erase_if(m_appliers,
                      [](const auto &entry) { return entry.second.tables().use_count() == 1; });
        for (JournaledBatch &batch : batches)
            RETURN_IF_ERROR(apply(batch));
        for (auto &[local, channel] : m_channels)
            RETURN_IF_ERROR(updateTotals(channel));
        if (!position)
            return {};
        if (!m_storePosition) {
            ASSIGN_OR_RETURN(auto prepared,
                             m_connection.prepare(storePositionSql(m_connection, "?1")));
            m_storePosition = std::move(prepared);
        }
        m_storePosition->bind(1, *position);
        return m_storePosition->post();
    }

    std::set<ChannelId> rejectedChannels;

private:
    struct Channel
    {
        BatchApplier &applier;
        ChannelStatistics counts = {};
        MessageId nextId = 0;
    };

    // Runs `write`. If the database rejects it, undoes it and returns the result of `rejected`.
    template<typename Write, typename Rejected>
    Result<void> isolated(const Write &write, const Rejected &rejected)
    {
        if (m_onRejection == OnRejection::Fail)
            return write(); // The commit reports what PostgreSQL rejects.
        Result<void> state = m_connection.execute("SAVEPOINT batch");
        if (state)
            state = write();
        if (const Result<void> flushed = m_connection.flush(); state)
            state = flushed;
        if (state)
            return m_connection.execute("RELEASE batch");
        if (!isRejection(state.error()) || !m_connection.inTransaction())
            return state;
        const Result<void> undone = m_connection.execute("ROLLBACK TO batch; RELEASE batch");
        return undone ? rejected(state.error()) : undone;
    }

    Result<void> apply(JournaledBatch &item)
    {
        BatchApplier &applier =
            m_appliers.try_emplace(item.tables.get(), m_connection, item.tables).first->second;
        Channel &channel =
            m_channels.try_emplace(item.tables->local, Channel{applier}).first->second;
        channel.nextId = nextIdAfter(item.batch, channel.nextId);
        bool isStored = true;
        const Result<void> state = isolated([&] { return channel.applier.apply(item.batch); },
                                            [&](const Error &reason) {
                                                isStored = false;
                                                report(item.batch.channelId(), reason);
                                                return setAside(channel, item);
                                            });
        if (isStored)
            countBatch(item.batch, channel.counts);
        return state;
    }

    Result<void> updateTotals(Channel &channel)
    {
        return isolated(
            [&] { return channel.applier.updateTotals(channel.counts, channel.nextId); },
            [&](const Error &reason) {
                report(channel.applier.tables()->channelId, reason);
                return Result<void>();
            });
    }

    void report(const ChannelId &channelId, const Error &reason)
    {
        if (rejectedChannels.insert(channelId).second) {
            Log::error("store", u"The database has rejected messages or statistics"_s,
                       {{"channel", channelId}, Log::reason(reason)});
        }
    }

    // A message that the database has is left for recovery, as after any rejected commit. Keeping
    // its batch would overwrite the result of that recovery later.
    Result<void> setAside(Channel &channel, const JournaledBatch &item)
    {
        Result<QSqlQuery> row = m_connection.query(
            u"SELECT 1 FROM d_m%1 WHERE id = ?"_s.arg(item.tables->local),
            {item.batch.messageId()});
        if (row && row->next()) {
            row->finish();
            return storeQueueResults(channel, item.batch);
        }
        return keepForLater(m_connection, item);
    }

    // The status alone keeps a queued message from being sent again.
    Result<void> storeQueueResults(Channel &channel, const WriteBatch &rejected)
    {
        WriteBatch statuses(rejected.channelId(), rejected.settings());
        std::set<MetaDataId> queued;
        for (const WriteBatch::Operation &operation : rejected.operations()) {
            const auto *update = std::get_if<WriteBatch::UpdateStatus>(&operation);
            if (update && update->previous == MessageStatus::Queued)
                queued.insert(update->metaDataId);
            if (update && queued.contains(update->metaDataId))
                statuses.operations().push_back(*update);
        }
        bool isStored = true;
        const Result<void> state = isolated([&] { return channel.applier.apply(statuses); },
                                            [&](const Error &) {
                                                isStored = false;
                                                return Result<void>();
                                            });
        if (isStored)
            countBatch(statuses, channel.counts);
        return state;
    }

    SqlConnection &m_connection;
    const OnRejection m_onRejection;
    std::map<const ChannelTables *, BatchApplier> m_appliers;
    std::unique_ptr<SqlStatement> m_storePosition;
    // Those of this transaction.
    std::map<LocalChannelId, Channel> m_channels;
};

struct JournalWrite final : SqlWrite
{
    QString description() const override { return u"the latest messages"_s; }

    std::vector<JournaledBatch> batches;
    qint64 position = 0;
};

class JournalWriteHandler final : public WriteHandler
{
public:
    Result<void> apply(SqlConnection &connection, SqlWrite &write) override
    {
        if (!m_applier)
            m_applier.emplace(connection, JournalApplier::OnRejection::Fail);
        auto &item = static_cast<JournalWrite &>(write);
        return m_applier->apply(item.batches, item.position);
    }
    void releaseStatements() override { m_applier.reset(); }

private:
    std::optional<JournalApplier> m_applier;
};

// Runs `prologue`, if there is one, in the same transaction.
Result<std::set<ChannelId>> commitJournaled(SqlConnection &connection,
                                            std::span<JournaledBatch> batches,
                                            std::optional<qint64> position,
                                            const QByteArray &prologue)
{
    using enum JournalApplier::OnRejection;
    for (auto onRejection = Fail;; onRejection = SetAside) {
        SqlTransaction transaction(connection);
        JournalApplier applier(connection, onRejection);
        Result<void> state = transaction.begin();
        if (state && !prologue.isEmpty())
            state = connection.execute(prologue);
        if (state)
            state = applier.apply(batches, position);
        if (state)
            state = transaction.commit();
        if (state)
            return applier.rejectedChannels;
        if (onRejection == SetAside || !JournalApplier::isRejection(state.error()))
            return state.error();
    }
}

// Adds the statements that delete the returned records to `deletions`. Damaged ones stay.
Result<std::vector<QByteArray>> rejectedRecords(SqlConnection &connection, QByteArray &deletions,
                                                const QString &condition = {})
{
    // The lock waits for an earlier attempt whose connection was lost during its commit.
    ASSIGN_OR_RETURN(
        QSqlQuery rows,
        connection.query(u"SELECT id, content FROM journal_rejected %1 ORDER BY id"_s.arg(condition)
                         + QLatin1String(connection.dialect().lockForUpdate)));
    std::vector<QByteArray> records;
    while (rows.next()) {
        if (!batchFromRecord(rows.value(1).toByteArray()))
            continue;
        records.push_back(rows.value(1).toByteArray());
        deletions += "DELETE FROM journal_rejected WHERE id = "
            + QByteArray::number(rows.value(0).toLongLong()) + ';';
    }
    return records;
}

// Leaves out the batches of channels that have been removed.
Result<std::vector<JournaledBatch>> batchesOf(SqlConnection &connection,
                                              const std::vector<QByteArray> &records,
                                              const QByteArray &serverId, const ContentCodec &codec)
{
    ASSIGN_OR_RETURN(const auto channels, Schema::localChannelIds(connection));
    std::map<ChannelId, std::shared_ptr<const ChannelTables>> tables;
    std::vector<JournaledBatch> batches;
    for (const QByteArray &record : records) {
        ASSIGN_OR_RETURN(WriteBatch batch, batchFromRecord(record));
        const auto channel = channels.find(batch.channelId());
        if (channel == channels.end())
            continue;
        const auto &[id, local] = *channel;
        if (!tables.contains(id)) {
            ASSIGN_OR_RETURN(const auto loaded,
                             ChannelTables::load(connection, local, serverId, id, codec));
            tables[id] = loaded;
        }
        batches.push_back({tables[id], std::move(batch)});
    }
    return batches;
}

} // namespace

Result<qint64> storedJournalPosition(SqlConnection &connection)
{
    if (!connection.isSqlite())
        RETURN_IF_ERROR(connection.execute("SELECT " + journalPositionLock));
    ASSIGN_OR_RETURN(QSqlQuery row,
                     connection.query(u"SELECT max(position) FROM journal_position"_s));
    if (!row.next() || row.isNull(0) || row.value(0).toLongLong() < 0)
        return Error{ErrorCode::Corrupt,
                     u"%1 lacks the position of its journal"_s.arg(connection.name())};
    return row.value(0).toLongLong();
}

Result<std::set<ChannelId>> applyJournaled(SqlConnection &connection,
                                           std::span<JournaledBatch> batches, qint64 position)
{
    return commitJournaled(connection, batches, position, {});
}

Result<void> postponeJournaled(SqlConnection &connection, std::span<const JournaledBatch> batches,
                               qint64 position)
{
    SqlTransaction transaction(connection);
    RETURN_IF_ERROR(transaction.begin());
    for (const JournaledBatch &item : batches)
        RETURN_IF_ERROR(keepForLater(connection, item));
    RETURN_IF_ERROR(connection.execute(storePositionSql(connection, QByteArray::number(position))));
    return transaction.commit();
}

Result<std::set<ChannelId>> applyPostponed(SqlConnection &connection, const ChannelTables &tables)
{
    const LockTimeout limited(connection, LockTimeout::brief);
    QByteArray deletions;
    ASSIGN_OR_RETURN(
        const auto records,
        rejectedRecords(connection, deletions, u"WHERE local_channel_id = %1"_s.arg(tables.local)));
    ASSIGN_OR_RETURN(auto batches, batchesOf(connection, records, tables.serverId, tables.codec));
    return commitJournaled(connection, batches, std::nullopt, deletions);
}

Result<std::unique_ptr<JournalConnection>> JournalConnection::open(const QString &database,
                                                                   const SqlTask &attach)
{
    WriterOptions options;
    options.database = database;
    options.threadName = u"Journal Writer"_s;
    options.createHandler = [] { return std::make_unique<JournalWriteHandler>(); };
    options.initialize = options.attach = attach;
    ASSIGN_OR_RETURN(auto writer, GroupWriter::start(std::move(options)));
    return std::unique_ptr<JournalConnection>(new JournalConnection(std::move(writer)));
}

Result<void> JournalConnection::commit(std::vector<JournaledBatch> batches, qint64 position)
{
    auto write = std::make_unique<JournalWrite>();
    write->batches = std::move(batches);
    write->position = position;
    const Result<void> committed = m_writer->submit(std::move(write)).wait();
    if (committed || committed.error().code == ErrorCode::Timeout
        || committed.error().code == ErrorCode::Busy)
        return committed;
    return Error{ErrorCode::Io, committed.error().message};
}

Result<qint64> recoverJournal(SqlConnection &connection, const QByteArray &serverId,
                              const ContentCodec &codec)
{
    const bool hasFile = connection.isSqlite() && QFileInfo::exists(journalPath(connection.name()));
    const Result<qint64> position = storedJournalPosition(connection);
    QByteArray deletions;
    Result<std::vector<QByteArray>> records = position ? rejectedRecords(connection, deletions)
                                                       : position.error();
    if (!records)
        return records.error();

    const Result<JournalTail> tail = hasFile ? readJournal(connection.name(), *position)
                                             : JournalTail{{}, *position};
    if (!tail)
        return tail.error();

    if (tail->isDamaged)
        RETURN_IF_ERROR(keepDamagedLog(connection.name(), journalPath(connection.name())));
    const bool isLost = connection.isSqlite() && isJournalLost(connection.name());
    if (isLost) // The marker is all the evidence that is left.
        RETURN_IF_ERROR(keepDamagedLog(connection.name(), journalMarkerPath(connection.name())));
    records->insert(records->end(), tail->records.begin(), tail->records.end());
    if (!records->empty()) {
        auto batches = batchesOf(connection, *records, serverId, codec);
        const auto applied = batches ? commitJournaled(connection, *batches, tail->end, deletions)
                                     : batches.error();
        if (!applied)
            return Error{applied.error().code,
                         u"%1: the latest messages can't be stored: %2"_s.arg(
                             connection.name(), applied.error().message)};
    }

    // Records may follow a torn one, and must never be taken for the successors of a new one.
    const Result<void> removed = hasFile || isLost ? removeJournalFiles(connection.name())
                                                   : Result<void>();
    return removed ? Result<qint64>(tail->end) : removed.error();
}

} // namespace millrace
