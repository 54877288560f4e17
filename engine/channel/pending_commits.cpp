// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/pending_commits.h"

#include "engine/base/check.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/faults/store_outage.h"

#include <mutex>

namespace millrace {

struct PendingCommits::Commit
{
    bool isWorthRepeating(const Error &error) const
    {
        // After a Timeout the batch may be stored. Giving up would leave its message unfinished.
        // Busy means that a table is locked, which is no reason to refuse a message.
        return error.code == ErrorCode::Timeout || error.code == ErrorCode::Busy
            || (isOutage(error) && duringOutage == DuringOutage::Wait);
    }

    WriteBatch batch;
    Durability durability;
    DuringOutage duringOutage;
    bool isSyncDeferred = batch.isSyncDeferred(); // Can be read without the lock.
    CommitTicket ticket = {};
};

// The outstanding commits of all chains of a message, in submission order. Thread-safe.
class PendingCommits::Sequence
{
public:
    Sequence(const CompiledChannel &compiled, std::stop_token halted)
        : m_compiled(compiled), m_store(*compiled.store), m_halted(std::move(halted))
    {}

    std::shared_ptr<Sequence> emptyCopy() const
    {
        return std::make_shared<Sequence>(m_compiled, m_halted);
    }

    void bypassJournal()
    {
        const std::lock_guard lock(m_mutex);
        MILLRACE_CHECK(m_commits.empty());
        m_series->route = BatchSeries::Route::Database;
    }

    // Returns null if there is nothing to wait for.
    std::shared_ptr<Commit> append(Commit added)
    {
        const std::lock_guard lock(m_mutex);
        if (!added.batch.settings().enabled) { // In Disabled mode only the counters change.
            submit(std::move(added.batch), added.durability);
            return nullptr;
        }
        added.ticket = submit(added.batch, added.durability);
        auto commit = std::make_shared<Commit>(std::move(added));
        m_commits.push_back(commit);
        return commit;
    }

    Result<void> wait(const Commit &commit)
    {
        std::unique_lock lock(m_mutex);
        const CommitTicket ticket = commit.ticket;
        lock.unlock();
        const Timings::Scope waiting(*m_compiled.timings, ChannelTiming::Stage::Storage);
        return m_store.wait(ticket) ? Result<void>() : repair();
    }

    Result<void> sync()
    {
        const Timings::Scope waiting(*m_compiled.timings, ChannelTiming::Stage::Storage);
        return m_compiled.storeOutage->outlast(m_halted, [this] { return m_store.sync(); });
    }

private:
    struct Failure
    {
        std::shared_ptr<Commit> commit;
        Error error;
    };

    CommitTicket submit(WriteBatch batch, Durability durability)
    {
        batch.setSeries(m_series);
        return m_store.submit(std::move(batch), durability);
    }

    // Waits for all commits. The first failure is the cause of the others.
    std::vector<Failure> failures()
    {
        std::vector<Failure> found;
        for (const std::weak_ptr<Commit> &entry : m_commits) {
            const std::shared_ptr<Commit> commit = entry.lock();
            if (!commit)
                continue;
            if (const Result<void> done = m_store.wait(commit->ticket); !done)
                found.push_back({commit, done.error()});
        }
        return found;
    }

    // The lock keeps other chains from submitting ahead of the repeated batches.
    Result<void> repair()
    {
        StoreOutage::Waiter waiter(*m_compiled.storeOutage);
        std::unique_lock lock(m_mutex);
        for (auto failed = failures(); !failed.empty(); failed = failures()) {
            const Failure &cause = failed.front();
            if (!cause.commit->isWorthRepeating(cause.error))
                return cause.error;
            lock.unlock();
            if (!waiter.pause(cause.error, m_halted))
                return cause.error;
            lock.lock();
            m_series = std::make_shared<BatchSeries>(); // The old one fails every batch.
            for (const Failure &failure : failures()) {
                Commit &commit = *failure.commit;
                if (failure.error.code == ErrorCode::Timeout)
                    commit.batch.setPossiblyStored();
                commit.duringOutage = DuringOutage::Wait;
                commit.ticket = submit(commit.batch, commit.durability);
            }
        }

        waiter.setSucceeded();
        return {};
    }

    const CompiledChannel &m_compiled;
    MessageStore &m_store;
    const std::stop_token m_halted;

    std::mutex m_mutex; // Guards the members below and the commits.
    std::shared_ptr<BatchSeries> m_series = std::make_shared<BatchSeries>();
    std::vector<std::weak_ptr<Commit>> m_commits; // A commit expires once it has been awaited.
};

PendingCommits::PendingCommits(const CompiledChannel &compiled, std::stop_token halted)
    : m_sequence(std::make_shared<Sequence>(compiled, std::move(halted)))
{}

void PendingCommits::submit(WriteBatch batch, Durability durability, DuringOutage duringOutage,
                            Sync sync)
{
    // Only the modes that sync all commits ever call sync().
    if (sync == Sync::Deferred && durability == Durability::Durable && batch.settings().durable)
        batch.deferSync();
    if (auto commit = m_sequence->append({std::move(batch), durability, duringOutage}))
        m_commits.push_back(std::move(commit));
}

Result<void> PendingCommits::waitUntilWritten()
{
    for (const std::shared_ptr<Commit> &commit : m_commits) {
        RETURN_IF_ERROR(m_sequence->wait(*commit));
        m_needsSync |= commit->isSyncDeferred;
    }
    m_commits.clear();
    return {};
}

Result<void> PendingCommits::sync()
{
    if (m_needsSync)
        RETURN_IF_ERROR(m_sequence->sync());
    m_needsSync = false;
    return {};
}

Result<void> PendingCommits::waitForAll()
{
    RETURN_IF_ERROR(waitUntilWritten());
    return sync();
}

void PendingCommits::bypassJournal()
{
    m_sequence->bypassJournal();
}

Result<void> PendingCommits::commitSeparately(WriteBatch batch, Durability durability)
{
    RETURN_IF_ERROR(waitForAll());
    // Only this keeps the order, because the separate sequence knows nothing of earlier batches.
    MILLRACE_CHECK(m_commits.empty() && !m_needsSync);
    PendingCommits separate(m_sequence->emptyCopy());
    separate.submit(std::move(batch), durability);
    return separate.waitForAll();
}

void PendingCommits::add(const PendingCommits &other)
{
    // A commit can be repeated only by the sequence that has submitted it.
    MILLRACE_CHECK(other.m_sequence == m_sequence);
    m_commits.insert(m_commits.end(), other.m_commits.begin(), other.m_commits.end());
    m_needsSync |= other.m_needsSync;
}

} // namespace millrace
