// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/sql_write.h"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <latch>
#include <mutex>
#include <set>
#include <thread>
#include <vector>

namespace millrace {

/// Work that has a connection to itself and manages its own transactions.
using SqlTask = std::function<Result<void>(SqlConnection &)>;

/// The configuration of a WriterPool and its writers.
struct WriterOptions
{
    QString database; ///< As for SqlConnection::open().
    DatabaseAccess access = DatabaseAccess::ReadWrite;
    QString threadName;
    /// Creates the handler of each writer. Required.
    std::function<std::unique_ptr<WriteHandler>()> createHandler;
    /// If set, runs once on the first connection, for example to create tables.
    SqlTask initialize;
    /// If set, runs on every other connection, including those that replace a lost one.
    SqlTask attach;
    /// If set, does a short piece of background work with relaxed durability, and returns whether
    /// more remains. Runs while the first writer is idle, at startup and after requestIdleWork().
    /// After Busy, it is tried again each second. Any other error is logged and suspends the work
    /// until the next request.
    std::function<Result<bool>(SqlConnection &)> idleWork;
};

/// Holds all writers of a pool while one of them runs a task.
struct WriterBarrier
{
    explicit WriterBarrier(std::ptrdiff_t otherWriters) : arrived(otherWriters) {}

    std::latch arrived;
    std::latch released{1};
};

/// The group commit loop of one connection. Use it through WriterPool, which documents the
/// guarantees and errors. Thread-safe.
///
/// All queued writes share one transaction, which is durable if any of them is. A thread that waits
/// alone commits the group itself, because two thread switches cost more than a small commit.
/// Otherwise the writer's own thread does.
///
/// A group is always taken from the front of the queue, and only the thread that has set
/// `m_isWriting` uses the connection. Jobs therefore complete once each, in the order of
/// submission. A barrier forms a group by itself.
///
/// Savepoints are slow and failures are rare, so a group is first tried without them. If a write
/// fails, the group is rolled back and repeated with a savepoint around each write.
///
/// If a group waits too long for a lock, it is divided among its *owners*, which
/// SqlWrite::description() names. An owner that still cannot get its locks fails and is *blocked*:
/// until one of its writes succeeds, they get transactions of their own and hardly wait.
class GroupWriter
{
public:
    /// Starts the thread and connects. Returns the error of connecting or of `options.initialize`.
    static Result<std::unique_ptr<GroupWriter>> start(WriterOptions options);
    /// Completes all submitted work, flushes the handler and closes the connection.
    ~GroupWriter();

    CommitTicket submit(std::unique_ptr<SqlWrite> write);
    /// Queues a barrier. With a `task`, waits there for the other writers, runs it and releases
    /// them. Without one, waits to be released.
    CommitTicket submit(std::shared_ptr<WriterBarrier> barrier, SqlTask task);

    /// Schedules WriterOptions::idleWork. Call it only from a task that runs on this writer.
    void requestIdleWork() { m_hasIdleWork = bool(m_options.idleWork); }

private:
    struct Work;
    using Job = std::shared_ptr<Work>;
    using Group = std::vector<Job>;
    using Lock = std::unique_lock<std::mutex>;
    using Isolation = WriteHandler::Isolation;
    enum class Retry { Allowed, Exhausted };
    enum class Outcome { Finished, RetryWithSavepoints, Retry, Blocked };
    enum class On { AnyThread, OwnThread };

    explicit GroupWriter(WriterOptions options);
    CommitTicket enqueue(Job job);
    Result<void> waitFor(Work &job);
    void run(std::promise<Result<void>> &opened);

    // These are called with m_mutex locked, and unlock it while they work or wait.
    void runUntilStopped(Lock &lock);
    void useConnection(Lock &lock, const Group &group, const std::function<void()> &work);
    void writeNext(Lock &lock, On thread);
    void sleep(Lock &lock);

    // These require that m_mutex is locked and m_isWriting is false.
    bool runsOnAnyThread(const Work &job) const;
    bool isDue() const;
    Group takeGroup(On thread);

    // These run on the thread that is using the connection, without the lock.
    bool hasUsableConnection() const;
    Result<void> connect(const SqlTask &setUp);
    Result<void> prepareConnection(Durability durability);
    void passBarrier(Work &job);
    void commitGroup(const Group &group);
    void commitByOwner(const Group &group);
    Outcome commitTogether(const Group &group, std::chrono::milliseconds lockTimeout);
    Outcome tryGroup(const Group &group, Isolation isolation, Retry retry,
                     std::chrono::milliseconds lockTimeout);
    bool isBlocked(const Job &job) const;
    void complete(const Group &group);
    Result<void> apply(SqlWrite &write, Isolation isolation);
    void failGroup(const Group &group, const Error &error);
    static void failSeries(const SqlWrite &write);
    bool isTransient(const Error &error) const;
    void flushDeferredWork();
    void doIdleWork();

    const WriterOptions m_options;
    std::thread m_thread;

    std::mutex m_mutex;
    std::condition_variable m_changed; // Wakes m_thread.
    // Guarded by m_mutex:
    std::deque<Job> m_queue;
    qint64 m_submittedCount = 0;
    qint64 m_takenCount = 0;
    Job m_lingered; // The job that was at the front of the queue one linger time ago.
    bool m_isWriting = false;
    bool m_isContended = false; // Several threads waited for the last group.
    bool m_isAsleep = false; // m_thread is waiting without a timeout.
    bool m_isStopping = false;

    // Owned by the thread that set m_isWriting, and otherwise guarded by m_mutex:
    std::unique_ptr<SqlConnection> m_connection; // Null if reconnecting failed.
    int m_failedGroups = 0; // In a row on m_connection, for other reasons than their data.
    const std::unique_ptr<WriteHandler> m_handler;
    std::optional<std::chrono::steady_clock::time_point> m_nextFlush;
    bool m_hasIdleWork = false;
    bool m_isIdleWorkBlocked = false; // Until the next flush.
    std::set<QString> m_blockedOwners;
    std::chrono::steady_clock::time_point m_blockedUntil; // Then they are forgotten.
};

} // namespace millrace
