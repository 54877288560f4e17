// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Makes a run fail once it has needed something that Millrace lacks, even if the script catches
/// the error. Its handlers still run, so that they can clean up. Use only on the thread that holds
/// the runtime.

#include "engine/script/js/js.h"

namespace millrace {

/// Records the pending exception as the run's failure, unless it has one. Returns JS_EXCEPTION.
JSValue failAsUnsupported(JSContext *context);

/// Returns false with a pending exception if the run has made an unsupported call. Its data may be
/// wrong then, and must not leave the script.
bool checkNoUnsupportedCall(JSContext *context);

/// Adds the functions with which the JavaScript runtime reports unsupported calls to `native`.
void addUnsupportedCallFunctions(JSContext *context, JSValueConst native);

} // namespace millrace
