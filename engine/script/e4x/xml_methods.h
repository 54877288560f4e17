// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements the methods of XML and XMLList (ECMA-357 13.4.4 and 13.5.4) and toJSON(). Internal to
/// the E4X runtime and used on its thread.

#include "engine/script/e4x/e4x_state.h"

#include <string_view>

namespace millrace::e4x {

/// Returns the number of the method `name`, or -1 if there is none.
int xmlMethodNumber(std::string_view name);

/// Calls a method on the node or list in `target`. `number` must be a valid result of
/// xmlMethodNumber(). Returns a new reference, or JS_EXCEPTION with an exception pending.
JSValue callXmlMethod(JSContext *ctx, int number, const XmlTarget &target, int argc,
                      JSValueConst *argv);

/// Defines all methods on `prototype`.
void defineXmlMethods(JSContext *ctx, JSValueConst prototype);

} // namespace millrace::e4x
