// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/db/database_access.h"

#include <atomic>
#include <memory>
#include <optional>
#include <span>

namespace millrace {

class SqlConnection;

/// Links writes that depend on each other. They are committed in submission order, whichever
/// threads submit them, and once one has failed all later ones fail with Io.
class WriteSeries
{
    friend class GroupWriter;
    friend class WriterPool;

    std::atomic<int> m_writer{-1}; // The index of the writer that got the first write.
    bool m_hasFailed = false; // Accessed only by the thread that commits for that writer.
};

/// An atomic unit of work for a WriterPool. A subclass holds the data, and the matching
/// WriteHandler turns it into SQL.
struct SqlWrite
{
    virtual ~SqlWrite() = default;

    /// Returns the prefix of this write's error messages, such as "queue orders". Writes with the
    /// same one are taken to need the same locks.
    virtual QString description() const = 0;

    /// What applying a write needs from the database.
    enum class Needs {
        Nothing, ///< It is not applied, but is completed in order with the others.
        Statements, ///< It can be applied on any thread.
        Queries, ///< It calls SqlConnection::query(), so it needs the connection's thread.
    };

    Needs needs = Needs::Statements;
    Durability durability = Durability::Durable;
    qsizetype bytes = 0; ///< The payload size, used to bound transactions.
    WriteSeries *series = nullptr; ///< Optional. Must stay valid until the write has completed.
};

/// Applies the writes of one connection of a WriterPool.
///
/// For each transaction the writer calls begin(), apply() per write, then beforeCommit(),
/// afterCommit() and completed() per write. A transaction can be rolled back and retried, so the
/// first three must have no lasting effect outside the database. Calls come from different threads
/// but never overlap. They must not throw or wait for the pool.
class WriteHandler
{
public:
    virtual ~WriteHandler() = default;

    /// Whether an error undoes only its write, or the transaction, which is then tried again.
    enum class Isolation { None, Savepoints };
    /// Reports the beginning of a transaction. Without isolation, apply() may leave work for
    /// beforeCommit().
    virtual void begin(Isolation) {}
    /// Executes one write. An error rolls back and fails only that write.
    virtual Result<void> apply(SqlConnection &connection, SqlWrite &write) = 0;
    /// Updates the rows that all writers share, once per transaction. To avoid deadlocks, do so in
    /// a fixed order. An error fails the whole transaction.
    virtual Result<void> beforeCommit(SqlConnection &, std::span<SqlWrite *const> /*applied*/)
    {
        return {};
    }
    /// Reports that the transaction of the last beforeCommit() was committed.
    virtual void afterCommit() {}
    /// Reports each successful write, in order and before any wait for it returns.
    virtual void completed(SqlWrite &) {}

    /// Returns true if the handler holds changes in memory for flush().
    virtual bool needsFlush() const { return false; }
    /// Writes those changes with relaxed durability. Called about once a second while needsFlush()
    /// is true, and once at shutdown. An error is logged.
    virtual Result<void> flush(SqlConnection &) { return {}; }

    /// Reports that an exclusive task has run. It may have changed the schema.
    virtual void afterTask() {}
    /// Must destroy all prepared statements, because their connection is about to close.
    virtual void releaseStatements() {}
};

/// A copyable handle with which to wait for a submitted write. Discarding it does not cancel the
/// write.
class CommitTicket
{
public:
    /// Implemented by whatever commits the write.
    class Commit
    {
    public:
        virtual ~Commit() = default;
        virtual Result<void> wait() = 0;
    };

    CommitTicket() = default;
    explicit CommitTicket(std::shared_ptr<Commit> commit) : m_commit(std::move(commit)) {}
    /// Creates a ticket for a write that has already ended.
    explicit CommitTicket(Result<void> result) : m_result(std::move(result)) {}

    /// Returns false for a default-constructed ticket. Waiting for one fails with Invalid.
    bool isValid() const { return m_commit || m_result; }
    /// Blocks until the write has ended. Whatever issued the ticket must still exist.
    Result<void> wait() const
    {
        if (m_commit)
            return m_commit->wait();
        return m_result.value_or(
            Error{ErrorCode::Invalid, QStringLiteral("nothing was submitted")});
    }

private:
    std::shared_ptr<Commit> m_commit;
    std::optional<Result<void>> m_result;
};

} // namespace millrace
