// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/writer_pool.h"

#include "engine/base/literals.h"
#include "engine/db/sql_connection.h"

namespace millrace {

Result<std::unique_ptr<WriterPool>> WriterPool::start(WriterOptions options)
{
    auto pool = std::unique_ptr<WriterPool>(new WriterPool);
    int count = SqlConnection::dialectOf(options.database).writers;
    if (options.access == DatabaseAccess::ReadOnly) {
        count = 1;
        const QString name = SqlConnection::nameOf(options.database);
        pool->m_writable = Error{ErrorCode::Io, u"%1 is open for reading only"_s.arg(name)};
    }
    for (int i = 0; i < count; ++i) {
        auto writer = GroupWriter::start(options);
        if (!writer)
            return writer.error();
        pool->m_writers.push_back(std::move(writer).value());
        // Only the first writer initializes the database and does idle work.
        options.initialize = options.attach;
        options.idleWork = nullptr;
    }
    return pool;
}

CommitTicket WriterPool::submit(std::unique_ptr<SqlWrite> write)
{
    if (!m_writable)
        return CommitTicket(m_writable.error());
    GroupWriter &writer = writerFor(write->series);
    return writer.submit(std::move(write));
}

Result<void> WriterPool::read(SqlTask task)
{
    const auto barrier = std::make_shared<WriterBarrier>(std::ssize(m_writers) - 1);
    CommitTicket ticket;
    {
        const std::lock_guard lock(m_barrierMutex);
        for (size_t i = 1; i < m_writers.size(); ++i)
            m_writers[i]->submit(barrier, nullptr);
        ticket = m_writers.front()->submit(barrier, std::move(task));
    }
    return wait(ticket);
}

Result<void> WriterPool::write(SqlTask task)
{
    return m_writable ? read(std::move(task)) : m_writable;
}

// Each thread has a fixed writer. A series stays with the writer of the thread that began it.
GroupWriter &WriterPool::writerFor(WriteSeries *series)
{
    auto index = int(std::hash<std::thread::id>{}(std::this_thread::get_id()) % m_writers.size());
    if (int assigned = -1; series && !series->m_writer.compare_exchange_strong(assigned, index))
        index = assigned;
    return *m_writers[size_t(index)];
}

} // namespace millrace
