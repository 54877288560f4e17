// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/sql_message_store.h"

#include "engine/base/folder_access.h"
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/db/reader_pool.h"
#include "engine/db/sqlite_connection.h"
#include "engine/db/statement_write.h"
#include "engine/db/writer_pool.h"
#include "engine/store/batch_handler.h"
#include "engine/store/database_claim.h"
#include "engine/store/disk_reserve.h"
#include "engine/store/journal/journal.h"
#include "engine/store/journal/journal_applier.h"
#include "engine/store/journal/log_damage.h"
#include "engine/store/keys/file_reencryption.h"
#include "engine/store/message_removal.h"
#include "engine/store/outcomes/failures.h"
#include "engine/store/outcomes/message_paths.h"
#include "engine/store/schema/schema.h"
#include "engine/store/schema/upgrade.h"
#include "engine/store/search/search_indexer.h"
#include "engine/store/spool/spooled_attachments.h"
#include "engine/store/sql_message_reader.h"
#include "engine/store/statistics/statistics.h"
#include "engine/store/statistics/totals.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QUuid>
#include <QVariant>

#include <algorithm>
#include <mutex>
#include <set>
#include <span>
#include <thread>

namespace millrace {

namespace {

Error notOpen(const ChannelId &channelId)
{
    return {ErrorCode::NotFound, u"channel %1 is not open in the store"_s.arg(channelId)};
}

QString workspaceFolderOf(const SqlStoreOptions &options)
{
    return options.key.folder.isEmpty() ? QFileInfo(options.database).path() : options.key.folder;
}

Result<SecretKey> prepareSchemaAndKey(SqlConnection &connection, const SqlStoreOptions &options)
{
    KeyLocation location = options.key;
    if (location.folder.isEmpty() && connection.isSqlite())
        location.folder = QFileInfo(options.database).path();
    ASSIGN_OR_RETURN(const int version, Schema::storedVersion(connection));
    const auto existingKey = [&] {
        const Result<QString> keyId = Schema::storedKeyId(connection);
        return keyId ? location.find(*keyId) : Result<SecretKey>(keyId.error());
    };
    if (version == Schema::currentVersion)
        return existingKey();
    if (options.access == DatabaseAccess::ReadOnly) {
        return version == 0
            ? Error{ErrorCode::Corrupt, u"%1 is not a Millrace database"_s.arg(connection.name())}
            : Error{ErrorCode::Invalid,
                    u"%1 must be upgraded before it can be read"_s.arg(connection.name())};
    }

    // Only version 1 has no key, and has all of its rows rewritten.
    RETURN_IF_ERROR(version == 1 ? checkBeforeUpgrade(connection) : Result<void>());
    const Result<SecretKey> key = version > 1 ? existingKey() : location.findOrCreate();
    if (!key)
        return key;

    const Result<void> upgraded = upgradeDatabase(
        {connection, ContentCodec(*key), workspaceFolderOf(options)});
    return upgraded ? key : Result<SecretKey>(upgraded.error());
}

struct InspectedDatabase
{
    ContentCodec codec;
    bool hasLostLog = false; // No engine closed it, yet it has no write-ahead log.
};

// Uses a connection of its own, because a keyring must be called on the opening thread.
Result<InspectedDatabase> inspectDatabase(const SqlStoreOptions &options)
{
    const bool hadLog = QFileInfo::exists(writeAheadLogPath(options.database));
    ASSIGN_OR_RETURN(const auto opened, SqlConnection::open(options.database, options.access));
    SqlConnection &connection = *opened;
    if (options.access == DatabaseAccess::ReadWrite)
        RETURN_IF_ERROR(connection.lock(SqlConnection::EngineLock::Exclusive));
    ASSIGN_OR_RETURN(const SecretKey key, prepareSchemaAndKey(connection, options));
    if (const Result<void> encoding = Schema::checkEncoding(connection); !encoding)
        Log::warning("store", u"Please convert the workspace: "_s + encoding.error().message);
    // Finishes or undoes an interrupted key rotation.
    RETURN_IF_ERROR(adoptStagedFiles(workspaceFolderOf(options), key));
    if (options.access == DatabaseAccess::ReadWrite)
        discardStagedFiles(workspaceFolderOf(options));
    const ContentCodec codec(key);
    const auto run = selectSetting(connection, codec, claimCategory, claimName);
    return InspectedDatabase{codec, connection.isSqlite() && !hadLog && run && run->has_value()};
}

void reportLogProblem(SqlMessageStore &store, const QString &name, EventLevel level,
                      const QString &text)
{
    Log::warning("store", text, {{"database", store.database()}});
    ServerEvent event;
    event.time = QDateTime::currentMSecsSinceEpoch();
    event.name = name;
    event.level = level;
    event.attributes.insert(u"reason"_s, text);
    (void)store.eventStore().appendEvents({event}); // A read-only store can only log it.
}

Error noSuchChannel(const ChannelId &channelId)
{
    return {ErrorCode::NotFound, u"channel %1 has no messages here"_s.arg(channelId)};
}

bool wouldCheckpointGrowFile(SqlConnection &connection)
{
    Result<QSqlQuery> size = connection.query(
        u"SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"_s);
    return size && size->next()
        && size->value(0).toLongLong() > QFileInfo(connection.name()).size();
}

// A deletion is logged before it frees anything. Returns whether the disk was nearly full.
bool makeSpaceToDelete(SqlConnection &connection)
{
    if (SqlConnection::isAddress(connection.name()))
        return false;
    const bool isLow = DiskReserve(QFileInfo(connection.name()).path()).releaseIfLow();
    // If the log then fills the disk, only a checkpoint that needs no space can empty it.
    if (isLow || wouldCheckpointGrowFile(connection))
        connection.truncateLog();
    return isLow;
}

// Calls `removeSome` with a number of messages, and halves `count` until that fits on the disk.
template<typename Remove>
auto removeWhatFits(SqlConnection &connection, size_t &count, const Remove &removeSome)
{
    makeSpaceToDelete(connection);
    for (;; count /= 2) {
        auto removed = removeSome(count);
        if (removed || !makeSpaceToDelete(connection) || count == 1)
            return removed;
    }
}

Result<bool> freeRemovedTables(SqlConnection &connection)
{
    size_t messagesPerSlice = 50;
    return removeWhatFits(connection, messagesPerSlice, [&connection](size_t count) {
        return Schema::freeRemovedSlice(connection, int(count));
    });
}

template<typename Change>
Result<void> inTransaction(SqlConnection &connection, const Change &change)
{
    SqlTransaction transaction(connection);
    Result<void> state = transaction.begin();
    if (state)
        state = change();
    return state ? transaction.commit() : state;
}

void takeFromQueue(ChannelStatistics &statistics, MetaDataId connector, qint64 count)
{
    for (ConnectorStatistics *row : {&statistics.connectors[connector], &statistics.channel}) {
        row->current.queued = std::max<qint64>(0, row->current.queued - count);
        row->lifetime.queued = std::max<qint64>(0, row->lifetime.queued - count);
    }
}

QString spoolFolderOf(const SqlStoreOptions &options)
{
    return QDir(workspaceFolderOf(options)).filePath(QLatin1String(Spool::folderName));
}

// A spool that is shared with a standby is a link to another disk.
Spool::DiskGauge spoolGaugeOf(const SqlStoreOptions &options)
{
    const QString spool = spoolFolderOf(options);
    const DiskReserve disk(QFileInfo(spool).isSymLink() ? spool : workspaceFolderOf(options));
    return std::bind_front(&DiskReserve::measure, disk);
}

// Returns the position of the journal that is stored, if the journal has records beyond it.
Result<std::optional<qint64>> positionBehindJournal(const QString &database, SqlConnection &reader)
{
    const Result<qint64> position = storedJournalPosition(reader);
    const auto journal = position ? readJournal(database, *position) : position.error();
    const Result<qint64> after = journal ? storedJournalPosition(reader) : journal.error();
    if (!after)
        return after.error();
    // An engine that has moved on may have overwritten what was being looked for.
    const bool isApplied = journal->records.empty() && !journal->isDamaged;
    return isApplied && *after == *position ? std::nullopt : std::optional(*after);
}

// Does what the next engine would do with the logs that a crash has left.
Result<void> recoverForReader(const SqlStoreOptions &options, FolderLock &lock)
{
    lock.passOnAbandonment();
    DiskReserve(workspaceFolderOf(options)).releaseIfLow();
    const auto store = SqlMessageStore::open(
        {options.database, DatabaseAccess::ReadWrite, options.key});
    return store ? Result<void>() : store.error();
}

// Lets a reader in another process see all that has been committed so far. Each step of a running
// engine applies everything up to its beginning. Without an engine, this process has to do it.
Result<void> awaitJournal(const SqlStoreOptions &options)
{
    if (SqlConnection::isAddress(options.database)
        || !QFileInfo::exists(journalPath(options.database)))
        return {};

    ASSIGN_OR_RETURN(const auto reader,
                     SqlConnection::open(options.database, DatabaseAccess::ReadOnly));
    std::set<qint64> positions;
    for (int attempt = 0; attempt < 1500; ++attempt) {
        ASSIGN_OR_RETURN(const auto position, positionBehindJournal(options.database, *reader));
        if (!position || (positions.insert(*position).second && positions.size() == 3))
            return {};
        const auto lock = FolderLock::take(workspaceFolderOf(options));
        if (lock)
            return recoverForReader(options, **lock);
        if (lock.error().code != ErrorCode::Busy)
            return Error{ErrorCode::Io,
                         u"The latest messages are still in %1, and can't be moved to the "
                         "database: %2"_s.arg(journalPath(options.database), lock.error().message)};
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }

    return Error{
        ErrorCode::Busy,
        u"The running engine has not moved the latest messages from %1 to the database"_s.arg(
            journalPath(options.database))};
}

// SQLite overwrites what it cannot read of its log, and even commands that only read store events.
Result<void> keepWriteAheadLogIfDamaged(const SqlStoreOptions &options)
{
    if (!isWriteAheadLogDamaged(options.database))
        return {};
    if (options.access == DatabaseAccess::ReadWrite)
        return keepDamagedLog(options.database, writeAheadLogPath(options.database));
    const auto lock = FolderLock::take(workspaceFolderOf(options));
    if (!lock) // The log of a running engine can look damaged because it changes while it is read.
        return {};
    return recoverForReader(options, **lock);
}

// Recovery notes the loss, so that a command that only reads reports it too.
Result<void> recoverIfJournalIsLost(const SqlStoreOptions &options)
{
    if (!isJournalLost(options.database))
        return {};
    const auto lock = FolderLock::take(workspaceFolderOf(options));
    return lock ? recoverForReader(options, **lock) : Result<void>();
}

} // namespace

Result<std::unique_ptr<SqlMessageStore>> SqlMessageStore::open(const SqlStoreOptions &options)
{
    RETURN_IF_ERROR(keepWriteAheadLogIfDamaged(options));
    ASSIGN_OR_RETURN(const InspectedDatabase inspected, inspectDatabase(options));
    const ContentCodec &codec = inspected.codec;
    const bool isWritable = options.access == DatabaseAccess::ReadWrite;
    RETURN_IF_ERROR(isWritable ? Result<void>() : awaitJournal(options));
    RETURN_IF_ERROR(isWritable ? Result<void>() : recoverIfJournalIsLost(options));

    WriterOptions pool;
    pool.database = options.database;
    pool.access = options.access;
    pool.threadName = u"Store Writer"_s;
    pool.createHandler = [] {
        return std::make_unique<StatementWriteHandler>(std::make_unique<BatchHandler>());
    };
    QByteArray serverId; // Set before WriterPool::start() returns.
    if (isWritable) {
        const QString runId = QUuid::createUuid().toString(QUuid::WithoutBraces);
        pool.initialize = [codec, runId, &serverId](SqlConnection &connection) -> Result<void> {
            ASSIGN_OR_RETURN(const QString claimed, claimDatabase(connection, codec, runId));
            serverId = claimed.toUtf8();
            return {};
        };
        pool.attach = [codec, runId](SqlConnection &connection) -> Result<void> {
            ASSIGN_OR_RETURN(const bool isOwner, joinClaim(connection, codec, runId));
            return isOwner ? Result<void>() : claimLostError(connection.name());
        };
        pool.idleWork = freeRemovedTables;
    }
    ASSIGN_OR_RETURN(auto writers, WriterPool::start(pool));
    std::unique_ptr<SqlMessageStore> store(
        new SqlMessageStore(options, std::move(writers), serverId, codec));
    if (isWritable) {
        qint64 position = 0;
        const Result<void> recovered = store->m_writers->write([&](SqlConnection &connection) {
            const Result<qint64> end = recoverJournal(connection, serverId, codec);
            position = end ? *end : 0;
            return end ? Result<void>() : end.error();
        });
        if (!recovered)
            return recovered.error();
        std::unique_ptr<JournalConnection> server;
        if (SqlConnection::isAddress(options.database)) {
            ASSIGN_OR_RETURN(auto opened, JournalConnection::open(options.database, pool.attach));
            server = std::move(opened);
            store->m_totalsMerger = std::make_unique<TotalsMerger>(options.database);
        }
        store->m_journal = std::make_unique<Journal>(options.database, position, *store->m_writers,
                                                     options.journalAfterMessages,
                                                     std::move(server));
        if (options.indexing == SqlStoreOptions::Indexing::InBackground)
            store->m_indexer->start();
    }
    if (inspected.hasLostLog) {
        reportLogProblem(*store, u"Write-ahead log missing"_s, EventLevel::Warning,
                         u"The database was not closed and its write-ahead log is missing. If it "
                         "was copied from a running engine, it may lack recent messages; use "
                         "\"millrace backup\" instead"_s);
    }
    for (const QString &text : describeDamagedLogs(options.database))
        reportLogProblem(*store, u"Database log incomplete"_s, EventLevel::Error, text);
    return store;
}

bool SqlMessageStore::needsUpgrade(const QString &database)
{
    const auto connection = SqlConnection::open(database, DatabaseAccess::ReadOnly);
    if (!connection)
        return false;
    const Result<int> version = Schema::storedVersion(**connection);
    return version && *version > 0 && *version < Schema::currentVersion;
}

SqlMessageStore::SqlMessageStore(SqlStoreOptions options, std::unique_ptr<WriterPool> writers,
                                 QByteArray serverId, ContentCodec codec)
    : m_options(std::move(options)), m_serverId(std::move(serverId)), m_codec(std::move(codec)),
      m_spool(spoolFolderOf(m_options), m_codec.key(), spoolGaugeOf(m_options)),
      m_attachments(m_options.access == DatabaseAccess::ReadWrite
                        ? std::make_shared<SpooledAttachments>(m_spool, m_options.database, m_codec)
                        : nullptr),
      m_readers(std::make_unique<ReaderPool>(m_options.database)), m_writers(std::move(writers)),
      m_indexer(std::make_unique<SearchIndexer>(m_options.database, m_codec, *m_writers)),
      m_configuration(*m_writers, m_codec), m_events(*m_writers, m_serverId)
{}

QString SqlMessageStore::databaseVersion()
{
    return SqliteConnection::version();
}

SqlMessageStore::~SqlMessageStore()
{
    m_readers.reset(); // Only a writer can remove the write-ahead log, and only if it closes last.
    m_indexer.reset();
    m_journal.reset();
    m_totalsMerger.reset();
    // A failure only causes a needless warning from reportLostLog() at the next start.
    if (!SqlConnection::isAddress(m_options.database))
        (void)m_writers->write(clearEngineRun);
}

Result<void> SqlMessageStore::applyJournal()
{
    return m_journal ? m_journal->apply() : Result<void>();
}

Result<void> SqlMessageStore::applyJournal(const ChannelId &channelId)
{
    return m_journal ? m_journal->apply(channelId) : Result<void>();
}

Result<void> SqlMessageStore::checkJournalAndSpool()
{
    const QFileInfo spool(spoolFolderOf(m_options));
    if (spool.exists() && (!spool.isDir() || folderWriteError(spool.filePath()) != 0))
        return Error{ErrorCode::Io,
                     u"its spool %1 is not a writable folder"_s.arg(spool.filePath())};
    return applyJournal();
}

Result<void> SqlMessageStore::changeChannel(const ChannelId &channelId, const SqlTask &task)
{
    m_indexer->noteChange();
    return m_writers->write([&](SqlConnection &connection) {
        if (!m_journal)
            return task(connection);
        const Journal::Suspension suspension(*m_journal);
        Result<void> applied = m_journal->apply(connection);
        if (!applied && makeSpaceToDelete(connection))
            applied = m_journal->apply(connection);
        if (applied)
            applied = m_journal->checkNotPostponed(channelId);
        return applied ? task(connection) : applied;
    });
}

Result<void> SqlMessageStore::openChannel(const ChannelId &channelId,
                                          const std::vector<MetaDataColumn> &columns)
{
    return changeChannel(channelId, [&](SqlConnection &connection) -> Result<void> {
        const LockTimeout limited(connection, LockTimeout::standard); // It may alter a table.
        SqlTransaction transaction(connection);
        RETURN_IF_ERROR(transaction.begin());
        ASSIGN_OR_RETURN(const LocalChannelId local,
                         Schema::createChannelTables(connection, channelId, columns));
        if (const Result<void> reconciled = Schema::reconcileMetaDataColumns(connection, local,
                                                                             columns);
            !reconciled)
            return Error{reconciled.error().code,
                         u"channel %1: %2"_s.arg(channelId, reconciled.error().message)};
        ASSIGN_OR_RETURN(const auto tables,
                         ChannelTables::load(connection, local, m_serverId, channelId, m_codec));

        std::shared_ptr<OpenChannel> channel = openedChannel(channelId);
        if (!channel) { // a channel that is open already keeps its counters and its next id
            const Result<ChannelStatistics> statistics = Totals::statistics(connection, local);
            const Result<MessageId> nextId = Totals::nextId(connection, local);
            if (!statistics || !nextId)
                return statistics ? nextId.error() : statistics.error();
            channel = std::make_shared<OpenChannel>();
            channel->id = channelId;
            channel->nextId = *nextId;
            channel->statistics = *statistics;
        }
        RETURN_IF_ERROR(transaction.commit());
        channel->tables = tables;
        const std::unique_lock lock(m_mutex);
        m_channels[channelId] = channel;
        m_closedStatistics.erase(channelId);
        return {};
    });
}

Result<void> SqlMessageStore::removeChannel(const ChannelId &channelId)
{
    return changeChannel(channelId, [&](SqlConnection &connection) -> Result<void> {
        makeSpaceToDelete(connection);
        const std::shared_ptr<OpenChannel> channel = openedChannel(channelId);
        if (channel) // its batches fail from here on
            channel->tables = nullptr;
        {
            const std::unique_lock lock(m_mutex);
            m_channels.erase(channelId);
            m_closedStatistics.erase(channelId);
        }
        SqlTransaction transaction(connection);
        RETURN_IF_ERROR(transaction.begin());
        ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, channelId));
        if (local)
            RETURN_IF_ERROR(
                MessagePaths::prepareRemovalOfAll({connection, m_codec, channelId, *local, {}}));
        RETURN_IF_ERROR(Schema::removeChannelNumber(connection, channelId));
        for (const char *table : {"batch_position", "path_entry", "volume_history",
                                  "volume_position", "volume_result", "volume_total"}) {
            RETURN_IF_ERROR(connection.query(
                u"DELETE FROM %1 WHERE channel_id = ?"_s.arg(QLatin1String(table)), {channelId}));
        }
        const Result<void> committed = transaction.commit();
        m_writers->requestIdleWork();
        m_attachments->reviewChannel(channelId);
        return committed;
    });
}

