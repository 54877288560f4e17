// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/side_thread.h"

#include "engine/base/thread_name.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>

namespace millrace {

// An empty task ends the thread.
struct SideThread::Queue
{
    void push(std::function<void()> task)
    {
        const std::lock_guard lock(mutex);
        tasks.push_back(std::move(task));
        filled.notify_one();
    }

    std::function<void()> take()
    {
        std::unique_lock lock(mutex);
        filled.wait(lock, [this] { return !tasks.empty(); });
        std::function<void()> task = std::move(tasks.front());
        tasks.pop_front();
        return task;
    }

    std::mutex mutex;
    std::condition_variable filled;
    std::deque<std::function<void()>> tasks;
};

SideThread::SideThread(QString name) : m_name(std::move(name)) {}

SideThread::~SideThread()
{
    if (m_queue)
        m_queue->push({});
}

Result<void> SideThread::post(std::function<void()> task)
{
    if (!m_queue) {
        const auto queue = std::make_shared<Queue>();
        try {
            std::thread([queue, name = m_name] {
                while (const std::function<void()> next = queue->take()) {
                    const ThreadName named(name);
                    next();
                }
            }).detach();
        } catch (const std::system_error &) { // Thread limit reached.
            return Error{ErrorCode::Busy, u"the system allows no more threads"_s};
        }
        m_queue = queue;
    }
    m_queue->push(std::move(task));
    return {};
}

} // namespace millrace
