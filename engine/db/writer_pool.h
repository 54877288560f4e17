// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/db/group_writer.h"

namespace millrace {

/// Writes to a database with group commit, so that concurrent callers share one disk sync. It uses
/// one connection for SQLite and several for PostgreSQL, and replaces lost connections.
///
/// Each write is atomic, and a faulty write does not fail the others in its transaction. The writes
/// of a WriteSeries are committed in submission order, and so are the other writes of one thread.
/// A transaction that deadlocks or loses its connection before COMMIT is retried. A write whose
/// tables another session has locked delays the others once, for about a second.
///
/// Thread-safe. The destructor completes all submitted writes; no call may overlap it.
class WriterPool
{
public:
    /// Opens the connections. Returns the error of SqlConnection::open() or of a setup task.
    static Result<std::unique_ptr<WriterPool>> start(WriterOptions options);

    /// Queues a write without blocking. It is committed even if nobody waits for it.
    CommitTicket submit(std::unique_ptr<SqlWrite> write);
    /// Blocks until the write is committed with its durability. Fails with the handler's error, or
    /// with Io or Corrupt if the transaction failed, or with Busy if PostgreSQL has not granted it
    /// a lock in time. A failed write has changed nothing, unless the connection was lost during
    /// COMMIT: then its outcome is unknown and the error is Timeout.
    Result<void> wait(const CommitTicket &ticket) { return ticket.wait(); }

    /// Runs `task` after all earlier writes, with all writers paused, and returns its result.
    Result<void> read(SqlTask task);
    /// Like read(), for a task that makes changes. Its commits are durable.
    Result<void> write(SqlTask task);
    /// Fails with Io if the database is read-only, as write() and submitted writes then do.
    Result<void> checkWritable() const { return m_writable; }

    /// Schedules WriterOptions::idleWork. Call it only from a task.
    void requestIdleWork() { m_writers.front()->requestIdleWork(); }

private:
    WriterPool() = default;
    GroupWriter &writerFor(WriteSeries *series);

    Result<void> m_writable;
    std::vector<std::unique_ptr<GroupWriter>> m_writers; // The first one runs the tasks.
    std::mutex m_barrierMutex; // Makes barriers reach all writers in the same order.
};

} // namespace millrace
