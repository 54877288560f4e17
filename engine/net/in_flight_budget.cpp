// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/in_flight_budget.h"

#include "engine/base/check.h"
#include "engine/base/large_blocks.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <algorithm>

namespace millrace {

// A small machine needs the larger part, so that the largest message that a listener reads fits.
qint64 InFlightBudget::automaticLimit(qint64 memoryBytes)
{
    return std::max(memoryBytes / 4, std::min(memoryBytes / 2, qint64(1) << 30));
}

InFlightBudget::Usage InFlightBudget::usage() const
{
    Usage usage{.limitBytes = m_limit()};
    const std::lock_guard lock(m_mutex);
    usage.refused = m_refused;
    for (const MemoryReservation *each : m_reservations) {
        usage.usedBytes += each->m_held;
        usage.waiting += each->m_state == MemoryReservation::State::Waiting ? 1 : 0;
    }
    return usage;
}

void InFlightBudget::checkInvariants() const
{
    using State = MemoryReservation::State;
    for (const MemoryReservation *each : m_reservations) {
        MILLRACE_CHECK(each->m_held >= 0);
        MILLRACE_CHECK(each->m_state != State::Waiting || each->m_wanted > each->m_held);
        // A message that is being processed never loses its memory.
        MILLRACE_CHECK(!each->m_isRevoked || each->m_state == State::Receiving);
        // Only one reservation of each listener exceeds the limit.
        const auto alsoExceeds = [each](const MemoryReservation *other) {
            return other != each && other->m_listener == each->m_listener && other->m_exceedsBudget;
        };
        MILLRACE_CHECK(!each->m_exceedsBudget || std::ranges::none_of(m_reservations, alsoExceeds));
    }
}

// Returns whether `reservation` could have what it wants if only the other reservations that count
// remained.
InFlightBudget::Fit InFlightBudget::fit(const MemoryReservation &reservation, qint64 limit,
                                        const Filter &counts) const
{
    qint64 total = reservation.m_wanted;
    qint64 own = reservation.m_wanted;
    qint64 largest = reservation.m_wanted;
    for (const MemoryReservation *other : m_reservations) {
        if (other == &reservation || (counts && !counts(*other)))
            continue;
        total += other->m_held;
        if (other->m_listener == reservation.m_listener) {
            own += other->m_held;
            largest = std::max(largest, other->m_held);
        }
    }
    if (own - largest > limit / 2)
        return Fit::ExceedsShare;
    return total > limit ? Fit::ExceedsLimit : Fit::Yes;
}

// Revokes as few reservations as possible, and none in vain.
void InFlightBudget::revokeStalledFor(const MemoryReservation &reservation, qint64 limit)
{
    const auto stays = [](const MemoryReservation &each) { return !each.m_isRevoked; };
    const auto hasStalled = [now = Clock::now()](const MemoryReservation &each) {
        return each.m_state == MemoryReservation::State::Receiving
            && now - each.m_since >= each.m_patience;
    };

    const Fit current = fit(reservation, limit, stays);
    if (current == Fit::Yes
        || fit(reservation, limit, [&](auto &each) { return stays(each) && !hasStalled(each); })
            != Fit::Yes)
        return;

    MemoryReservation *largest = nullptr;
    for (MemoryReservation *each : m_reservations) {
        const bool helps = current == Fit::ExceedsLimit
            || each->m_listener == reservation.m_listener;
        if (helps && stays(*each) && hasStalled(*each)
            && (!largest || each->m_held > largest->m_held))
            largest = each;
    }

    MILLRACE_CHECK(largest); // Otherwise leaving out the stalled ones could not have made room.
    largest->m_isRevoked = true;
    largest->m_socket.finishReceiving();
    ++m_refused;
}

// Returns whether `reservation` is the one that has to fail to end a deadlock. There is one if no
// waiting reservation could go on even after all the others have ended.
bool InFlightBudget::mustGiveUp(const MemoryReservation &reservation, qint64 limit) const
{
    const Filter waits = [](auto &each) {
        return each.m_state == MemoryReservation::State::Waiting;
    };
    const auto newest = std::find_if(
        m_reservations.rbegin(), m_reservations.rend(), [&](auto *each) {
            return waits(*each) && each->m_held > 0
                && each->m_refusal == MemoryReservation::Refusal::Possible;
        });
    return newest != m_reservations.rend() && *newest == &reservation
        && std::ranges::none_of(m_reservations, [&](const MemoryReservation *each) {
               return waits(*each) && fit(*each, limit, waits) == Fit::Yes;
           });
}

bool InFlightBudget::mayExceed(const MemoryReservation &reservation, qint64 limit) const
{
    qint64 total = reservation.m_wanted;
    for (const MemoryReservation *other : m_reservations) {
        if (other == &reservation)
            continue;
        const bool hasTurn = other->m_exceedsBudget
            || (other->m_state == MemoryReservation::State::Working
                && !reservation.m_exceedsBudget);
        if (other->m_listener == reservation.m_listener && hasTurn)
            return false;
        total += other->m_held;
    }
    return total <= 2 * limit
        && (reservation.m_exceedsBudget || fit(reservation, limit, {}) == Fit::ExceedsLimit);
}

void MemoryReservation::release()
{
    if (!m_entry)
        return;
    constexpr qint64 bytesPerTrim = 64 << 20;
    std::unique_lock lock(m_budget->m_mutex);
    m_budget->m_reservations.erase(*std::exchange(m_entry, std::nullopt));
    m_budget->m_released += std::exchange(m_held, 0);
    m_state = State::Working;
    m_exceedsBudget = m_hasWaited = false;
    m_budget->m_changed.notify_all();
    if (m_budget->m_released < bytesPerTrim)
        return;
    // The next message may arrive on a thread that cannot reuse this memory.
    m_budget->m_released = 0;
    lock.unlock();
    returnFreeMemory();
}

Result<void> MemoryReservation::check() const
{
    if (m_isRevoked)
        return Error{ErrorCode::Busy,
                     u"the message stalled while others needed its memory (inFlightMegabytes)"_s};
    return {};
}

Result<void> MemoryReservation::change(qint64 bytes, qint64 factor, State state)
{
    if (!m_budget || bytes <= freeBytes) {
        release();
        return check();
    }

    const qint64 limit = m_budget->m_limit();
    std::unique_lock lock(m_budget->m_mutex);
    RETURN_IF_ERROR(check());
    if (!m_entry)
        m_entry = m_budget->m_reservations.insert(m_budget->m_reservations.end(), this);
    if (m_state == State::Receiving)
        m_patience -= Clock::now() - m_since;
    m_wanted = bytes * factor;
    m_growth += std::max<qint64>(m_wanted - m_held, 0);
    if (m_growth >= m_wanted / 100) {
        m_growth = 0;
        m_patience = m_budget->m_maxStall + m_allowedSilence;
    }

    if (m_wanted > m_held) {
        m_state = State::Waiting;
        const Result<void> found = waitForRoom(lock, limit);
        m_state = State::Working;
        if (!found) {
            m_budget->m_refused += found.error().code == ErrorCode::Stopped ? 0 : 1;
            return found;
        }
    }

    m_held = m_wanted;
    m_state = state;
    m_since = Clock::now();
    m_budget->checkInvariants();
    return {};
}

Result<void> MemoryReservation::waitForRoom(std::unique_lock<std::mutex> &lock, qint64 limit)
{
    const Clock::time_point overdue = Clock::now() + m_budget->m_maxWait;
    while (m_budget->fit(*this, limit, {}) != InFlightBudget::Fit::Yes) {
        if (m_wanted > limit)
            return Error{ErrorCode::Exhausted,
                         u"the message needs more than the %1 MB of the Incoming memory limit "
                         "(inFlightMegabytes)"_s.arg(limit >> 20)};
        if (m_stop.isRaised())
            return Error{ErrorCode::Stopped, u"the listener was stopped"_s};
        if ((m_exceedsBudget || Clock::now() >= overdue) && m_budget->mayExceed(*this, limit)) {
            m_exceedsBudget = true;
            break;
        }
        if (m_budget->mustGiveUp(*this, limit))
            return Error{ErrorCode::Busy,
                         u"too many large messages are arriving at once (inFlightMegabytes)"_s};
        m_budget->revokeStalledFor(*this, limit);
        m_hasWaited = true;
        const bool warns = Clock::now() >= m_budget->m_nextWarning;
        if (warns)
            m_budget->m_nextWarning = Clock::now() + std::chrono::minutes(1);
        // Nothing announces a stop, a stall or a new limit.
        m_budget->m_changed.wait_for(lock, std::chrono::milliseconds(50));
        lock.unlock();
        if (warns)
            Log::warning("net", u"Large messages wait for memory (inFlightMegabytes)"_s);
        limit = m_budget->m_limit();
        lock.lock();
    }
    return {};
}

} // namespace millrace
