// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <utility>

namespace millrace {

/// Keeps an asynchronous task from overlapping with itself. Any number of requests during a run
/// lead to one more run:
///
///     if (!m_saving.tryStart())
///         return;
///     whenReady(this, write(), [this](const auto &) {
///         if (m_saving.finish())
///             save();
///     });
///
/// Use it on one thread.
class CoalescedTask
{
public:
    /// Returns true if the caller is to start a run. During a run, notes the request instead.
    [[nodiscard]] bool tryStart()
    {
        m_isRequested = std::exchange(m_isRunning, true);
        return !m_isRequested;
    }
    /// Ends the run. Returns whether another one has been requested, and forgets that.
    bool finish()
    {
        m_isRunning = false;
        return std::exchange(m_isRequested, false);
    }
    bool isRunning() const { return m_isRunning; }
    /// Returns whether another run has been requested during this one.
    bool isRequested() const { return m_isRequested; }

private:
    bool m_isRunning = false;
    bool m_isRequested = false;
};

} // namespace millrace
