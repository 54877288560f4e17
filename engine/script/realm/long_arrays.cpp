// SPDX-License-Identifier: GPL-3.0-or-later
// These callbacks are not registered through native_guard.h: they use nothing outside the realm,
// and a script must remain abandonable inside forEach() and the like.
#include "engine/script/realm/long_arrays.h"

#include "engine/script/realm/host.h"
#include "engine/script/realm/run_control.h"

#include <algorithm>

namespace millrace {

namespace {

// QuickJS checks once in thousands of calls, which is too seldom if each goes through this many.
constexpr int64_t checkedLength = 1 << 13;
// This many holes take some tens of milliseconds.
constexpr int64_t watchedLength = 1 << 20;

// What a guarded method looks through.
enum class Reach { Receiver, Arguments, NestedArrays };
// The data of a guarded method.
enum GuardData { StandardMethod, ArrayClass, LengthAtom, GuardDataCount };

bool isInterrupted(JSContext *context)
{
    try {
        if (!RunControl::shouldStop())
            return false;
    } catch (const std::bad_alloc &) { // It must not unwind through QuickJS.
    }
    throwInterrupted(context);
    return true;
}

int visitHole(JSContext *context, JSPropertyDescriptor *, JSValueConst, JSAtom)
{
    thread_local unsigned visits = 0;
    return ++visits % checkedLength == 0 && isInterrupted(context) ? -1 : 0;
}

JSClassID holeWatchClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

// A hole is looked up in the prototypes, so an empty object among them sees each one. It is there
// only during the call, because it also slows down appending to any array.
JSValue callWatchingHoles(JSContext *context, JSValueConst arrayPrototype, JSValueConst method,
                          JSValueConst self, int argc, JSValueConst *argv)
{
    const js::Owned parent(context, JS_GetPrototype(context, arrayPrototype));
    if (JS_GetClassID(parent) == holeWatchClass() || JS_IsExtensible(context, arrayPrototype) != 1)
        return JS_Call(context, method, self, argc, argv);
    const js::Owned watch(context, JS_NewObjectProtoClass(context, parent, holeWatchClass()));
    if (watch.isException() || JS_SetPrototype(context, arrayPrototype, watch) < 0)
        return JS_EXCEPTION;
    js::Owned result(context, JS_Call(context, method, self, argc, argv));
    return JS_SetPrototype(context, arrayPrototype, parent) < 0 ? JS_EXCEPTION : result.release();
}

JSValue callArrayMethod(JSContext *context, JSValueConst self, int argc, JSValueConst *argv,
                        int reach, JSValue *data)
{
    const auto arrayClass = JSClassID(JS_VALUE_GET_INT(data[ArrayClass]));
    // Reading the length of anything but a plain array could run a script.
    const auto lengthOf = [&](JSValueConst value) {
        int64_t length = 0;
        if (JS_GetClassID(value) == arrayClass)
            JS_ToInt64(context, &length,
                       JS_GetProperty(context, value, JSAtom(JS_VALUE_GET_INT(data[LengthAtom]))));
        return length;
    };
    int64_t length = Reach(reach) == Reach::NestedArrays ? watchedLength : lengthOf(self);
    for (int i = 0; Reach(reach) == Reach::Arguments && i < argc; ++i)
        length += lengthOf(argv[i]);
    if (length >= checkedLength && isInterrupted(context))
        return JS_EXCEPTION;
    if (length < watchedLength)
        return JS_Call(context, data[StandardMethod], self, argc, argv);
    return callWatchingHoles(context, js::Owned(context, JS_GetClassProto(context, arrayClass)),
                             data[StandardMethod], self, argc, argv);
}

} // namespace

bool guardLongArrays(JSContext *context)
{
    static JSClassExoticMethods hooks = [] {
        JSClassExoticMethods made = {};
        made.get_own_property = visitHole;
        return made;
    }();
    const JSClassDef definition{"Object", nullptr, nullptr, nullptr, &hooks};
    const js::Owned array(context, JS_NewArray(context));
    if (array.isException()
        || JS_NewClass(JS_GetRuntime(context), holeWatchClass(), &definition) < 0)
        return false;
    const js::Owned prototype(context, JS_GetPrototype(context, array));
    const js::OwnedAtom lengthAtom(context, "length"); // Predefined, so it is never freed.

    const auto guard = [&](const char *name, Reach reach) {
        const js::Owned method(context, JS_GetPropertyStr(context, prototype, name));
        JSValueConst data[GuardDataCount] = {method,
                                             JS_NewInt32(context, int(JS_GetClassID(array))),
                                             JS_NewInt32(context, int(JSAtom(lengthAtom)))};
        const int parameters = JS_VALUE_GET_INT(JS_GetProperty(context, method, lengthAtom));
        const JSValue guarded = JS_NewCFunctionData(context, callArrayMethod, parameters,
                                                    int(reach), GuardDataCount, data);
        if (JS_IsException(guarded))
            return false;
        JS_DefinePropertyValueStr(context, guarded, "name", JS_NewString(context, name),
                                  JS_PROP_CONFIGURABLE);
        return JS_SetPropertyStr(context, prototype, name, guarded) >= 0;
    };
    // The others call a function for each index, or allocate the whole length first.
    constexpr const char *skipHoles[] = {
        "copyWithin",  "every", "filter", "forEach",        "includes", "indexOf", "join",
        "lastIndexOf", "map",   "reduce", "reduceRight",    "reverse",  "shift",   "slice",
        "some",        "sort",  "splice", "toLocaleString", "unshift"};
    return std::ranges::all_of(skipHoles,
                               [&](const char *name) { return guard(name, Reach::Receiver); })
        && guard("concat", Reach::Arguments) && guard("flat", Reach::NestedArrays)
        && guard("flatMap", Reach::NestedArrays);
}

} // namespace millrace
