// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts script objects to map values that keep their class, state and identity. Use only on the
/// thread that holds the realm of `host`. On failure, an exception is pending.

#include "engine/script/realm/host.h"

namespace millrace {

/// Returns false if `value` cannot outlive the run, such as an open file. The error names `key` and
/// the class of the value.
bool checkShareable(Host &host, const QString &key, JSValueConst value);

/// Converts `value` for a map: to a LiveObject, unless valueFromScript() loses nothing.
std::optional<Value> mapValueFromScript(Host &host, JSValueConst value);
/// Returns the owned script value of `value`, which may be a LiveObject, or JS_EXCEPTION. `key` is
/// the value's key in its map.
JSValue mapValueToScript(Host &host, const Value &value, const QString &key);

/// Like mapValueFromScript(), for the member `key` of the Java map or object `map`. Returns `data`,
/// the member's plain value, unless the member is an object that can be shared.
std::optional<Value> sharedMember(Host &host, JSValueConst map, const QString &key,
                                  const Value &data);

/// Returns whether scripts get a copy of `value`, whose changes do not reach it.
bool isCopied(const Value &value);
/// Returns whether `value` holds an object that stays in the realm that made it.
bool isReference(const Value &value);

} // namespace millrace
