// SPDX-License-Identifier: GPL-3.0-or-later
// The objects of GregorianCalendar and SimpleDateFormat, for calendar.js and text.js. Except for
// newCalendar(), each function takes such an object as its first argument.
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/date_errors.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/java/gregorian_calendar.h"
#include "engine/text/java/java_time_zone.h"

namespace millrace {

namespace {

// As in Java, a date format keeps its zone and leniency in a calendar.
struct CalendarObject
{
    GregorianCalendar calendar;
    QByteArray zoneId;
    QByteArray localeId;
    const JavaLocale *locale;
    // Only a date format has one. As a string of the script, it counts against the script's memory.
    JSValue pattern = JS_UNDEFINED;
};

JSClassID calendarClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

void finalizeCalendar(JSRuntime *runtime, JSValue value)
{
    if (auto *object = static_cast<CalendarObject *>(JS_GetOpaque(value, calendarClass()))) {
        JS_FreeValueRT(runtime, object->pattern);
        std::destroy_at(object);
        js_free_rt(runtime, object);
    }
}

JSValue wrapCalendar(JSContext *context, JSValueConst prototype, CalendarObject &&object)
{
    js::Owned value(context, JS_NewObjectProtoClass(context, prototype, calendarClass()));
    void *memory = value.isException() ? nullptr : js_malloc(context, sizeof(CalendarObject));
    if (!memory)
        return JS_EXCEPTION;
    JS_SetOpaque(value, new (memory) CalendarObject(std::move(object)));
    return value.release();
}

// No zone has a longer ID, and the copy is outside the script's memory.
constexpr qsizetype maxZoneIdSize = 256;

// One call of a function on a calendar. The arguments have been converted to the types of Java's
// method, and their indexes do not count the calendar.
struct CalendarCall
{
    JSContext *context;
    JSValueConst self;
    CalendarObject &object;
    GregorianCalendar &calendar;
    NativeArguments arguments;

    int integer(int index) const { return int(arguments.whole(index, INT_MIN, INT_MAX)); }
    std::optional<CalendarFields::Field> field(int index) const
    {
        const int number = integer(index);
        if (number >= 0 && number < CalendarFields::Count)
            return CalendarFields::Field(number);
        throwJava(context, "java.lang.ArrayIndexOutOfBoundsException",
                  u"Index %1 out of bounds for length 17"_s.arg(number));
        return std::nullopt;
    }
    JSValue answer(const Result<void> &result) const
    {
        return result ? JS_UNDEFINED : throwDateError(context, result.error());
    }
    template<typename Number>
    JSValue answer(const Result<Number> &result) const
    {
        return result ? JS_NewInt64(context, *result) : throwDateError(context, result.error());
    }

    // setZone(id)
    JSValue setZone() const
    {
        const auto id = arguments.utf8(0);
        return id ? answer(changeZone(id->left(maxZoneIdSize))) : JS_EXCEPTION;
    }
    Result<void> changeZone(const QByteArray &id) const
    {
        ASSIGN_OR_RETURN(const QTimeZone zone, installedTimeZone(id));
        calendar.setZone(zone);
        object.zoneId = id;
        return {};
    }
    // setLenient(isLenient)
    JSValue setLenient() const
    {
        calendar.setParsing(JS_ToBool(context, arguments.value(0)) ? DateParsing::Lenient
                                                                   : DateParsing::Strict);
        return JS_UNDEFINED;
    }
    // setWeek(firstDay, minimalDays)
    JSValue setWeek() const { return answer(calendar.setWeekRules({integer(0), integer(1)})); }
    // settings(): [zone, firstDay, minimalDays, isLenient, locale, pattern].
    JSValue settings() const
    {
        const CalendarSettings &all = calendar.settings();
        return js::newArray(
            context,
            {js::newUtf8(context, object.zoneId), JS_NewInt32(context, all.week.firstDay),
             JS_NewInt32(context, all.week.minimalDays),
             JS_NewBool(context, all.parsing == DateParsing::Lenient),
             js::newUtf8(context, object.localeId), JS_DupValue(context, object.pattern)});
    }
    JSValue clone() const
    {
        return wrapCalendar(context, js::Owned(context, JS_GetPrototype(context, self)),
                            {calendar, object.zoneId, object.localeId, object.locale});
    }

