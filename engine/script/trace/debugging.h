// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Connects the statement probes of a running script to the ScriptDebugger of its preview. Use only
/// on the thread that holds the runtime.

#include "engine/script/realm/host.h"
#include "engine/script/trace/site_table.h"

namespace millrace {

/// Returns the probe whose number a script passed, or null if there is none or no script runs.
const SiteTable::Site *siteOf(const Host &host, JSValueConst number);

/// If the debugger wants it, pauses in the calls that an exception from `thrown` has just ended.
void pauseAtException(Host &host, const SourceLocation &thrown);

/// Adds the functions that probes.js needs for statements to `natives`.
void addDebuggerFunctions(JSContext *context, JSValueConst natives);

} // namespace millrace
