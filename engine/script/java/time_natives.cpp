// SPDX-License-Identifier: GPL-3.0-or-later
// The arithmetic and formats of java.time, for time.js and time_format.js. A field is given by its
// index in chronoFields(). A format is a pattern, or an index in standardTimeFormats().
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/date_errors.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/java/java_time_format.h"

namespace millrace::java_time {

namespace {

constexpr char dateTimeException[] = "java.time.DateTimeException";

// One call of a native function. The arguments have been converted to the types of Java's method.
struct TimeCall
{
    JSContext *context;
    NativeArguments arguments;

    qint64 count(int index) const { return arguments.whole(index, -largestCount, largestCount); }
    // A script could overwrite the parts of a value, so they are limited to their ranges.
    qint64 limited(int index, Field range) const
    {
        return arguments.whole(index, infoOf(range).minimum, infoOf(range).maximum);
    }
    std::optional<qint64> optional(int index, Field range) const
    {
        return arguments.isAbsent(index) ? std::nullopt : std::optional(limited(index, range));
    }
    Field field(int index) const { return Field(arguments.whole(index, 0, fieldCount - 1)); }
    qint64 part(int index, Field of) const
    {
        return limited(index, partOf(of) == Part::Time ? Field::NanoOfDay : Field::EpochDay);
    }
    JSValue answer(const Result<qint64> &result) const
    {
        return result ? JS_NewInt64(context, *result)
                      : throwDateError(context, result.error(), dateTimeException);
    }
    JSValue numberOrNull(std::optional<qint64> number) const
    {
        return number ? JS_NewInt64(context, *number) : JS_NULL;
    }
    // Takes ownership of `value`. The prototype provides the parts that are null.
    bool definePart(JSValueConst object, const char *name, JSValue value) const
    {
        return JS_IsNull(value) || JS_IsUndefined(value)
            || (!JS_IsException(value)
                && JS_DefinePropertyValueStr(context, object, name, value,
                                             JS_PROP_WRITABLE | JS_PROP_CONFIGURABLE)
                    >= 0);
    }

    // chronoFields(): a list of [name, the property with its part, whether it fits in an int].
    JSValue chronoFields() const
    {
        static constexpr const char *parts[] = {"nano_", "day_", "offset_"};
        const JSValue list = JS_NewArray(context);
        for (uint32_t i = 0; i < fieldCount; ++i) {
            const FieldInfo &info = infoOf(Field(i));
            const JSValue row = js::newArray(context,
                                             {JS_NewString(context, info.constant),
                                              JS_NewString(context, parts[int(partOf(Field(i)))]),
                                              JS_NewBool(context, info.maximum <= INT_MAX)});
            JS_DefinePropertyValueUint32(context, list, i, row, JS_PROP_C_W_E);
        }
        return list;
    }

    // newTemporal(prototype, day, nano, offset, zone): an object that has these parts as properties
    // that are not enumerable.
    JSValue newTemporal() const
    {
        if (const Result<qint64> day = checked(Field::EpochDay, count(1)); !day)
            return answer(day);
        js::Owned object(context, JS_NewObjectProto(context, arguments.value(0)));
        int index = 0;
        for (const char *name : {"day_", "nano_", "offset_", "zone_"}) {
            if (object.isException()
                || !definePart(object, name, JS_DupValue(context, arguments.value(++index)))) {
                return JS_EXCEPTION;
            }
        }
        return object.release();
    }

