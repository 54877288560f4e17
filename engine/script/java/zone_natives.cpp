// SPDX-License-Identifier: GPL-3.0-or-later
// Time zones, by their names in the zone database.
#include "engine/script/host/native_arguments.h"
#include "engine/script/java/date_errors.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/js/native_function.h"
#include "engine/text/java/java_calendar.h"
#include "engine/text/java/java_time_zone.h"

#include <QDateTime>
#include <QTimeZone>

namespace millrace {

namespace {

// Returns the zone that the first argument names. It is invalid if there is no such zone.
std::optional<QTimeZone> zoneArgument(JSContext *context, const NativeArguments &arguments)
{
    const auto name = arguments.utf8(0);
    if (!name)
        return std::nullopt;
    Result<QTimeZone> zone = installedTimeZone(*name);
    if (zone)
        return std::move(*zone);
    throwDateError(context, zone.error());
    return std::nullopt;
}

// The zone and time arguments of a function.
struct ZoneTime
{
    QTimeZone zone;
    QDateTime time;
};
std::optional<ZoneTime> zoneTime(JSContext *context, const NativeArguments &arguments)
{
    const auto zone = zoneArgument(context, arguments);
    const auto millis = zone ? arguments.number(1) : std::nullopt;
    if (!millis)
        return std::nullopt;
    return ZoneTime{*zone, QDateTime::fromMSecsSinceEpoch(qint64(*millis), Qt::UTC)};
}

JSValue localZone(JSContext *context, JSValueConst, int, JSValueConst *)
{
    return js::newUtf8(context, defaultTimeZoneId());
}

JSValue zoneExists(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto zone = zoneArgument(context, {context, argc, argv});
    return zone ? JS_NewBool(context, zone->isValid()) : JS_EXCEPTION;
}

JSValue zoneIds(JSContext *context, JSValueConst, int, JSValueConst *)
{
    const JSValue array = JS_NewArray(context);
    uint32_t index = 0;
    for (const QByteArray &id : QTimeZone::availableTimeZoneIds())
        JS_DefinePropertyValueUint32(context, array, index++, js::newUtf8(context, id),
                                     JS_PROP_C_W_E);
    return array;
}

// zoneOffset(zone, time): seconds to add to UTC.
JSValue zoneOffset(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto at = zoneTime(context, {context, argc, argv});
    return at ? JS_NewInt32(context, at->zone.offsetFromUtc(at->time)) : JS_EXCEPTION;
}

// zoneSavings(zone): the milliseconds that daylight saving time adds at present.
JSValue zoneSavings(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto zone = zoneArgument(context, {context, argc, argv});
    return zone ? JS_NewInt32(context, daylightSavings(*zone)) : JS_EXCEPTION;
}

// zoneInstant(zone, local time): see instantOfLocalTime().
JSValue zoneInstant(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const auto wall = zoneTime(context, {context, argc, argv});
    if (!wall)
        return JS_EXCEPTION;
    return JS_NewInt64(context, instantOfLocalTime(wall->time.toMSecsSinceEpoch(), wall->zone));
}

// zoneName(zone, isDaylight, letters): "EST", or its long form from four letters on.
JSValue zoneName(JSContext *context, JSValueConst, int argc, JSValueConst *argv)
{
    const NativeArguments arguments(context, argc, argv);
    const auto zone = zoneArgument(context, arguments);
    const auto letters = zone ? arguments.number(2) : std::nullopt;
    if (!letters)
        return JS_EXCEPTION;
    const auto type = JS_ToBool(context, arguments.value(1)) ? QTimeZone::DaylightTime
                                                             : QTimeZone::StandardTime;
    return js::newString(context, javaZoneName(*zone, type, int(*letters)));
}

} // namespace

void addZoneNatives(JSContext *context, JSValueConst native)
{
    addNatives(context, native,
               {{"localZone", localZone, 0},
                {"zoneExists", zoneExists, 1},
                {"zoneIds", zoneIds, 0},
                {"zoneOffset", zoneOffset, 2},
                {"zoneSavings", zoneSavings, 1},
                {"zoneInstant", zoneInstant, 2},
                {"zoneName", zoneName, 3}});
}

} // namespace millrace
