// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/shared_promise.h"
#include "engine/base/stop_source.h"
#include "engine/script/trace/script_debugger.h"

#include <condition_variable>
#include <deque>
#include <mutex>

namespace millrace {

/// Pauses the scripts of one preview, and passes the requests of a client to their thread.
/// PreviewService describes the requests and their errors.
///
/// Thread-safe. Only run() blocks.
class DebugSession final : private ScriptDebugger
{
public:
    /// Runs a preview under a debugger, until it ends or is stopped.
    using Preview = std::function<PreviewResult(ScriptDebugger &, std::stop_token)>;

    /// `timeout` limits each evaluation.
    DebugSession(DebugSessionId id, std::vector<Breakpoint> breakpoints, DebugStep step,
                 std::chrono::milliseconds timeout);

    /// Returns the first pause or the end. Call it before run().
    QFuture<Result<DebugState>> firstState() const { return m_nextState->future(); }
    /// Runs `preview` on the calling thread. Call it once.
    void run(const Preview &preview);

    QFuture<Result<DebugState>> resume(std::vector<Breakpoint> breakpoints, DebugStep step);
    QFuture<Result<DebugValue>> evaluate(int frame, const QString &expression);
    QFuture<Result<std::vector<DebugValue>>> children(int reference);
    /// Makes run() return soon.
    void end() { m_stop.request_stop(); }

    /// Returns the error for a request to a session that has ended.
    static Error ended();

private:
    /// Answers a request, with an error if it gets no script.
    using Request = std::function<void(PausedScript *)>;

    bool shouldPause(const ReachedStatement &statement) override;
    bool shouldPauseAtException() override;
    void pause(PausedScript &script) override;
    bool isAnyConditionMet(PausedScript &script) const;
    template<typename T>
    QFuture<Result<T>> ask(std::function<Result<T>(PausedScript &)> question);
    Result<void> checkPaused() const; ///< Requires m_mutex.

    const DebugSessionId m_id;
    const std::chrono::milliseconds m_timeout;
    std::stop_source m_stop = newStopSource();

    // Only the thread of the running script uses these.
    ReachedStatement m_reached;
    QStringList m_conditions; ///< If there are any, one must be met for a pause at m_reached.
    ReachedStatement m_lastPause{.position = {}, .run = -1};

    std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable_any m_changed;
    std::vector<Breakpoint> m_breakpoints;
    DebugStep m_step;
    /// What the client waits for. Unset while the session is paused and after its end.
    std::optional<SharedPromise<Result<DebugState>>> m_nextState{std::in_place};
    std::deque<Request> m_requests;
};

} // namespace millrace
