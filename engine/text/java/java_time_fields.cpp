// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_time_fields.h"

#include "engine/base/literals.h"
#include "engine/text/java/calendar_days.h"
#include "engine/text/java/padded_number.h"

#include <limits>

namespace millrace::java_time {

namespace {

constexpr qint64 maxYear = 999'999'999;
constexpr FieldInfo fieldInfos[fieldCount] = {
    {"NANO_OF_SECOND", 0, secondNanos - 1},
    {"NANO_OF_DAY", 0, dayNanos - 1},
    {"MICRO_OF_SECOND", 0, 999'999},
    {"MICRO_OF_DAY", 0, 86'399'999'999},
    {"MILLI_OF_SECOND", 0, 999},
    {"MILLI_OF_DAY", 0, 86'399'999},
    {"SECOND_OF_MINUTE", 0, 59},
    {"SECOND_OF_DAY", 0, 86'399},
    {"MINUTE_OF_HOUR", 0, 59},
    {"MINUTE_OF_DAY", 0, 1439},
    {"HOUR_OF_AMPM", 0, 11},
    {"CLOCK_HOUR_OF_AMPM", 1, 12},
    {"HOUR_OF_DAY", 0, 23},
    {"CLOCK_HOUR_OF_DAY", 1, 24},
    {"AMPM_OF_DAY", 0, 1},
    {"DAY_OF_WEEK", 1, 7},
    {"ALIGNED_DAY_OF_WEEK_IN_MONTH", 1, 7},
    {"ALIGNED_DAY_OF_WEEK_IN_YEAR", 1, 7},
    {"DAY_OF_MONTH", 1, 31, "28/31"},
    {"DAY_OF_YEAR", 1, 366, "365/366"},
    {"EPOCH_DAY", -365'243'219'162, 365'241'780'471},
    {"ALIGNED_WEEK_OF_MONTH", 1, 5},
    {"ALIGNED_WEEK_OF_YEAR", 1, 53},
    {"MONTH_OF_YEAR", 1, 12},
    {"PROLEPTIC_MONTH", -maxYear * 12, maxYear * 12 + 11},
    {"YEAR_OF_ERA", 1, maxYear + 1, "999999999/1000000000"},
    {"YEAR", -maxYear, maxYear},
    {"ERA", 0, 1},
    {"INSTANT_SECONDS", std::numeric_limits<qint64>::min(), std::numeric_limits<qint64>::max()},
    {"OFFSET_SECONDS", -64'800, 64'800},
};

// Returns the nanoseconds of one step of a field of the time.
qint64 stepOf(Field field)
{
    constexpr qint64 minute = 60 * secondNanos;
    constexpr qint64 hour = 60 * minute;
    constexpr qint64 steps[] = {1,         1,           1000,        1000,   1'000'000,
                                1'000'000, secondNanos, secondNanos, minute, minute,
                                hour,      hour,        hour,        hour,   12 * hour};
    MILLRACE_CHECK(partOf(field) == Part::Time);
    return steps[int(field)];
}

qint64 valueCount(Field field)
{
    return infoOf(field).maximum - infoOf(field).minimum + 1;
}

qint64 clampedDate(qint64 year, qint64 month, int day)
{
    return epochDay(year, month, day <= 28 ? day : std::min(day, monthLength(year, month)));
}

Error notALeapYear(const QString &day, qint64 year)
{
    return {ErrorCode::Invalid,
            u"Invalid date '%1' as '%2' is not a leap year"_s.arg(day).arg(year)};
}

} // namespace

const FieldInfo &infoOf(Field field)
{
    return fieldInfos[int(field)];
}

QString labelOf(Field field)
{
    QString label;
    for (const QString &word : QString::fromLatin1(infoOf(field).constant).split(u'_'))
        label += word == "AMPM"_L1 ? u"AmPm"_s : QString(word[0] + word.sliced(1).toLower());
    return label;
}

Result<qint64> checked(Field field, qint64 value)
{
    const FieldInfo &info = infoOf(field);
    if (value >= info.minimum && value <= info.maximum)
        return value;
    const QString maximum = info.maximumText ? QString::fromLatin1(info.maximumText)
                                             : QString::number(info.maximum);
    return Error{
        ErrorCode::Invalid,
        u"Invalid value for %1 (valid values %2 - %3): %4"_s.arg(
            labelOf(field), QString::number(info.minimum), maximum, QString::number(value))};
}

Date dateOf(qint64 epochDay)
{
    const days::Month month = days::monthOf(days::System::Gregorian, epochDay);
    return {days::floorDiv(month.count, 12), int(days::floorMod(month.count, 12)) + 1,
            int(epochDay - month.firstDay) + 1};
}

qint64 epochDay(qint64 year, qint64 month, qint64 day)
{
    return days::firstOfMonth(days::System::Gregorian, year, month - 1) + day - 1;
}

int monthLength(qint64 year, qint64 month)
{
    return int(epochDay(year, month + 1, 1) - epochDay(year, month, 1));
}

qint64 plusMonths(qint64 day, qint64 months)
{
    const Date date = dateOf(day);
    return clampedDate(date.year, date.month + months, date.day);
}

Result<qint64> checkedDate(qint64 year, qint64 month, qint64 day)
{
    RETURN_IF_ERROR(checked(Field::Year, year));
    RETURN_IF_ERROR(checked(Field::MonthOfYear, month));
    RETURN_IF_ERROR(checked(Field::DayOfMonth, day));
    if (day <= 28 || day <= monthLength(year, month))
        return epochDay(year, month, day);
    if (day == 29)
        return notALeapYear(u"February 29"_s, year);
    const QString name = QLocale::c().monthName(int(month)).toUpper();
    return Error{ErrorCode::Invalid, u"Invalid date '%1 %2'"_s.arg(name).arg(day)};
}

Result<qint64> checkedYearDay(qint64 year, qint64 day)
{
    RETURN_IF_ERROR(checked(Field::Year, year));
    RETURN_IF_ERROR(checked(Field::DayOfYear, day));
    if (day == 366 && monthLength(year, 2) == 28)
        return notALeapYear(u"DayOfYear 366"_s, year);
    return epochDay(year, 1, day);
}

Result<qint64> checkedTime(qint64 hour, qint64 minute, qint64 second, qint64 nano)
{
    RETURN_IF_ERROR(checked(Field::HourOfDay, hour));
    RETURN_IF_ERROR(checked(Field::MinuteOfHour, minute));
    RETURN_IF_ERROR(checked(Field::SecondOfMinute, second));
    RETURN_IF_ERROR(checked(Field::NanoOfSecond, nano));
    return ((hour * 60 + minute) * 60 + second) * secondNanos + nano;
}

qint64 fieldOf(Field field, qint64 part)
{
    if (partOf(field) == Part::Time) {
        // A clock shows 12 or 24 in place of 0.
        const qint64 value = part / stepOf(field) % valueCount(field);
        return value < infoOf(field).minimum ? infoOf(field).maximum : value;
    }

    const Date date = dateOf(part);
    const auto daysIntoYear = [&] { return part - epochDay(date.year, 1, 1); };
    switch (field) {
    case Field::DayOfWeek: return days::floorMod(part + 3, 7) + 1;
    case Field::AlignedDayOfWeekInMonth: return (date.day - 1) % 7 + 1;
    case Field::AlignedDayOfWeekInYear: return daysIntoYear() % 7 + 1;
    case Field::DayOfMonth: return date.day;
    case Field::DayOfYear: return daysIntoYear() + 1;
    case Field::AlignedWeekOfMonth: return (date.day - 1) / 7 + 1;
    case Field::AlignedWeekOfYear: return daysIntoYear() / 7 + 1;
    case Field::MonthOfYear: return date.month;
    case Field::ProlepticMonth: return date.year * 12 + date.month - 1;
    case Field::YearOfEra: return date.year > 0 ? date.year : 1 - date.year;
    case Field::Year: return date.year;
    case Field::Era: return date.year > 0 ? 1 : 0;
    default: return part;
    }
}

Result<qint64> withField(Field field, qint64 part, qint64 value)
{
    if (partOf(field) == Part::Time) {
        const qint64 step = stepOf(field);
        const qint64 count = valueCount(field);
        if (field < Field::SecondOfMinute) // These also clear the finer digits.
            return part - part % (step * count) + value * step;
        return part + (value % count - part / step % count) * step;
    }

    const auto [year, month, day] = dateOf(part);
    switch (field) {
    case Field::DayOfMonth: return checkedDate(year, month, value);
    case Field::DayOfYear: return checkedYearDay(year, value);
    case Field::AlignedWeekOfMonth:
    case Field::AlignedWeekOfYear: return part + 7 * (value - fieldOf(field, part));
    case Field::MonthOfYear: return clampedDate(year, value, day);
    case Field::ProlepticMonth: return clampedDate(0, value + 1, day);
    case Field::YearOfEra: return clampedDate(year > 0 ? value : 1 - value, month, day);
    case Field::Year: return clampedDate(value, month, day);
    case Field::Era: return clampedDate((year > 0) == (value == 1) ? year : 1 - year, month, day);
    default: return part + value - fieldOf(field, part);
    }
}

QString isoText(std::optional<qint64> day, std::optional<qint64> nano, Seconds seconds)
{
    QString text;
    text.reserve(32);
    const auto append = [&text](char16_t separator, qint64 number, int width) {
        text += separator;
        appendPadded(text, number, width);
    };

    if (day) {
        const Date date = dateOf(*day);
        if (date.year > 9999)
            text += u'+';
        appendPadded(text, date.year, 4);
        append(u'-', date.month, 2);
        append(u'-', date.day, 2);
    }

    if (!nano)
        return text;
    if (day)
        text += u'T';
    const qint64 second = *nano / secondNanos;
    qint64 fraction = *nano % secondNanos;
    appendPadded(text, second / 3600, 2);
    append(u':', second / 60 % 60, 2);
    if (seconds == Seconds::Always || second % 60 > 0 || fraction > 0)
        append(u':', second % 60, 2);
    if (fraction > 0) {
        int width = 9;
        for (; fraction % 1000 == 0; fraction /= 1000)
            width -= 3;
        append(u'.', fraction, width);
    }
    return text;
}

} // namespace millrace::java_time
