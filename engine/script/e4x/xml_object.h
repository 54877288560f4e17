// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Exposes nodes and lists to QuickJS as objects whose properties are looked up in the tree.
/// Internal to the E4X runtime and used on its thread. A returned JSValue is a new reference, or
/// JS_EXCEPTION with an exception pending.

#include "engine/script/e4x/e4x_state.h"
#include "engine/script/e4x/shared_xml.h"

namespace millrace::e4x {

/// Registers the classes for XML, XMLList and predicate scopes.
void defineXmlClasses(JSContext *ctx, JSValueConst global);

/// Returns the unique object for `node`, or JS_NULL if `node` is null.
JSValue wrapNode(JSContext *ctx, XmlNode *node);
JSValue wrapList(JSContext *ctx, XmlListRef list); ///< Returns the unique object for `list`.
/// Returns an array of the current items of an XML or XMLList object.
JSValue itemArray(JSContext *ctx, JSValueConst xml);

/// Returns the node, or null if `value` is not an XML object.
XmlNode *nodeOf(JSValueConst value);
/// Returns the list, or null if `value` is not an XMLList.
XmlList *listOf(JSValueConst value);
XmlTarget targetOf(JSValueConst value);
/// Calls refreshXml() if `value` is XML or an XMLList. Do so before reading its nodes.
void refreshValue(JSValueConst value, XmlReach reach = XmlReach::Items);
/// Returns the node of an XML object or of a list with one item; otherwise null.
XmlNode *singleNodeOf(JSValueConst value);

/// Converts a value for assignment. Anything other than XML becomes text, which is empty for
/// `undefined` and null. Returns nullopt with an exception pending on failure.
std::optional<XmlValue> toXmlValue(JSContext *ctx, JSValueConst value);

/// Creates the object in which a filter predicate looks up names. Call setScopeItem() for each
/// item.
JSValue newScope(JSContext *ctx);
void setScopeItem(JSValueConst scope, XmlNode &item);
/// Makes the last name that the scope could not resolve evaluate to an empty list from now on.
/// Returns false if there is no such name.
bool admitMissingName(JSValueConst scope);

} // namespace millrace::e4x
