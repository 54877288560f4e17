// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <memory>
#include <stop_token>
#include <vector>

namespace millrace {

struct CompiledChannel;

/// Tracks the commits of one message that have not been awaited yet. Processing overlaps with
/// commits, but waitForAll() must succeed before any effect outside the process, such as a send or
/// a reply. Within the process, waitUntilWritten() is enough, which saves the syncs in between.
///
/// Each batch is kept until it is committed. If the disk is full or the database is down, the
/// commit is repeated, and the work that it records is not. See docs/reference/durability.md.
///
/// Not thread-safe. Each chain has its own copy, and the commits of all copies keep their order.
class PendingCommits
{
public:
    /// `compiled` must outlive this object. `halted` ends the retries.
    PendingCommits(const CompiledChannel &compiled, std::stop_token halted);

    /// Whether waitUntilWritten() may return before a Durable batch is on disk.
    enum class Sync { Deferred, WithCommit };
    /// Submits `batch` without waiting. With Refuse, a batch that certainly was not stored is not
    /// retried.
    void submit(WriteBatch batch, Durability durability,
                DuringOutage duringOutage = DuringOutage::Wait, Sync sync = Sync::Deferred);
    /// Blocks until all tracked batches are committed, so that only a power failure could lose
    /// them. Returns the store's error if the channel is halted first, a batch is refused, or a
    /// retry cannot help (NotFound, Invalid, Corrupt). Later calls then fail too.
    Result<void> waitUntilWritten();
    /// Blocks until what has been written is on disk. Fails only if the channel is halted first.
    Result<void> sync();
    /// Calls waitUntilWritten() and sync().
    Result<void> waitForAll();
    /// Makes the next sync() include what other messages and threads have written so far, because
    /// this message follows from that.
    void followOthers() { m_needsSync = true; }
    /// Waits for all tracked batches, then commits `batch` in the same way. Its failure does not
    /// affect the message's other commits.
    Result<void> commitSeparately(WriteBatch batch, Durability durability);
    /// Also tracks the commits of `other`, which must belong to the same message.
    void add(const PendingCommits &other);

private:
    struct Commit;
    class Sequence;

    explicit PendingCommits(std::shared_ptr<Sequence> sequence) : m_sequence(std::move(sequence)) {}

    std::shared_ptr<Sequence> m_sequence;
    std::vector<std::shared_ptr<Commit>> m_commits;
    bool m_needsSync = false;
};

} // namespace millrace