    JSValue time() const { return answer(calendar.time()); }
    JSValue lenientTime() const { return answer(calendar.lenientTime()); }
    // knownTime(): the time, or null if it has not been computed.
    JSValue knownTime() const
    {
        return calendar.knownTime() ? JS_NewInt64(context, *calendar.knownTime()) : JS_NULL;
    }
    // setTime(time)
    JSValue setTime() const
    {
        const auto millis = arguments.number(0);
        if (!millis)
            return JS_EXCEPTION;
        const Result<Timestamp> supported = supportedTime(*millis);
        return supported ? answer(calendar.setTime(*supported)) : answer(supported);
    }
    // get(field)
    JSValue get() const
    {
        // As in Java, even a wrong index completes the calendar.
        if (const Result<int> era = calendar.get(CalendarFields::Era); !era)
            return answer(era);
        const auto which = field(0);
        return which ? answer(calendar.get(*which)) : JS_EXCEPTION;
    }
    // maximum(field)
    JSValue maximum() const
    {
        const auto which = field(0);
        return which ? answer(calendar.actualMaximum(*which)) : JS_EXCEPTION;
    }
    // set(field, value)
    JSValue set() const
    {
        const auto which = field(0);
        if (which)
            calendar.set(*which, integer(1));
        return which ? JS_UNDEFINED : JS_EXCEPTION;
    }
    // setDateAndTime(year, month, day, hour, minute, second): the missing ones are 0.
    JSValue setDateAndTime() const
    {
        calendar.setDateAndTime(
            {integer(0), integer(1), integer(2), integer(3), integer(4), integer(5)});
        return JS_UNDEFINED;
    }
    // clear(field): all fields if it is absent.
    JSValue clear() const
    {
        if (arguments.isAbsent(0))
            calendar.clear();
        else if (const auto which = field(0))
            calendar.clear(*which);
        else
            return JS_EXCEPTION;
        return JS_UNDEFINED;
    }
    // add(field, amount) and roll(field, amount)
    JSValue add() const { return answer(calendar.add(integer(0), integer(1))); }
    JSValue roll() const { return answer(calendar.roll(integer(0), integer(1))); }

