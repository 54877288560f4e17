// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/preview/debug_session.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

namespace {

bool hits(const Breakpoint &breakpoint, const ReachedStatement &statement)
{
    const SourceLocation &wanted = breakpoint.position.location;
    const SourceLocation &reached = statement.position.location;
    if (breakpoint.kind != Breakpoint::Kind::Line || wanted.line <= statement.previousLine
        || wanted.line > reached.line || wanted.kind != reached.kind)
        return false;
    if (wanted.kind == SourceLocation::Kind::CodeTemplate)
        return wanted.name == reached.name;
    return breakpoint.position.connector == statement.position.connector
        && wanted.context == reached.context && wanted.index == reached.index;
}

bool endsStep(DebugStep step, const ReachedStatement &from, const ReachedStatement &to)
{
    switch (step) {
    case DebugStep::Continue: return false;
    case DebugStep::Into: return true;
    case DebugStep::Over: return to.run != from.run || to.depth <= from.depth;
    case DebugStep::Out: return to.run != from.run || to.depth < from.depth;
    }
    return false;
}

} // namespace

DebugSession::DebugSession(DebugSessionId id, std::vector<Breakpoint> breakpoints, DebugStep step,
                           std::chrono::milliseconds timeout)
    : m_id(id), m_timeout(timeout), m_breakpoints(std::move(breakpoints)), m_step(step)
{}

Error DebugSession::ended()
{
    return {ErrorCode::NotFound, u"The debugger session has ended"_s};
}

void DebugSession::run(const Preview &preview)
{
    PreviewResult result = preview(*this, m_stop.get_token());
    const bool wasEnded = !m_stop.request_stop();
    std::unique_lock lock(m_mutex);
    const auto promise = std::exchange(m_nextState, std::nullopt);
    const std::deque<Request> unanswered = std::exchange(m_requests, {});
    lock.unlock();
    for (const Request &request : unanswered)
        request(nullptr);
    if (promise && wasEnded)
        (*promise)(ended());
    else if (promise)
        (*promise)(DebugState{m_id, {}, std::move(result)});
}

bool DebugSession::shouldPause(const ReachedStatement &statement)
{
    const std::lock_guard lock(m_mutex);
    if (!m_nextState || m_stop.stop_requested())
        return false;
    // pause() ends a session that its client has canceled.
    bool pauses = m_nextState->isCanceled() || statement.isDebuggerStatement
        || endsStep(m_step, m_lastPause, statement);
    m_reached = statement;
    m_conditions.clear();
    for (const Breakpoint &breakpoint : m_breakpoints) {
        if (!hits(breakpoint, statement))
            continue;
        pauses |= breakpoint.condition.isEmpty();
        m_conditions << breakpoint.condition;
    }
    if (pauses)
        m_conditions.clear();
    return pauses || !m_conditions.isEmpty();
}

bool DebugSession::shouldPauseAtException()
{
    const std::lock_guard lock(m_mutex);
    m_conditions.clear();
    return m_nextState && !m_stop.stop_requested()
        && std::ranges::count(m_breakpoints, Breakpoint::Kind::Exception, &Breakpoint::kind) > 0;
}

// A condition that throws pauses, so that a mistake in it does not go unnoticed.
bool DebugSession::isAnyConditionMet(PausedScript &script) const
{
    return std::ranges::any_of(m_conditions, [&](const QString &condition) {
        const Result<DebugValue> value = script.evaluate(0, u"!!(%1\n)"_s.arg(condition),
                                                         m_timeout);
        return !value || value->text != u"false";
    });
}

void DebugSession::pause(PausedScript &script)
{
    if (!m_conditions.isEmpty() && !isAnyConditionMet(script))
        return;
    m_lastPause = m_reached;
    std::unique_lock lock(m_mutex);
    const auto promise = *std::exchange(m_nextState, std::nullopt);
    lock.unlock();
    promise(DebugState{m_id, script.stack(), script.resultSoFar()});
    if (promise.future().resultCount() == 0) // It was canceled.
        end();

    // Requests that came before resume() are still answered.
    lock.lock();
    const auto hasWork = [this] { return m_nextState || !m_requests.empty(); };
    while (m_changed.wait(lock, m_stop.get_token(), hasWork) && !m_requests.empty()) {
        const Request request = std::move(m_requests.front());
        m_requests.pop_front();
        lock.unlock();
        request(m_stop.stop_requested() ? nullptr : &script);
        lock.lock();
    }
}

Result<void> DebugSession::checkPaused() const
{
    if (m_stop.stop_requested())
        return ended();
    if (m_nextState)
        return Error{ErrorCode::Busy, u"The script is running"_s};
    return {};
}

QFuture<Result<DebugState>> DebugSession::resume(std::vector<Breakpoint> breakpoints,
                                                 DebugStep step)
{
    const std::lock_guard lock(m_mutex);
    if (const Result<void> paused = checkPaused(); !paused)
        return readyFuture<Result<DebugState>>(paused.error());
    m_breakpoints = std::move(breakpoints);
    m_step = step;
    m_changed.notify_all();
    return m_nextState.emplace().future();
}

template<typename T>
QFuture<Result<T>> DebugSession::ask(std::function<Result<T>(PausedScript &)> question)
{
    const std::lock_guard lock(m_mutex);
    if (const Result<void> paused = checkPaused(); !paused)
        return readyFuture<Result<T>>(paused.error());
    const SharedPromise<Result<T>> promise;
    m_requests.push_back([promise, question](PausedScript *script) {
        promise(script ? question(*script) : Result<T>(ended()));
    });
    m_changed.notify_all();
    return promise.future();
}

QFuture<Result<DebugValue>> DebugSession::evaluate(int frame, const QString &expression)
{
    return ask<DebugValue>([this, frame, expression](PausedScript &script) {
        return script.evaluate(frame, expression, m_timeout);
    });
}

QFuture<Result<std::vector<DebugValue>>> DebugSession::children(int reference)
{
    return ask<std::vector<DebugValue>>(
        [this, reference](PausedScript &script) { return script.children(reference, m_timeout); });
}

} // namespace millrace
