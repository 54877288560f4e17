// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <vector>

namespace millrace {

class RunControl;

/// Admits one run at a time to a realm. A run may enter while the previous one has unlocked the
/// realm, and must leave before that one continues, because QuickJS links all frames of a runtime
/// into one list. Thread-safe.
class RealmLock
{
public:
    /// What a run enters for. A function written by the user may wait for a lock.
    enum class Purpose { Access, UserFunction };

    /// Enters if no run is inside, not even one that has unlocked the realm. `run` may be null if
    /// the realm will not be unlocked.
    bool enterIfEmpty(const RunControl *run);
    /// Waits for admission. Returns false if `run`, which is the calling thread's, has to stop,
    /// or if an abandoned run is using the realm.
    bool enter(const RunControl &run, Purpose purpose);
    void leave();

    void unlock();
    /// Ends unlock(), after the runs that have entered since then have left.
    void relock(const RunControl &run);
    /// Between unlock() and relock(), gives the runs that are waiting a moment to enter.
    void admitWaiting();

    /// Returns whether a run is waiting and only one is inside.
    bool isWanted() const;
    /// Returns whether `run` is waiting for the runs that entered after it to leave.
    bool isBlocking(const RunControl *run) const;

private:
    struct Entry
    {
        const RunControl *run;
        bool isRelocking = false;
    };

    bool isOpen() const;
    bool wouldCoverLockHolder(const RunControl &run) const;

    mutable std::mutex m_mutex;
    std::condition_variable m_changed;
    std::vector<Entry> m_entries; // guarded by m_mutex
    bool m_isHeld = false; // guarded by m_mutex
    uint64_t m_admissions = 0; // guarded by m_mutex
    std::atomic<int> m_waiting = 0; // changed under m_mutex
};

} // namespace millrace