    // setPattern(pattern)
    JSValue setPattern() const
    {
        js::Owned pattern(context, JS_ToString(context, arguments.value(0)));
        QString text;
        if (pattern.isException() || !js::toQString(context, pattern, text))
            return JS_EXCEPTION;
        const Result<void> checked = checkJavaDatePattern(text);
        if (checked)
            JS_FreeValue(context, std::exchange(object.pattern, pattern.release()));
        return answer(checked);
    }
    // format(time)
    JSValue format() const
    {
        const auto millis = arguments.number(0);
        QString pattern;
        if (!millis || !js::toQString(context, object.pattern, pattern))
            return JS_EXCEPTION;
        const Result<QString> text = formatted(pattern, *millis);
        return text ? js::newString(context, *text) : throwDateError(context, text.error());
    }
    Result<QString> formatted(const QString &pattern, double millis) const
    {
        ASSIGN_OR_RETURN(const Timestamp supported, supportedTime(millis));
        if (pattern.contains(u'z') && !checkZoneName(object.zoneId, 4, object.localeId)) {
            ASSIGN_OR_RETURN(const auto tokens, tokenizeDatePattern(pattern));
            for (const auto &[kind, text] : tokens) {
                if (kind == DatePatternToken::Kind::Field && text[0] == u'z')
                    RETURN_IF_ERROR(
                        checkZoneName(object.zoneId, int(text.size()), object.localeId));
            }
        }
        return formatJavaDate(pattern, supported, calendar.settings(), *object.locale);
    }
    // scan(text): [time or null, position]. As in Java, the format keeps a zone that it has read.
    JSValue scan() const
    {
        const auto text = arguments.text(0);
        QString pattern;
        if (!text || !js::toQString(context, object.pattern, pattern))
            return JS_EXCEPTION;
        const Result<ScannedDate> date = scanJavaDate(pattern, *text, calendar.settings(),
                                                      *object.locale);
        if (!date)
            return throwDateError(context, date.error());
        if (!date->zoneId.isEmpty() && JS_IsException(answer(changeZone(date->zoneId))))
            return JS_EXCEPTION;
        return js::newArray(context,
                            {date->time ? JS_NewInt64(context, *date->time) : JS_NULL,
                             JS_NewInt64(context, date->position)});
    }
};

template<JSValue (CalendarCall::*function)() const>
JSValue onCalendar(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    auto *object = static_cast<CalendarObject *>(JS_GetOpaque2(context, argv[0], calendarClass()));
    if (!object)
        return JS_EXCEPTION;
    const CalendarCall call{
        context, argv[0], *object, object->calendar, {context, argc - 1, argv + 1}};
    return (call.*function)();
}

// newCalendar(prototype, zone, locale): an object without a time or pattern. Without a zone or
// locale, it has the default one.
JSValue newCalendar(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto zoneId = arguments.isAbsent(1) ? defaultTimeZoneId() : arguments.utf8(1);
    const auto localeId = arguments.isAbsent(2) ? "en_US"_ba : arguments.utf8(2);
    if (!zoneId || !localeId)
        return JS_EXCEPTION;
    const Result<const JavaLocale *> locale = supportedJavaLocale(*localeId);
    if (!locale)
        return throwDateError(context, locale.error());
    Result<QTimeZone> zone = installedTimeZone(*zoneId);
    if (!zone)
        return throwDateError(context, zone.error());
    return wrapCalendar(context, argv[0],
                        {GregorianCalendar({std::move(*zone), (*locale)->week}),
                         zoneId->left(maxZoneIdSize), *localeId, *locale});
}

// isCalendarLeapYear(year)
JSValue isCalendarLeapYear(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const qint64 year = NativeArguments(context, argc, argv).whole(0, INT_MIN, INT_MAX);
    return JS_NewBool(context, GregorianCalendar::isLeapYear(year));
}

} // namespace

void addCalendarNatives(JSContext *context, JSValueConst native)
{
    const JSClassDef definition{"Object", finalizeCalendar, nullptr, nullptr, nullptr};
    JS_NewClass(JS_GetRuntime(context), calendarClass(), &definition);
    addNatives(context, native,
               {{"newCalendar", newCalendar, 3},
                {"isCalendarLeapYear", isCalendarLeapYear, 1},
                {"calendarSetZone", onCalendar<&CalendarCall::setZone>, 1},
                {"calendarSetLenient", onCalendar<&CalendarCall::setLenient>, 1},
                {"calendarSetWeek", onCalendar<&CalendarCall::setWeek>, 1},
                {"calendarSettings", onCalendar<&CalendarCall::settings>, 1},
                {"calendarClone", onCalendar<&CalendarCall::clone>, 1},
                {"calendarTime", onCalendar<&CalendarCall::time>, 1},
                {"calendarLenientTime", onCalendar<&CalendarCall::lenientTime>, 1},
                {"calendarKnownTime", onCalendar<&CalendarCall::knownTime>, 1},
                {"calendarSetTime", onCalendar<&CalendarCall::setTime>, 1},
                {"calendarGet", onCalendar<&CalendarCall::get>, 1},
                {"calendarMaximum", onCalendar<&CalendarCall::maximum>, 1},
                {"calendarSet", onCalendar<&CalendarCall::set>, 1},
                {"calendarSetDateAndTime", onCalendar<&CalendarCall::setDateAndTime>, 1},
                {"calendarClear", onCalendar<&CalendarCall::clear>, 1},
                {"calendarAdd", onCalendar<&CalendarCall::add>, 1},
                {"calendarRoll", onCalendar<&CalendarCall::roll>, 1},
                {"calendarSetPattern", onCalendar<&CalendarCall::setPattern>, 1},
                {"calendarFormat", onCalendar<&CalendarCall::format>, 1},
                {"calendarScan", onCalendar<&CalendarCall::scan>, 1}});
}

} // namespace millrace