Result<void> SqlMessageStore::removeAllMessages(const ChannelId &channelId)
{
    return changeChannel(channelId, [&](SqlConnection &connection) -> Result<void> {
        makeSpaceToDelete(connection);
        SqlTransaction transaction(connection);
        RETURN_IF_ERROR(transaction.begin());
        ASSIGN_OR_RETURN(const auto old, Schema::localChannelId(connection, channelId));
        if (!old.has_value())
            return noSuchChannel(channelId);
        RETURN_IF_ERROR(
            MessagePaths::prepareRemovalOfAll({connection, m_codec, channelId, *old, {}}));
        RETURN_IF_ERROR(Totals::merge(connection, *old));
        ASSIGN_OR_RETURN(const MessageId nextId, Totals::nextId(connection, *old));
        ASSIGN_OR_RETURN(const LocalChannelId local,
                         Schema::recreateChannelTables(connection, channelId, nextId));
        ASSIGN_OR_RETURN(const auto tables,
                         ChannelTables::load(connection, local, m_serverId, channelId, m_codec));
        RETURN_IF_ERROR(transaction.commit());

        if (const std::shared_ptr<OpenChannel> channel = openedChannel(channelId))
            channel->tables = tables;
        changeStatistics(channelId, [](ChannelStatistics &statistics) {
            for (auto &[connector, row] : statistics.connectors)
                takeFromQueue(statistics, connector, row.current.queued);
        });
        m_writers->requestIdleWork();
        m_attachments->reviewChannel(channelId);
        return {};
    });
}

