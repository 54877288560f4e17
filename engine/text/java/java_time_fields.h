// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The arithmetic of java.time. A date is a number of days since 1970 in the Gregorian calendar,
/// and a time of day is a number of nanoseconds. Months count from 1. Functions fail with
/// ErrorCode::Invalid and the message of Java's DateTimeException. Thread-safe.

#include "engine/base/result.h"

#include <optional>

namespace millrace::java_time {

/// The constants of ChronoField, in Java's order.
enum class Field {
    NanoOfSecond,
    NanoOfDay,
    MicroOfSecond,
    MicroOfDay,
    MilliOfSecond,
    MilliOfDay,
    SecondOfMinute,
    SecondOfDay,
    MinuteOfHour,
    MinuteOfDay,
    HourOfAmPm,
    ClockHourOfAmPm,
    HourOfDay,
    ClockHourOfDay,
    AmPmOfDay,
    DayOfWeek,
    AlignedDayOfWeekInMonth,
    AlignedDayOfWeekInYear,
    DayOfMonth,
    DayOfYear,
    EpochDay,
    AlignedWeekOfMonth,
    AlignedWeekOfYear,
    MonthOfYear,
    ProlepticMonth,
    YearOfEra,
    Year,
    Era,
    InstantSeconds,
    OffsetSeconds,
};
inline constexpr int fieldCount = int(Field::OffsetSeconds) + 1;
inline constexpr qint64 secondNanos = 1'000'000'000;
inline constexpr qint64 dayNanos = 86'400 * secondNanos;
/// The arithmetic does not overflow for numbers up to this size, which is far beyond any date.
inline constexpr qint64 largestCount = qint64(1) << 54;

/// The part of a value that a field belongs to.
enum class Part { Time, Date, Offset };
constexpr Part partOf(Field field)
{
    return field < Field::DayOfWeek     ? Part::Time
        : field < Field::InstantSeconds ? Part::Date
                                        : Part::Offset;
}

/// The name and range of a field.
struct FieldInfo
{
    const char *constant; ///< Such as DAY_OF_WEEK.
    qint64 minimum;
    qint64 maximum;
    const char *maximumText = nullptr; ///< Such as "28/31", if the maximum varies.
};
const FieldInfo &infoOf(Field field);
/// Returns the name in messages, such as DayOfWeek.
QString labelOf(Field field);
/// Returns `value` if it is in the range of `field`.
Result<qint64> checked(Field field, qint64 value);

/// The parts of a date.
struct Date
{
    qint64 year;
    int month;
    int day;
};
Date dateOf(qint64 epochDay);
/// The month and the day may be out of range, and then carry over.
qint64 epochDay(qint64 year, qint64 month, qint64 day);
int monthLength(qint64 year, qint64 month);
/// Keeps the day within the month, so a month after January 31 is the end of February.
qint64 plusMonths(qint64 day, qint64 months);

/// These correspond to LocalDate.of(), LocalDate.ofYearDay() and LocalTime.of().
Result<qint64> checkedDate(qint64 year, qint64 month, qint64 day);
Result<qint64> checkedYearDay(qint64 year, qint64 day);
Result<qint64> checkedTime(qint64 hour, qint64 minute, qint64 second, qint64 nano);

/// Returns a field of `part`, which is the date or the time that partOf() names.
qint64 fieldOf(Field field, qint64 part);
/// Returns `part` with another value for a field. The value must have passed checked().
Result<qint64> withField(Field field, qint64 part, qint64 value);

/// Whether a time has seconds if they are zero.
enum class Seconds { IfNeeded, Always };
/// Returns the text of a LocalDate, LocalTime or LocalDateTime.
QString isoText(std::optional<qint64> day, std::optional<qint64> nano, Seconds seconds);

} // namespace millrace::java_time
