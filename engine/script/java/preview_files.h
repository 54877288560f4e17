// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/js/js.h"

namespace millrace {

/// Adds the functions that stand in for those of java/file_natives.cpp in a preview, with the same
/// names and arguments. They replay or record reads, and list and skip writes. One that returns
/// `undefined` leaves the call to the real function.
void addPreviewFileFunctions(JSContext *context, JSValueConst object);

} // namespace millrace
