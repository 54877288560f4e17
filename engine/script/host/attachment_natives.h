// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/host/js.h"

namespace millrace {

/// Adds the functions that attachments.js uses to read and store attachments to the object
/// `native`. They report failures as script exceptions. Call on the thread that holds the runtime.
void addAttachmentFunctions(JSContext *context, JSValueConst native);

} // namespace millrace
