// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/log.h"

#include <utility>

namespace millrace {

/// While it exists, receives the log entries of the calling thread, of all levels, in place of the
/// process-wide log. Create it on the stack.
class LogRedirect
{
public:
    using Receiver = std::function<void(const LogEntry &)>;

    explicit LogRedirect(Receiver receiver)
        : m_receiver(std::move(receiver)), m_outer(std::exchange(s_current, this))
    {}
    ~LogRedirect() { s_current = m_outer; }
    Q_DISABLE_COPY_MOVE(LogRedirect)

    /// Returns the calling thread's receiver, or null if its entries go to the log.
    static const Receiver *receiver()
    {
        return s_current && s_current->m_receiver ? &s_current->m_receiver : nullptr;
    }

private:
    static constinit inline thread_local LogRedirect *s_current = nullptr;

    const Receiver m_receiver; ///< If null, it suspends the outer redirects.
    LogRedirect *const m_outer;
};

} // namespace millrace
