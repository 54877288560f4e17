// SPDX-License-Identifier: GPL-3.0-or-later
// The entry to the methods of the built-in Java classes. java_calls.js chooses an overload once for
// each combination of argument types, and leaves a plan by which later calls are made from here.
//
// The entries use nothing outside the realm and may run the user's functions, so they are not
// registered through native_guard.h.
#include "engine/script/e4x/e4x_runtime.h"
#include "engine/script/host/natives.h"
#include "engine/script/js/java_box.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"

#include <QScopeGuard>
#include <QScopedValueRollback>

#include <cmath>
#include <span>

namespace millrace {

namespace {

// The data of a checked function.
struct Checked
{
    enum Index { Name, Method, Choose, Plans, ResultHook, AnyProxy, Count };
};

// The types that a plan is made for. Each fits in four bits, and none is 0.
enum class ArgumentType {
    Undefined = 1,
    Null,
    Boolean,
    Int,
    Number,
    String,
    Function,
    Xml,
    Object,
    FirstBox,
};
constexpr int maxPlannedArguments = 7;

// A call in progress on this thread. The arguments are in `list` if it is an array.
struct CallInProgress
{
    static constinit inline thread_local const CallInProgress *innermost = nullptr;

    JSContext *context;
    JSValueConst name;
    std::span<const JSValue> arguments;
    JSValueConst list = JS_UNDEFINED;
    const CallInProgress *outer = innermost;
};

bool isWholeInt(double number)
{
    return number >= INT32_MIN && number <= INT32_MAX && number == std::trunc(number)
        && (number != 0 || !std::signbit(number));
}

// A proxy has no type, since it may stand for anything.
std::optional<ArgumentType> argumentType(JSContext *context, JSValueConst value, JSClassID proxy)
{
    switch (JS_VALUE_GET_NORM_TAG(value)) {
    case JS_TAG_UNDEFINED: return ArgumentType::Undefined;
    case JS_TAG_NULL: return ArgumentType::Null;
    case JS_TAG_BOOL: return ArgumentType::Boolean;
    case JS_TAG_INT: return ArgumentType::Int;
    case JS_TAG_FLOAT64:
        return isWholeInt(JS_VALUE_GET_FLOAT64(value)) ? ArgumentType::Int : ArgumentType::Number;
    case JS_TAG_OBJECT: break;
    default: return JS_IsString(value) ? std::optional(ArgumentType::String) : std::nullopt;
    }
    JavaKind kind;
    if (JSValueConst primitive; javaBox(value, kind, primitive))
        return ArgumentType(int(ArgumentType::FirstBox) + int(kind));
    if (JS_GetClassID(value) == proxy)
        return std::nullopt;
    if (JS_IsFunction(context, value))
        return ArgumentType::Function;
    return e4x::isXmlValue(value) ? ArgumentType::Xml : ArgumentType::Object;
}

// Returns the key of the plan for `arguments`, if they can have one.
std::optional<uint32_t> planKey(JSContext *context, std::span<const JSValue> arguments,
                                JSClassID proxy)
{
    if (arguments.size() > maxPlannedArguments)
        return std::nullopt;
    uint32_t key = 0;
    for (const JSValueConst argument : arguments) {
        const std::optional<ArgumentType> type = argumentType(context, argument, proxy);
        if (!type)
            return std::nullopt;
        key = key << 4 | uint32_t(*type);
    }
    return key;
}

// A plan is `true` if the arguments pass as they are. Otherwise it has two items for each: the
// prototype that it must have, and the function that converts it. Either may be undefined.
bool planApplies(JSContext *context, JSValueConst plan, std::span<const JSValue> arguments)
{
    if (!JS_IsObject(plan))
        return JS_IsBool(plan);
    for (uint32_t i = 0; i < arguments.size(); ++i) {
        if (!JS_IsObject(arguments[i]))
            continue;
        const js::Owned expected(context, JS_GetPropertyUint32(context, plan, 2 * i));
        if (JS_IsObject(expected)
            && !JS_SameValue(context, expected,
                             js::Owned(context, JS_GetPrototype(context, arguments[i]))))
            return false;
    }
    return true;
}

// Calls `method` with `count` arguments, which `argumentAt` returns as owned values.
template<typename ArgumentAt>
JSValue callConverting(JSContext *context, JSValueConst method, JSValueConst self,
                       JSValueConst plan, CallInProgress &call, uint32_t count,
                       ArgumentAt argumentAt)
{
    std::array<JSValue, maxPlannedArguments> few;
    JSValue *const storage = count <= few.size()
        ? few.data()
        : static_cast<JSValue *>(js_malloc(context, count * sizeof(JSValue)));
    if (!storage)
        return JS_EXCEPTION;

    const std::span values(storage, count);
    for (uint32_t i = 0; i < count; ++i)
        values[i] = argumentAt(i);
    const auto freeValues = qScopeGuard([&] {
        call.arguments = {};
        for (const JSValue value : values)
            JS_FreeValue(context, value);
        if (storage != few.data())
            js_free(context, storage);
    });

    call.arguments = values;
    for (uint32_t i = 0; i < count && JS_IsObject(plan); ++i) {
        const js::Owned convert(context, JS_GetPropertyUint32(context, plan, 2 * i + 1));
        if (!JS_IsObject(convert))
            continue;
        const JSValue converted = JS_Call(context, convert, JS_UNDEFINED, 1, &values[i]);
        if (JS_IsException(converted))
            return converted;
        JS_FreeValue(context, std::exchange(values[i], converted));
    }
    return JS_Call(context, method, self, int(count), values.data());
}

JSValue listOfArguments(JSContext *context, std::span<const JSValue> arguments)
{
    js::Owned list(context, JS_NewArray(context));
    for (uint32_t i = 0; i < arguments.size() && !list.isException(); ++i) {
        if (JS_DefinePropertyValueUint32(context, list, i, JS_DupValue(context, arguments[i]),
                                         JS_PROP_C_W_E)
            < 0)
            return JS_EXCEPTION;
    }
    return list.release();
}

JSValue boxedResult(JSContext *context, JSValueConst text)
{
    return newJavaBox(context, JavaKind::String, JS_DupValue(context, text));
}

// Sets `isFinal` if the result does not come from the method. The method is called from here too,
// so that the stack of an error does not depend on whether there was a plan.
JSValue callUnplanned(JSContext *context, JSValueConst self, std::optional<uint32_t> key,
                      CallInProgress &call, JSValue *data, bool &isFinal)
{
    const js::Owned list(context, listOfArguments(context, call.arguments));
    if (list.isException())
        return JS_EXCEPTION;
    const QScopedValueRollback<JSValueConst> listed(call.list, list);
    JSValueConst parameters[] = {list, key ? JS_NewUint32(context, *key) : JS_UNDEFINED};
    const js::Owned choice(context, JS_Call(context, data[Checked::Choose], self, 2, parameters));
    if (choice.isException())
        return JS_EXCEPTION;
    const js::Owned plan(context, JS_GetPropertyUint32(context, choice, 0));
    js::Owned values(context, JS_GetPropertyUint32(context, choice, 1));
    isFinal = JS_IsNull(plan);
    if (isFinal)
        return values.release();
    if (JS_SameValue(context, values, list))
        call.list = JS_UNDEFINED;
    const js::Owned count(context, JS_GetPropertyStr(context, values, "length"));
    return callConverting(context, data[Checked::Method], self, plan, call,
                          uint32_t(JS_VALUE_GET_INT(count.get())),
                          [&](uint32_t i) { return JS_GetPropertyUint32(context, values, i); });
}

JSValue callChecked(JSContext *context, JSValueConst self, int argc, JSValueConst *argv,
                    int boxesText, JSValue *data)
{
    CallInProgress call{context, data[Checked::Name], {argv, size_t(argc)}};
    const QScopedValueRollback<const CallInProgress *> inProgress(CallInProgress::innermost, &call);
    const std::optional<uint32_t> key = planKey(context, call.arguments,
                                                JS_GetClassID(data[Checked::AnyProxy]));
    const js::Owned plan(
        context, key ? JS_GetPropertyUint32(context, data[Checked::Plans], *key) : JS_UNDEFINED);
    bool isFinal = false;
    const auto perform = [&] {
        if (!planApplies(context, plan, call.arguments))
            return callUnplanned(context, self, key, call, data, isFinal);
        if (!JS_IsObject(plan))
            return JS_Call(context, data[Checked::Method], self, argc, argv);
        return callConverting(context, data[Checked::Method], self, plan, call, uint32_t(argc),
                              [&](uint32_t i) { return JS_DupValue(context, argv[i]); });
    };

    js::Owned result(context, perform());
    if (isFinal)
        return result.release();

    JSValueConst value = result;
    if (boxesText && JS_IsString(value))
        return js::guarded<boxedResult>(context, value);

    JavaKind kind;
    if (JSValueConst primitive; !JS_IsObject(value) || javaBox(value, kind, primitive))
        return result.release();

    const js::Owned hook(context, JS_GetPropertyUint32(context, data[Checked::ResultHook], 0));
    return JS_IsNull(hook) ? result.release() : JS_Call(context, hook, JS_UNDEFINED, 1, &value);
}

// checkedFunction(name, method, choose, plans, resultHook, anyProxy, boxesText) returns a function
// that calls `method` as plans[key] says, and passes a resulting object through resultHook[0]
// unless that is null. Without a plan it asks choose(arguments, key) for [plan, arguments] or
// [null, result]. The key is undefined if the plan cannot be kept.
JSValue checkedFunction(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewCFunctionData(context, callChecked, 0, JS_ToBool(context, argv[Checked::Count]),
                               Checked::Count, argv);
}

// currentCall(): the name and arguments of the innermost checked call in this realm, or null.
JSValue currentCall(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const CallInProgress *call = CallInProgress::innermost;
    while (call && call->context != context)
        call = call->outer;
    if (!call)
        return JS_NULL;
    const JSValue list = JS_IsObject(call->list) ? JS_DupValue(context, call->list)
                                                 : listOfArguments(context, call->arguments);
    return JS_IsException(list) ? list
                                : js::newArray(context, {JS_DupValue(context, call->name), list});
}

JSValue callIgnoringNew(JSContext *context, JSValueConst, int argc, JSValueConst *argv, int,
                        JSValue *function)
{
    return JS_Call(context, *function, JS_UNDEFINED, argc, argv);
}

// constructorFor(function): a function that calls `function`, whether or not it is used with `new`.
JSValue constructorFor(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const JSValue made = JS_NewCFunctionData(context, callIgnoringNew, 0, 0, 1, argv);
    JS_SetConstructorBit(context, made, true);
    return made;
}

JSValue callWithoutNegativeZero(JSContext *context, JSValueConst self, int argc, JSValueConst *argv,
                                int, JSValue *method)
{
    const JSValue result = JS_Call(context, *method, self, argc, argv);
    const bool isZero = JS_TAG_IS_FLOAT64(JS_VALUE_GET_TAG(result))
        && JS_VALUE_GET_FLOAT64(result) == 0;
    return isZero ? JS_NewInt32(context, 0) : result;
}

// withoutNegativeZero(method): a function that returns 0 where `method` returns -0.
JSValue withoutNegativeZero(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewCFunctionData(context, callWithoutNegativeZero, 0, 0, 1, argv);
}

} // namespace

void addCheckedCallFunctions(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"checkedFunction", checkedFunction, Checked::Count + 1},
                {"constructorFor", constructorFor, 1},
                {"currentCall", currentCall, 0},
                {"withoutNegativeZero", withoutNegativeZero, 1}});
}

} // namespace millrace
