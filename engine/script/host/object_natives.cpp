// SPDX-License-Identifier: GPL-3.0-or-later
// Steps that the built-in Java classes take for every object or item, and that are slow in
// JavaScript.
#include "engine/script/host/natives.h"
#include "engine/script/js/native_function.h"

#include <QScopeGuard>

#include <algorithm>

namespace millrace {

namespace {

// define(target, members) copies the own properties, but not as enumerable. Returns `target`.
JSValue defineMembers(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    JSPropertyEnum *names = nullptr;
    uint32_t count = 0;
    if (JS_GetOwnPropertyNames(context, &names, &count, argv[1],
                               JS_GPN_STRING_MASK | JS_GPN_SYMBOL_MASK)
        < 0)
        return JS_EXCEPTION;

    const auto freeNames = qScopeGuard([&] {
        for (uint32_t i = 0; i < count; ++i)
            JS_FreeAtom(context, names[i].atom);
        js_free(context, names);
    });

    for (uint32_t i = 0; i < count; ++i) {
        JSPropertyDescriptor property;
        const int found = JS_GetOwnProperty(context, &property, argv[1], names[i].atom);
        if (found < 0)
            return JS_EXCEPTION;
        if (found == 0)
            continue;
        const js::Owned value(context, property.value);
        const js::Owned getter(context, property.getter), setter(context, property.setter);
        const int parts = property.flags & JS_PROP_GETSET
            ? JS_PROP_HAS_GET | JS_PROP_HAS_SET
            : JS_PROP_HAS_VALUE | JS_PROP_HAS_WRITABLE | (property.flags & JS_PROP_WRITABLE);
        if (JS_DefineProperty(context, argv[0], names[i].atom, value, getter, setter,
                              parts | (property.flags & JS_PROP_CONFIGURABLE)
                                  | JS_PROP_HAS_CONFIGURABLE | JS_PROP_HAS_ENUMERABLE
                                  | JS_PROP_THROW)
            < 0)
            return JS_EXCEPTION;
    }
    return JS_DupValue(context, argv[0]);
}

// putItem(array, index, value): unlike an assignment, it does not search the prototypes for a
// setter when the array grows.
JSValue putItem(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    uint32_t index = 0;
    if (JS_ToUint32(context, &index, argv[1]) < 0
        || JS_DefinePropertyValueUint32(context, argv[0], index, JS_DupValue(context, argv[2]),
                                        JS_PROP_C_W_E | JS_PROP_THROW)
            < 0)
        return JS_EXCEPTION;
    return JS_UNDEFINED;
}

// classId(value): the kind of an object within QuickJS. Nothing else tells that an object is a
// proxy, and no trap sees it.
JSValue classIdOfObject(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewInt32(context, int32_t(JS_GetClassID(argv[0])));
}

// textHash(text): String.hashCode().
JSValue textHash(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    size_t length = 0;
    // In CESU-8, each sequence of bytes is one UTF-16 unit.
    const char *bytes = JS_ToCStringLen2(context, &length, argv[0], /*cesu8=*/true);
    if (!bytes)
        return JS_EXCEPTION;
    uint32_t hash = 0;
    for (size_t i = 0; i < length;) {
        uint32_t unit = uchar(bytes[i++]);
        if (unit >= 0x80)
            unit &= 0x1f;
        for (; i < length && (bytes[i] & 0xc0) == 0x80; ++i)
            unit = unit << 6 | (bytes[i] & 0x3f);
        hash = 31 * hash + unit;
    }
    JS_FreeCString(context, bytes);
    return JS_NewInt32(context, int32_t(hash));
}

// hasHighSurrogate(text)
JSValue hasHighSurrogate(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    size_t length = 0;
    const char *bytes = JS_ToCStringLen2(context, &length, argv[0], /*cesu8=*/true);
    if (!bytes)
        return JS_EXCEPTION;
    const auto startsOne = [](char first, char second) {
        return first == '\xed' && (second & 0xf0) == 0xa0;
    };
    const bool found = std::adjacent_find(bytes, bytes + length, startsOne) != bytes + length;
    JS_FreeCString(context, bytes);
    return JS_NewBool(context, found);
}

} // namespace

void addObjectFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"define", defineMembers, 2},
                {"putItem", putItem, 3},
                {"classId", classIdOfObject, 1},
                {"textHash", textHash, 1},
                {"hasHighSurrogate", hasHighSurrogate, 1}});
}

} // namespace millrace
