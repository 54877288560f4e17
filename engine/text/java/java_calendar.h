// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The arithmetic of java.util.GregorianCalendar, which is Julian before October 15, 1582, and the
/// date formats that are built on it. Thread-safe.

#include "engine/text/java/java_date_format.h"
#include "engine/text/java/java_locale.h"

#include <array>
#include <optional>

namespace millrace {

/// The fields of a calendar, numbered and counted as in java.util.Calendar.
struct CalendarFields
{
    enum Field {
        Era,
        Year,
        Month,
        WeekOfYear,
        WeekOfMonth,
        DayOfMonth,
        DayOfYear,
        DayOfWeek,
        DayOfWeekInMonth,
        AmPm,
        Hour,
        HourOfDay,
        Minute,
        Second,
        Millisecond,
        ZoneOffset,
        DstOffset,
        Count
    };
    /// Stamps from FirstAssigned on give the order in which fields were assigned.
    enum Stamp { Unset, Computed, FirstAssigned };

    std::array<int, Count> values{};
    std::array<int, Count> stamps{};

    /// Sets `field`, which then takes precedence over the fields that were set before.
    void assign(Field field, int value);
};

/// What a calendar or a date format needs besides the time.
struct CalendarSettings
{
    QTimeZone zone;
    WeekRules week;
    DateParsing parsing = DateParsing::Lenient;
};

/// Returns all fields for `time`.
CalendarFields calendarFieldsAt(Timestamp time, const CalendarSettings &settings);

/// Returns the time that `fields` describe. Fails with ErrorCode::Invalid and Java's message if
/// parsing is strict and an assigned field is out of range or contradicts the result, and with
/// ErrorCode::Exhausted if a JavaScript Date could not hold the result.
Result<Timestamp> resolveCalendarFields(const CalendarFields &fields,
                                        const CalendarSettings &settings);

/// Returns the English name of a zone as java.util.TimeZone has it, which depends only on the
/// zone's present rules. See javaZoneName() for `letters`.
QString javaZoneName(const QTimeZone &zone, QTimeZone::TimeType type, int letters);

/// Returns the milliseconds that daylight saving time adds in the present rules of `zone`.
int daylightSavings(const QTimeZone &zone);

/// Like the other overloads, with the names of `locale`. Zone names are English.
Result<QString> formatJavaDate(const QString &pattern, Timestamp time,
                               const CalendarSettings &settings, const JavaLocale &locale);

/// The outcome of scanJavaDate().
struct ScannedDate
{
    std::optional<Timestamp> time; ///< Empty if the text does not match.
    qsizetype position = 0; ///< The end of the date, or the place of the mismatch.
    QByteArray zoneId; ///< The zone that the text names, if any.
};

/// Like parseJavaDate(), with the names of `locale`. A mismatch is not a failure.
Result<ScannedDate> scanJavaDate(const QString &pattern, const QString &text,
                                 const CalendarSettings &settings, const JavaLocale &locale);

} // namespace millrace
