// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <chrono>

namespace millrace {

/// Tells when the work of a thread has last advanced, so that another thread can notice that it is
/// stuck. The code that moves bytes calls note(), without knowing whose work it does. Cannot fail.
class ProgressClock
{
public:
    using Clock = std::chrono::steady_clock;
    /// Work that has not advanced for this long is reported as failing. It is not interrupted.
    static constexpr std::chrono::minutes patience{5};

    /// Runs a clock for the current thread while it exists. The clock of an outer scope stands
    /// still meanwhile. Destroy it on the same thread.
    class Scope
    {
    public:
        /// Without a `clock`, this only stops the outer one, for work that is watched elsewhere.
        explicit Scope(ProgressClock *clock = nullptr);
        ~Scope();
        Scope(const Scope &) = delete;
        Scope &operator=(const Scope &) = delete;

    private:
        ProgressClock *const m_outer;
    };

    /// Records that the work of the current thread has advanced at `time`.
    static void note(Clock::time_point time = Clock::now());
    /// Returns whether the clock runs and has seen no progress for `patience`. Thread-safe.
    bool isStalled(Clock::time_point now) const { return m_last.load() <= now - patience; }

private:
    static ProgressClock *switchTo(ProgressClock *clock);

    std::atomic<Clock::time_point> m_last{Clock::time_point::max()};
};

} // namespace millrace