    // These take the arguments of their namesakes in java_time_fields.h.
    JSValue checkedField() const { return answer(checked(field(0), count(1))); }
    JSValue checkedDate() const
    {
        return answer(java_time::checkedDate(count(0), count(1), count(2)));
    }
    JSValue checkedYearDay() const { return answer(java_time::checkedYearDay(count(0), count(1))); }
    JSValue checkedTime() const
    {
        return answer(java_time::checkedTime(count(0), count(1), count(2), count(3)));
    }
    JSValue monthLength() const
    {
        return JS_NewInt32(context, java_time::monthLength(count(0), count(1)));
    }
    JSValue plusMonths() const
    {
        return answer(java_time::plusMonths(limited(0, Field::EpochDay), count(1)));
    }
    JSValue fieldOf() const { return answer(java_time::fieldOf(field(0), part(1, field(0)))); }
    JSValue withField() const
    {
        const Field which = field(0);
        return answer(java_time::withField(which, part(1, which), limited(2, which)));
    }
    // dateParts(day): [year, month, day].
    JSValue dateParts() const
    {
        const Date date = dateOf(limited(0, Field::EpochDay));
        return js::newArray(context,
                            {JS_NewInt64(context, date.year), JS_NewInt32(context, date.month),
                             JS_NewInt32(context, date.day)});
    }
    // isoText(day, nano, alwaysHasSeconds)
    JSValue isoText() const
    {
        const Seconds seconds = JS_ToBool(context, arguments.value(2)) ? Seconds::Always
                                                                       : Seconds::IfNeeded;
        return js::newString(context,
                             java_time::isoText(optional(0, Field::EpochDay),
                                                optional(1, Field::NanoOfDay), seconds));
    }
    // isRegion(id)
    JSValue isRegion() const
    {
        const auto id = arguments.utf8(0);
        if (!id)
            return JS_EXCEPTION;
        const Result<bool> isKnown = java_time::isRegion(*id);
        return isKnown ? JS_NewBool(context, *isKnown) : throwDateError(context, isKnown.error());
    }
    // fieldName(letter, count, locale, index)
    JSValue fieldName() const
    {
        const auto letter = arguments.utf8(0);
        const auto locale = letter ? arguments.utf8(2) : std::nullopt;
        if (!locale)
            return JS_EXCEPTION;
        const Result<QStringList> names = fieldNames(*letter->constData(), count(1), *locale);
        return names ? js::newString(context, names->value(count(3)))
                     : throwDateError(context, names.error());
    }

    // standardTimeFormats(): their names.
    JSValue standardTimeFormats() const
    {
        const JSValue list = JS_NewArray(context);
        uint32_t index = 0;
        for (const StandardFormat &standard : standardFormats()) {
            JS_DefinePropertyValueUint32(context, list, index++,
                                         JS_NewString(context, standard.name), JS_PROP_C_W_E);
        }
        return list;
    }
    // Returns null with a pending exception on failure.
    std::shared_ptr<const Format> format(int index) const
    {
        if (JS_IsNumber(arguments.value(index))) {
            const std::vector<StandardFormat> &all = standardFormats();
            const auto at = size_t(arguments.whole(index, 0, std::ssize(all) - 1));
            return {std::shared_ptr<void>(), &all[at].format};
        }
        const auto pattern = arguments.text(index);
        if (!pattern)
            return nullptr;
        Result<std::shared_ptr<const Format>> compiled = compilePattern(*pattern);
        if (compiled)
            return std::move(*compiled);
        throwDateError(context, compiled.error());
        return nullptr;
    }
    // checkTimePattern(pattern)
    JSValue checkTimePattern() const { return format(0) ? JS_UNDEFINED : JS_EXCEPTION; }

    // printTime(format, locale, value, day, nano, offset, zone, fixed offset of the zone,
    // isInstant, rest). `value` is only for messages.
    JSValue printTime() const
    {
        const std::shared_ptr<const Format> compiled = format(0);
        const auto locale = compiled ? arguments.utf8(1) : std::nullopt;
        const auto zoneId = arguments.isAbsent(6) ? QString() : arguments.text(6);
        if (!locale || !zoneId)
            return JS_EXCEPTION;

        Temporal value{optional(3, Field::EpochDay),
                       optional(4, Field::NanoOfDay),
                       optional(5, Field::OffsetSeconds),
                       *zoneId,
                       optional(7, Field::OffsetSeconds),
                       JS_ToBool(context, arguments.value(8)) == 1,
                       {}};
        for (int i = 0; i < fieldCount && !arguments.isAbsent(9); ++i) {
            const js::Owned number(
                context, JS_GetPropertyStr(context, arguments.value(9), infoOf(Field(i)).constant));
            if (number.isException())
                return JS_EXCEPTION;
            if (JSValueConst given = number; JS_IsNumber(given))
                value.rest.set(Field(i), TimeCall{context, {context, 1, &given}}.count(0));
        }

        const Result<QString> text = print(*compiled, value, *locale);
        if (text)
            return js::newString(context, *text);
        if (text.error().message == noZoneMessage) {
            const auto described = arguments.text(2);
            return described ? throwJava(context, dateTimeException, noZoneMessage + *described)
                             : JS_EXCEPTION;
        }

        return throwDateError(context, text.error(),
                              text.error().code == ErrorCode::NotFound
                                  ? "java.time.temporal.UnsupportedTemporalTypeException"
                                  : dateTimeException);
    }

