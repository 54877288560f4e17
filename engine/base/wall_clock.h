// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <QDateTime>
#include <QTimeZone>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <memory>
#include <utility>

namespace millrace {

/// A clock that stands still, so that a test gives the same result each time. Thread-safe.
///
/// It moves only for a script that waits: by the length of each sleep, and by a millisecond for
/// each reading after the first 10,000, so that `while (Date.now() < end) {}` ends.
class SimulatedClock
{
public:
    /// An invalid `zone` stands for the system's.
    explicit SimulatedClock(Timestamp time, QTimeZone zone = QTimeZone())
        : m_zone(std::move(zone)), m_time(time)
    {}
    /// Makes a clock that follows the system's instead, apart from advance().
    SimulatedClock() : m_standsStill(false) {}

    const QTimeZone &zone() const { return m_zone; }
    bool standsStill() const { return m_standsStill; }
    Timestamp read()
    {
        if (!m_standsStill)
            return QDateTime::currentMSecsSinceEpoch() + m_advance;
        return (--m_stillReadings < 0 ? ++m_time : m_time.load()) + m_advance;
    }

    /// Moves the clock ahead, by at most about 30 years in all. Call it on one thread at a time.
    void advance(std::chrono::milliseconds duration)
    {
        m_advance = std::min<qint64>(m_advance + duration.count(), 1'000'000'000'000);
    }
    /// Returns how far advance() has moved the clock.
    std::chrono::milliseconds advanced() const
    {
        return std::chrono::milliseconds(m_advance.load());
    }

private:
    const QTimeZone m_zone = QTimeZone();
    const bool m_standsStill = true;
    std::atomic<Timestamp> m_time = 0;
    std::atomic<qint64> m_advance = 0;
    std::atomic<qint64> m_stillReadings = 10'000;
};

/// While it exists, selects the clock that messages, scripts and templates see on the calling
/// thread. Create it on the stack.
class ClockScope
{
public:
    /// Null selects the system's clock.
    explicit ClockScope(std::shared_ptr<SimulatedClock> clock)
        : m_clock(std::move(clock)), m_outer(std::exchange(s_current, this))
    {}
    ~ClockScope() { s_current = m_outer; }
    Q_DISABLE_COPY_MOVE(ClockScope)

    /// Returns the calling thread's clock, or null if it is the system's.
    static std::shared_ptr<SimulatedClock> clock()
    {
        return s_current ? s_current->m_clock : nullptr;
    }

private:
    static constinit inline thread_local ClockScope *s_current = nullptr;

    const std::shared_ptr<SimulatedClock> m_clock;
    ClockScope *const m_outer;
};

/// Returns the time of the calling thread's clock; see ClockScope. The system's clock is read
/// through QDateTime, as in the rest of the engine, so that a test can replace it in one place.
inline Timestamp wallClockTime()
{
    const std::shared_ptr<SimulatedClock> fixed = ClockScope::clock();
    return fixed ? fixed->read() : QDateTime::currentMSecsSinceEpoch();
}

/// Returns the zone of the calling thread's clock, or an invalid one if that is the system's.
inline QTimeZone fixedTimeZone()
{
    const std::shared_ptr<SimulatedClock> fixed = ClockScope::clock();
    return fixed ? fixed->zone() : QTimeZone();
}

} // namespace millrace