Result<RemovalCounts> SqlMessageStore::removeMessages(const MessageRemoval &removal)
{
    // Each slice blocks all other commits for a few milliseconds.
    size_t messagesPerSlice = 200;
    RETURN_IF_ERROR(m_writers->checkWritable());
    RemovalCounts counts;
    const std::span<const MessageId> ids(removal.ids);
    for (size_t start = 0; start < ids.size(); start += messagesPerSlice) {
        const auto rest = ids.subspan(start);
        const auto removeNext = [&](SqlConnection &connection) -> Result<void> {
            ASSIGN_OR_RETURN(const auto local,
                             Schema::localChannelId(connection, removal.channelId));
            if (!local.has_value())
                return noSuchChannel(removal.channelId);
            const Result<RemovedSlice> done = removeWhatFits(
                connection, messagesPerSlice, [&](size_t size) {
                    return removeSlice({connection, m_codec, removal.channelId, *local, {}},
                                       removal, rest.first(std::min(size, rest.size())));
                });
            if (!done)
                return done.error();
            m_attachments->review(removal.channelId,
                                  rest.first(std::min(messagesPerSlice, rest.size())));
            if (rest.size() <= messagesPerSlice)
                connection.purgeLog();
            counts.messages += done->counts.messages;
            counts.contents += done->counts.contents;
            changeStatistics(removal.channelId, [&done](ChannelStatistics &statistics) {
                for (const auto &[connector, count] : done->queued)
                    takeFromQueue(statistics, connector, count);
            });
            return {};
        };
        if (const Result<void> removed = changeChannel(removal.channelId, removeNext); !removed)
            return Error{removed.error().code,
                         u"channel %1: messages can't be removed: %2"_s.arg(
                             removal.channelId, removed.error().message)};
    }
    return counts;
}

