// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Boxed Java strings, numbers and booleans. As in Rhino, `typeof` gives "object", and a box equals
/// its primitive under `==` but not `===`. The methods are defined in java_values.js. Use only on
/// the thread that holds the runtime.

#include "engine/model/values/value.h"
#include "engine/script/js/js.h"

#include <QHash>

namespace millrace {

/// The java.lang class of a box.
enum class JavaKind { String, Double, Integer, Long, Boolean };
inline constexpr int javaKindCount = 5;

/// Registers the classes and their prototypes. Call once per context, before the other functions.
void installJavaBoxes(JSContext *context);

/// Boxes `primitive`, taking ownership of it. Returns an owned value, or JS_EXCEPTION if memory
/// runs out.
JSValue newJavaBox(JSContext *context, JavaKind kind, JSValue primitive);
/// Returns whether `value` is a box. If so, sets `kind` and the borrowed `primitive`.
bool javaBox(JSValueConst value, JavaKind &kind, JSValueConst &primitive);
/// Returns an owned reference to the prototype for `kind`.
JSValue javaBoxPrototype(JSContext *context, JavaKind kind);

/// Finds the box that stands for a value of a map, as long as a script holds that box. Rhino's
/// `===` compares the identity of Java objects, so getting one value twice must give the same box.
/// The table must outlive its runtime.
class JavaBoxTable
{
public:
    JavaBoxTable() = default;
    Q_DISABLE_COPY_MOVE(JavaBoxTable)

    /// Returns the owned box that was added with `id` and `value`, or JS_UNDEFINED.
    JSValue find(JSContext *context, size_t id, const Value &value) const;
    /// Adds `box`, unless it has been added before.
    void add(JSValueConst box, size_t id, const Value &value);
    /// Returns the value with which `box` was added, or a null Value.
    static Value valueOf(JSValueConst box);
    /// Called when a box is destroyed.
    void remove(size_t id, const void *box);

private:
    QHash<size_t, void *> m_boxes; ///< The script objects. Not owned.
};

/// Returns a new java.lang.String with the UTF-8 `text`. The caller owns the value.
inline JSValue newJavaString(JSContext *context, QByteArrayView text)
{
    return newJavaBox(context, JavaKind::String, js::newUtf8(context, text));
}

} // namespace millrace
