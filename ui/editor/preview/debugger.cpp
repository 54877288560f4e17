// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/debugger.h"

#include "engine/base/when_ready.h"

namespace millrace::ui {

Debugger::Debugger(PreviewService &service, QObject *parent) : QObject(parent), m_service(service)
{}

Debugger::~Debugger()
{
    m_pending.cancel();
    if (m_session)
        m_service.endDebugging(*m_session);
}

void Debugger::start(const PreviewRequest &request, const std::vector<Breakpoint> &breakpoints)
{
    if (m_state == State::Inactive)
        await(m_service.startDebugging(request, breakpoints, DebugStep::Continue));
}

void Debugger::resume(DebugStep step, const std::vector<Breakpoint> &breakpoints)
{
    if (m_state == State::Paused)
        await(m_service.resumeDebugging(*m_session, breakpoints, step));
}

void Debugger::stop()
{
    if (m_state == State::Inactive)
        return;
    m_latest.discard();
    m_pending.cancel();
    if (const auto session = std::exchange(m_session, std::nullopt))
        m_service.endDebugging(*session);
    m_stack.clear();
    m_state = State::Inactive;
    Q_EMIT stateChanged();
}

void Debugger::await(const QFuture<Result<DebugState>> &future)
{
    m_pending = future;
    m_stack.clear();
    m_state = State::Running;
    whenReady(this, future, [this, ticket = m_latest.start()](const Result<DebugState> &state) {
        if (!ticket.isStale())
            arrive(state);
        else if (state && state->isPaused()) // It paused just before it was stopped.
            m_service.endDebugging(state->session);
    });
    Q_EMIT stateChanged();
}

void Debugger::arrive(const Result<DebugState> &state)
{
    if (!state) {
        stop();
        Q_EMIT failed(state.error().message);
        return;
    }
    m_stack = state->stack;
    m_frame = 0;
    m_state = state->isPaused() ? State::Paused : State::Inactive;
    m_session = state->isPaused() ? std::optional(state->session) : std::nullopt;
    Q_EMIT progressed(state->result);
    Q_EMIT stateChanged();
    selectFrame(0);
}

const DebugFrame *Debugger::frame() const
{
    return m_stack.empty() ? nullptr : &m_stack[size_t(m_frame)];
}

void Debugger::selectFrame(int index)
{
    if (index < 0 || size_t(index) >= m_stack.size())
        return;
    m_frame = index;
    Q_EMIT frameSelected();
}

QFuture<Result<DebugValue>> Debugger::evaluate(const QString &expression) const
{
    return m_service.debugEvaluate(m_session.value_or(0), m_frame, expression);
}

QFuture<Result<std::vector<DebugValue>>> Debugger::childrenOf(int reference) const
{
    return m_service.debugChildren(m_session.value_or(0), reference);
}

} // namespace millrace::ui

#include "moc_debugger.cpp"
