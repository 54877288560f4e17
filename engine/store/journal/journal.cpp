// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/journal/journal.h"

#include "engine/base/budget.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/db/vfs_file.h"
#include "engine/db/writer_pool.h"
#include "engine/store/batch_handler.h"
#include "engine/store/journal/log_damage.h"

#include <algorithm>
#include <atomic>

namespace millrace {

namespace {

// Messages are in quick succession if they begin within this time of each other.
constexpr std::chrono::milliseconds busyInterval{200};
// A batch that nobody waits for is committed after one or two of these.
constexpr std::chrono::milliseconds journalTick{5};
// Applying writes a dozen pages for each channel, so many busy channels are applied less often.
constexpr std::chrono::milliseconds applyIntervalPerChannel{20};
constexpr std::chrono::milliseconds shortestApplyInterval{100};
constexpr std::chrono::milliseconds longestApplyInterval{500};
constexpr std::chrono::milliseconds applyRetryInterval{500};
constexpr std::chrono::seconds idleFileLifetime{1};
constexpr std::chrono::minutes pauseAfterFileFailure{1};
constexpr qint64 maxRecordBytes = journalBytes / 8;
// Per channel. The results of a longer backlog go to the database.
constexpr size_t maxRememberedRows = 20'000;

// Estimates the size that a record of the batch would have.
qint64 estimatedBytes(const WriteBatch &batch)
{
    constexpr qint64 overhead = 64;
    qint64 bytes = overhead;
    for (const WriteBatch::Operation &operation : batch.operations()) {
        const auto *content = std::get_if<WriteBatch::StoreContent>(&operation);
        bytes += overhead + (content ? content->content.size() : 0);
    }
    return bytes;
}

// What could not be encoded would be exposed in the file.
// Attachments are read back for each send, and applying the journal for that is slower than not
// using it.
bool canBeJournaled(const WriteBatch &batch)
{
    for (const WriteBatch::Operation &operation : batch.operations()) {
        const auto *content = std::get_if<WriteBatch::StoreContent>(&operation);
        const auto *metaData = std::get_if<WriteBatch::StoreMetaData>(&operation);
        if ((content && !content->isEncoded)
            || std::holds_alternative<WriteBatch::StoreAttachment>(operation)
            || (metaData && !metaData->columns.isEmpty()
                && batch.settings().encryption.customMetaData))
            return false;
    }
    return estimatedBytes(batch) <= maxRecordBytes && batch.series() && batch.isProgress();
}

bool removesContent(const WriteBatch &batch)
{
    return std::ranges::any_of(batch.operations(), [](const WriteBatch::Operation &operation) {
        return std::holds_alternative<WriteBatch::RemoveContent>(operation)
            || std::holds_alternative<WriteBatch::RemoveAttachments>(operation);
    });
}

// Merges the batches of each message, even if a queue has divided them into several series.
class BatchMerger
{
public:
    // Appends to `merged`, without changing what it has already.
    explicit BatchMerger(std::vector<JournaledBatch> &merged) : m_merged(merged) {}

    void add(const OpenChannel &channel, WriteBatch batch)
    {
        const MessageId id = batch.messageId();
        const size_t place = id == 0
            ? m_merged.size()
            : m_places.try_emplace({&channel, id}, m_merged.size()).first->second;
        if (place == m_merged.size())
            m_merged.push_back({channel.tables, {batch.channelId(), batch.settings()}});
        m_merged[place].batch.absorb(std::move(batch));
    }

private:
    std::vector<JournaledBatch> &m_merged;
    std::map<std::pair<const OpenChannel *, MessageId>, size_t> m_places;
};

} // namespace

struct Journal::Entry final : CommitTicket::Commit
{
    Entry(Journal &owner, std::shared_ptr<OpenChannel> target, const WriteBatch &changes,
          Durability needed)
        : journal(owner), channel(std::move(target)),
          record(owner.m_server ? QByteArray() : batchToRecord(changes)),
          size(owner.m_server ? estimatedBytes(changes) : record.size()),
          isDeferred(needed == Durability::Durable && changes.isSyncDeferred()),
          durability(isDeferred ? Durability::Relaxed : needed)
    {}
    Result<void> wait() override { return journal.waitFor(*this); }

