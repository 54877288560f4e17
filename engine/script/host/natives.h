// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Registers the C++ functions that the JavaScript files in this folder call through the object
/// `native`. Those functions report failures as script exceptions. Use only on the thread that
/// holds the runtime.

#include "engine/script/js/js.h"
#include "engine/script/script_services.h"

#include <optional>

namespace millrace {

class Charset;

/// Adds the core functions, such as logging and routing, and all groups below.
void addNativeFunctions(JSContext *context, JSValueConst native);
void addCheckedCallFunctions(JSContext *context, JSValueConst native);
void addObjectFunctions(JSContext *context, JSValueConst native);
void addCodecFunctions(JSContext *context, JSValueConst native); ///< Base64, digests, RTF.
void addJsonFunctions(JSContext *context, JSValueConst native);
void addMailFunctions(JSContext *context, JSValueConst native);
void addReplaceFunctions(JSContext *context, JSValueConst native);
void addXmlFunctions(JSContext *context, JSValueConst native);
void addServiceFunctions(JSContext *context, JSValueConst native);
void addDatabaseFunctions(JSContext *context, JSValueConst native);

/// Converts a script array of alternating names and values. Returns nullopt with a pending
/// exception on failure.
std::optional<TextPairs> textPairsFromScript(JSContext *context, JSValueConst flat);

/// Decodes Base64 in either alphabet, and skips other characters. A new group starts after padding,
/// so parts that were encoded separately can be joined.
QByteArray decodeLenientBase64(JSContext *context, QByteArray text);

/// Encodes `utf8`, and adds a warning to the script's message if characters become '?'.
QByteArray encodeForScript(JSContext *context, const Charset &charset, const QByteArray &utf8);

} // namespace millrace
