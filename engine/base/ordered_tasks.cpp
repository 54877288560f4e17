// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/ordered_tasks.h"

#include "engine/base/worker_pool.h"

namespace millrace {

void OrderedTasks::run(const QString &key, std::function<void()> task,
                       std::function<void()> onRejected)
{
    {
        const std::lock_guard lock(m_mutex);
        const auto [waiting, isFirst] = m_waiting.try_emplace(key);
        waiting->second.push_back({std::move(task), std::move(onRejected)});
        if (!isFirst)
            return; // The thread running this key will pick it up.
    }
    if (m_pool.run([this, key] { work(key); }).valid())
        return;
    std::deque<Task> given; // Includes tasks that other threads queued in the meantime.
    {
        const std::lock_guard lock(m_mutex);
        given = std::move(m_waiting.extract(key).mapped());
    }
    for (const Task &each : given)
        each.onRejected();
}

void OrderedTasks::work(const QString &key)
{
    for (;;) {
        Task task;
        {
            const std::lock_guard lock(m_mutex);
            const auto waiting = m_waiting.find(key);
            if (waiting->second.empty()) {
                m_waiting.erase(waiting);
                return;
            }
            task = std::move(waiting->second.front());
            waiting->second.pop_front();
        }
        task.run();
    }
}

} // namespace millrace
