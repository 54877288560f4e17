// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/group_writer.h"

#include "engine/base/budget.h"
#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/db/sql_connection.h"

#include <algorithm>

namespace millrace {

struct GroupWriter::Work final : CommitTicket::Commit
{
    Result<void> wait() override { return writer->waitFor(*this); }
    bool changesDatabase() const { return write->needs != SqlWrite::Needs::Nothing; }

    // Constant once submitted. A job has either a write or a barrier.
    GroupWriter *writer = nullptr;
    std::unique_ptr<SqlWrite> write;
    std::shared_ptr<WriterBarrier> barrier;
    SqlTask task;
    qint64 number = 0; // Its place in the order of submission.

    Result<void> result; // Owned by the committing thread until isDone is set.

    // Guarded by the writer's mutex:
    std::condition_variable changed;
    int waiters = 0;
    bool isDone = false;
};

namespace {

constexpr std::chrono::seconds flushInterval{1};
// How long a write that nobody waits for stays queued, so that others can share its transaction.
constexpr std::chrono::milliseconds lingerTime{2};
constexpr std::chrono::seconds blockedOwnerLifetime{30};
// These bound the latency and memory of a group.
constexpr size_t maxGroupWrites = 1000;
constexpr qsizetype maxGroupBytes = 32 << 20;

Error describedError(const SqlWrite &write, const Error &error)
{
    return {error.code, u"%1: %2"_s.arg(write.description(), error.message)};
}

} // namespace

Result<std::unique_ptr<GroupWriter>> GroupWriter::start(WriterOptions options)
{
    auto writer = std::unique_ptr<GroupWriter>(new GroupWriter(std::move(options)));
    std::promise<Result<void>> opened;
    std::future<Result<void>> result = opened.get_future();
    writer->m_thread = std::thread(
        [&writer = *writer, opened = std::move(opened)]() mutable { writer.run(opened); });
    RETURN_IF_ERROR(result.get());
    return writer;
}

GroupWriter::GroupWriter(WriterOptions options)
    : m_options(std::move(options)), m_handler(m_options.createHandler())
{
    requestIdleWork();
}

GroupWriter::~GroupWriter()
{
    {
        const Lock lock(m_mutex);
        m_isStopping = true;
    }
    m_changed.notify_all();
    m_thread.join();
    MILLRACE_CHECK(m_queue.empty() && !m_isWriting);
}

CommitTicket GroupWriter::submit(std::unique_ptr<SqlWrite> write)
{
    auto job = std::make_shared<Work>();
    job->write = std::move(write);
    return enqueue(std::move(job));
}

CommitTicket GroupWriter::submit(std::shared_ptr<WriterBarrier> barrier, SqlTask task)
{
    auto job = std::make_shared<Work>();
    job->barrier = std::move(barrier);
    job->task = std::move(task);
    return enqueue(std::move(job));
}

CommitTicket GroupWriter::enqueue(Job job)
{
    job->writer = this;
    bool wakes = false;
    {
        const Lock lock(m_mutex);
        if (m_isStopping)
            return CommitTicket(Error{ErrorCode::Stopped, u"the database is closed"_s});
        m_queue.push_back(job);
        job->number = m_submittedCount++;
        wakes = m_isAsleep || job->barrier || m_queue.size() == maxGroupWrites;
        m_isAsleep = false;
    }
    if (wakes)
        m_changed.notify_one();
    return CommitTicket(std::move(job));
}

Result<void> GroupWriter::waitFor(Work &job)
{
    Lock lock(m_mutex);
    ++job.waiters;
    while (!job.isDone) {
        MILLRACE_CHECK(m_isWriting || !m_queue.empty());
        if (!m_isWriting && !m_isContended && runsOnAnyThread(*m_queue.front())) {
            writeNext(lock, On::AnyThread);
        } else {
            if (!m_isWriting)
                m_changed.notify_one();
            job.changed.wait(lock);
        }
    }
    --job.waiters;
    return job.result;
}

// Qt SQL, which runs the queries on PostgreSQL, ties them to the thread that opened the connection.
bool GroupWriter::runsOnAnyThread(const Work &job) const
{
    return job.write && hasUsableConnection()
        && (job.write->needs != SqlWrite::Needs::Queries || m_connection->isSqlite());
}

// Returns true if the writer's own thread must process the queue now.
bool GroupWriter::isDue() const
{
    if (m_queue.empty())
        return false;
    return m_isStopping || m_queue.front() == m_lingered || m_queue.size() >= maxGroupWrites
        || !runsOnAnyThread(*m_queue.front())
        || std::any_of(m_queue.begin(), m_queue.end(),
                       [](const Job &job) { return job->waiters > 0; });
}

// Runs `work` with exclusive use of the connection, then completes `group` and wakes its waiters.
void GroupWriter::useConnection(Lock &lock, const Group &group, const std::function<void()> &work)
{
    MILLRACE_CHECK(!m_isWriting);
    m_isWriting = true;
    lock.unlock();
    work();
    if (!m_nextFlush
        && (m_isIdleWorkBlocked || m_handler->needsFlush()
            || (m_connection && m_connection->needsLogPurge())))
        m_nextFlush = std::chrono::steady_clock::now() + flushInterval;
    lock.lock();
    m_isWriting = false;

    Group awaited;
    for (const Job &job : group) {
        MILLRACE_CHECK(!job->isDone);
        job->isDone = true;
        if (job->waiters > 0)
            awaited.push_back(job);
    }
    if (!group.empty())
        m_isContended = awaited.size() > 1;
    const bool wakesOwnThread = isDue() || (m_isAsleep && m_nextFlush);
    // Unlock first, so that the woken threads do not block on the mutex.
    lock.unlock();
    if (wakesOwnThread)
        m_changed.notify_one();
    for (const Job &job : awaited)
        job->changed.notify_all();
    lock.lock();
}

void GroupWriter::writeNext(Lock &lock, On thread)
{
    const Budget::Suspension suspension; // The group includes the writes of other messages.
    const Group group = takeGroup(thread);
    for (const Job &job : group) {
        MILLRACE_CHECK(job->number == m_takenCount);
        MILLRACE_CHECK(!job->barrier || (group.size() == 1 && thread == On::OwnThread));
        ++m_takenCount;
    }
    useConnection(lock, group, [this, &group] {
        if (group.front()->barrier)
            passBarrier(*group.front());
        else
            commitGroup(group);
    });
}

// Takes either one barrier or a run of writes.
GroupWriter::Group GroupWriter::takeGroup(On thread)
{
    Group group;
    qsizetype bytes = 0;
    while (!m_queue.empty() && group.size() < maxGroupWrites && bytes < maxGroupBytes) {
        const Work &next = *m_queue.front();
        if (!group.empty() && (next.barrier || (thread == On::AnyThread && !runsOnAnyThread(next))))
            break;
        group.push_back(std::move(m_queue.front()));
        m_queue.pop_front();
        if (next.barrier)
            break;
        bytes += next.write->bytes;
    }
    return group;
}

void GroupWriter::run(std::promise<Result<void>> &opened)
{
    const ThreadName name(m_options.threadName);
    const Result<void> outcome = connect(m_options.initialize);
    {
        Lock lock(m_mutex);
        opened.set_value(outcome);
        if (!outcome)
            return;
        runUntilStopped(lock);
    }
    flushDeferredWork(); // Only one attempt: a full disk must not prevent shutdown.
    m_handler->releaseStatements();
    m_connection.reset();
}

void GroupWriter::runUntilStopped(Lock &lock)
{
    for (;;) {
        if (m_isWriting)
            sleep(lock);
        else if (isDue())
            writeNext(lock, On::OwnThread);
        else if (m_isStopping)
            return;
        else if (m_nextFlush && std::chrono::steady_clock::now() >= *m_nextFlush)
            useConnection(lock, {}, [this] { flushDeferredWork(); });
        else if (m_queue.empty() && m_hasIdleWork)
            useConnection(lock, {}, [this] { doIdleWork(); });
        else
            sleep(lock);
    }
}

// Under load, polling once per linger time is cheaper than being woken for every write.
void GroupWriter::sleep(Lock &lock)
{
    if (m_isWriting || !m_queue.empty()) {
        const Job first = m_queue.empty() ? Job() : m_queue.front();
        if (m_changed.wait_for(lock, lingerTime) == std::cv_status::timeout)
            m_lingered = first;
        return;
    }
    m_lingered.reset();
    if (const auto deadline = m_nextFlush) {
        m_changed.wait_until(lock, *deadline);
    } else {
        m_isAsleep = true;
        m_changed.wait(lock);
        m_isAsleep = false;
    }
}

// A session on a server keeps the settings that it began with, which may be why its writes fail.
bool GroupWriter::hasUsableConnection() const
{
    constexpr int maxFailedGroups = 3;
    return m_connection && !m_connection->isLost()
        && (m_connection->isSqlite() || m_failedGroups < maxFailedGroups);
}

Result<void> GroupWriter::connect(const SqlTask &setUp)
{
    if (hasUsableConnection())
        return {};
    m_failedGroups = 0;
    m_handler->releaseStatements();
    m_connection.reset();
    auto connection = SqlConnection::open(m_options.database, m_options.access);
    if (!connection)
        return connection.error();
    if (setUp)
        RETURN_IF_ERROR(setUp(**connection));
    RETURN_IF_ERROR((*connection)->setLockTimeout(LockTimeout::shared));
    m_connection = std::move(connection).value();
    return {};
}

Result<void> GroupWriter::prepareConnection(Durability durability)
{
    const Result<void> connected = connect(m_options.attach);
    return connected ? m_connection->setDurability(durability) : connected;
}

void GroupWriter::passBarrier(Work &job)
{
    if (job.task) {
        job.barrier->arrived.wait();
        // Tasks are not retried, so detect a lost connection beforehand.
        if (m_connection && !m_connection->execute("SELECT 1")) {
            Log::warning("store", u"The database did not respond; reconnecting"_s,
                         {{"database", m_connection->name()}});
        }
        job.result = prepareConnection(Durability::Durable);
        if (job.result)
            job.result = job.task(*m_connection);
        if (!job.result && job.result.error().code == ErrorCode::Io)
            ++m_failedGroups;
        job.barrier->released.count_down();
    } else {
        job.barrier->arrived.count_down();
        job.barrier->released.wait();
    }
    m_handler->afterTask();
}

void GroupWriter::commitGroup(const Group &group)
{
    if (!m_blockedOwners.empty() && std::chrono::steady_clock::now() >= m_blockedUntil)
        m_blockedOwners.clear();
    if (std::ranges::any_of(group, [this](const Job &job) { return isBlocked(job); })
        || commitTogether(group, LockTimeout::shared) == Outcome::Blocked)
        commitByOwner(group);
    else
        complete(group);
}

// Keeps the order, so an owner may get several transactions.
void GroupWriter::commitByOwner(const Group &group)
{
    for (auto first = group.begin(); first != group.end();) {
        const QString owner = (*first)->write->description();
        const auto end = std::find_if(first + 1, group.end(), [&owner](const Job &job) {
            return job->write->description() != owner;
        });
        const Group part(first, end);
        first = end;
        const auto timeout = isBlocked(part.front()) ? LockTimeout::brief : LockTimeout::shared;
        if (commitTogether(part, timeout) == Outcome::Blocked) {
            m_blockedOwners.insert(owner);
            m_blockedUntil = std::chrono::steady_clock::now() + blockedOwnerLifetime;
            for (const Job &job : part) {
                if (job->changesDatabase()) {
                    failSeries(*job->write);
                    job->result = describedError(*job->write, LockTimeout::error());
                }
            }
        } else if (std::ranges::any_of(part, [](const Job &job) {
                       return job->changesDatabase() && job->result;
                   })) {
            m_blockedOwners.erase(owner);
        }
        complete(part);
    }
}

// Returns Finished, or Blocked, after which the results of the jobs mean nothing.
GroupWriter::Outcome GroupWriter::commitTogether(const Group &group,
                                                 std::chrono::milliseconds lockTimeout)
{
    if (std::ranges::none_of(group, [](const Job &job) { return job->changesDatabase(); }))
        return Outcome::Finished;
    Isolation isolation = Isolation::None;
    for (int retries = SqlConnection::dialectOf(m_options.database).conflictRetries;;) {
        const Outcome outcome = tryGroup(
            group, isolation, retries > 0 ? Retry::Allowed : Retry::Exhausted, lockTimeout);
        if (outcome == Outcome::RetryWithSavepoints)
            isolation = Isolation::Savepoints;
        else if (outcome == Outcome::Retry)
            --retries;
        else
            return outcome;
    }
}

bool GroupWriter::isBlocked(const Job &job) const
{
    return !m_blockedOwners.empty() && m_blockedOwners.contains(job->write->description());
}

void GroupWriter::complete(const Group &group)
{
    for (const Job &job : group) {
        if (job->result)
            m_handler->completed(*job->write);
    }
}

// Makes one attempt at the transaction, and sets the result of each job.
GroupWriter::Outcome GroupWriter::tryGroup(const Group &group, Isolation isolation, Retry retry,
                                           std::chrono::milliseconds lockTimeout)
{
    Result<void> state = connect(m_options.attach);
    if (!state) {
        failGroup(group, state.error());
        return Outcome::Finished;
    }
    const bool isDurable = std::any_of(group.begin(), group.end(), [](const Job &job) {
        return job->changesDatabase() && job->write->durability == Durability::Durable;
    });
    state = m_connection->setDurability(isDurable ? Durability::Durable : Durability::Relaxed);
    const LockTimeout limited(*m_connection, lockTimeout);
    SqlTransaction transaction(*m_connection);
    if (state)
        state = transaction.begin();

    const bool hasBegun = state.ok();
    m_handler->begin(isolation);
    std::vector<SqlWrite *> applied;
    applied.reserve(group.size());
    for (const Job &job : group) {
        job->result = {};
        if (!state || !job->changesDatabase())
            continue;
        job->result = apply(*job->write, isolation);
        if (job->result) {
            applied.push_back(job->write.get());
        } else if (isolation == Isolation::None || !m_connection->inTransaction()
                   || isTransient(job->result.error())) {
            state = job->result; // Abandons the transaction.
        } else {
            failSeries(*job->write);
        }
    }
    if (state)
        state = m_handler->beforeCommit(*m_connection, applied);
    if (state)
        state = m_connection->flush();
    const bool isApplied = state.ok();
    if (state)
        state = transaction.commit();
    if (state) {
        m_failedGroups = 0;
        m_handler->afterCommit();
        return Outcome::Finished;
    }
    // A COMMIT whose response was lost may have succeeded, so it must not be repeated.
    const bool isOutcomeUnknown = isApplied && m_connection->isLost();
    if (LockTimeout::isCauseOf(state.error()))
        return Outcome::Blocked;
    if (retry == Retry::Allowed && isTransient(state.error()) && !isOutcomeUnknown)
        return Outcome::Retry;
    if (isolation == Isolation::None && hasBegun && !isApplied && group.size() > 1)
        return Outcome::RetryWithSavepoints;
    if (state.error().code == ErrorCode::Io)
        ++m_failedGroups;
    failGroup(group,
              {isOutcomeUnknown ? ErrorCode::Timeout : state.error().code, state.error().message});
    return Outcome::Finished;
}

Result<void> GroupWriter::apply(SqlWrite &write, Isolation isolation)
{
    if (write.series && write.series->m_hasFailed)
        return Error{ErrorCode::Io, u"an earlier commit that this one depends on failed"_s};
    if (isolation == Isolation::None)
        return m_handler->apply(*m_connection, write);

    RETURN_IF_ERROR(m_connection->execute("SAVEPOINT batch"));
    Result<void> applied = m_handler->apply(*m_connection, write);
    if (const Result<void> flushed = m_connection->flush(); applied)
        applied = flushed;
    if (applied)
        return m_connection->execute("RELEASE batch");
    if (m_connection->inTransaction() && !m_connection->isLost()) {
        if (const auto undone = m_connection->execute("ROLLBACK TO batch; RELEASE batch");
            !undone) {
            Log::error("store", u"A savepoint could not be rolled back"_s,
                       {{"reason", undone.error().message}});
        }
    }
    return describedError(write, applied.error());
}

// A write that has already failed keeps its own error.
void GroupWriter::failGroup(const Group &group, const Error &error)
{
    Error reported = error;
    if (error.code != ErrorCode::NotFound && m_connection)
        reported.message = u"%1: %2"_s.arg(m_connection->name(), error.message);
    if (error.code == ErrorCode::Busy || (group.size() > 1 && error.code != ErrorCode::Timeout))
        reported.code = ErrorCode::Io;
    for (const Job &job : group) {
        if (!job->changesDatabase())
            continue;
        failSeries(*job->write);
        if (job->result || group.size() == 1)
            job->result = describedError(*job->write, reported);
    }
}

void GroupWriter::failSeries(const SqlWrite &write)
{
    if (write.series)
        write.series->m_hasFailed = true;
}

bool GroupWriter::isTransient(const Error &error) const
{
    return m_connection->dialect().conflictRetries > 0
        && (error.code == ErrorCode::Busy || m_connection->isLost());
}

void GroupWriter::flushDeferredWork()
{
    m_nextFlush.reset();
    m_hasIdleWork |= std::exchange(m_isIdleWorkBlocked, false);
    if (m_connection)
        m_connection->purgeLog();
    if (!m_handler->needsFlush())
        return;
    Result<void> state = prepareConnection(Durability::Relaxed);
    if (state)
        state = m_handler->flush(*m_connection);
    if (!state) {
        Log::error("store", u"Buffered changes could not be written"_s,
                   {{"reason", state.error().message}});
    }
}

void GroupWriter::doIdleWork()
{
    const Result<void> ready = prepareConnection(Durability::Relaxed);
    std::optional<LockTimeout> limited;
    if (ready)
        limited.emplace(*m_connection, LockTimeout::brief);
    const Result<bool> hasMore = ready ? m_options.idleWork(*m_connection) : ready.error();
    m_isIdleWorkBlocked = !hasMore && hasMore.error().code == ErrorCode::Busy;
    m_hasIdleWork = hasMore && *hasMore;
    if (hasMore && !*hasMore)
        m_connection->purgeLog();
    if (!hasMore && !m_isIdleWorkBlocked) {
        Log::error("store", u"Database maintenance failed and will be retried at the next start"_s,
                   {{"reason", hasMore.error().message}});
    }
}

} // namespace millrace
