// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/js/js.h"
#include "engine/script/realm/script_program.h"
#include "engine/script/script_pool.h"

namespace millrace {

/// The file name under which a ScriptProgram is compiled. It identifies the program's stack frames.
inline constexpr char programFileName[] = "script";

/// Gives an error that a script has caught Rhino's message and enumerable properties. Leaves other
/// values alone, and errors whose message is enumerable already. Call it on the thread that is
/// using the runtime.
void explainError(JSContext *context, JSValueConst error, const ScriptProgram &program);

/// Makes the message of an error that a script throws enumerable, as it is in Rhino. This also
/// keeps explainError() from changing it.
void noteThrownError(JSContext *context, JSValueConst error);

/// Returns the innermost position of a stack trace that is in the user's code, if there is one.
SourceLocation locationInStack(const QString &stack, const ScriptProgram &program);

/// Returns the stack trace of the running code, or an empty string if memory runs out.
QString currentStack(JSContext *context);

/// Whose code a stack frame runs.
enum class FrameOwner { User, Runtime, Native };
/// Returns the owner of the frame `level` frames up, and Native if there is no such frame.
FrameOwner frameOwner(JSContext *context, int level);

/// Clears the pending exception of `context` and describes it, with program lines mapped back to
/// the user's scripts. The stack starts with the source line, and a misspelled name gets a
/// suggestion. An unprintable exception gets a generic message. Call it on the thread that
/// is using the runtime.
ScriptFailure takeFailure(JSContext *context, const ScriptProgram &program);

} // namespace millrace
