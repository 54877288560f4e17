// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/alert_queue.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"

namespace millrace {

AlertQueue::AlertQueue(Sender sender, size_t capacity)
    : m_sender(std::move(sender)), m_capacity(capacity), m_thread([this] { work(); })
{}

AlertQueue::~AlertQueue()
{
    {
        const std::lock_guard lock(m_mutex);
        m_isClosing = true;
    }
    m_changed.notify_all();
    m_thread.join();
}

AlertQueue::Origin AlertQueue::originOf(const FiredAlert &fired)
{
    return {fired.alert->id, fired.error.channelId, fired.error.metaDataId, fired.error.type};
}

void AlertQueue::add(FiredAlert fired)
{
    const std::lock_guard lock(m_mutex);
    if (!fired.condition.isEmpty()) // It is sent only once, so no other alert can stand for it.
        m_waiting.push_back(std::move(fired));
    else if (FiredAlert *&latest = m_latest[originOf(fired)];
             latest && m_waiting.size() >= m_capacity)
        latest->errorCount += fired.errorCount;
    else
        latest = &m_waiting.emplace_back(std::move(fired));
    m_changed.notify_all();
}

void AlertQueue::flush()
{
    std::unique_lock lock(m_mutex);
    m_changed.wait(lock, [this] { return m_waiting.empty(); });
}

void AlertQueue::flush(std::chrono::seconds timeout)
{
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, timeout, [this] { return m_waiting.empty(); });
}

void AlertQueue::work()
{
    const ThreadName name(u"Alert Sender Thread"_s);
    std::unique_lock lock(m_mutex);
    for (;;) {
        m_changed.wait(lock, [this] { return m_isClosing || !m_waiting.empty(); });
        if (m_waiting.empty())
            return;
        const FiredAlert &fired = m_waiting.front();
        if (const auto latest = m_latest.find(originOf(fired));
            latest != m_latest.end() && latest->second == &fired)
            m_latest.erase(latest);
        lock.unlock();
        m_sender(fired);
        lock.lock();
        m_waiting.pop_front();
        m_changed.notify_all();
    }
}

} // namespace millrace
