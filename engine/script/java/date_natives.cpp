// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes Java's date patterns and locales to DateUtil, java.util and Joda-Time.
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/date_errors.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/java/gregorian_calendar.h"
#include "engine/text/java/java_time_zone.h"

namespace millrace {

namespace {

Result<QString> formatInDefaultZone(const QString &pattern, double millis)
{
    ASSIGN_OR_RETURN(const Timestamp time, supportedTime(millis));
    RETURN_IF_ERROR(installedDefaultTimeZone());
    return formatJavaDate(pattern, time);
}

// formatDate(pattern, time), in the system's zone.
JSValue formatDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto pattern = arguments.text(0);
    const auto millis = pattern ? arguments.number(1) : std::nullopt;
    if (!millis)
        return JS_EXCEPTION;
    const Result<QString> text = formatInDefaultZone(*pattern, *millis);
    return text ? js::newString(context, *text) : throwDateError(context, text.error());
}

// parseDate(pattern, text): the time. It is read leniently, in the system's zone.
JSValue parseDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto pattern = arguments.text(0);
    const auto text = pattern ? arguments.text(1) : std::nullopt;
    if (!text)
        return JS_EXCEPTION;
    const Result<QTimeZone> zone = installedDefaultTimeZone();
    if (!zone)
        return throwDateError(context, zone.error());
    const Result<ParsedDate> date = parseJavaDate(*pattern, *text, *zone, DateParsing::Lenient);
    if (date)
        return JS_NewInt64(context, date->time);
    return date.error().code == ErrorCode::NotFound
        ? throwDateError(context, date.error(), "java.text.ParseException")
        : throwDateError(context, date.error());
}

template<typename Items, typename Convert>
JSValue arrayOfItems(JSContext *context, const Items &items, Convert convert)
{
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const auto &item : items)
        JS_DefinePropertyValueUint32(context, array, index++, convert(item), JS_PROP_C_W_E);
    return array;
}

// calendarField(zone, time, field): a field of java.util.Calendar, with the weeks of the US.
JSValue calendarField(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto id = arguments.isAbsent(0) ? defaultTimeZoneId() : arguments.utf8(0);
    const auto millis = id ? arguments.number(1) : std::nullopt;
    if (!millis)
        return JS_EXCEPTION;
    const Result<QTimeZone> zone = installedTimeZone(*id);
    const Result<Timestamp> time = supportedTime(*millis);
    if (!zone || !time)
        return throwDateError(context, zone ? time.error() : zone.error());
    const auto field = size_t(arguments.whole(2, 0, CalendarFields::Count - 1));
    return JS_NewInt32(context, calendarFieldsAt(*time, {*zone, {}}).values[field]);
}

// localeData(id): the members of JavaLocale, or null.
JSValue localeData(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto id = NativeArguments(context, argc, argv).utf8(0);
    const JavaLocale *locale = id ? findJavaLocale(*id) : nullptr;
    if (!locale)
        return id ? JS_NULL : JS_EXCEPTION;

    const JSValue object = JS_NewObject(context);
    const auto add = [&](const char *name, JSValue value) {
        JS_DefinePropertyValueStr(context, object, name, value, JS_PROP_C_W_E);
    };

    const auto addList = [&](const char *name, const QStringList &list) {
        add(name, arrayOfItems(context, list, [&](const QString &text) {
                return js::newString(context, text);
            }));
    };

    addList("months", locale->months);
    addList("shortMonths", locale->shortMonths);
    addList("standaloneMonths", locale->standaloneMonths);
    addList("shortStandaloneMonths", locale->shortStandaloneMonths);
    addList("weekdays", locale->weekdays);
    addList("shortWeekdays", locale->shortWeekdays);
    addList("amPm", locale->amPm);
    addList("eras", locale->eras);
    addList("datePatterns", locale->datePatterns);
    addList("timePatterns", locale->timePatterns);
    addList("dateTimeSeparators", locale->dateTimeSeparators);
    addList("numberPatterns", locale->numberPatterns);
    addList("numberSymbols", locale->numberSymbols);
    add("firstDay", JS_NewInt32(context, locale->week.firstDay));
    add("minimalDays", JS_NewInt32(context, locale->week.minimalDays));
    return object;
}

// datePatternTokens(pattern): a list of ["field" | "symbol" | "quoted", text].
JSValue datePatternTokens(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    static constexpr const char *kinds[] = {"field", "symbol", "quoted"};
    const auto pattern = NativeArguments(context, argc, argv).text(0);
    if (!pattern)
        return JS_EXCEPTION;
    const auto tokens = tokenizeDatePattern(*pattern);
    if (!tokens)
        return throwDateError(context, tokens.error());
    return arrayOfItems(context, *tokens, [&](const DatePatternToken &token) {
        return js::newArray(
            context,
            {JS_NewString(context, kinds[int(token.kind)]), js::newString(context, token.text)});
    });
}

} // namespace

void addDateNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"formatDate", formatDate, 2},
                {"parseDate", parseDate, 2},
                {"calendarField", calendarField, 3},
                {"localeData", localeData, 1},
                {"datePatternTokens", datePatternTokens, 1}});
}

} // namespace millrace
