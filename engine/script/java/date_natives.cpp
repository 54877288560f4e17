// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes Java's date patterns to DateUtil, java.text, java.time and Joda-Time.
#include "engine/script/java/java_natives.h"
#include "engine/script/java/native_arguments.h"
#include "engine/text/java_date_format.h"
#include "engine/text/java_time_zone.h"

namespace millrace {

namespace {

JSValue throwDateError(JSContext *context, const Error &error)
{
    return throwJava(context,
                     error.code == ErrorCode::NotFound ? "java.text.ParseException"
                                                       : "java.lang.IllegalArgumentException",
                     error.message);
}

// Returns an empty ID, meaning the system's zone, if the argument is absent.
std::optional<QByteArray> zoneIdArgument(const NativeArguments &arguments, int index)
{
    return arguments.isAbsent(index) ? QByteArray() : arguments.utf8(index);
}

// formatDate(pattern, time, zone)
JSValue formatDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto pattern = arguments.text(0);
    const auto millis = pattern ? arguments.number(1) : std::nullopt;
    const auto zone = millis ? zoneIdArgument(arguments, 2) : std::nullopt;
    if (!zone)
        return JS_EXCEPTION;
    const auto time = Timestamp(*millis);
    const Result<QString> text = zone->isEmpty()
        ? formatJavaDate(*pattern, time)
        : formatJavaDate(*pattern, time, javaTimeZone(*zone));
    return text ? js::newString(context, *text) : throwDateError(context, text.error());
}

// parseDate(pattern, text, zone, isStrict): [time, number of characters consumed].
JSValue parseDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto pattern = arguments.text(0);
    const auto text = pattern ? arguments.text(1) : std::nullopt;
    const auto id = text ? zoneIdArgument(arguments, 2) : std::nullopt;
    if (!id)
        return JS_EXCEPTION;
    const QTimeZone zone = id->isEmpty() ? QTimeZone::systemTimeZone() : javaTimeZone(*id);
    const auto parsing = JS_ToBool(context, arguments.value(3)) ? DateParsing::Strict
                                                                : DateParsing::Lenient;
    const Result<ParsedDate> date = parseJavaDate(*pattern, *text, zone, parsing);
    if (!date)
        return throwDateError(context, date.error());
    return js::newArray(context,
                        {JS_NewInt64(context, date->time), JS_NewInt64(context, date->length)});
}

// datePatternTokens(pattern): a list of ["field" | "symbol" | "quoted", text].
JSValue datePatternTokens(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    constexpr const char *kinds[] = {"field", "symbol", "quoted"};
    const auto pattern = NativeArguments(context, argc, argv).text(0);
    if (!pattern)
        return JS_EXCEPTION;
    const auto tokens = tokenizeDatePattern(*pattern);
    if (!tokens)
        return throwDateError(context, tokens.error());
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const auto &[kind, text] : *tokens) {
        const JSValue token = js::newArray(
            context, {JS_NewString(context, kinds[int(kind)]), js::newString(context, text)});
        JS_DefinePropertyValueUint32(context, array, index++, token, JS_PROP_C_W_E);
    }
    return array;
}

} // namespace

void addDateNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"formatDate", formatDate, 3},
                {"parseDate", parseDate, 4},
                {"datePatternTokens", datePatternTokens, 1}});
}

} // namespace millrace
