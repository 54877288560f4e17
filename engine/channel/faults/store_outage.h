// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <chrono>
#include <functional>
#include <mutex>
#include <stop_token>

namespace millrace {

struct CompiledChannel;

/// Returns whether a store error is due to the disk or the server rather than to the data.
inline bool isOutage(const Error &error)
{
    return error.code == ErrorCode::Io || error.code == ErrorCode::Busy;
}

/// Tracks the messages of a channel that wait for the database, and reports the beginning and the
/// end of each outage once. Thread-safe.
class StoreOutage
{
public:
    /// Once a message has waited for three seconds, its thread calls `whenLasting` before each
    /// further attempt. `compiled` must outlive this object.
    StoreOutage(const CompiledChannel &compiled, std::function<void()> whenLasting)
        : m_compiled(compiled), m_whenLasting(std::move(whenLasting))
    {}

    /// Paces the attempts of one thread. It counts as waiting from the first pause() on.
    class Waiter
    {
    public:
        explicit Waiter(StoreOutage &outage) : m_outage(outage) {}
        Waiter(const Waiter &) = delete;
        Waiter &operator=(const Waiter &) = delete;
        ~Waiter();

        /// Sleeps after an attempt failed with `error`. Returns false if `halted` is requested.
        bool pause(const Error &error, const std::stop_token &halted);
        /// Records that the wait ended because the database works again.
        void setSucceeded() { m_hasSucceeded = true; }

    private:
        StoreOutage &m_outage;
        std::optional<std::chrono::steady_clock::time_point> m_since;
        bool m_hasSucceeded = false;
    };

    /// Calls `access`, which returns a Result and must be safe to repeat, until it does not fail
    /// with an outage or `halted` is requested. Returns its last result.
    template<typename Access>
    auto outlast(const std::stop_token &halted, const Access &access)
    {
        for (Waiter waiter(*this);;) {
            auto result = access();
            if (result)
                waiter.setSucceeded();
            if (result || !isOutage(result.error()) || !waiter.pause(result.error(), halted))
                return result;
        }
    }

    /// Returns why messages are waiting, or an empty string if none is.
    QString problem() const;

private:
    void enter(const Error &error);
    bool leave(); ///< Returns whether the caller was the last to wait.

    const CompiledChannel &m_compiled;
    const std::function<void()> m_whenLasting;

    mutable std::mutex m_mutex; ///< Guards the members below.
    int m_waiters = 0;
    QString m_problem;
};

} // namespace millrace
