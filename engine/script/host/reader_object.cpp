// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/reader_object.h"

#include "engine/base/literals.h"
#include "engine/script/host/unsupported_calls.h"
#include "engine/script/js/java_box.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"

namespace millrace {

namespace {

struct ReaderView
{
    quint64 run = 0; // the run it belongs to
    TextReader *reader = nullptr;
};

JSClassID readerClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

void finalizeReaderView(JSRuntime *, JSValue value)
{
    delete static_cast<ReaderView *>(JS_GetOpaque(value, readerClass()));
}

TextReader *readerOf(JSContext *context, JSValueConst self)
{
    const auto *view = static_cast<const ReaderView *>(JS_GetOpaque2(context, self, readerClass()));
    if (view && view->run != Host::of(context).runNumber()) {
        JS_ThrowTypeError(context, "this reader belongs to a run that is over");
        return nullptr;
    }
    return view ? view->reader : nullptr;
}

JSValue ioException(JSContext *context, const QString &message)
{
    return throwJava(context, "java.io.IOException", message);
}

// Returns `value`, or throws if the read failed.
JSValue checked(JSContext *context, const TextReader &reader, JSValue value)
{
    if (!reader.failure())
        return value;
    JS_FreeValue(context, value);
    return ioException(context, reader.failure()->message);
}

JSValue read(JSContext *context, JSValueConst self, int argc, JSValueConst *)
{
    TextReader *reader = readerOf(context, self);
    if (!reader)
        return JS_EXCEPTION;
    if (argc > 0) {
        JS_ThrowTypeError(
            context,
            "reader.read into an array is not supported; use reader.read() or reader.readLine()");
        return failAsUnsupported(context);
    }
    return checked(context, *reader, JS_NewInt32(context, reader->read()));
}

JSValue readLine(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    TextReader *reader = readerOf(context, self);
    if (!reader)
        return JS_EXCEPTION;
    const std::optional<QString> line = reader->readLine();
    return checked(context, *reader,
                   line ? newJavaBox(context, JavaKind::String, js::newString(context, *line))
                        : JS_NULL);
}

// Returns false with an exception pending if the argument is not a number.
bool countArgument(JSContext *context, int argc, JSValueConst *argv, int64_t &count)
{
    if (argc > 0)
        return JS_ToInt64(context, &count, argv[0]) == 0;
    JS_ThrowTypeError(context, "a number is expected");
    return false;
}

JSValue skip(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    TextReader *reader = readerOf(context, self);
    int64_t count = 0;
    if (!reader || !countArgument(context, argc, argv, count))
        return JS_EXCEPTION;
    if (count < 0)
        return throwJava(context, "java.lang.IllegalArgumentException",
                         u"skip value is negative"_s);
    return checked(context, *reader, JS_NewInt64(context, reader->skip(count)));
}

JSValue mark(JSContext *context, JSValueConst self, int argc, JSValueConst *argv)
{
    TextReader *reader = readerOf(context, self);
    int64_t limit = 0;
    if (!reader || !countArgument(context, argc, argv, limit))
        return JS_EXCEPTION;
    if (limit < 0)
        return throwJava(context, "java.lang.IllegalArgumentException", u"Read-ahead limit < 0"_s);
    reader->mark(limit);
    return JS_UNDEFINED;
}

JSValue reset(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    TextReader *reader = readerOf(context, self);
    if (!reader)
        return JS_EXCEPTION;
    return reader->reset() ? JS_UNDEFINED : ioException(context, u"Mark invalid"_s);
}

// ready() and markSupported() always return true.
JSValue yes(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    return readerOf(context, self) ? JS_TRUE : JS_EXCEPTION;
}

// Does nothing, because the engine closes the stream.
JSValue closeReader(JSContext *context, JSValueConst self, int, JSValueConst *)
{
    return readerOf(context, self) ? JS_UNDEFINED : JS_EXCEPTION;
}

constexpr NativeFunction readerMethods[] = {
    {"read", read, 0},         {"readLine", readLine, 0}, {"skip", skip, 1},
    {"mark", mark, 1},         {"reset", reset, 0},       {"ready", yes, 0},
    {"markSupported", yes, 0}, {"close", closeReader, 0},
};

} // namespace

void installReaderObjects(JSContext *context)
{
    const JSClassID id = readerClass();
    if (!JS_IsRegisteredClass(JS_GetRuntime(context), id)) {
        const JSClassDef definition{"java.io.BufferedReader", finalizeReaderView, nullptr, nullptr,
                                    nullptr};
        JS_NewClass(JS_GetRuntime(context), id, &definition);
    }
    const JSValue prototype = JS_NewObject(context);
    for (const NativeFunction &m : readerMethods)
        JS_DefinePropertyValueStr(context, prototype, m.name,
                                  js::newFunction(context, m.function, m.name, m.length),
                                  JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE);
    JS_SetClassProto(context, id, prototype);
}

JSValue newReaderObject(JSContext *context, TextReader &reader)
{
    const JSValue object = JS_NewObjectClass(context, int(readerClass()));
    if (!JS_IsException(object))
        JS_SetOpaque(object, new ReaderView{Host::of(context).runNumber(), &reader});
    return object;
}

} // namespace millrace
