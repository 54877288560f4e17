// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/host/js.h"
#include "engine/script/script_pool.h"
#include "engine/script/script_program.h"

namespace millrace {

/// The file name under which a ScriptProgram is compiled. It identifies the program's stack frames.
inline constexpr char programFileName[] = "script";

/// Clears the pending exception of `context` and describes it, with program lines mapped back to
/// the user's scripts. An unprintable exception gets a generic message. Call it on the thread that
/// is using the runtime.
ScriptFailure takeFailure(JSContext *context, const ScriptProgram &program);

} // namespace millrace
