// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/js/js.h"

namespace millrace {

/// Throws a Java exception into the script and returns JS_EXCEPTION. Scripts catch an error with
/// the text "JavaException: className: message"; a null `message` prints as "null". Call on the
/// thread that holds the runtime.
JSValue throwJava(JSContext *context, const char *className, const QString &message);

} // namespace millrace
