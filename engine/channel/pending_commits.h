// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/message_store.h"

#include <memory>
#include <stop_token>
#include <vector>

namespace millrace {

struct CompiledChannel;

/// The batches of one message that have been submitted to the store, but not yet waited for. This
/// lets the work on a message continue while its earlier results are being committed.
///
/// **Example.** A channel transforms a message and sends it over TCP.
///
/// 1. It submits the raw message, runs the transformer without waiting, and submits the result.
/// 2. Before it sends, it calls waitForAll(), so that the peer never has a message that a power
///    failure could make the engine forget.
/// 3. It submits the status SENT, and calls waitForAll() again before it replies to the sender. If
///    the disk is full, that call blocks and submits the batch again until it is stored. The commit
///    is repeated, but the send is not.
///
/// Call waitForAll() before any effect outside the process. For an effect inside it, such as
/// routing to another channel, waitUntilWritten() is enough and saves a sync. See
/// docs/reference/durability.md.
///
/// Not thread-safe. Each destination chain has its own copy. The copies share one sequence, so all
/// batches of the message are committed in the order of their submission, also when repeated.
class PendingCommits
{
public:
    /// `compiled` must outlive this object. `halted` ends the retries.
    PendingCommits(const CompiledChannel &compiled, std::stop_token halted);

    /// Whether waitUntilWritten() may return before a Durable batch is on disk.
    enum class Sync { Deferred, WithCommit };
    /// Submits `batch` without waiting. With Refuse, a batch that certainly was not stored is not
    /// retried, unless it has only met a lock.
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
    /// Keeps the batches out of the store's journal, which a large number of them would only fill.
    /// Call it before submit().
    void bypassJournal();
    /// Waits for all tracked batches, then commits `batch` in the same way. Its failure does not
    /// affect the message's other commits.
    Result<void> commitSeparately(WriteBatch batch, Durability durability);
    /// Also tracks the commits of `other`, which must be a copy of this object.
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
