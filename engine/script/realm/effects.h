// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Orders what a script does outside the engine after the work that came before it. Use only on the
/// thread that holds the runtime.

#include "engine/script/own_output_check.h"

#include <quickjs/quickjs.h>

namespace millrace {

/// Calls ScriptContext::beforeEffect. Returns false with a pending exception if the script has to
/// end instead.
bool awaitEarlierWork(JSContext *context);

/// Calls ScriptContext::noteEffect.
void noteEffect(JSContext *context);

/// Must precede anything that may have an effect outside the engine; checkAccess() includes it.
/// Returns false with a pending exception if the script has to end instead.
bool prepareEffect(JSContext *context);

/// Returns the ScriptContext::ownOutput of the current run, or null.
OwnOutputCheck *ownOutputCheck(JSContext *context);

/// Must precede a call that sends `output`, also in a preview. Returns false with a pending
/// exception if the call must not be made.
bool admitOutput(JSContext *context, const OwnOutput &output);

} // namespace millrace
