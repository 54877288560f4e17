// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/progress_clock.h"

#include <utility>

namespace millrace {

namespace {

thread_local ProgressClock *runningProgressClock = nullptr;

} // namespace

ProgressClock::Scope::Scope(ProgressClock *clock) : m_outer(switchTo(clock)) {}

ProgressClock::Scope::~Scope()
{
    switchTo(m_outer);
}

void ProgressClock::note(Clock::time_point time)
{
    if (runningProgressClock && runningProgressClock->m_last.load() < time)
        runningProgressClock->m_last = time;
}

// Returns the clock that ran before.
ProgressClock *ProgressClock::switchTo(ProgressClock *clock)
{
    if (runningProgressClock)
        runningProgressClock->m_last = Clock::time_point::max();
    if (clock)
        clock->m_last = Clock::now();
    return std::exchange(runningProgressClock, clock);
}

} // namespace millrace
