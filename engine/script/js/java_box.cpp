// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/js/java_box.h"

#include "engine/script/native_guard.h"

#include <array>

namespace millrace {

namespace {

struct Box
{
    JSValue primitive; // never an object, so there is nothing for the cycle collector to mark
    JavaBoxTable *table = nullptr;
    size_t id = 0;
    Value value = {};
};

struct BoxClasses
{
    std::array<JSClassID, javaKindCount> ids{};

    BoxClasses()
    {
        for (JSClassID &id : ids)
            JS_NewClassID(&id);
    }
    JSClassID of(JavaKind kind) const { return ids[size_t(kind)]; }
};

// Class ids are per process; the static is made once, by whichever thread comes first.
const BoxClasses &boxClasses()
{
    static const BoxClasses classes;
    return classes;
}

Box &boxIn(JSValueConst box)
{
    return *static_cast<Box *>(JS_GetOpaque(box, JS_GetClassID(box)));
}

void finalizeBox(JSRuntime *runtime, JSValue value)
{
    JSClassID id = 0;
    if (auto *box = static_cast<Box *>(JS_GetAnyOpaque(value, &id))) {
        if (box->table)
            box->table->remove(box->id, JS_VALUE_GET_PTR(value));
        JS_FreeValueRT(runtime, box->primitive);
        delete box;
    }
}

constexpr std::array<const char *, javaKindCount> classNames{"java.lang.String", "java.lang.Double",
                                                             "java.lang.Integer", "java.lang.Long",
                                                             "java.lang.Boolean"};

JSValue valueOf(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    JavaKind kind;
    JSValueConst primitive;
    if (!javaBox(self, kind, primitive))
        return JS_ThrowTypeError(context, "not a Java value");
    return JS_DupValue(context, primitive);
}

// Formats as Java does, for example "5.0" for a Double.
JSValue boxedText(JSContext *context, JavaKind kind, JSValueConst primitive)
{
    double number = 0;
    if (kind == JavaKind::Double && JS_ToFloat64(context, &number, primitive) == 0)
        return js::newString(context, Value(number).toText());
    return JS_ToString(context, primitive);
}

// Returns a boxed string, like every Java method.
JSValue toString(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    JavaKind kind;
    JSValueConst primitive;
    if (!javaBox(self, kind, primitive))
        return JS_ThrowTypeError(context, "not a Java value");
    return kind == JavaKind::String
        ? JS_DupValue(context, self)
        : newJavaBox(context, JavaKind::String, boxedText(context, kind, primitive));
}

// String(x) gives the Java text, whereas x + '' and x == y use the primitive.
JSValue toPrimitive(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    JavaKind kind;
    JSValueConst primitive;
    if (!javaBox(self, kind, primitive))
        return JS_ThrowTypeError(context, "not a Java value");
    if (kind != JavaKind::Double)
        return JS_DupValue(context, primitive);
    QByteArray hint;
    if (argc > 0 && !js::toUtf8(context, argv[0], hint))
        return JS_EXCEPTION;
    return hint == "string" ? boxedText(context, kind, primitive) : JS_DupValue(context, primitive);
}

} // namespace

void installJavaBoxes(JSContext *context)
{
    const js::Owned global(context, JS_GetGlobalObject(context));
    const js::Owned symbols(context, JS_GetPropertyStr(context, global, "Symbol"));
    const js::Owned symbol(context, JS_GetPropertyStr(context, symbols, "toPrimitive"));
    const js::OwnedAtom toPrimitiveAtom(context, JS_ValueToAtom(context, symbol));
    for (int i = 0; i < javaKindCount; ++i) {
        const JSClassID id = boxClasses().ids[size_t(i)];
        if (!JS_IsRegisteredClass(JS_GetRuntime(context), id)) {
            const JSClassDef definition{classNames[size_t(i)], finalizeBox, nullptr, nullptr,
                                        nullptr};
            JS_NewClass(JS_GetRuntime(context), id, &definition);
        }
        const JSValue prototype = JS_NewObject(context);
        constexpr int flags = JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE;
        JS_DefinePropertyValueStr(context, prototype, "valueOf",
                                  js::newFunction(context, valueOf, "valueOf", 0), flags);
        JS_DefinePropertyValueStr(context, prototype, "toJSON",
                                  js::newFunction(context, valueOf, "toJSON", 0), flags);
        JS_DefinePropertyValueStr(context, prototype, "toString",
                                  js::newFunction(context, toString, "toString", 0), flags);
        JS_DefinePropertyValue(context, prototype, toPrimitiveAtom,
                               js::newFunction(context, toPrimitive, "[Symbol.toPrimitive]", 1),
                               flags);
        JS_SetClassProto(context, id, prototype);
    }
}

JSValue newJavaBox(JSContext *context, JavaKind kind, JSValue primitive)
{
    const JSValue object = JS_NewObjectClass(context, int(boxClasses().of(kind)));
    if (JS_IsException(object)) {
        JS_FreeValue(context, primitive);
        return object;
    }
    JS_SetOpaque(object, new Box{primitive});
    return object;
}

bool javaBox(JSValueConst value, JavaKind &kind, JSValueConst &primitive)
{
    if (!JS_IsObject(value))
        return false;
    const JSClassID id = JS_GetClassID(value);
    const BoxClasses &classes = boxClasses();
    if (id < classes.ids.front() || id > classes.ids.back())
        return false;
    for (int i = 0; i < javaKindCount; ++i) {
        if (classes.ids[size_t(i)] != id)
            continue;
        const auto *box = static_cast<const Box *>(JS_GetOpaque(value, id));
        if (!box)
            return false;
        kind = JavaKind(i);
        primitive = box->primitive;
        return true;
    }
    return false;
}

JSValue JavaBoxTable::find(JSContext *context, size_t id, const Value &value) const
{
    void *const object = m_boxes.value(id);
    const JSValueConst box = JS_MKPTR(JS_TAG_OBJECT, object);
    return object && boxIn(box).value.variant() == value.variant() ? JS_DupValue(context, box)
                                                                   : JS_UNDEFINED;
}

void JavaBoxTable::add(JSValueConst box, size_t id, const Value &value)
{
    Box &added = boxIn(box);
    if (added.table)
        return;
    m_boxes.insert(id, JS_VALUE_GET_PTR(box));
    added.table = this;
    added.id = id;
    added.value = value;
}

Value JavaBoxTable::valueOf(JSValueConst box)
{
    return boxIn(box).value;
}

void JavaBoxTable::remove(size_t id, const void *box)
{
    if (const auto found = m_boxes.constFind(id); found != m_boxes.cend() && *found == box)
        m_boxes.erase(found);
}

JSValue javaBoxPrototype(JSContext *context, JavaKind kind)
{
    return JS_GetClassProto(context, boxClasses().of(kind));
}

} // namespace millrace
