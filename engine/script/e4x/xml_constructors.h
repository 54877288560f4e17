// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements the XML and XMLList constructors and the XML settings (ECMA-357 10.3, 10.4 and 13.4).
/// Internal to the E4X runtime and used on its thread.

#include "engine/script/e4x/e4x_state.h"

namespace millrace::e4x {

/// Defines both constructors on `global`.
void defineXmlConstructors(JSContext *ctx, JSValueConst global, JSValueConst xmlPrototype,
                           JSValueConst listPrototype);

/// Implements `new XML(text)`. Returns a new reference, or JS_EXCEPTION for malformed XML or an
/// exceeded limit.
JSValue parseXmlObject(JSContext *ctx, std::string_view text);
/// Implements `new XMLList(text)`. Fails like parseXmlObject().
JSValue parseXmlListObject(JSContext *ctx, std::string_view text);

} // namespace millrace::e4x
