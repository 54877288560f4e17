// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The script classes `Response` and `Status`. Use only on the thread that holds the runtime. The
/// `new` functions return an owned value, or JS_EXCEPTION if memory runs out.

#include "engine/model/message/response.h"
#include "engine/script/js/js.h"

#include <functional>
#include <optional>

namespace millrace {

/// Registers both classes. Call once per context, before the other functions.
void installResponseObjects(JSContext *context);

/// Creates a script object that holds a copy of `response`.
JSValue newResponseObject(JSContext *context, const Response &response);
/// Like newResponseObject(), but calls `onUse` when a script first reads it or passes it on.
JSValue newWatchedResponse(JSContext *context, const Response &response,
                           std::function<void(JSContext *)> onUse);
/// How a script uses a response.
enum class ResponseUse {
    Read, ///< It sets a property, or gets another one than the status.
    Passed, ///< It returns the response, puts it into a map or makes a text of it.
};
/// Returns the real response. Returns nothing with a pending exception if it fails for a Read, and
/// without one if the placeholder must do for now.
using FetchResponse = std::function<std::optional<Response>(JSContext *, ResponseUse)>;
/// Creates an object that holds `placeholder` until a script uses it, and then what `fetch`
/// returns.
JSValue newDeferredResponse(JSContext *context, const Response &placeholder, FetchResponse fetch);
/// Returns whether `value` is such an object, and still has its placeholder.
bool hasPlaceholderResponse(JSValueConst value);
/// Returns the response that `value` holds, or null if it is not a Response. The pointer is valid
/// as long as `value`.
const Response *responseOf(JSValueConst value);
/// Like responseOf(), but includes the changes that scripts of other realms have made.
const Response *currentResponseOf(JSContext *context, JSValueConst value);

/// Creates a Status constant. Host keeps one per status so that scripts can compare with `===`.
JSValue newStatusObject(JSContext *context, MessageStatus status);
/// Returns the status that `value` represents, or nullopt if it is not a Status.
std::optional<MessageStatus> statusOf(JSValueConst value);

/// Creates the constructor for `new Response(status, message, statusMessage, error)`.
JSValue newResponseConstructor(JSContext *context);

} // namespace millrace
