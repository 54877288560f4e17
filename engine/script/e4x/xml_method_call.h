// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/e4x_state.h"

#include <span>

namespace millrace::e4x {

/// The receiver and arguments of one call of an XML or XMLList method. Internal to the E4X runtime
/// and valid only during the call.
struct XmlMethodCall
{
    JSContext *ctx;
    E4xState &state;
    const char *name;
    XmlTarget target;
    int argc;
    JSValueConst *argv;
    XmlNode *node; ///< The XML object or the only item of a list; otherwise null.
    XmlList *list; ///< Null unless the target is a list.

    JSValueConst arg(int index) const { return index < argc ? argv[index] : JS_UNDEFINED; }
    qsizetype size() const { return list ? list->size() : 1; }
    XmlNode *item(qsizetype index) const { return list ? list->at(index) : node; }
    JSValue newList(XmlListRef result) const;
    /// Calls `append(item, result)` for each item and returns the result as a new XMLList.
    template<typename Append>
    JSValue collect(Append append) const
    {
        XmlListRef result = XmlList::create(state.pool());
        for (qsizetype i = 0; i < size(); ++i)
            append(*item(i), *result);
        return newList(std::move(result));
    }
};

/// The number of items that a method's receiver must have.
enum class XmlMethodNeeds {
    Items, ///< Any number.
    OneItem, ///< The call throws for an empty list or several items.
};

/// An entry in a method table. `call` returns a new reference, or JS_EXCEPTION with an exception
/// pending.
struct XmlMethod
{
    const char *name;
    int length; ///< The function's `length` property.
    XmlMethodNeeds needs;
    JSValue (*call)(XmlMethodCall &call);
};

/// Returns the methods that read names, children and text.
std::span<const XmlMethod> xmlReadingMethods();
/// Returns the methods that insert, remove and rename nodes.
std::span<const XmlMethod> xmlChangingMethods();
/// Returns the methods that read and change namespaces.
std::span<const XmlMethod> xmlNamespaceMethods();

} // namespace millrace::e4x
