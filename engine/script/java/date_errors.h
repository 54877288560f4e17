// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/script/host/unsupported_calls.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"

namespace millrace {

/// Throws an error of the date functions in engine/text, and returns JS_EXCEPTION. If something is
/// not supported or the data of a zone is missing, the run fails even if the script catches the
/// error. Any other error becomes a Java exception of `className`.
inline JSValue throwDateError(JSContext *context, const Error &error,
                              const char *className = "java.lang.IllegalArgumentException")
{
    if (error.code == ErrorCode::Io) {
        JS_ThrowInternalError(context, "%s", error.message.toUtf8().constData());
        return failAsUnsupported(context);
    }
    if (error.code != ErrorCode::Exhausted)
        return throwJava(context, className, error.message);
    const js::Owned text(context, js::newString(context, error.message));
    JSValueConst arguments[] = {text};
    return JS_Call(context, Host::of(context).helper(HostHelper::Refuse), JS_UNDEFINED, 1,
                   arguments);
}

} // namespace millrace