    // parseTime(format, locale, text, ordinal of the ResolverStyle, prototype): an object like that
    // of newTemporal() with the ID as its zone, or the end of the message of the parse exception.
    JSValue parseTime() const
    {
        const std::shared_ptr<const Format> compiled = format(0);
        const auto locale = compiled ? arguments.utf8(1) : std::nullopt;
        const auto text = locale ? arguments.text(2) : std::nullopt;
        if (!text)
            return JS_EXCEPTION;

        const auto style = ResolverStyle(arguments.whole(3, 0, int(ResolverStyle::Lenient)));
        const Result<Temporal> value = parse(*compiled, *text, style, *locale);
        if (!value) {
            const Error &error = value.error();
            if (error.code == ErrorCode::NotFound)
                return js::newString(context, error.message);
            return error.code == ErrorCode::Invalid
                ? js::newString(context, u": "_s + error.message)
                : throwDateError(context, error);
        }

        js::Owned object(context, JS_NewObjectProto(context, arguments.value(4)));
        const bool isMade = !object.isException()
            && definePart(object, "day_", numberOrNull(value->day))
            && definePart(object, "nano_", numberOrNull(value->nano))
            && definePart(object, "offset_", numberOrNull(value->offset))
            && (value->zoneId.isEmpty()
                || definePart(object, "zone_", js::newString(context, value->zoneId)))
            && (value->rest.isEmpty() || definePart(object, "rest_", newFields(value->rest)));
        return isMade ? object.release() : JS_EXCEPTION;
    }
    JSValue newFields(const FieldValues &fields) const
    {
        const JSValue object = JS_NewObject(context);
        for (int i = 0; i < fieldCount && !JS_IsException(object); ++i) {
            if (const auto each = Field(i); fields.has(each))
                definePart(object, infoOf(each).constant, numberOrNull(fields.value(each)));
        }
        return object;
    }
};

template<JSValue (TimeCall::*function)() const>
JSValue call(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    return (TimeCall{context, {context, argc, argv}}.*function)();
}

} // namespace

} // namespace millrace::java_time

void millrace::addTimeNatives(JSContext *context, JSValueConst native)
{
    using java_time::call;
    using java_time::TimeCall;
    addNatives(context, native,
               {{"chronoFields", call<&TimeCall::chronoFields>, 0},
                {"newTemporal", call<&TimeCall::newTemporal>, 0},
                {"checkedTimeField", call<&TimeCall::checkedField>, 0},
                {"checkedDate", call<&TimeCall::checkedDate>, 0},
                {"checkedYearDay", call<&TimeCall::checkedYearDay>, 0},
                {"checkedTime", call<&TimeCall::checkedTime>, 0},
                {"monthLength", call<&TimeCall::monthLength>, 0},
                {"plusMonths", call<&TimeCall::plusMonths>, 0},
                {"timeField", call<&TimeCall::fieldOf>, 0},
                {"withTimeField", call<&TimeCall::withField>, 0},
                {"dateParts", call<&TimeCall::dateParts>, 0},
                {"isoText", call<&TimeCall::isoText>, 0},
                {"isRegion", call<&TimeCall::isRegion>, 0},
                {"timeFieldName", call<&TimeCall::fieldName>, 0},
                {"standardTimeFormats", call<&TimeCall::standardTimeFormats>, 0},
                {"checkTimePattern", call<&TimeCall::checkTimePattern>, 0},
                {"printTime", call<&TimeCall::printTime>, 0},
                {"parseTime", call<&TimeCall::parseTime>, 0}});
}