Result<qint64> SqlMessageStore::resolveFailures(const UserResolution &resolution)
{
    constexpr size_t messagesPerSlice = 200;
    const ChannelId &channelId = resolution.channelId;
    const std::span<const MessageId> ids(resolution.ids);
    RETURN_IF_ERROR(m_writers->checkWritable());
    qint64 count = 0;
    for (size_t start = 0; start < ids.size(); start += messagesPerSlice) {
        const auto slice = ids.subspan(start, std::min(messagesPerSlice, ids.size() - start));
        const auto resolveSlice = [&](SqlConnection &connection) -> Result<void> {
            SqlTransaction transaction(connection);
            RETURN_IF_ERROR(transaction.begin());
            ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, channelId));
            if (!local.has_value())
                return noSuchChannel(channelId);
            ASSIGN_OR_RETURN(
                const qint64 changed,
                resolveByUser({connection, m_codec, channelId, *local, {}}, slice, resolution));
            count += changed;
            return transaction.commit();
        };
        RETURN_IF_ERROR(changeChannel(channelId, resolveSlice));
    }
    return count;
}

Result<void> SqlMessageStore::markPossiblySent(const ChannelId &channelId, MetaDataId destination,
                                               qint64 count)
{
    return changeChannel(channelId, [&](SqlConnection &connection) -> Result<void> {
        ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, channelId));
        if (!local)
            return {};
        RETURN_IF_ERROR(connection.query(
            u"UPDATE d_mm%1 SET send_result = %3 WHERE id = %2 AND coalesce(send_result, 0) < %3"
            " AND message_id IN (SELECT message_id FROM d_mm%1 WHERE id = %2"
            " AND status IN ('P', 'Q') AND status = 'Q'"
            " ORDER BY coalesce(queue_place, message_id * %4) LIMIT %5)"_s.arg(*local)
                .arg(destination)
                .arg(int(SendResult::MayHaveArrived))
                .arg(queuePlacesPerId)
                .arg(count)));
        return {};
    });
}

