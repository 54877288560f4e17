// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"

#include "engine/script/js/js.h"

namespace millrace {

/// Adds the functions that attachments.js uses to read and store attachments to the object
/// `native`. They report failures as script exceptions. Call on the thread that holds the runtime.
void addAttachmentFunctions(JSContext *context, JSValueConst native);
/// Appends the Attachment objects in the script's `list` to `attachments`. Returns false, with an
/// exception pending, if one is incomplete.
bool readAttachmentList(JSContext *context, JSValueConst list,
                        std::vector<Attachment> &attachments);

} // namespace millrace
