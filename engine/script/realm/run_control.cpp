// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/run_control.h"

#include "engine/base/budget.h"
#include "engine/script/realm/script_realm.h"

#include <pthread.h>

namespace millrace {

namespace {

// Returns how much of this thread's stack scripts may use; native code needs the rest. A call takes
// 1.7 KB with Debian 13's build of QuickJS, and OIE allows more than a thousand nested calls.
qint64 stackBytes()
{
    thread_local const qint64 bytes = [] {
        size_t size = 2 << 20;
        if (pthread_attr_t attributes; pthread_getattr_np(pthread_self(), &attributes) == 0) {
            pthread_attr_getstacksize(&attributes, &size);
            pthread_attr_destroy(&attributes);
        }
        return qint64(std::min<size_t>(size / 2, 3 << 20));
    }();
    return bytes;
}

quintptr stackPosition()
{
    return quintptr(__builtin_frame_address(0));
}

} // namespace

RealmUnlocker::RealmUnlocker()
    : m_run(RunControl::current()), m_realm(m_run ? m_run->realm() : nullptr)
{
    if (!m_realm)
        return;
    m_run->setRealm(nullptr);
    m_realm->realmLock().unlock();
}

RealmUnlocker::~RealmUnlocker()
{
    relock();
}

void RealmUnlocker::end()
{
    Tether::abandonable([this] { return relock(); });
}

// Returns whether the realm was still unlocked.
bool RealmUnlocker::relock()
{
    if (!m_realm)
        return false;
    m_realm->realmLock().relock(*m_run);
    m_run->setRealm(std::exchange(m_realm, nullptr));
    return true;
}

RunControl::RunControl(const std::atomic<bool> *stop, std::chrono::milliseconds timeout)
    : m_outer(std::exchange(s_current, this)), m_stop(stop), m_timeout(timeout),
      m_stackBase(m_outer ? m_outer->m_stackBase : stackPosition())
{
    if (m_tether && !m_outer)
        m_tether->setWhenCut([this] { releaseLocks(); });
    restart();
}

void RunControl::restart(std::chrono::milliseconds timeout)
{
    m_interruption.reset();
    m_deadline.reset();
    if (timeout.count() > 0)
        m_deadline = std::chrono::steady_clock::now() + timeout;
    if (m_tether && !m_outer)
        m_tether->setDeadline(m_deadline.value_or(Tether::Clock::time_point::max()));
}

RunControl::~RunControl()
{
    releaseLocks();
    s_current = m_outer;
}

void RunControl::releaseLocks()
{
    for (const auto &[locks, key] : std::exchange(m_locks, {}))
        locks->unlock(key, this);
    m_holdsLocks = false;
}

bool RunControl::shouldStop()
{
    RunControl *const run = s_current;
    if (!run)
        return false;
    using Kind = ScriptFailure::Kind;
    Budget *const budget = Budget::current();
    if (run->isAbandoned()
        || (run->m_stop ? run->m_stop->load(std::memory_order_relaxed)
                        : budget && !budget->mayContinue()))
        run->m_interruption = Kind::Stopped;
    else if (run->m_deadline && std::chrono::steady_clock::now() >= *run->m_deadline)
        run->m_interruption = Kind::TimedOut;
    else if (run->m_realm && run->m_realm->memoryLeft() == 0)
        run->m_interruption = Kind::OutOfMemory;
    else if (!run->m_interruption && budget && budget->hasRunOut())
        run->m_interruption = budget->error()->code == ErrorCode::Timeout ? Kind::TimedOut
                                                                          : Kind::OutOfMemory;
    return run->m_interruption.has_value();
}

std::function<bool()> RunControl::stopTest() const
{
    return [this] {
        return isAbandoned() || (m_stop && *m_stop)
            || (m_deadline && std::chrono::steady_clock::now() >= *m_deadline);
    };
}

void RunControl::stopWith(const RunControl &other)
{
    m_stop = other.m_stop;
    m_deadline = other.m_deadline;
}

void RunControl::setRealm(ScriptRealm *realm)
{
    m_realm = realm;
    if (!realm)
        return;
    JSRuntime *runtime = JS_GetRuntime(realm->context());
    const qint64 left = stackBytes() - qint64(m_stackBase - stackPosition());
    JS_UpdateStackTop(runtime);
    JS_SetMaxStackSize(runtime, size_t(std::max<qint64>(left, 1))); // Zero would mean no limit.
}

RunControl::Locking RunControl::lock(KeyLocks &locks, const QString &key)
{
    // The lock is taken only while holding the realm, so that its holder is able to continue.
    for (const RunControl *holder; (holder = locks.tryLock(key, this)) != this;) {
        if (shouldStop())
            return Locking::Stopped;
        // The holder may have unlocked just before it was blocked, so it is read again.
        if (m_realm->realmLock().isBlocking(holder) && locks.holder(key) == holder)
            return Locking::Deadlock;
        RealmUnlocker unlocker;
        locks.waitFor(key, pollInterval);
        unlocker.end();
    }
    m_locks.emplace_back(&locks, key);
    m_holdsLocks = true;
    return Locking::Locked;
}

bool RunControl::unlock(KeyLocks &locks, const QString &key)
{
    const auto held = std::ranges::find(m_locks, std::pair(&locks, key));
    if (held == m_locks.end())
        return false;
    m_locks.erase(held);
    m_holdsLocks = !m_locks.empty();
    return locks.unlock(key, this);
}

} // namespace millrace
