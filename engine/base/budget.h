// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "engine/base/result.h"

#include <chrono>
#include <functional>
#include <new>
#include <optional>
#include <stop_token>

namespace millrace {

/// The size of a Budget.
struct BudgetLimits
{
    qint64 memoryBytes = 64 << 20; ///< In addition to the allowance for the input.
    std::chrono::milliseconds processorTime = std::chrono::seconds(120); ///< Zero means no limit.
    const char *memorySetting = "Message memory limit (messageMegabytes)"; ///< Named in errors.
    qint64 inputBytes = 256 << 20; ///< The size of the largest message that a channel processes.
};

/// Bounds the memory, processor time and nesting depth of the work on a message, and cancels it.
/// See docs/reference/resource_limits.md.
///
/// While it exists, a budget applies to everything that its thread does, in place of any earlier
/// one. Parsers and serializers report their work through the static functions, which do nothing
/// on a thread without a budget. Running out throws std::bad_alloc, as a failed allocation does, so
/// both take the same path and no caller can mistake partial output for a result. withinBudget()
/// turns the exception into an Error. It must not pass through the frames of a C library.
///
/// Create a budget on the stack, and use it only on that thread.
class Budget
{
    using Clock = std::chrono::steady_clock;

public:
    /// The memory allowed per byte of input, so that large messages need no special settings.
    static constexpr qint64 inputFactor = 16;
    static constexpr size_t maxDepth = 1000;

    /// `shouldStop` is polled and may be null.
    Budget(const BudgetLimits &limits, qint64 inputBytes, std::function<bool()> shouldStop);
    ~Budget();
    Q_DISABLE_COPY_MOVE(Budget)

    /// Returns the calling thread's budget, or null.
    static Budget *current() { return s_current; }

    /// Accounts for `bytes` that are about to be allocated and filled. Throws if they do not fit.
    static void charge(qint64 bytes)
    {
        if (s_current && !s_current->tryCharge(bytes))
            throw std::bad_alloc();
        spend(1 + bytes / 64);
    }
    /// Accounts for charged memory that has been freed.
    static void refund(qint64 bytes);
    /// Raises the memory limit for input that was not known at the start, such as an attachment.
    static void addInput(qint64 bytes);
    /// Accounts for `steps` of at most about a microsecond each, and calls check() now and then.
    static void spend(qint64 steps)
    {
        if (s_current && (s_current->m_stepsUntilCheck -= steps) < 0)
            check();
    }
    /// Throws if the budget has run out or the work is to stop.
    static void check();
    /// Throws if `depth` exceeds maxDepth.
    static void checkDepth(size_t depth);

    /// Like charge(), but returns false instead of throwing.
    bool tryCharge(qint64 bytes);
    /// Like tryCharge(), for memory that outlives every Scope. `bytes` may be negative.
    bool tryRetain(qint64 bytes);
    /// Like check(), but returns false instead of throwing.
    bool mayContinue();
    /// Reads the clock and returns whether error() is set. Does not poll for a stop.
    bool hasRunOut();
    /// Sets error() for a limit that the caller enforces, unless it is already set.
    void fail(const QString &reason);
    /// Like fail(), for a caught std::bad_alloc.
    void failAllocation();
    /// Returns the first failure: Exhausted, Timeout or Stopped.
    const std::optional<Error> &error() const { return m_error; }

    /// Refunds everything that is charged during its lifetime.
    class Scope
    {
    public:
        Scope() : m_budget(s_current), m_used(m_budget ? m_budget->m_used : 0) {}
        ~Scope()
        {
            if (m_budget)
                m_budget->m_used = m_used;
        }
        Q_DISABLE_COPY_MOVE(Scope)

    private:
        Budget *const m_budget;
        const qint64 m_used;
    };

    /// Sets the thread's budgets aside for work that belongs to another message or must finish.
    class Suspension
    {
    public:
        Suspension();
        ~Suspension();
        Q_DISABLE_COPY_MOVE(Suspension)

    private:
        Budget *const m_budget;
        const Clock::time_point m_start = Clock::now();
    };

private:
    static constexpr qint64 stepsPerCheck = 1 << 14;
    static constinit inline thread_local Budget *s_current = nullptr;

    const BudgetLimits m_limits;
    const std::function<bool()> m_shouldStop;
    Budget *const m_outer;
    qint64 m_capacity;
    qint64 m_used = 0;
    qint64 m_stepsUntilCheck = stepsPerCheck;
    Clock::time_point m_lastReading = Clock::now();
    std::optional<std::chrono::nanoseconds> m_deadline; ///< In the thread's processor time.
    std::optional<Error> m_error;
};

/// Calls `work` under a new Budget for `inputBytes` of input. If the work is abandoned, fails with
/// Exhausted or Timeout, naming the setting, or with Stopped.
template<typename Work>
Result<void> withinBudget(const BudgetLimits &limits, qint64 inputBytes,
                          const std::stop_token &stop, Work &&work)
{
    Budget budget(limits, inputBytes, [&stop] { return stop.stop_requested(); });
    try {
        work();
        return {};
    } catch (const std::bad_alloc &) {
        budget.failAllocation();
        return *budget.error();
    }
}

/// Returns the Result of `work`, or Io if the system runs out of memory. This is for bookkeeping
/// outside a budget, where the message is not at fault and can be tried again.
template<typename Work>
auto unlessOutOfMemory(Work &&work) -> decltype(work())
{
    try {
        return work();
    } catch (const std::bad_alloc &) {
        return Error{ErrorCode::Io, u"the system is out of memory"_s};
    }
}

} // namespace millrace
