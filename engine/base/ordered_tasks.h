// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <deque>
#include <functional>
#include <map>
#include <mutex>

namespace millrace {

class WorkerPool;

/// Runs tasks on a WorkerPool. Tasks with the same key run one at a time in submission order; tasks
/// with different keys run concurrently. Thread-safe.
class OrderedTasks
{
public:
    /// `pool` must be shut down before this object is destroyed.
    explicit OrderedTasks(WorkerPool &pool) : m_pool(pool) {}
    OrderedTasks(const OrderedTasks &) = delete;
    OrderedTasks &operator=(const OrderedTasks &) = delete;

    /// Queues `task`, which must not throw or wait for another task with the same key. If the pool
    /// has shut down or cannot start a thread, calls `onRejected` instead, on a submitting thread.
    void run(const QString &key, std::function<void()> task, std::function<void()> onRejected);

private:
    struct Task
    {
        std::function<void()> run;
        std::function<void()> onRejected;
    };
    void work(const QString &key);

    WorkerPool &m_pool;
    std::mutex m_mutex;
    /// Holds a key for as long as a thread is running its tasks. Guarded by m_mutex.
    std::map<QString, std::deque<Task>> m_waiting;
};

} // namespace millrace
