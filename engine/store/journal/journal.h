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

/// A write-ahead log in front of the database, which a busy store uses. Committing a batch
/// here costs one short write instead of a dozen database pages. The batches are *applied*, that is
/// moved to the database, in bulk a moment later. See docs/reference/storage.md.
///
/// **Example.** A TCP Listener in Production mode receives a message.
///
/// 1. submit() appends a record of the message to a list in memory.
/// 2. The channel waits for the ticket, which writes the record to the file. The batch is now
///    committed and survives a crash of the process. The channel has deferred its sync.
/// 3. Before the channel sends or acknowledges the message, it calls sync(). From then on, the
///    message also survives a power failure.
/// 4. About 100 ms later, the journal's thread applies the batches of this message and of all
///    others in one transaction, which also stores how far the journal has been applied. After a
///    crash, recoverJournal() replays exactly the records after that position.
///
/// **When the file is synced.** In sync(); when a thread waits for a Durable batch whose sync is
/// not deferred; before a Durable batch goes to the database instead, if a deferred sync is
/// outstanding; and otherwise within about 10 ms of such a batch, on the journal's thread. One
/// waiting thread syncs for all the others. Deferring is safe because recovery stops at the first
/// missing record, so a later record cannot survive without an earlier one.
///
/// **Which batches it takes.** The sender is told that a batch is stored before the database has
/// seen it, so the journal takes only batches that an intact database will accept. These record
/// the progress of a message whose rows are known to exist: the message is new or was queued
/// through the journal, and nothing has been deleted since; see m_epoch. Any other batch goes to
/// the database, after the journal's earlier batches of that channel.
///
/// **Positions.** The file is a ring buffer of `journalBytes`. A position counts all bytes ever
/// appended, so it only grows, and `position % journalBytes` is an offset in the file.
///
/// **On PostgreSQL** there is no file, because a standby could not read it. The batches stay in
/// memory, and a sync applies them, through a JournalConnection. A message that is routed through
/// three channels thus needs no commit until something leaves the engine. The end of the process
/// then loses what a power failure would, so only the storage modes that sync before each effect
/// use the journal. A failed commit is handled like a failure of the file. If another session
/// has locked a table, the batches are *postponed*: they are stored as records, and then applied
/// channel by channel. A channel commits and reads nothing else until that has succeeded for it.
///
/// Thread-safe. The destructor applies all batches; no call may overlap it.
class Journal
{
public:
    /// Continues at `position`, which recoverJournal() has returned. `writers` must outlive this
    /// object. The store is busy after `busyAfterMessages` messages in quick succession.
    /// `server` is null for SQLite.
    Journal(const QString &database, qint64 position, WriterPool &writers, int busyAfterMessages,
            std::unique_ptr<JournalConnection> server);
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
    /// The batches are then kept and tried again. Postponed batches fail only the call for their
    /// channel, usually with Busy.
    Result<void> apply();
    Result<void> apply(const ChannelId &channelId);
    /// Like apply(), from within a task of the writers.
    Result<void> apply(SqlConnection &connection);
    /// Fails if the channel has postponed batches, which no change to its rows may overtake.
    Result<void> checkNotPostponed(const ChannelId &channelId);

    /// Bypasses the journal while the store deletes messages or changes a channel's tables. While
    /// it exists, all batches go to the database. Messages that began earlier stay there afterward.
    /// It also lets apply() delete the file, which may hold the content that is being removed.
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
        qint64 routedEnd = 0; // The position after the last message that it has routed elsewhere.
        bool wasRejected = false; // Its errors must reach the sender from now on.
        std::shared_ptr<const ChannelTables> postponed; // Set while it may have such batches.
        Error postponedBy; // Why they could not be applied.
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
    Result<void> commitToServer(Lock &lock);
    Result<void> forgetStored(Lock &lock, SqlConnection &connection);
    Result<void> applyCommitted(Lock &lock, SqlConnection &connection);
    void resumePostponed(Lock &lock, SqlConnection &connection);
    bool hasPostponed() const;
    void setApplied(qint64 position);
    void closeIfUnwanted();
    bool invalidateFrom(const Entry &entry);
    void finish(Entry &entry, const Result<void> &result);
    void noteFileFailure();
    void advance(qint64 syncedEnd);
    void wakeSleepers(Lock &lock);
    void eraseApplied();
    void maintain(Lock &lock);

    Result<void> waitFor(const Entry &entry);
    void run();

    const QString m_database;
    WriterPool &m_writers;
    const int m_busyAfterMessages;
    // Null for SQLite. The thread that set m_isSyncing uses it without the mutex.
    const std::unique_ptr<JournalConnection> m_server;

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
    // Positions. checkInvariants() states their order.
    qint64 m_end; // The end of the last appended record.
    qint64 m_committedEnd; // All batches before it have been committed or have failed.
    qint64 m_appliedEnd; // The database has all batches before it.
    qint64 m_syncedEnd; // The position that the last successful sync covered.
    qint64 m_durableEnd; // Everything before it is on disk, in the file or the database.
    qint64 m_deferredEnd; // The end of the last committed batch whose sync is deferred.
    qint64 m_removedEnd; // Records before it may hold content that a later batch has removed.
    qint64 m_erasedEnd; // The records before it have been overwritten, with zeros if necessary.
    std::optional<qint64> m_oldestNeeded; // The ring is free before it. Unset without a file.
    // Counts the suspensions so far. Each may have deleted messages or changed a channel's tables,
    // so a series of batches may use the journal only in the epoch in which it began. For example,
    // if the user removes message 7 while it is being sent, its result goes to the database, which
    // can report that the message is gone.
    qint64 m_epoch = 0;
    int m_suspensions = 0; // How many exist now.
    int m_streak = 0; // The number of messages in quick succession, in all channels.
    Clock::time_point m_lastMessage;
    Clock::time_point m_lastApplied;
    Clock::time_point m_closedUntil; // After the file has failed.
    bool m_hasFileFailed = false; // Until the database has a position beyond the failed records.
    ErrorCode m_fileFailure = ErrorCode::Io; // How it has failed.
    bool m_hasApplyFailed = false;
    bool m_isSyncing = false;
    bool m_isStopping = false;
    std::unique_ptr<VfsFile> m_file; // The thread that set m_isSyncing syncs it without the mutex.

    // Used only in tasks of the writers:
    std::vector<JournaledBatch> m_merged; // What the database has failed to take.
    qint64 m_mergedEnd = 0;
    std::thread m_thread;
};

} // namespace millrace
