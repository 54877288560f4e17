// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Arithmetic on days since 1970, for Java's calendar and date formats. Years count through 0,
/// months from 0 and weekdays from 1 for Sunday. QDate is not used because lenient fields can have
/// any value.

#include "engine/text/java/java_calendar.h"

namespace millrace::days {

enum class System { Julian, Gregorian };

constexpr qint64 millis = 86'400'000; ///< The length of a day.
constexpr qint64 limit = 100'000'000; ///< The last day of a JavaScript Date.
constexpr qint64 cutover = -141'427; ///< October 15, 1582, the first Gregorian day.
constexpr int cutoverYear = 1582;
constexpr Timestamp firstZoneRule = -2'208'988'800'000; ///< java.util has no rules before 1900.

/// Returns the remainder with the sign of the positive `divisor`.
constexpr qint64 floorMod(qint64 value, qint64 divisor)
{
    const qint64 rest = value % divisor;
    return rest < 0 ? rest + divisor : rest;
}
/// Divides by the positive `divisor`, rounding down.
constexpr qint64 floorDiv(qint64 value, qint64 divisor)
{
    return value / divisor - (value % divisor < 0 ? 1 : 0);
}
/// Returns the last `weekday` that is not after `day`.
constexpr qint64 onOrBefore(qint64 day, qint64 weekday)
{
    return day - floorMod(day + 5 - weekday, 7);
}
/// Returns the start of week 1 in the month or year that begins on `first`.
constexpr qint64 firstWeek(qint64 first, WeekRules week)
{
    const qint64 start = onOrBefore(first + 6, week.firstDay);
    return start - first >= week.minimalDays ? start - 7 : start;
}

/// Returns the first day of `month`, which may lie outside the year.
qint64 firstOfMonth(System system, qint64 year, qint64 month);
/// A month of some year.
struct Month
{
    qint64 count; ///< The months since January of the year 0.
    qint64 firstDay;
};
/// Returns the month that contains `day`.
Month monthOf(System system, qint64 day);
/// Returns the offset from UTC in milliseconds, as java.util.TimeZone has it.
int utcOffset(Timestamp time, const QTimeZone &zone);
/// Returns the fields of a local time that is encoded as if it were UTC. The offsets are 0.
CalendarFields fieldsOf(qint64 localMillis, WeekRules week);

} // namespace millrace::days
