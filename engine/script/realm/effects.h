// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Orders what a script does outside the engine after the work that came before it. Use only on the
/// thread that holds the runtime.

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

} // namespace millrace