Result<void> SqlMessageStore::updateWordLists()
{
    RETURN_IF_ERROR(applyJournal());
    return m_indexer->update();
}

Result<qint64> SqlMessageStore::reclaimSpace()
{
    qint64 unused = 0;
    const Result<void> read = m_writers->write([&unused](
                                                   SqlConnection &connection) -> Result<void> {
        connection.truncateLog();
        ASSIGN_OR_RETURN(
            QSqlQuery row,
            connection.query(
                u"SELECT freelist_count * page_size FROM pragma_freelist_count, pragma_page_size"_s));
        unused = row.next() ? row.value(0).toLongLong() : 0;
        return {};
    });
    return read ? Result<qint64>(unused) : read.error();
}

Result<MessageId> SqlMessageStore::nextMessageId(const ChannelId &channelId)
{
    const std::shared_ptr<OpenChannel> channel = openedChannel(channelId);
    if (!channel)
        return notOpen(channelId);
    return channel->nextId.fetch_add(1);
}

CommitTicket SqlMessageStore::submit(WriteBatch batch, Durability durability)
{
    if (const Result<void> writable = m_writers->checkWritable(); !writable)
        return CommitTicket(writable.error());

    std::shared_ptr<OpenChannel> channel = openedChannel(batch.channelId());
    if (!channel)
        return CommitTicket(notOpen(batch.channelId()));
    if (countAtOnce(*channel, batch))
        return CommitTicket(Result<void>());

    m_indexer->noteChange();

    // A batch that turns out to be stored already may have its rows in another form.
    ContentSharing *sharing = batch.series() ? &batch.series()->contents : nullptr;
    if (sharing && batch.isPossiblyStored())
        std::exchange(sharing, nullptr)->forgetBases();
    // The submitting threads share this work. After a failure, the applier reports the error.
    (void)encodeContents(batch, m_codec, sharing);
    auto lease = m_attachments->keep(batch);
    if (lease && *lease) // A power failure must not bring back a row whose files are gone.
        durability = Durability::Durable;
    if (m_journal && batch.settings().enabled) {
        const auto journaled = m_journal->submit(
            channel, batch, durability,
            lease && !*lease ? Journal::Spooling::None : Journal::Spooling::ChangesFiles);
        if (!journaled)
            lease = journaled.error();
        else if (*journaled)
            return **journaled;
    }

    auto write = std::make_unique<BatchWrite>(std::move(channel), std::move(batch), durability);
    write->lease = std::move(lease);
    return m_writers->submit(std::move(write));
}

