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
/// a reply.
///
/// Each batch is kept until it is committed. If the disk is full or the database is down, the
/// commit is repeated, and the work that it records is not. See docs/reference/durability.md.
///
/// Not thread-safe; each chain has its own instance.
class PendingCommits
{
public:
    /// `compiled` must outlive this object. `halted` ends the retries.
    PendingCommits(const CompiledChannel &compiled, std::stop_token halted);
    /// Returns an empty instance for the same message. The commits of both keep their order.
    PendingCommits forChain() const;

    /// Submits `batch` without waiting. With Refuse, a batch that certainly was not stored is not
    /// retried.
    void submit(WriteBatch batch, Durability durability,
                DuringOutage duringOutage = DuringOutage::Wait);
    /// Blocks until all tracked batches are committed. Returns the store's error if the channel is
    /// halted first, a batch is refused, or a retry cannot help (NotFound, Invalid, Corrupt). Later
    /// calls then fail too.
    Result<void> waitForAll();
    /// Waits for all tracked batches, then commits `batch` in the same way. Its failure does not
    /// affect the message's other commits.
    Result<void> commitSeparately(WriteBatch batch, Durability durability);
    /// Also tracks the commits of `other`, which must belong to the same message.
    void add(const PendingCommits &other);

private:
    struct Commit;
    class Journal;

    explicit PendingCommits(std::shared_ptr<Journal> journal) : m_journal(std::move(journal)) {}

    std::shared_ptr<Journal> m_journal;
    std::vector<std::shared_ptr<Commit>> m_commits;
};

} // namespace millrace
