// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/scripts/script_clock.h"

#include <QDateTime>

#include <algorithm>
#include <thread>
#include <utility>

namespace millrace {

Timestamp ScriptClock::read(Reservation &own)
{
    std::unique_lock lock(m_mutex);
    const Timestamp now = QDateTime::currentMSecsSinceEpoch();
    const bool wasSetBack = now < std::exchange(m_lastNow, now);
    if (wasSetBack) // Waiting for the system's clock to catch up could take hours.
        m_lastReserved = 0;

    // Reserving before the wait keeps a script that polls the clock from starving other threads.
    if (own.time != now)
        own.time = m_lastReserved = std::max(now, m_lastReserved + 1);
    const Timestamp reserved = own.time;
    lock.unlock();

    std::this_thread::sleep_for(std::chrono::milliseconds(reserved - now));
    return reserved;
}

} // namespace millrace