Result<void> SqlMessageStore::wait(const CommitTicket &ticket)
{
    return m_writers->wait(ticket);
}

Result<void> SqlMessageStore::sync()
{
    return m_journal ? m_journal->sync() : Result<void>();
}

ChannelStatistics SqlMessageStore::statistics(const ChannelId &channelId)
{
    if (const std::shared_ptr<OpenChannel> channel = openedChannel(channelId)) {
        const std::lock_guard lock(channel->mutex);
        return channel->statistics;
    }

    // The counters of a channel that is not open can be cached, unless this store is read-only:
    // then another process may be changing them.
    if (m_options.access == DatabaseAccess::ReadWrite) {
        const std::shared_lock lock(m_mutex);
        if (const auto known = m_closedStatistics.find(channelId);
            known != m_closedStatistics.end())
            return known->second;
        if (const auto failed = m_unreadableStatistics.find(channelId);
            failed != m_unreadableStatistics.end() && !failed->second.hasExpired())
            return {{}, {}, false};
    }

    ChannelStatistics statistics;
    const Result<void> read = m_writers->read(
        [&channelId, &statistics](SqlConnection &connection) -> Result<void> {
            ASSIGN_OR_RETURN(const auto local, Schema::localChannelId(connection, channelId));
            if (!local.has_value())
                return {};
            Result<ChannelStatistics> loaded = Totals::statistics(connection, *local);
            if (!loaded)
                return loaded.error();
            statistics = std::move(loaded).value();
            return {};
        });
    const std::unique_lock lock(m_mutex);
    if (read) {
        m_unreadableStatistics.erase(channelId);
        m_closedStatistics[channelId] = statistics;
        return statistics;
    }

    // Callers ask several times a second, and each attempt pauses the writers.
    const QDeadlineTimer nextAttempt(std::chrono::seconds(1));
    if (m_unreadableStatistics.insert_or_assign(channelId, nextAttempt).second)
        Log::error("store", u"Counters can't be read"_s,
                   {{"channel", channelId}, {"reason", read.error().message}});
    return {{}, {}, false};
}

