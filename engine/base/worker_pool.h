// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <condition_variable>
#include <deque>
#include <functional>
#include <future>
#include <mutex>
#include <thread>
#include <vector>

namespace millrace {

/// An unbounded thread pool. Each task starts immediately, on an idle thread or a new one. Threads
/// are kept until shutDown(). Thread-safe.
class WorkerPool
{
public:
    WorkerPool() = default;
    WorkerPool(const WorkerPool &) = delete;
    WorkerPool &operator=(const WorkerPool &) = delete;
    ~WorkerPool() { shutDown(); }

    /// Starts `task`, which must not throw, and returns a future for its completion. After
    /// shutDown(), or if no thread can be created, the task is not run and the future is invalid.
    std::future<void> run(std::function<void()> task);
    /// Waits for all accepted tasks and joins the threads. Must not be called from a task.
    void shutDown();

private:
    void work();

    /// Guards all members below.
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::deque<std::packaged_task<void()>> m_tasks;
    std::vector<std::thread> m_threads;
    size_t m_idle = 0;
    bool m_stopping = false;
};

} // namespace millrace
