// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/realm_lock.h"

#include "engine/script/realm/run_control.h"

#include <algorithm>

namespace millrace {

namespace {

// How long a call of a user's function lets the holder of a lock go first. The wait is limited
// because the holder may in turn be waiting for the caller, for example in the router.
constexpr std::chrono::seconds lockHolderPrecedence{10};

} // namespace

bool RealmLock::enterIfEmpty(const RunControl *run)
{
    const std::lock_guard lock(m_mutex);
    if (!m_entries.empty())
        return false;
    m_entries.push_back({run});
    m_isHeld = true;
    return true;
}

bool RealmLock::enter(const RunControl &run, Purpose purpose)
{
    const auto patientUntil = std::chrono::steady_clock::now() + lockHolderPrecedence;
    const auto mayEnter = [&] {
        return isOpen()
            && (purpose == Purpose::Access || !wouldCoverLockHolder(run)
                || std::chrono::steady_clock::now() >= patientUntil);
    };

    std::unique_lock lock(m_mutex);
    ++m_waiting;
    while (!m_changed.wait_for(lock, RunControl::pollInterval, mayEnter)) {
        lock.unlock();
        const bool isStopped = RunControl::shouldStop();
        lock.lock();
        const RunControl *holder = m_isHeld ? m_entries.back().run : nullptr;
        if (isStopped || (holder && holder->isAbandoned())) {
            --m_waiting;
            return false;
        }
    }

    --m_waiting;
    m_entries.push_back({&run});
    m_isHeld = true;
    ++m_admissions;
    return true;
}

void RealmLock::leave()
{
    const std::lock_guard lock(m_mutex);
    m_entries.pop_back();
    m_isHeld = false;
    m_changed.notify_all();
}

void RealmLock::unlock()
{
    const std::lock_guard lock(m_mutex);
    m_isHeld = false;
    m_changed.notify_all();
}

void RealmLock::relock(const RunControl &run)
{
    std::unique_lock lock(m_mutex);
    std::ranges::find(m_entries.rbegin(), m_entries.rend(), &run, &Entry::run)->isRelocking = true;
    m_changed.wait(lock, [&] { return !m_isHeld && m_entries.back().run == &run; });
    m_entries.back().isRelocking = false;
    m_isHeld = true;
}

void RealmLock::admitWaiting()
{
    std::unique_lock lock(m_mutex);
    const uint64_t wanted = m_admissions + uint64_t(m_waiting);
    m_changed.wait_for(lock, RunControl::pollInterval,
                       [&] { return m_waiting == 0 || m_admissions >= wanted; });
}

bool RealmLock::isWanted() const
{
    if (m_waiting.load(std::memory_order_relaxed) == 0)
        return false;
    const std::lock_guard lock(m_mutex);
    return m_entries.size() == 1;
}

bool RealmLock::isBlocking(const RunControl *run) const
{
    const std::lock_guard lock(m_mutex);
    return std::ranges::any_of(m_entries,
                               [run](const Entry &e) { return e.run == run && e.isRelocking; });
}

bool RealmLock::isOpen() const
{
    return !m_isHeld && (m_entries.empty() || !m_entries.back().isRelocking);
}

bool RealmLock::wouldCoverLockHolder(const RunControl &run) const
{
    return !run.holdsLocks() && std::ranges::find(m_entries, &run, &Entry::run) == m_entries.end()
        && std::ranges::any_of(m_entries, [](const Entry &e) { return e.run->holdsLocks(); });
}

} // namespace millrace