Result<void> SqlMessageStore::clearStatistics(const ClearStatisticsRequest &clearing)
{
    return changeChannel(
        clearing.channelId, [this, &clearing](SqlConnection &connection) -> Result<void> {
            ASSIGN_OR_RETURN(const auto local,
                             Schema::localChannelId(connection, clearing.channelId));
            if (!local.has_value())
                return noSuchChannel(clearing.channelId);
            if (const QByteArray sql = clearingSql(*local, clearing); !sql.isEmpty()) {
                const auto clear = [&]() -> Result<void> {
                    RETURN_IF_ERROR(Totals::merge(connection, *local));
                    return connection.execute(sql);
                };
                RETURN_IF_ERROR(inTransaction(connection, clear));
            }
            if (const std::shared_ptr<OpenChannel> channel = openedChannel(clearing.channelId)) {
                const std::lock_guard lock(channel->mutex);
                clearCounters(channel->unwritten, clearing);
            }
            changeStatistics(clearing.channelId, [&clearing](ChannelStatistics &statistics) {
                clearCounters(statistics, clearing);
            });
            return {};
        });
}

void SqlMessageStore::changeStatistics(const ChannelId &channelId,
                                       const std::function<void(ChannelStatistics &)> &change)
{
    if (const std::shared_ptr<OpenChannel> channel = openedChannel(channelId)) {
        const std::lock_guard lock(channel->mutex);
        change(channel->statistics);
        return;
    }
    const std::unique_lock lock(m_mutex);
    if (const auto known = m_closedStatistics.find(channelId); known != m_closedStatistics.end())
        change(known->second);
}

