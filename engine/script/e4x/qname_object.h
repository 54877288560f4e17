// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Implements the Namespace and QName classes (ECMA-357 13.2 and 13.3). Internal to the E4X runtime
/// and used on its thread. A result of nullopt or JS_EXCEPTION means that an exception is pending.

#include "engine/script/e4x/e4x_state.h"

namespace millrace::e4x {

/// Defines both constructors on `global`.
void defineQNameClasses(JSContext *ctx, JSValueConst global);

/// Returns a new QName. A null URI matches any namespace.
JSValue newQName(JSContext *ctx, const XmlName &name);
/// Returns a new Namespace. A null prefix is `undefined`.
JSValue newNamespace(JSContext *ctx, const XmlNamespace &ns);
/// Returns the name owned by `value`, or null if it is not a QName.
const XmlName *qnameOf(JSValueConst value);
/// Returns the namespace owned by `value`, or null if it is not a Namespace.
const XmlNamespace *namespaceOf(JSValueConst value);

/// Converts like `new QName(value)`.
std::optional<XmlName> toQName(JSContext *ctx, JSValueConst value);
/// Converts like `new Namespace(value)`.
std::optional<XmlNamespace> toNamespace(JSContext *ctx, JSValueConst value);

/// Converts a method's name argument, which is a QName or text as described for E4xProperty.
std::optional<XmlKey> toKey(JSContext *ctx, JSValueConst value);

/// Implements isXMLName(). Never throws.
bool isXmlNameValue(JSContext *ctx, JSValueConst value);

} // namespace millrace::e4x
