// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/testing/preview.h"

#include <QFuture>

namespace millrace {

/// Runs and debugs channels on sample messages, with simulated connectors and without side effects.
/// See docs/reference/preview.md.
///
/// Methods are thread-safe and do not block; see EngineServices. Previews run in parallel, and
/// canceling a future interrupts its scripts.
class PreviewService
{
public:
    virtual ~PreviewService() = default;

    /// Runs a preview. What goes wrong in the channel is part of the result.
    virtual QFuture<Result<PreviewResult>> preview(const PreviewRequest &request) = 0;

    /// Starts a preview in the debugger and returns when it first pauses or ends. With Into it
    /// pauses at the first statement. A paused session lasts until endDebugging().
    virtual QFuture<Result<DebugState>> startDebugging(const PreviewRequest &request,
                                                       const std::vector<Breakpoint> &breakpoints,
                                                       DebugStep step) = 0;
    /// Replaces the breakpoints of a paused session and resumes it. Like the next two methods, it
    /// fails with NotFound if the session has ended and with Busy if it is running.
    virtual QFuture<Result<DebugState>> resumeDebugging(DebugSessionId session,
                                                        const std::vector<Breakpoint> &breakpoints,
                                                        DebugStep step) = 0;
    /// Evaluates an expression, which may use E4X and assign, in a frame of DebugState::stack.
    /// Fails with Script if it throws or takes longer than the timeout.
    virtual QFuture<Result<DebugValue>> debugEvaluate(DebugSessionId session, int frame,
                                                      const QString &expression) = 0;
    /// Returns the variables, properties, entries or nodes below a value, at most 1,000. Fails with
    /// NotFound for a reference of an earlier pause.
    virtual QFuture<Result<std::vector<DebugValue>>> debugChildren(DebugSessionId session,
                                                                   int reference) = 0;
    /// Interrupts a session and discards it. Does nothing if it has ended.
    virtual void endDebugging(DebugSessionId session) = 0;
};

/// The methods of PreviewService that work over a socket; see EngineServices.
#define MILLRACE_PREVIEW_SERVICE_METHODS(X)                                                        \
    X(preview, 1, Nothing)                                                                         \
    X(resumeDebugging, 3, Nothing)                                                                 \
    X(debugEvaluate, 3, Nothing)                                                                   \
    X(debugChildren, 2, Nothing)

} // namespace millrace
