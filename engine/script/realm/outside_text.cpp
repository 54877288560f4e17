// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/outside_text.h"

#include "engine/script/js/java_box.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/response_object.h"
#include "engine/text/kept_bytes.h"

namespace millrace {

namespace {

const HostRun *runThatReadsOutsideText(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    return run && run->context && run->context->readOutsideText ? run : nullptr;
}

// The values come from native functions, so they have no getters and no cycles.
void appendStringsOf(JSContext *context, JSValueConst value, QByteArray &strings)
{
    if (JS_IsString(value)) {
        if (QByteArray text; js::toUtf8(context, value, text))
            strings += strings.isEmpty() ? text : text.prepend('\n');
        return;
    }
    if (!JS_IsObject(value))
        return;
    JavaKind kind = JavaKind::String;
    if (JSValueConst boxed = JS_UNDEFINED; javaBox(value, kind, boxed)) {
        appendStringsOf(context, boxed, strings);
        return;
    }
    if (const Response *response = responseOf(value)) {
        strings.append('\n').append(response->message);
        return;
    }

    uint32_t count = 0;
    if (JS_IsArray(context, value) > 0) {
        JS_ToUint32(context, &count,
                    js::Owned(context, JS_GetPropertyStr(context, value, "length")));
        for (uint32_t i = 0; i < count; ++i)
            appendStringsOf(context, js::Owned(context, JS_GetPropertyUint32(context, value, i)),
                            strings);
    }
}

int reportStringsOf(JSContext *context, JSValueConst value)
{
    if (runThatReadsOutsideText(context)) {
        const Budget::Suspension suspension; // The script has paid for the value.
        QByteArray strings;
        appendStringsOf(context, value, strings);
        reportOutsideText(context, strings);
    }
    return 0;
}

// data[0] is the function that this one replaces. A guard around it would hold the Tether, so that
// a call that hangs could not be abandoned.
JSValue callAndReport(JSContext *context, JSValueConst self, int argc, JSValueConst *argv, int,
                      JSValue *data)
{
    js::Owned result(context, JS_Call(context, data[0], self, argc, argv));
    if (result.isException() || js::guarded<reportStringsOf>(context, result.get()) < 0)
        return JS_EXCEPTION;
    return result.release();
}

} // namespace

void reportOutsideText(JSContext *context, const QByteArray &text)
{
    if (const HostRun *run = text.isEmpty() ? nullptr : runThatReadsOutsideText(context))
        run->context->readOutsideText(text);
}

void reportLostBytes(JSContext *context)
{
    reportOutsideText(context, escapedBytes("\xff")); // It does not matter which they were.
}

void reportResultsAsOutsideText(JSContext *context, JSValueConst holder,
                                std::initializer_list<const char *> names)
{
    for (const char *name : names) {
        const js::Owned original(context, JS_GetPropertyStr(context, holder, name));
        JSValue data = original;
        JS_DefinePropertyValueStr(context, holder, name,
                                  JS_NewCFunctionData(context, callAndReport, 0, 0, 1, &data),
                                  JS_PROP_C_W_E);
    }
}

} // namespace millrace
