// SPDX-License-Identifier: GPL-3.0-or-later
// Exposes Java's date patterns to DateUtil, java.text, java.time and Joda-Time.
#include "engine/script/host/host.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/java/native_arguments.h"
#include "engine/text/java_calendar.h"
#include "engine/text/java_time_zone.h"

namespace millrace {

namespace {

JSValue throwUnsupportedDate(JSContext *context, const QString &reason)
{
    const js::Owned text(context, js::newString(context, reason));
    JSValueConst arguments[] = {text};
    return JS_Call(context, Host::of(context).helper(HostHelper::Refuse), JS_UNDEFINED, 1,
                   arguments);
}

JSValue throwDateError(JSContext *context, const Error &error)
{
    if (error.code == ErrorCode::Exhausted)
        return throwUnsupportedDate(context, error.message);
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

std::optional<Timestamp> timeArgument(JSContext *context, const NativeArguments &arguments,
                                      int index)
{
    const auto millis = arguments.number(index);
    if (!millis)
        return std::nullopt;
    if (std::abs(*millis) <= 8.64e15)
        return Timestamp(*millis);
    throwUnsupportedDate(context, u"The time %1 is not supported"_s.arg(*millis));
    return std::nullopt;
}

// formatDate(pattern, time, zone)
JSValue formatDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto pattern = arguments.text(0);
    const auto millis = pattern ? timeArgument(context, arguments, 1) : std::nullopt;
    const auto zone = millis ? zoneIdArgument(arguments, 2) : std::nullopt;
    if (!zone)
        return JS_EXCEPTION;
    const Timestamp time = *millis;
    const Result<QString> text = zone->isEmpty()
        ? formatJavaDate(*pattern, time)
        : formatJavaDate(*pattern, time, javaTimeZone(*zone));
    return text ? js::newString(context, *text) : throwDateError(context, text.error());
}

// checkDatePattern(pattern): throws if SimpleDateFormat does not accept it.
JSValue checkDatePattern(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto pattern = NativeArguments(context, argc, argv).text(0);
    if (!pattern)
        return JS_EXCEPTION;
    const Result<void> checked = checkJavaDatePattern(*pattern);
    return checked ? JS_UNDEFINED : throwDateError(context, checked.error());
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
    const QTimeZone zone = id->isEmpty() ? defaultTimeZone() : javaTimeZone(*id);
    const auto parsing = JS_ToBool(context, arguments.value(3)) ? DateParsing::Strict
                                                                : DateParsing::Lenient;
    const Result<ParsedDate> date = parseJavaDate(*pattern, *text, zone, parsing);
    if (!date)
        return throwDateError(context, date.error());
    return js::newArray(context,
                        {JS_NewInt64(context, date->time), JS_NewInt64(context, date->length)});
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

// The natives of Calendar and SimpleDateFormat start with the arguments zone, first day of the
// week, minimal days in the first week and isLenient.
constexpr int afterSettings = 4;
std::optional<CalendarSettings> calendarSettings(JSContext *context,
                                                 const NativeArguments &arguments)
{
    const auto id = arguments.utf8(0);
    WeekRules week;
    if (!id || JS_ToInt32(context, &week.firstDay, arguments.value(1)) < 0
        || JS_ToInt32(context, &week.minimalDays, arguments.value(2)) < 0) {
        return std::nullopt;
    }
    return CalendarSettings{javaTimeZone(*id), week,
                            JS_ToBool(context, arguments.value(3)) ? DateParsing::Lenient
                                                                   : DateParsing::Strict};
}

const JavaLocale *localeArgument(JSContext *context, const NativeArguments &arguments, int index)
{
    const auto id = arguments.utf8(index);
    const JavaLocale *locale = id ? findJavaLocale(*id) : nullptr;
    if (id && !locale) {
        throwUnsupportedDate(context,
                             u"The locale %1 is not supported"_s.arg(QString::fromUtf8(*id)));
    }
    return locale;
}

// calendarFields(settings..., time): the values of all fields.
JSValue calendarFields(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto settings = calendarSettings(context, arguments);
    const auto time = settings ? timeArgument(context, arguments, afterSettings) : std::nullopt;
    if (!time)
        return JS_EXCEPTION;
    return arrayOfItems(context, calendarFieldsAt(*time, *settings).values,
                        [&](int value) { return JS_NewInt32(context, value); });
}

// calendarTime(settings..., values..., stamps...)
JSValue calendarTime(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto settings = calendarSettings(context, arguments);
    if (!settings)
        return JS_EXCEPTION;
    CalendarFields fields;
    int index = afterSettings;
    for (auto *numbers : {&fields.values, &fields.stamps}) {
        for (int &number : *numbers) {
            if (JS_ToInt32(context, &number, arguments.value(index++)) < 0)
                return JS_EXCEPTION;
        }
    }
    const Result<Timestamp> time = resolveCalendarFields(fields, *settings);
    return time ? JS_NewInt64(context, *time) : throwDateError(context, time.error());
}

// formatLocalDate(settings..., locale, pattern, time)
JSValue formatLocalDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto settings = calendarSettings(context, arguments);
    const JavaLocale *locale = settings ? localeArgument(context, arguments, afterSettings)
                                        : nullptr;
    const auto pattern = locale ? arguments.text(afterSettings + 1) : std::nullopt;
    const auto time = pattern ? timeArgument(context, arguments, afterSettings + 2) : std::nullopt;
    if (!time)
        return JS_EXCEPTION;
    const Result<QString> text = formatJavaDate(*pattern, *time, *settings, *locale);
    return text ? js::newString(context, *text) : throwDateError(context, text.error());
}

// scanLocalDate(settings..., locale, pattern, text): [time or null, position, zone].
JSValue scanLocalDate(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto settings = calendarSettings(context, arguments);
    const JavaLocale *locale = settings ? localeArgument(context, arguments, afterSettings)
                                        : nullptr;
    const auto pattern = locale ? arguments.text(afterSettings + 1) : std::nullopt;
    const auto text = pattern ? arguments.text(afterSettings + 2) : std::nullopt;
    if (!text)
        return JS_EXCEPTION;
    const Result<ScannedDate> date = scanJavaDate(*pattern, *text, *settings, *locale);
    if (!date)
        return throwDateError(context, date.error());
    return js::newArray(context,
                        {date->time ? JS_NewInt64(context, *date->time) : JS_NULL,
                         JS_NewInt64(context, date->position), js::newUtf8(context, date->zoneId)});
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
               {{"formatDate", formatDate, 3},
                {"checkDatePattern", checkDatePattern, 1},
                {"parseDate", parseDate, 4},
                {"calendarFields", calendarFields, 5},
                {"calendarTime", calendarTime, 4},
                {"formatLocalDate", formatLocalDate, 7},
                {"scanLocalDate", scanLocalDate, 7},
                {"localeData", localeData, 1},
                {"datePatternTokens", datePatternTokens, 1}});
}

} // namespace millrace
