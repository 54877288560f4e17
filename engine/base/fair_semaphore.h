// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <condition_variable>
#include <list>
#include <mutex>
#include <optional>
#include <stop_token>
#include <utility>

namespace millrace {

/// A counting semaphore that serves waiters in arrival order, which std::counting_semaphore does
/// not guarantee. Channels use it to enforce Max Processing Threads without reordering messages.
///
/// Thread-safe. It must outlive its permits.
class FairSemaphore
{
public:
    /// Owns one permit and releases it on destruction. Move-only.
    class Permit
    {
    public:
        Permit() = default;
        explicit Permit(FairSemaphore *semaphore) : m_semaphore(semaphore) {}
        Permit(Permit &&other) noexcept : m_semaphore(std::exchange(other.m_semaphore, nullptr)) {}
        Permit &operator=(Permit &&other) noexcept;
        ~Permit() { release(); }
        /// Releases the permit early. Does nothing if none is held.
        void release();
        bool held() const { return m_semaphore; }

    private:
        FairSemaphore *m_semaphore = nullptr;
    };

    explicit FairSemaphore(int permits) : m_free(permits) {}

    /// Blocks until a permit is available. Returns nullopt if `stop` is requested first.
    std::optional<Permit> acquire(std::stop_token stop = {});
    /// Returns a permit without blocking, or nullopt if none is free or another thread is waiting.
    std::optional<Permit> tryAcquire();
    int waiterCount() const;

private:
    struct Waiter
    {
        bool served = false;
    };
    void release();
    void serveNext(); ///< Requires m_mutex.

    mutable std::mutex m_mutex;
    std::condition_variable_any m_changed;
    int m_free; ///< Guarded by m_mutex.
    std::list<Waiter *> m_waiters; ///< In arrival order. Guarded by m_mutex.
};

} // namespace millrace
