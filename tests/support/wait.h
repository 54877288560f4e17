// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Synchronization primitives for tests. Every wait returns false after waitTimeout, so that a
/// defect fails an assertion instead of hanging the test.

#include <QEventLoop>
#include <QFutureWatcher>
#include <QTimer>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <stop_token>

namespace millrace::test {

/// The time after which a wait is considered hung.
inline constexpr std::chrono::seconds waitTimeout{90};

/// The timeout for QTRY_*_WITH_TIMEOUT. Poll only for what a timer or another process does, or for
/// state that changes without any notification.
inline constexpr int pollTimeoutMs = 30'000;

/// A value that threads can wait on. Thread-safe.
template<typename T>
class Waitable
{
public:
    Waitable(T value = {}) : m_value(value) {}

    T load() const
    {
        const std::lock_guard lock(m_mutex);
        return m_value;
    }
    operator T() const { return load(); }

    Waitable &operator=(T value)
    {
        const std::lock_guard lock(m_mutex);
        m_value = value;
        m_changed.notify_all();
        return *this;
    }
    Waitable &operator+=(T amount)
    {
        const std::lock_guard lock(m_mutex);
        m_value += amount;
        m_changed.notify_all();
        return *this;
    }
    Waitable &operator++() { return *this += 1; }
    Waitable &operator--() { return *this += -1; }

    /// Blocks until the value equals `expected`. Returns false on timeout or if `stop` is
    /// requested.
    bool waitFor(T expected, std::stop_token stop = {}) const
    {
        std::unique_lock lock(m_mutex);
        return m_changed.wait_for(lock, stop, waitTimeout, [&] { return m_value == expected; });
    }

    /// Blocks until the value is `minimum` or more. Returns false on timeout.
    bool waitForAtLeast(T minimum) const
    {
        std::unique_lock lock(m_mutex);
        return m_changed.wait_for(lock, waitTimeout, [&] { return m_value >= minimum; });
    }

private:
    mutable std::mutex m_mutex;
    mutable std::condition_variable_any m_changed;
    T m_value;
};

/// Blocks until `stop` is requested.
inline void waitForStop(std::stop_token stop)
{
    Waitable<bool>().waitFor(true, std::move(stop));
}

/// Runs the event loop until `future` has finished. Returns false on timeout.
template<typename T>
bool waitForFinished(const QFuture<T> &future)
{
    QEventLoop loop;
    QFutureWatcher<T> watcher;
    QObject::connect(&watcher, &QFutureWatcherBase::finished, &loop, &QEventLoop::quit);
    QTimer::singleShot(waitTimeout, &loop, &QEventLoop::quit);
    watcher.setFuture(future);
    loop.exec();
    return future.isFinished();
}

} // namespace millrace::test