bool SqlMessageStore::mayNeedRecovery(const ChannelId &channelId)
{
    const std::shared_ptr<OpenChannel> channel = openedChannel(channelId);
    // On PostgreSQL, a reader costs less than pausing all writers.
    if (!channel || !m_journal || SqlConnection::isAddress(m_options.database)
        || !m_journal->apply(channelId))
        return true;
    bool isFinished = false;
    (void)m_writers->read([&](SqlConnection &connection) -> Result<void> {
        if (!channel->tables)
            return {};
        // The redundant IN term lets SQLite use the partial index.
        Result<QSqlQuery> rows = connection.query(
            u"SELECT 1 FROM d_m%1 WHERE processed = FALSE UNION ALL SELECT 1 FROM d_mm%1"
            " WHERE status = 'P' AND status IN ('E', 'F', 'P', 'Q') LIMIT 1"_s.arg(
                channel->tables->local));
        isFinished = rows && !rows->next();
        return {};
    });
    return !isFinished;
}

std::unique_ptr<MessageReader> SqlMessageStore::openReader()
{
    const auto isUnused = [this](const ChannelId &id) {
        const std::shared_ptr<OpenChannel> channel = openedChannel(id);
        if (!channel || channel->nextId > 1)
            return false;
        const std::lock_guard lock(channel->mutex);
        return channel->statistics.connectors.empty();
    };
    return std::make_unique<SqlMessageReader>(m_options.database, m_codec, m_spool, m_skipped,
                                              m_journal.get(), *m_readers, isUnused);
}

std::shared_ptr<OpenChannel> SqlMessageStore::openedChannel(const ChannelId &channelId) const
{
    const std::shared_lock lock(m_mutex);
    const auto found = m_channels.find(channelId);
    return found == m_channels.end() ? nullptr : found->second;
}

} // namespace millrace
