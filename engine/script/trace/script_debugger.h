// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/testing/preview.h"

namespace millrace {

/// A script that waits in front of a statement. Use it only during ScriptDebugger::pause().
class PausedScript
{
public:
    virtual ~PausedScript() = default;

    /// Returns the function calls in progress, innermost first. It is never empty.
    virtual std::vector<DebugFrame> stack() = 0;
    /// Returns what the preview has recorded up to the pause.
    virtual PreviewResult resultSoFar() = 0;
    /// Implements PreviewService::debugEvaluate(), and gives up after `timeout`.
    virtual Result<DebugValue> evaluate(int frame, const QString &expression,
                                        std::chrono::milliseconds timeout) = 0;
    /// Implements PreviewService::debugChildren(), and gives up after `timeout`.
    virtual Result<std::vector<DebugValue>> children(int reference,
                                                     std::chrono::milliseconds timeout) = 0;
};

/// A statement that is about to run.
struct ReachedStatement
{
    ScriptPosition position;
    int previousLine = 0; ///< That of the statement in front of it in the source, or 0.
    bool isDebuggerStatement = false;
    qint64 run = 0; ///< Differs between the runs of scripts.
    int depth = 0; ///< Is greater in a function than in its caller.
};

/// Decides where scripts pause. It is called on the script's thread, by one script at a time.
class ScriptDebugger
{
public:
    virtual ~ScriptDebugger() = default;

    virtual bool shouldPause(const ReachedStatement &statement) = 0;
    /// Is asked after an exception has ended a script.
    virtual bool shouldPauseAtException() = 0;
    /// Blocks for as long as the script is to wait.
    virtual void pause(PausedScript &script) = 0;
};

} // namespace millrace
