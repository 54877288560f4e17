// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/abandoned_thread.h"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <thread>

namespace millrace {

/// Runs scripts for a caller that waits, so that the caller can go on without one that ignores a
/// halt or its time limits. See Tether for what a task may touch. Use from one thread at a time.
class ScriptThread
{
public:
    /// Why a task was abandoned.
    enum class Overrun { Halt, Timeout, ProcessorTime };

    /// When a task has to end, apart from the deadline of its Tether.
    struct Limits
    {
        const std::atomic<bool> &stop;
        std::chrono::milliseconds processorTime; ///< Zero means no limit.
    };

    /// Returns null if the system allows no more threads.
    static std::unique_ptr<ScriptThread> start();
    /// Does not wait for an abandoned task.
    ~ScriptThread();
    Q_DISABLE_COPY_MOVE(ScriptThread)

    /// Runs `task` with the caller's thread name, Actor and LogRedirect, and passes on its
    /// exception. If it is still running a second after it had to end, it is abandoned as soon as
    /// its tether and AbandonedThread::limit allow. Then the reason is returned, and this object
    /// can only be destroyed.
    std::optional<Overrun> run(std::function<void()> task, const Limits &limits,
                               const AbandonedThread::Description &description);
    /// Returns the stack trace of the Java call in which the task was abandoned, if any.
    QString takeStack();

private:
    struct State;

    ScriptThread();
    std::chrono::nanoseconds processorTime();
    bool abandon(const AbandonedThread::Description &description);

    const std::shared_ptr<State> m_state; ///< Shared with the thread.
    std::thread m_thread;
};

} // namespace millrace
