// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/preview_service.h"

#include <map>
#include <memory>
#include <mutex>

namespace millrace {

class DebugSession;
class PreviewRunner;
class RequestRunner;

/// Records in the event log that `setup` is run, if it allows a side effect.
void auditSideEffects(RequestRunner &runner, const PreviewSetup &setup);

/// Implements PreviewService in the engine's process. Only a preview that is allowed a side effect
/// is recorded in the event log.
class LocalPreviewService final : public PreviewService
{
public:
    /// The arguments must outlive this object. Shutting `runner` down ends all sessions.
    LocalPreviewService(RequestRunner &runner, const PreviewRunner &previews)
        : m_runner(runner), m_previews(previews)
    {}

    QFuture<Result<PreviewResult>> preview(const PreviewRequest &request) override;
    QFuture<Result<DebugState>> startDebugging(const PreviewRequest &request,
                                               const std::vector<Breakpoint> &breakpoints,
                                               DebugStep step) override;
    QFuture<Result<DebugState>> resumeDebugging(DebugSessionId session,
                                                const std::vector<Breakpoint> &breakpoints,
                                                DebugStep step) override;
    QFuture<Result<DebugValue>> debugEvaluate(DebugSessionId session, int frame,
                                              const QString &expression) override;
    QFuture<Result<std::vector<DebugValue>>> debugChildren(DebugSessionId session,
                                                           int reference) override;
    void endDebugging(DebugSessionId session) override;

private:
    std::shared_ptr<DebugSession> find(DebugSessionId id);

    RequestRunner &m_runner;
    const PreviewRunner &m_previews;
    std::mutex m_mutex; ///< Guards the members below.
    std::map<DebugSessionId, std::weak_ptr<DebugSession>> m_sessions; ///< Their threads own them.
    DebugSessionId m_lastSession = 0;
};

} // namespace millrace
