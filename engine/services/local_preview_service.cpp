// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/services/local_preview_service.h"

#include "engine/channel/preview/debug_session.h"
#include "engine/runtime/preview_runner.h"
#include "engine/services/request_runner.h"

namespace millrace {

void auditSideEffects(RequestRunner &runner, const PreviewSetup &setup)
{
    if (!setup.allowed && !setup.recorded)
        return;
    runner.record({u"Preview channel with side effects"_s,
                   {{u"channel"_s, setup.channel.name},
                    {u"allowed"_s, sideEffectNames(setup.allowed).join(u", "_s)},
                    {u"recorded"_s, sideEffectNames(setup.recorded).join(u", "_s)}}},
                  Result<void>());
}

QFuture<Result<PreviewResult>> LocalPreviewService::preview(const PreviewRequest &request)
{
    auditSideEffects(m_runner, request.setup);
    return m_runner.runCancelable(std::nullopt,
                                  [this, request](std::stop_token stop) -> Result<PreviewResult> {
                                      const ThreadName name(u"Preview Thread"_s);
                                      return m_previews.run(request, stop);
                                  });
}

QFuture<Result<DebugState>> LocalPreviewService::startDebugging(
    const PreviewRequest &request, const std::vector<Breakpoint> &breakpoints, DebugStep step)
{
    auditSideEffects(m_runner, request.setup);
    std::unique_lock lock(m_mutex);
    std::erase_if(m_sessions, [](const auto &entry) { return entry.second.expired(); });
    const DebugSessionId id = ++m_lastSession;
    const auto session = std::make_shared<DebugSession>(id, breakpoints, step,
                                                        request.setup.timeout);
    m_sessions.emplace(id, session);
    lock.unlock();

    const QFuture<Result<DebugState>> first = session->firstState();
    const QFuture<Result<void>> running = m_runner.run([this, request, session]() -> Result<void> {
        const ThreadName name(u"Debugger Thread"_s);
        const std::stop_callback onShutdown(m_runner.shutdownToken(), [&] { session->end(); });
        session->run([&](ScriptDebugger &debugger, std::stop_token stop) {
            return m_previews.run(request, stop, &debugger);
        });
        return {};
    });
    if (running.isFinished() && !running.result())
        return readyFuture<Result<DebugState>>(running.result().error());
    return first;
}

std::shared_ptr<DebugSession> LocalPreviewService::find(DebugSessionId id)
{
    const std::lock_guard lock(m_mutex);
    const auto found = m_sessions.find(id);
    return found == m_sessions.end() ? nullptr : found->second.lock();
}

QFuture<Result<DebugState>> LocalPreviewService::resumeDebugging(
    DebugSessionId session, const std::vector<Breakpoint> &breakpoints, DebugStep step)
{
    const auto found = find(session);
    return found ? found->resume(breakpoints, step)
                 : readyFuture<Result<DebugState>>(DebugSession::ended());
}

QFuture<Result<DebugValue>> LocalPreviewService::debugEvaluate(DebugSessionId session, int frame,
                                                               const QString &expression)
{
    const auto found = find(session);
    return found ? found->evaluate(frame, expression)
                 : readyFuture<Result<DebugValue>>(DebugSession::ended());
}

QFuture<Result<std::vector<DebugValue>>> LocalPreviewService::debugChildren(DebugSessionId session,
                                                                            int reference)
{
    const auto found = find(session);
    return found ? found->children(reference)
                 : readyFuture<Result<std::vector<DebugValue>>>(DebugSession::ended());
}

void LocalPreviewService::endDebugging(DebugSessionId session)
{
    if (const auto found = find(session))
        found->end();
}

} // namespace millrace
