// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <chrono>
#include <utility>

namespace millrace {

/// The time that a queue thread waits before a retry. It doubles while attempts fail in a way that
/// may have delivered the message, which limits the number of duplicates. If a longest interval is
/// set, it doubles after any failure. Not thread-safe.
class RetryInterval
{
public:
    using Duration = std::chrono::milliseconds;
    /// Doubling ends here by default, so that the queue drains soon after a long outage.
    static constexpr Duration longestBackoff = std::chrono::minutes(15);

    /// `longest` is zero if it is not set.
    explicit RetryInterval(Duration configured, Duration longest = {})
        : m_configured(configured), m_longest(longest), m_last(configured)
    {}

    /// Makes the next interval twice as long as the last.
    void backOff() { m_doubles = true; }
    /// Returns to the configured interval.
    void reset() { *this = RetryInterval(m_configured, m_longest); }
    /// Returns the interval to wait now.
    Duration next()
    {
        const bool hasLongest = m_longest > Duration::zero();
        const Duration doubled = std::clamp(2 * m_last, Duration(1),
                                            hasLongest ? m_longest : longestBackoff);
        m_last = std::exchange(m_doubles, hasLongest) ? std::max(doubled, m_configured)
                                                      : m_configured;
        return m_last;
    }

private:
    Duration m_configured;
    Duration m_longest;
    Duration m_last;
    bool m_doubles = false;
};

} // namespace millrace
