// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/journal/journal_applier.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <map>
#include <mutex>
#include <set>
#include <thread>

namespace millrace {

class VfsFile;
class WriterPool;
struct OpenChannel;

/// Commits the batches of a busy store to a small file, and moves them to the SQLite database in
/// bulk a moment later. A commit then costs one short write instead of a dozen pages, and each row
/// is written once. See docs/reference/storage.md.
///
/// It takes only what cannot fail later: the progress of a new message, for as long as nothing has
/// been deleted since that message began. That includes its way through the queues, because the
/// journal remembers the rows that it has queued. All else goes to the database, after what the
/// journal holds for the same channel.
///
/// The file is a ring, and a position counts its bytes across all laps. A record is appended in
/// memory, written, committed, and finally applied to the database. It is committed once it and all
/// records before it are written, and synced if they are durable. A waiting thread that finds no
/// sync in progress writes and syncs for all others. Applying stores the position in the same
/// transaction as the batches, so recovery replays exactly the records after it, and the ring may
/// overwrite those before it.
///
/// A batch whose sync is deferred is committed once it is written. Recovery stops at the first
/// missing record, so whatever follows such a batch in the file cannot survive without it. What
/// follows it anywhere else, in the database or outside, has to wait for sync().
///
/// Thread-safe. The destructor applies all batches; no call may overlap it.
class Journal
{
public:
    /// Continues at `position`, which recoverJournal() has returned. `writers` must outlive this
    /// object. The store is busy after `busyAfterMessages` messages in quick succession.
    Journal(const QString &database, qint64 position, WriterPool &writers, int busyAfterMessages);
    ~Journal();

    /// Whether a batch adds or removes files in the spool, which needs a commit to the database.
    enum class Spooling { None, ChangesFiles };
    /// Takes over `batch`, whose content must be encoded, and returns its ticket. If it returns
    /// nothing, the batch is unchanged and must go to the database. Fails with Io if earlier
    /// batches could not be stored, and this one must therefore fail too.
    Result<std::optional<CommitTicket>> submit(const std::shared_ptr<OpenChannel> &channel,
                                               WriteBatch &batch, Durability durability,
                                               Spooling spooling);
    /// Implements MessageStore::sync().
    Result<void> sync();

    /// Block until the database has all submitted batches, or those of one channel. Fail with Io.
    /// The batches are then kept and tried again.
    Result<void> apply();
    Result<void> apply(const ChannelId &channelId);
    /// Like apply(), from within a task of the writers.
    Result<void> apply(SqlConnection &connection);

    /// Sends all batches to the database while it exists, and afterwards those of the messages that
    /// have begun before. Lets apply() delete the file, which may hold content that is being
    /// removed.
    class Suspension
    {
    public:
        explicit Suspension(Journal &journal);
        ~Suspension();
        Q_DISABLE_COPY_MOVE(Suspension)

    private:
        Journal &m_journal;
    };

private:
    using Clock = std::chrono::steady_clock;
    using Lock = std::unique_lock<std::mutex>;
    struct Entry;
    using Entries = std::vector<std::shared_ptr<Entry>>;
    // Waiting threads, by the position that they wait for.
    using Sleepers = std::multimap<qint64, std::shared_ptr<std::condition_variable>>;
    struct Channel
    {
        int directMessages = 0; // How many of its next messages go to the database.
        qint64 end = 0; // The position after its last record.
        bool wasRejected = false; // Its errors must reach the sender from now on.
        // The rows that the journal has put into a queue in this epoch, and that are still there.
        std::set<std::pair<MessageId, MetaDataId>> queued;
    };

    // These are called with m_mutex locked. Those that get the lock may release it meanwhile.
    void checkInvariants() const;
    bool admits(Channel &channel, const WriteBatch &batch, Spooling spooling);
    bool isOpenFor(const BatchSeries &series) const;
    static bool forgetQueued(Channel &channel, const WriteBatch &batch);
    void rememberQueued(const WriteBatch &batch);
    bool append(const std::shared_ptr<Entry> &entry);
    void commitUpTo(Lock &lock, qint64 position);
    bool syncUpTo(Lock &lock, qint64 position);
    void sleep(Lock &lock, Sleepers &sleepers, qint64 position);
    void writeWaiting() noexcept;
    Result<void> write(const Entries &entries);
    void syncWritten(Lock &lock) noexcept;
    bool invalidateFrom(const Entry &entry);
    void finish(Entry &entry, const Result<void> &result);
    void noteFileFailure();
    void advance(qint64 syncedEnd);
    void wakeSleepers(Lock &lock);
    void eraseApplied();
    void maintain(Lock &lock);

    Result<void> waitFor(const Entry &entry);
    void merge(const Entries &entries);
    void run();

    const QString m_path;
    WriterPool &m_writers;
    const int m_busyAfterMessages;

    std::mutex m_mutex;
    std::condition_variable m_changed; // Wakes m_thread.
    // Guarded by m_mutex:
    std::map<ChannelId, Channel> m_channels;
    Sleepers m_commitSleepers;
    Sleepers m_syncSleepers;
    Entries m_waiting; // Not yet in the file.
    // In the file. The first is durable and not yet synced; some of the others may be done.
    std::deque<std::shared_ptr<Entry>> m_written;
    Entries m_unapplied; // Committed to the file.
    qint64 m_end; // The positions up to which records are appended, committed and applied.
    qint64 m_committedEnd;
    qint64 m_appliedEnd;
    qint64 m_syncedEnd = 0; // The position that the last successful sync covered.
    qint64 m_durableEnd = 0; // Everything before it is on disk, in the file or the database.
    qint64 m_deferredEnd = 0; // The end of the last committed batch whose sync is deferred.
    qint64 m_removedEnd = 0; // Content that has been removed may lie before it.
    qint64 m_erasedEnd = 0; // The file has only zeros before it.
    std::optional<qint64> m_oldestNeeded; // The ring is free before it. Unset without a file.
    qint64 m_epoch = 0;
    int m_suspensions = 0;
    int m_streak = 0; // The number of messages in quick succession, in all channels.
    Clock::time_point m_lastMessage;
    Clock::time_point m_lastApplied;
    Clock::time_point m_closedUntil; // After the file has failed.
    bool m_hasFileFailed = false; // Until the database has a position beyond the failed records.
    bool m_hasApplyFailed = false;
    bool m_isSyncing = false;
    bool m_isStopping = false;
    std::unique_ptr<VfsFile> m_file; // The thread that set m_isSyncing syncs it without the mutex.

    std::vector<JournaledBatch> m_merged; // Used only in tasks of the writers.
    std::thread m_thread;
};

} // namespace millrace