    Journal &journal;
    const std::shared_ptr<OpenChannel> channel;
    QByteArray record; // Empty on PostgreSQL.
    const qint64 size;
    const bool isDeferred;
    const Durability durability;
    std::optional<WriteBatch> batch;
    qint64 start = 0;
    qint64 end = 0;
    qint64 needsSynced = 0; // The end of the last durable batch of its series, or its own.
    Result<void> result; // Valid once isDone is set.
    std::atomic<bool> isDone = false;
};

Journal::Suspension::Suspension(Journal &journal) : m_journal(journal)
{
    const Lock lock(journal.m_mutex);
    ++journal.m_suspensions;
    ++journal.m_epoch;
    for (auto &[id, channel] : journal.m_channels)
        channel.queued.clear();
}

Journal::Suspension::~Suspension()
{
    const Lock lock(m_journal.m_mutex);
    // A row that was remembered in the meantime might have been deleted since.
    for (const auto &[id, channel] : m_journal.m_channels)
        MILLRACE_CHECK(channel.queued.empty());
    --m_journal.m_suspensions;
}

Journal::Journal(const QString &database, qint64 position, WriterPool &writers,
                 int busyAfterMessages, std::unique_ptr<JournalConnection> server)
    : m_database(database), m_writers(writers), m_busyAfterMessages(busyAfterMessages),
      m_server(std::move(server)), m_end(position), m_committedEnd(position),
      m_appliedEnd(position), m_syncedEnd(position), m_durableEnd(position),
      m_deferredEnd(position), m_removedEnd(position), m_erasedEnd(position),
      m_thread(&Journal::run, this)
{}

Journal::~Journal()
{
    {
        const Lock lock(m_mutex);
        m_isStopping = true;
    }
    m_changed.notify_one();
    m_thread.join();
    const Suspension closing(*this);
    if (m_oldestNeeded)
        (void)apply(); // After a failure, the file stays for the next start.
}

Result<std::optional<CommitTicket>> Journal::submit(const std::shared_ptr<OpenChannel> &channel,
                                                    WriteBatch &batch, Durability durability,
                                                    Spooling spooling)
{
    BatchSeries *const series = batch.series();
    const bool removes = removesContent(batch);
    Lock lock(m_mutex);
    Channel &state = m_channels[channel->id];
    if (removes)
        m_removedEnd = m_end;
    if (admits(state, batch, spooling) && !state.postponed) {
        lock.unlock();
        auto entry = std::make_shared<Entry>(*this, channel, batch, durability);
        lock.lock();
        if (isOpenFor(*series) && !state.postponed && append(entry)) {
            if (entry->durability == Durability::Durable)
                series->durableEnd = entry->end;
            entry->needsSynced = series->durableEnd;
            if (batch.beginsMessage()) {
                const auto &message = std::get<WriteBatch::InsertMessage>(
                    batch.operations().front());
                if (message.origin) // A reader of the sender follows its paths.
                    m_channels[message.origin->channelId].routedEnd = entry->end;
            }
            entry->batch = std::move(batch);
            state.end = entry->end;
            if (removes)
                m_removedEnd = entry->end;
            return std::optional(CommitTicket(std::move(entry)));
        }
    }

    if (series && series->route != BatchSeries::Route::Failed)
        series->route = BatchSeries::Route::Database;
    // The batch may say that a message was routed to a channel whose copy is not synced yet.
    if (state.end > m_appliedEnd || state.postponed
        || (durability == Durability::Durable && !syncUpTo(lock, m_deferredEnd))) {
        lock.unlock();
        RETURN_IF_ERROR(apply());
        lock.lock();
    }

    if (state.postponed)
        return state.postponedBy;
    if (series && series->route == BatchSeries::Route::Failed)
        return Error{ErrorCode::Io, u"an earlier commit that this one depends on failed"_s};
    return std::optional<CommitTicket>();
}

// Once the file has failed, only the database can make the batches durable.
Result<void> Journal::sync()
{
    Lock lock(m_mutex);
    const bool isSynced = syncUpTo(lock, m_deferredEnd);
    lock.unlock();
    return isSynced ? Result<void>() : apply();
}

void Journal::checkInvariants() const
{
    MILLRACE_CHECK(m_appliedEnd <= m_durableEnd && m_durableEnd <= m_committedEnd);
    MILLRACE_CHECK(m_syncedEnd <= m_committedEnd && m_committedEnd <= m_end);
    MILLRACE_CHECK(m_removedEnd <= m_end);
    // A deferred batch is in the file, so the next sync covers it.
    MILLRACE_CHECK(m_deferredEnd <= (m_waiting.empty() ? m_end : m_waiting.front()->start));
    MILLRACE_CHECK((m_committedEnd == m_end) == (m_waiting.empty() && m_written.empty()));
    // The file has every record that the database lacks.
    MILLRACE_CHECK(m_oldestNeeded ? m_end - *m_oldestNeeded <= journalBytes
                                  : m_appliedEnd == m_end);
    // Erasing has not touched any of those records.
    MILLRACE_CHECK(m_erasedEnd <= m_oldestNeeded.value_or(m_appliedEnd));
    MILLRACE_CHECK(m_suspensions >= 0 && m_suspensions <= m_epoch);
}

// Decides whether `batch` goes to the journal. Alternating between the journal and the database is
// slower than using either, so a batch that can never be journaled, such as one with an attachment,
// also sends the channel's next messages to the database. The result of a message that was queued
// in the database has no such effect, or else a channel with a queue would never use the journal.
bool Journal::admits(Channel &channel, const WriteBatch &batch, Spooling spooling)
{
    const bool continuesQueued = forgetQueued(channel, batch);
    if (spooling != Spooling::None || !canBeJournaled(batch)
        || (m_server && !batch.settings().durable)) {
        channel.directMessages = m_busyAfterMessages;
        return false;
    }

    BatchSeries &series = *batch.series();
    if (series.route == BatchSeries::Route::Undecided) {
        const Clock::time_point now = Clock::now();
        bool isWanted = continuesQueued;
        if (batch.beginsMessage()) {
            if (now - std::exchange(m_lastMessage, now) > busyInterval)
                m_streak = 0;
            isWanted = m_streak >= m_busyAfterMessages && channel.directMessages == 0;
            m_streak += m_streak < m_busyAfterMessages ? 1 : 0;
            channel.directMessages -= channel.directMessages > 0 ? 1 : 0;
        }
        if (isWanted && !channel.wasRejected && now >= m_closedUntil) {
            series.route = BatchSeries::Route::Journal;
            series.journalEpoch = m_epoch;
        }
    }
    return isOpenFor(series);
}

// Returns whether `batch` changes the status of a remembered row, which therefore exists.
bool Journal::forgetQueued(Channel &channel, const WriteBatch &batch)
{
    size_t known = 0;
    for (const WriteBatch::Operation &operation : batch.operations()) {
        if (const auto *update = std::get_if<WriteBatch::UpdateStatus>(&operation))
            known += channel.queued.erase({update->messageId, update->metaDataId});
    }
    return known > 0;
}

// Remembers the rows that this batch queues, so that their results can be journaled too. A new
// message is in the source queue if its batch has a commit callback.
void Journal::rememberQueued(const WriteBatch &batch)
{
    auto &queued = m_channels[batch.channelId()].queued;
    if (batch.series()->journalEpoch != m_epoch || queued.size() >= maxRememberedRows)
        return;
    for (const WriteBatch::Operation &operation : batch.operations()) {
        const auto *insert = std::get_if<WriteBatch::InsertMessage>(&operation);
        const auto *update = std::get_if<WriteBatch::UpdateStatus>(&operation);
        if (insert && !batch.callbacks().empty())
            queued.emplace(insert->messageId, sourceMetaDataId);
        else if (update && update->now == MessageStatus::Queued)
            queued.emplace(update->messageId, update->metaDataId);
    }
}

bool Journal::isOpenFor(const BatchSeries &series) const
{
    return series.route == BatchSeries::Route::Journal && series.journalEpoch == m_epoch
        && m_suspensions == 0 && !m_hasFileFailed && !m_hasApplyFailed;
}

// Returns false if the ring is full.
bool Journal::append(const std::shared_ptr<Entry> &entry)
{
    const qint64 size = entry->size;
    const qint64 offset = m_end % journalBytes;
    const bool wrapsAround = offset > 0 && (offset + size > journalBytes || !m_oldestNeeded);
    entry->start = wrapsAround ? m_end - offset + journalBytes : m_end;
    entry->end = entry->start + size;
    if (entry->end - m_oldestNeeded.value_or(entry->start) > journalBytes)
        return false;
    m_waiting.push_back(entry);
    if (!m_server)
        placeRecord(entry->record, m_end);
    m_end = entry->end;
    if (!m_oldestNeeded) {
        m_oldestNeeded = m_erasedEnd = entry->start;
        m_lastApplied = Clock::now();
        m_changed.notify_one();
    }
    checkInvariants();
    return true;
}

// A relaxed batch need not wait for the sync of other messages.
Result<void> Journal::waitFor(const Entry &entry)
{
    if (entry.isDone)
        return entry.result;
    Lock lock(m_mutex);
    if (!entry.isDone && entry.needsSynced <= m_committedEnd) {
        writeWaiting();
        // That may have committed the batch of the thread that was woken to sync next. It then
        // returns without a sync, so another has to take its turn.
        if (!m_isSyncing)
            wakeSleepers(lock);
    }
    if (!entry.isDone)
        commitUpTo(lock, entry.end);
    return entry.result;
}

// Whichever thread finds no sync under way commits for all, so concurrent messages share a sync.
// Each of the others is woken only when it is done or next in turn.
void Journal::commitUpTo(Lock &lock, qint64 position)
{
    while (m_committedEnd < position) {
        if (m_isSyncing) {
            sleep(lock, m_commitSleepers, position);
        } else {
            writeWaiting();
            if (m_committedEnd < position)
                syncWritten(lock);
            wakeSleepers(lock);
        }
    }
}

// `position` must be written. Returns false if the file has failed.
bool Journal::syncUpTo(Lock &lock, qint64 position)
{
    if (position <= m_durableEnd)
        return true;
    while (position > m_durableEnd && !m_hasFileFailed) {
        if (m_isSyncing) {
            sleep(lock, m_syncSleepers, position);
        } else {
            writeWaiting();
            if (!m_hasFileFailed)
                syncWritten(lock);
        }
    }
    if (!m_isSyncing) // It may have been this thread's turn to sync for others.
        wakeSleepers(lock);
    return position <= m_durableEnd;
}

void Journal::sleep(Lock &lock, Sleepers &sleepers, qint64 position)
{
    const auto woken = std::make_shared<std::condition_variable>();
    const auto place = sleepers.emplace(position, woken);
    woken->wait(lock);
    sleepers.erase(place);
}

// Going on without memory would lose track of what is in the file, whereas a restart reads it.
void Journal::writeWaiting() noexcept
{
    if (m_waiting.empty())
        return;
    const Entries entries = std::exchange(m_waiting, {});
    const Result<void> written = m_hasFileFailed
        ? Error{m_fileFailure, u"an earlier write to the journal failed"_s}
        : unlessOutOfMemory([&] { return write(entries); });
    // A second sync could take the error that belongs to the one that earlier entries wait for.
    if (!written && !m_hasFileFailed && invalidateFrom(*entries.front()) && m_written.empty())
        (void)m_file->sync();
    for (const std::shared_ptr<Entry> &entry : entries) {
        m_written.push_back(entry);
        if (!written)
            finish(*entry, written);
    }
    advance(m_committedEnd);
}

void Journal::syncWritten(Lock &lock) noexcept
{
    MILLRACE_CHECK(!m_isSyncing && (m_file || m_server) && m_waiting.empty());
    const qint64 covered = m_end;
    m_isSyncing = true;
    Result<void> synced;
    if (m_server) {
        synced = commitToServer(lock);
    } else {
        lock.unlock();
        synced = m_file->sync();
        lock.lock();
    }

    m_isSyncing = false;
    if (synced) {
        m_syncedEnd = covered;
        if (!m_hasFileFailed)
            m_durableEnd = std::max(m_durableEnd, covered);
    } else {
        noteFileFailure();
        const bool isLocked = m_server && synced.error().code == ErrorCode::Busy;
        m_fileFailure = isLocked ? ErrorCode::Busy : ErrorCode::Io;
        // Invalidating a record also hides those behind it. A relaxed one there may have been
        // acknowledged, and losing it would be worse than keeping a message that was refused.
        const auto isAcknowledged = [](const std::shared_ptr<Entry> &entry) {
            return entry->isDone && entry->result && !entry->isDeferred;
        };
        const auto rest = std::find_if(m_written.rbegin(), m_written.rend(), isAcknowledged).base();
        if (rest != m_written.end() && invalidateFrom(**rest))
            (void)m_file->sync();
        for (const std::shared_ptr<Entry> &entry : m_written) {
            if (!entry->isDone)
                finish(*entry, synced);
        }
    }

    advance(covered);
    if (m_server && synced)
        setApplied(covered);
}

// The batches are copied: after a failure, only those whose submitters were told that they are
// committed are tried again.
Result<void> Journal::commitToServer(Lock &lock)
{
    const Budget::Suspension suspension; // They are the batches of other messages too.
    Entries entries = m_unapplied;
    entries.insert(entries.end(), m_written.begin(), m_written.end());
    const qint64 position = m_end;
    lock.unlock();
    const Result<void> committed = unlessOutOfMemory([&] {
        std::vector<JournaledBatch> merged;
        BatchMerger merger(merged);
        for (const std::shared_ptr<Entry> &entry : entries)
            merger.add(*entry->channel, *entry->batch);
        return m_server->commit(std::move(merged), position);
    });
    lock.lock();
    return committed;
}

// The senders are about to be refused, so a restart must not find their messages intact.
bool Journal::invalidateFrom(const Entry &entry)
{
    return m_file && m_file->write(entry.start % journalBytes, QByteArrayView(noRecord));
}

void Journal::finish(Entry &entry, const Result<void> &result)
{
    MILLRACE_CHECK(!entry.isDone);
    if (result) {
        MILLRACE_CHECK(entry.durability != Durability::Durable || entry.end <= m_syncedEnd);
        {
            const std::lock_guard countersLock(entry.channel->mutex);
            countBatch(*entry.batch, entry.channel->statistics);
        }
        if (entry.isDeferred)
            m_deferredEnd = std::max(m_deferredEnd, entry.end);
        rememberQueued(*entry.batch);
        const Budget::Suspension suspension; // The batch may be that of another thread.
        for (const std::function<void()> &callback : entry.batch->callbacks())
            callback();
    } else {
        entry.result = result;
        entry.batch->series()->route = BatchSeries::Route::Failed;
        noteFileFailure();
    }
    entry.isDone = true;
}

void Journal::noteFileFailure()
{
    m_hasFileFailed = true;
    m_closedUntil = Clock::now() + pauseAfterFileFailure;
}

// Commits the written entries up to the first durable one that lies beyond `syncedEnd`. Of those
// behind it, the ones that depend on no sync are done too.
void Journal::advance(qint64 syncedEnd)
{
    for (const std::shared_ptr<Entry> &entry : m_written) {
        if (!entry->isDone && entry->needsSynced <= syncedEnd)
            finish(*entry, {});
    }
    for (; !m_written.empty() && m_written.front()->isDone; m_written.pop_front()) {
        const std::shared_ptr<Entry> &entry = m_written.front();
        if (entry->result)
            m_unapplied.push_back(entry);
        MILLRACE_CHECK(entry->start >= m_committedEnd);
        m_committedEnd = entry->end;
    }
    checkInvariants();
}

void Journal::wakeSleepers(Lock &lock)
{
    std::vector<std::shared_ptr<std::condition_variable>> woken;
    const auto addDoneAndNext = [&woken](const Sleepers &sleepers, qint64 reached) {
        for (const auto &[position, sleeper] : sleepers) {
            woken.push_back(sleeper);
            if (position > reached)
                break;
        }
    };
    addDoneAndNext(m_commitSleepers, m_committedEnd);
    addDoneAndNext(m_syncSleepers, m_hasFileFailed ? m_end : m_durableEnd);
    if (woken.empty())
        return;
    lock.unlock(); // They would only block on the mutex.
    for (auto sleeper = woken.rbegin(); sleeper != woken.rend(); ++sleeper)
        (*sleeper)->notify_one();
    lock.lock();
}

Result<void> Journal::write(const Entries &entries)
{
    if (m_server)
        return {};
    if (!m_file) {
        ASSIGN_OR_RETURN(auto opened, VfsFile::open(journalPath(m_database)));
        RETURN_IF_ERROR(VfsFile::open(journalMarkerPath(m_database)));
        m_file = std::move(opened);
    }
    for (auto entry = entries.begin(); entry != entries.end();) {
        const qint64 offset = (*entry)->start % journalBytes;
        QByteArray bytes = std::exchange((*entry)->record, {});
        while (++entry != entries.end() && (*entry)->start % journalBytes != 0)
            bytes += std::exchange((*entry)->record, {});
        RETURN_IF_ERROR(m_file->write(offset, bytes));
    }
    return {};
}

Result<void> Journal::apply()
{
    const Budget::Suspension suspension;
    if (Lock lock(m_mutex); m_server && syncUpTo(lock, m_end) && !hasPostponed()) {
        closeIfUnwanted();
        return {};
    }
    const Result<void> applied = m_writers.write(
        [this](SqlConnection &connection) { return apply(connection); });
    return applied ? applied : Error{ErrorCode::Io, applied.error().message};
}

Result<void> Journal::apply(const ChannelId &channelId)
{
    Lock lock(m_mutex);
    const auto channel = m_channels.find(channelId);
    if (channel == m_channels.end())
        return {};
    const Channel &state = channel->second;
    if (std::max(state.end, state.routedEnd) <= m_appliedEnd && !state.postponed)
        return {};
    lock.unlock();
    RETURN_IF_ERROR(apply());
    return checkNotPostponed(channelId);
}

Result<void> Journal::checkNotPostponed(const ChannelId &channelId)
{
    const Lock lock(m_mutex);
    const auto channel = m_channels.find(channelId);
    if (channel != m_channels.end() && channel->second.postponed)
        return channel->second.postponedBy;
    return {};
}

Result<void> Journal::apply(SqlConnection &connection)
{
    Lock lock(m_mutex);
    if (!m_server || !syncUpTo(lock, m_end)) {
        commitUpTo(lock, m_end);
        const Result<void> applied = applyCommitted(lock, connection);
        if (!std::exchange(m_hasApplyFailed, !applied) && !applied) {
            Log::error("store", u"The journal can't be moved to the database"_s,
                       {Log::reason(applied.error())});
        }
        if (!applied)
            return Error{ErrorCode::Io,
                         u"%1: %2"_s.arg(connection.name(), applied.error().message)};
    }
    resumePostponed(lock, connection);
    // A sync may still be using the file, although all of its records have been applied.
    while (m_isSyncing && m_appliedEnd == m_end)
        sleep(lock, m_syncSleepers, 0);
    eraseApplied();
    closeIfUnwanted();
    return {};
}

// The stored position also passes the records whose write has failed. They may be in the file, and
// must not come back after their batches have been submitted again.
Result<void> Journal::applyCommitted(Lock &lock, SqlConnection &connection)
{
    if (m_committedEnd == m_appliedEnd)
        return {};

    if (m_server)
        RETURN_IF_ERROR(forgetStored(lock, connection));
    const qint64 position = m_mergedEnd = m_committedEnd;
    const Entries entries = std::exchange(m_unapplied, {});
    lock.unlock();
    BatchMerger merger(m_merged);
    for (const std::shared_ptr<Entry> &entry : entries)
        merger.add(*entry->channel, *std::exchange(entry->batch, std::nullopt));
    Result<std::set<ChannelId>> rejected = applyJournaled(connection, m_merged, position);
    lock.lock();
    if (m_server && !rejected && rejected.error().code == ErrorCode::Busy) {
        // First, because a commit that fails may have succeeded.
        for (const JournaledBatch &item : m_merged) {
            Channel &channel = m_channels[item.tables->channelId];
            channel.postponed = item.tables;
            channel.postponedBy = rejected.error();
        }
        lock.unlock();
        if (postponeJournaled(connection, m_merged, position))
            rejected = std::set<ChannelId>();
        lock.lock();
    }

    m_lastApplied = Clock::now();
    RETURN_IF_ERROR(rejected);
    m_merged.clear();
    for (const ChannelId &channelId : *rejected)
        m_channels[channelId].wasRejected = true;
    setApplied(position);
    return {};
}

void Journal::resumePostponed(Lock &lock, SqlConnection &connection)
{
    for (auto &[id, channel] : m_channels) { // No entry is ever erased.
        const std::shared_ptr<const ChannelTables> tables = channel.postponed;
        if (!tables)
            continue;
        lock.unlock();
        const Result<std::set<ChannelId>> rejected = applyPostponed(connection, *tables);
        lock.lock();
        if (rejected) {
            channel.postponed.reset();
            channel.wasRejected |= !rejected->empty();
        } else {
            const bool isLocked = rejected.error().code == ErrorCode::Busy;
            channel.postponedBy = {isLocked ? ErrorCode::Busy : ErrorCode::Io,
                                   rejected.error().message};
        }
    }
}

bool Journal::hasPostponed() const
{
    return std::ranges::any_of(m_channels,
                               [](const auto &entry) { return entry.second.postponed != nullptr; });
}

// A commit whose response was lost may have succeeded, and must then not be repeated.
Result<void> Journal::forgetStored(Lock &lock, SqlConnection &connection)
{
    MILLRACE_CHECK(m_hasFileFailed && !m_isSyncing); // So no other commit can begin.
    lock.unlock();
    const Result<qint64> stored = storedJournalPosition(connection);
    lock.lock();
    m_lastApplied = Clock::now();
    RETURN_IF_ERROR(stored);
    if (*stored >= m_mergedEnd)
        m_merged.clear();
    std::erase_if(m_unapplied, [&stored](const auto &entry) { return entry->end <= *stored; });
    return {};
}

void Journal::setApplied(qint64 position)
{
    std::erase_if(m_unapplied, [position](const auto &entry) { return entry->end <= position; });
    m_oldestNeeded = m_appliedEnd = position;
    m_durableEnd = std::max(m_durableEnd, position);
    m_hasApplyFailed = false;
    m_lastApplied = Clock::now();
    checkInvariants();
}

void Journal::closeIfUnwanted()
{
    const bool isUnwanted = m_suspensions > 0 || m_hasFileFailed
        || Clock::now() - m_lastApplied >= idleFileLifetime;
    if (!m_oldestNeeded || m_appliedEnd != m_end || !isUnwanted)
        return;
    MILLRACE_CHECK(!m_isSyncing && m_unapplied.empty() && m_merged.empty());
    m_file.reset();
    if (!m_server) // If the file stays, its records are all behind the position.
        (void)removeJournalFiles(m_database);
    m_oldestNeeded.reset();
    m_hasFileFailed = false;
    checkInvariants();
}

// Removed content must not stay in the ring until it happens to be overwritten.
void Journal::eraseApplied()
{
    if (!m_file || m_removedEnd <= m_erasedEnd)
        return;
    m_erasedEnd = std::max(m_erasedEnd, m_end - journalBytes);
    while (m_erasedEnd < m_appliedEnd) {
        const qint64 offset = m_erasedEnd % journalBytes;
        const qint64 size = std::min(m_appliedEnd - m_erasedEnd, journalBytes - offset);
        if (!m_file->write(offset, QByteArray(size, '\0')))
            return noteFileFailure(); // The file will be deleted.
        m_erasedEnd += size;
    }
}

void Journal::run()
{
    const ThreadName name(u"Store Journal"_s);
    Lock lock(m_mutex);
    while (!m_isStopping) {
        if (m_oldestNeeded)
            maintain(lock);
        else
            m_changed.wait(lock);
    }
}

void Journal::maintain(Lock &lock)
{
    const qint64 earlier = m_end;
    const qint64 deferred = m_deferredEnd;
    m_changed.wait_for(lock, journalTick);
    commitUpTo(lock, earlier);
    syncUpTo(lock, deferred); // After a failure, applying makes them durable.
    const Clock::duration age = Clock::now() - m_lastApplied;
    const auto channelsBehind = std::ranges::count_if(
        m_channels, [this](const auto &channel) { return channel.second.end > m_appliedEnd; });
    const auto interval = std::clamp(applyIntervalPerChannel * channelsBehind,
                                     shortestApplyInterval, longestApplyInterval);
    const bool isDue = m_hasApplyFailed ? age >= applyRetryInterval
        : m_end == m_appliedEnd         ? age >= idleFileLifetime
                                : age >= interval || m_end - m_appliedEnd > journalBytes / 2;
    if (!isDue)
        return;

    lock.unlock();
    const Result<void> applied = apply(); // It logs a failure.
    lock.lock();
    if (!applied) { // That includes a server that cannot be reached.
        m_hasApplyFailed = m_appliedEnd < m_end;
        m_lastApplied = Clock::now();
    }
}

} // namespace millrace
