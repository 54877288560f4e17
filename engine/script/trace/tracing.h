// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reports what a running script does to the ScriptTrace of its preview. Outside a preview the
/// functions do nothing. Use them only on the thread that holds the runtime, with no exception
/// pending.

#include "engine/script/realm/host.h"
#include "engine/script/trace/script_trace.h"

namespace millrace {

struct ScriptFailure;

/// Defines `__probe`; see e4x/probes.h. `files` has the functions of preview_files.h. Returns
/// false if memory runs out.
bool installProbes(Host &host, JSValueConst files);

/// Returns the trace of the running script, or null.
inline ScriptTrace *traceOf(const Host &host)
{
    return host.environment().trace.get();
}
/// Returns the connector of the running script.
MetaDataId runningConnector(const Host &host);
/// Returns the line of the user's code that is running.
ScriptPosition currentPosition(Host &host);

/// Records a log entry and returns true if the script runs in a preview.
bool traceLogEntry(Host &host, LogLevel level, const QString &text);
/// Records a call that the preview does not allow.
void traceBlockedCall(Host &host, SideEffect kind, const QString &target);
/// Records the verdict of the rule that has just returned.
void traceVerdict(Host &host, bool isAccepted);
/// Records the end of a run. `failure` is null if it succeeded, and may be reworded.
void traceEnd(Host &host, ScriptFailure *failure);

} // namespace millrace
