// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <mutex>

namespace millrace {

/// Gives the scripts of a channel the time, but never the same millisecond for two messages.
///
/// Scripts make file names and IDs from the time, which works in OIE because a message takes longer
/// than a millisecond there. Unlike NameClock, this clock waits instead of running ahead, since
/// scripts also use it for timestamps. Thread-safe.
class ScriptClock
{
public:
    /// The millisecond that one message got last. Only the clock accesses it.
    struct Reservation
    {
        Timestamp time = 0;
    };

    /// Returns the current time. If another message has it, sleeps until the next free millisecond.
    Timestamp read(Reservation &own);

private:
    std::mutex m_mutex; ///< Guards the members below and all reservations.
    Timestamp m_lastNow = 0;
    Timestamp m_lastReserved = 0;
};

} // namespace millrace
