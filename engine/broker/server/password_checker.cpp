// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/password_checker.h"

#include "engine/base/literals.h"
#include "engine/base/thread_name.h"

namespace millrace::broker::wire {

PasswordChecker::PasswordChecker() : m_thread([this](const std::stop_token &stop) { run(stop); }) {}

void PasswordChecker::enqueue(std::weak_ptr<void> requester, std::function<void()> check)
{
    const std::lock_guard lock(m_mutex);
    std::erase_if(m_requests, [](const Request &request) { return request.requester.expired(); });
    m_requests.push_back({std::move(requester), std::move(check)});
    m_changed.notify_one();
}

void PasswordChecker::run(const std::stop_token &stop)
{
    const ThreadName name(u"Broker Login Thread"_s);
    std::unique_lock lock(m_mutex);
    while (m_changed.wait(lock, stop, [this] { return !m_requests.empty(); })
           && !stop.stop_requested()) {
        const Request request = std::move(m_requests.front());
        m_requests.pop_front();
        lock.unlock();
        if (!request.requester.expired())
            request.check();
        lock.lock();
    }
}

} // namespace millrace::broker::wire
