// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <chrono>
#include <utility>

namespace millrace {

/// The time that a queue thread waits before a retry. It doubles while attempts fail in a way that
/// may have delivered the message, which limits the number of duplicates. Not thread-safe.
class RetryInterval
{
public:
    using Duration = std::chrono::milliseconds;
    /// Doubling ends here, so that the queue drains soon after a long outage.
    static constexpr Duration longestBackoff = std::chrono::minutes(15);

    explicit RetryInterval(Duration configured) : m_configured(configured), m_last(configured) {}

    /// Makes the next interval twice as long as the last.
    void backOff() { m_doubles = true; }
    /// Returns to the configured interval.
    void reset() { *this = RetryInterval(m_configured); }
    /// Returns the interval to wait now.
    Duration next()
    {
        const Duration doubled = std::clamp(2 * m_last, Duration(1), longestBackoff);
        m_last = std::exchange(m_doubles, false) ? std::max(doubled, m_configured) : m_configured;
        return m_last;
    }

private:
    Duration m_configured;
    Duration m_last;
    bool m_doubles = false;
};

} // namespace millrace
