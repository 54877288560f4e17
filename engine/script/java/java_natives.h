// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Registers the C++ functions behind the built-in Java classes (the JavaScript files in this
/// folder) on the object `native`. Use only on the thread that holds the runtime.
///
/// The registered functions report failures as Java exceptions or, for file operations, as a
/// negated errno. They poll Host::shouldStop() during long operations and call checkAccess() before
/// using files, the network or processes.

#include "engine/script/js/js.h"

namespace millrace {

/// Adds all groups below.
void addJavaFunctions(JSContext *context, JSValueConst native);

void addSystemNatives(JSContext *context, JSValueConst native);
void addCharsetNatives(JSContext *context, JSValueConst native);
void addDateNatives(JSContext *context, JSValueConst native);
void addCalendarNatives(JSContext *context, JSValueConst native);
void addTimeNatives(JSContext *context, JSValueConst native);
void addDecimalNatives(JSContext *context, JSValueConst native);
void addZoneNatives(JSContext *context, JSValueConst native);
void addRegexNatives(JSContext *context, JSValueConst native);
void addFileNatives(JSContext *context, JSValueConst native);
void addProcessNatives(JSContext *context, JSValueConst native);
void addZipNatives(JSContext *context, JSValueConst native);
void addCryptoNatives(JSContext *context, JSValueConst native);
void addXmlNatives(JSContext *context, JSValueConst native);
void addHttpNatives(JSContext *context, JSValueConst native);

} // namespace millrace
