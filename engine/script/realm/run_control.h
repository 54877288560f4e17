// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/script_pool.h"
#include "engine/script/tether.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <optional>
#include <vector>

namespace millrace {

class RunControl;
class ScriptRealm;

/// Lets other threads use the calling thread's realm while it blocks. Do not touch any script value
/// or the Host, except for Host::shouldStop(), during its lifetime. Does nothing outside a realm.
class RealmUnlocker
{
public:
    RealmUnlocker();
    /// Waits until the threads that entered in the meantime have left.
    ~RealmUnlocker();
    Q_DISABLE_COPY_MOVE(RealmUnlocker)

    /// Like the destructor, but the run may be abandoned while it waits, and then this throws.
    void end();

private:
    bool relock();

    RunControl *const m_run;
    ScriptRealm *m_realm;
};

/// Returns the result of the blocking `work`, during which the realm is unlocked. Throws like
/// RealmUnlocker::end().
template<typename Work>
auto withRealmUnlocked(Work &&work)
{
    RealmUnlocker unlocker;
    auto result = work();
    unlocker.end();
    return result;
}

/// The state that follows a script run through all realms that it enters: its stop flag, deadline,
/// stack limit and locks. Create it on the stack. Only holdsLocks(), isAbandoned() and tether() are
/// thread-safe.
class RunControl
{
public:
    /// How often a waiting run checks shouldStop().
    static constexpr std::chrono::milliseconds pollInterval{20};

    /// Without a `stop` flag, the thread's Budget stops the run. A zero `timeout` means none.
    RunControl(const std::atomic<bool> *stop, std::chrono::milliseconds timeout);
    /// Releases the locks that the script still holds.
    ~RunControl();
    Q_DISABLE_COPY_MOVE(RunControl)

    /// Restarts the timeout.
    void restart() { restart(m_timeout); }
    /// Like restart(), with another timeout until the next call.
    void restart(std::chrono::milliseconds timeout);

    /// Returns the calling thread's run, or null.
    static RunControl *current() { return s_current; }
    /// Checks for a stop request and the limits of the calling thread's run, including its Budget.
    static bool shouldStop();
    /// Returns a test for a stop request and the timeout that any thread may call during the run.
    std::function<bool()> stopTest() const;
    /// Makes the run stop when `other` does, which must outlive it.
    void stopWith(const RunControl &other);
    /// Returns why shouldStop() has returned true, if it has.
    std::optional<ScriptFailure::Kind> interruption() const { return m_interruption; }

    /// Returns the tether of the run's thread, or null.
    Tether *tether() const { return m_tether; }
    bool isAbandoned() const { return m_tether && m_tether->isCut(); }

    /// Returns the first call that Millrace could not make; see host/unsupported_calls.h.
    const std::optional<ScriptFailure> &unsupportedCall() const { return m_unsupportedCall; }
    void setUnsupportedCall(std::optional<ScriptFailure> call)
    {
        m_unsupportedCall = std::move(call);
    }

    /// Returns the realm that the run may use now, or null while it has unlocked it.
    ScriptRealm *realm() const { return m_realm; }
    /// Records the realm that the run has been admitted to, and sets that realm's stack limit.
    void setRealm(ScriptRealm *realm);

    enum class Locking { Locked, Stopped, Deadlock };
    /// Waits for the lock of `key`. `locks` must outlive the run.
    Locking lock(KeyLocks &locks, const QString &key);
    /// Returns false if the run does not hold the lock.
    bool unlock(KeyLocks &locks, const QString &key);
    bool holdsLocks() const { return m_holdsLocks; }

private:
    static constinit inline thread_local RunControl *s_current = nullptr;

    void releaseLocks();

    const RealmUnlocker m_outerUnlocker; ///< For a run that starts within another one.
    Tether *const m_tether = Tether::current();
    RunControl *const m_outer;
    const std::atomic<bool> *m_stop;
    const std::chrono::milliseconds m_timeout;
    const quintptr m_stackBase;
    std::optional<std::chrono::steady_clock::time_point> m_deadline;
    std::optional<ScriptFailure::Kind> m_interruption;
    std::optional<ScriptFailure> m_unsupportedCall;
    ScriptRealm *m_realm = nullptr;
    std::vector<std::pair<KeyLocks *, QString>> m_locks;
    std::atomic<bool> m_holdsLocks = false;
};

} // namespace millrace
