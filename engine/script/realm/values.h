// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts between map values and script values. Use only on the thread that holds the runtime. A
/// returned JSValue is owned by the caller and is JS_EXCEPTION on failure.

#include "engine/model/values/value.h"
#include "engine/script/js/js.h"

#include <optional>

namespace millrace {

class Host;

/// Converts a map value for a script. Strings, numbers and booleans become boxed Java values.
JSValue valueToScript(Host &host, const Value &value);

/// Converts a script value for a map. Numbers become doubles, dates and regular expressions keep
/// their type, and values without an equivalent, including `undefined`, become text. Returns
/// nullopt with a pending exception if the value is too large or its toString() throws.
std::optional<Value> valueFromScript(Host &host, JSValueConst value);

/// Returns the content that `value` stands for as `msg` or as the result of a script: XML as
/// markup, objects and arrays as JSON. Returns nullopt with a pending exception on failure.
std::optional<QByteArray> outgoingText(Host &host, JSValueConst value);

/// Creates a Java `byte[]` with a copy of `bytes`.
JSValue bytesToScript(Host &host, const QByteArray &bytes);
/// Returns the contents of a `byte[]`, or nullopt, without throwing, for any other value.
std::optional<QByteArray> bytesFromScript(JSContext *context, JSValueConst value);

/// Returns a number truncated to an integer, or nullopt for any other value.
std::optional<qint64> integerOfValue(const Value &value);

/// Returns whether `value` is an object that a script can still modify after putting it into a map.
bool isLiveInMap(JSValueConst value);

} // namespace millrace
