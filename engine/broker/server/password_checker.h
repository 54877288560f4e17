// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>

namespace millrace::broker::wire {

/// Checks passwords one at a time on a thread of its own, so that a flood of logins can delay only
/// other logins. Thread-safe.
class PasswordChecker
{
public:
    PasswordChecker();

    /// Runs `check` later, unless `requester` has been destroyed by then.
    void enqueue(std::weak_ptr<void> requester, std::function<void()> check);

private:
    struct Request
    {
        std::weak_ptr<void> requester;
        std::function<void()> check;
    };

    void run(const std::stop_token &stop);

    std::mutex m_mutex; ///< Guards m_requests.
    std::condition_variable_any m_changed;
    std::deque<Request> m_requests;
    std::jthread m_thread;
};

} // namespace millrace::broker::wire
