// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/check.h"

#include <QString>

#include <atomic>
#include <chrono>
#include <functional>
#include <limits>
#include <mutex>
#include <new>
#include <utility>

namespace millrace {

/// Lets a caller safely give up on a script that cannot be interrupted.
///
/// A script runs on a ScriptThread, but uses the message, maps and services of the caller that
/// waits for it. If the caller goes on without the script, it destroys those objects. So the
/// script's thread *holds* the tether whenever it might use them, and the caller can *cut* the
/// tether only while nobody holds it. The thread holds it at all times, except inside
/// abandonable().
///
/// **Example.** A transformer calls a Java method that never returns, and the user halts the
/// channel.
///
/// 1. The Java call is inside abandonable(), so the tether is not held.
/// 2. The caller waits for a second, calls cut(), reports that the script failed, and goes on.
/// 3. If the Java method does return later, abandonable() cannot hold the tether again and throws
///    std::bad_alloc. The run unwinds as if its Budget had run out, without touching the message.
///
/// Had the script been inside `channelMap.put()` at step 2, that function's Hold would have made
/// cut() fail, and the caller would have tried again a moment later.
///
/// See "Abandoned scripts" in docs/internals/threading.md. Thread-safe unless noted.
class Tether
{
public:
    using Clock = std::chrono::steady_clock;

    /// Holds a tether while it exists. Throws if it has been cut.
    class Hold
    {
    public:
        /// Does nothing if `tether` is null.
        explicit Hold(Tether *tether = current()) : m_tether(tether)
        {
            if (m_tether)
                m_tether->hold();
        }
        ~Hold()
        {
            if (m_tether)
                m_tether->release();
        }
        Q_DISABLE_COPY_MOVE(Hold)

    private:
        Tether *const m_tether;
    };

    /// Returns the calling thread's tether, or null if it is no script thread.
    static Tether *current() { return s_current; }
    /// Returns whether the calling thread has been abandoned.
    static bool isCurrentCut() { return s_current && s_current->isCut(); }
    /// Makes this the tether of the calling thread, which must not have one yet.
    void makeCurrent()
    {
        MILLRACE_CHECK(!s_current);
        s_current = this;
    }

    /// Returns the result of `work`, during which the thread may be abandoned, unless an outer Hold
    /// prevents it. Throws afterward if that has happened. Neither `work` nor the destructors of
    /// the calling frames may use anything of the run's caller.
    template<typename Work>
    static auto abandonable(Work &&work)
    {
        Tether *const tether = current();
        if (!tether)
            return work();
        tether->release();
        auto result = [&] {
            try {
                return work();
            } catch (const std::bad_alloc &) {
                tether->hold();
                throw;
            }
        }();
        tether->hold();
        return result;
    }

    /// Cuts the tether for good, unless it is held. Returns whether it did. Call it on the caller's
    /// thread.
    bool cut()
    {
        MILLRACE_CHECK(s_current != this);
        const std::lock_guard lock(m_cutting);
        if (int unheld = 0; !m_holds.compare_exchange_strong(unheld, cutHolds))
            return false;
        m_whenCut();
        return true;
    }
    bool isCut() const { return m_holds < 0; }
    /// Sets what cut() calls before the thread may unwind. Call it while holding the tether.
    void setWhenCut(std::function<void()> whenCut) { m_whenCut = std::move(whenCut); }

    /// Returns when the run's Script timeout ends.
    Clock::time_point deadline() const { return m_deadline; }
    void setDeadline(Clock::time_point deadline) { m_deadline = deadline; }

    /// Sets the stack trace of the abandonable call that follows, and returns the previous one.
    /// Call it while holding the tether, or while no task can hold it.
    QString exchangeStack(QString stack) { return std::exchange(m_stack, std::move(stack)); }

private:
    static constexpr int cutHolds = std::numeric_limits<int>::min() / 2;
    static constinit inline thread_local Tether *s_current = nullptr;

    void hold()
    {
        if (m_holds++ >= 0)
            return;
        --m_holds;
        const std::lock_guard waitForCut(m_cutting);
        throw std::bad_alloc();
    }
    void release()
    {
        // Otherwise abandonable() was nested without a Hold in between, and the tether would seem
        // to be cut while the caller is still waiting.
        const int holds = m_holds--;
        MILLRACE_CHECK(holds != 0);
    }

    // The number of holds, starting with the thread's own. Once cut, it stays far below zero.
    std::atomic<int> m_holds = 1;
    std::atomic<Clock::time_point> m_deadline = Clock::time_point::max();
    std::mutex m_cutting;
    std::function<void()> m_whenCut;
    QString m_stack;
};

} // namespace millrace
