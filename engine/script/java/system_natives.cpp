// SPDX-License-Identifier: GPL-3.0-or-later
// Native functions for java.lang.System, Runtime and Thread.
#include "engine/base/thread_name.h"
#include "engine/base/wall_clock.h"
#include "engine/script/host/native_arguments.h"
#include "engine/script/host/script_endpoints.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/script/trace/tracing.h"

#include <QDir>

#include <algorithm>
#include <chrono>
#include <thread>

namespace millrace {

namespace {

JSValue workingDirectory(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const bool isConfined = Host::of(context).environment().access.pathMap().isConfined();
    return js::newString(context, isConfined ? QDir::rootPath() : QDir::currentPath());
}

// mappedPath(path, is for the JVM): the local path, or null for a Windows path that is not mapped.
// The built-in classes keep other paths as the script has them, and map them when they use a file.
JSValue mappedPath(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto path = NativeArguments(context, argc, argv).text(0);
    if (!path)
        return JS_EXCEPTION;
    const bool isForJvm = argc > 1 && JS_ToBool(context, argv[1]) && path->startsWith(u'/');
    if (!isForJvm && !PathMap::isForeign(*path))
        return js::newString(context, *path);

    noteScriptFile(context, path->toUtf8());
    const Result<QString> local = Host::of(context).environment().access.pathMap().toLocal(*path);
    return local ? js::newString(context, *local) : JS_NULL;
}

JSValue isIsolated(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewBool(context, Host::of(context).environment().access.pathMap().isConfined());
}

JSValue environmentAll(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const QMap<QString, QString> all = readableVariables(context);
    const JSValue object = JS_NewObject(context);
    for (auto variable = all.begin(); variable != all.end(); ++variable) {
        JS_DefinePropertyValueStr(context, object, variable.key().toUtf8().constData(),
                                  js::newString(context, *variable), JS_PROP_C_W_E);
    }
    return object;
}

JSValue nanoTime(JSContext *context, JSValueConst, int, JSValueConst *)
{
    std::chrono::nanoseconds time = std::chrono::steady_clock::now().time_since_epoch();
    ScriptTrace *trace = traceOf(Host::of(context));
    const std::shared_ptr<SimulatedClock> clock = ClockScope::clock();
    if (clock && trace && !trace->calls().hasRealEffects())
        time += clock->advanced();
    return JS_NewInt64(context, time.count());
}

JSValue threadName(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return js::newString(context, ThreadName::current());
}

JSValue processorCount(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt32(context, int(std::max(1u, std::thread::hardware_concurrency())));
}

JSValue memoryLimit(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt64(context, qint64(Host::of(context).environment().memoryLimit));
}

JSValue memoryLeft(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return JS_NewInt64(context, qint64(Host::of(context).environment().memoryLeft()));
}

} // namespace

void addSystemNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"workingDirectory", workingDirectory, 0},
                {"mappedPath", mappedPath, 1},
                {"isIsolated", isIsolated, 0},
                {"environmentAll", environmentAll, 0},
                {"nanoTime", nanoTime, 0},
                {"threadName", threadName, 0},
                {"processorCount", processorCount, 0},
                {"memoryLimit", memoryLimit, 0},
                {"memoryLeft", memoryLeft, 0}});
}

void addJavaFunctions(JSContext *context, JSValueConst native)
{
    addSystemNatives(context, native);
    addCharsetNatives(context, native);
    addDateNatives(context, native);
    addCalendarNatives(context, native);
    addTimeNatives(context, native);
    addDecimalNatives(context, native);
    addZoneNatives(context, native);
    addRegexNatives(context, native);
    addFileNatives(context, native);
    addProcessNatives(context, native);
    addZipNatives(context, native);
    addCryptoNatives(context, native);
    addXmlNatives(context, native);
    addHttpNatives(context, native);
}

} // namespace millrace
