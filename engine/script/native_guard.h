// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The boundary between QuickJS and the C++ functions that it calls. QuickJS is written in C, so
/// std::bad_alloc, whether from the allocator or from the Budget, must not unwind through it.
/// Register every callback with newFunction() or guarded. Use only on the thread that holds the
/// runtime.

#include "engine/base/budget.h"
#include "engine/script/tether.h"

#include <array>
#include <bit>
#include <type_traits>

#include <quickjs/quickjs.h>

namespace millrace::js {

/// Throws an InternalError that no script can catch, and returns JS_EXCEPTION.
///
/// QuickJS 2025-04-26 marks the error object, and later releases the pending exception. Its header
/// has no version, so this is a template, which can ask whether a function exists.
template<typename Context>
JSValue throwUncatchable(Context *context, const char *message)
{
    JS_ThrowInternalError(context, "%s", message);
    if constexpr (requires { JS_SetUncatchableException(context, true); }) {
        JS_SetUncatchableException(context, true);
        return JS_EXCEPTION;
    } else {
        const JSValue error = JS_GetException(context);
        JS_SetUncatchableError(context, error, true);
        return JS_Throw(context, error);
    }
}

/// Ends the script with an error that it cannot catch, and returns JS_EXCEPTION. The run reports
/// Budget::error() as the reason.
inline JSValue throwExhausted(JSContext *context)
{
    if (Budget *budget = Budget::current())
        budget->failAllocation();
    return throwUncatchable(context, "out of memory");
}

/// Provides `guarded`.
template<auto function>
struct Guard;

template<typename Return, typename... Arguments, Return (*function)(JSContext *, Arguments...)>
struct Guard<function>
{
    static Return call(JSContext *context, Arguments... arguments)
    {
        // QuickJS polls for interrupts only every few thousand calls, however long they take.
        constexpr qint64 stepsPerCall = 1024;
        try {
            const Tether::Hold hold;
            const Budget::Scope scope; // The result moves to the script's heap.
            Budget::spend(stepsPerCall);
            return function(context, arguments...);
        } catch (const std::bad_alloc &) {
            [[maybe_unused]] const JSValue exception = throwExhausted(context);
            if constexpr (std::is_same_v<Return, int>)
                return -1;
            else
                return exception;
        }
    }
};

/// A callback that calls `function` and ends the script if memory or the Budget runs out. An
/// abandoned script cannot call it.
template<auto function>
inline constexpr auto guarded = &Guard<function>::call;

namespace detail {

using AddressWords = std::array<int32_t, sizeof(JSCFunction *) / sizeof(int32_t)>;

inline JSValue callStored(JSContext *context, JSValueConst self, int argc, JSValueConst *argv, int,
                          JSValue *data)
{
    AddressWords words = {};
    for (size_t i = 0; i < words.size(); ++i)
        words[i] = JS_VALUE_GET_INT(data[i]);
    return std::bit_cast<JSCFunction *>(words)(context, self, argc, argv);
}

} // namespace detail

/// Like JS_NewCFunction(), but `function` is guarded and has no stack frame.
inline JSValue newFunction(JSContext *context, JSCFunction *function, const char *name, int length)
{
    const auto words = std::bit_cast<detail::AddressWords>(function);
    std::array<JSValue, std::tuple_size_v<detail::AddressWords>> data = {};
    for (size_t i = 0; i < words.size(); ++i)
        data[i] = JS_NewInt32(context, words[i]);
    const JSValue object = JS_NewCFunctionData(context, guarded<detail::callStored>, length, 0,
                                               int(data.size()), data.data());
    if (!JS_IsException(object))
        JS_DefinePropertyValueStr(context, object, "name", JS_NewString(context, name),
                                  JS_PROP_CONFIGURABLE);
    return object;
}

} // namespace millrace::js
