// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace millrace {

/// Runs the lifecycle tasks of one channel (deploy, start, stop) one at a time, in the order
/// posted. The thread starts on demand and exits when idle. Tasks report their own errors and must
/// not throw.
///
/// Thread-safe.
class ChannelTasks
{
public:
    ChannelTasks() = default;
    ChannelTasks(const ChannelTasks &) = delete;
    ChannelTasks &operator=(const ChannelTasks &) = delete;
    ~ChannelTasks() { finish(); }

    /// Blocks until all posted tasks have run. Do not call post() afterward.
    void finish();

    /// Queues `task`. The thread is named `threadName` while the task runs.
    void post(QString threadName, std::function<void()> task);

private:
    struct Task
    {
        QString threadName;
        std::function<void()> run;
    };
    void work();

    std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable m_changed;
    std::deque<Task> m_tasks;
    std::thread m_thread;
    bool m_running = false; ///< False once the thread has decided to exit.
    bool m_closing = false;
};

} // namespace millrace
