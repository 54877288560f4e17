// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The `reader` object of batch scripts: a TextReader with the methods of java.io.BufferedReader.
/// Read errors throw in the script. Use only on the thread that holds the runtime.

#include "engine/script/js/js.h"
#include "engine/script/text_reader.h"

namespace millrace {

/// Registers the class. Call once per context.
void installReaderObjects(JSContext *context);

/// Wraps `reader`, which must outlive the current run. The object throws if it is used after that
/// run. The caller owns the returned value.
JSValue newReaderObject(JSContext *context, TextReader &reader);

} // namespace millrace
