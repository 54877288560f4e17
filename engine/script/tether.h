// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <atomic>
#include <chrono>
#include <functional>
#include <limits>
#include <mutex>
#include <new>

namespace millrace {

/// Connects a ScriptThread to the caller that waits for it. The thread may use the caller's
/// message, maps and services only while it holds the tether, and the caller may cut the tether
/// only while nobody holds it. See "Abandoned scripts" in docs/internals/threading.md.
///
/// The tether is held except inside abandonable(). Holding a cut one throws std::bad_alloc, so the
/// run unwinds as if its Budget had run out. Thread-safe unless noted.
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
    void makeCurrent() { s_current = this; }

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

    /// Cuts the tether for good, unless it is held. Returns whether it did.
    bool cut()
    {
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
    void release() { --m_holds; }

    std::atomic<int> m_holds = 1;
    std::atomic<Clock::time_point> m_deadline = Clock::time_point::max();
    std::mutex m_cutting;
    std::function<void()> m_whenCut;
};

} // namespace millrace
