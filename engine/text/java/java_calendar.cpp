// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_calendar.h"

#include "engine/base/literals.h"
#include "engine/text/java/calendar_days.h"

#include <QDateTime>

#include <algorithm>

namespace millrace {

namespace {

using Fields = CalendarFields;

// Finds the day that the most recently assigned combination of fields describes.
class DayResolver
{
public:
    DayResolver(const Fields &fields, WeekRules week)
        : m_values(fields.values), m_stamps(fields.stamps), m_week(week), m_anchor(selectAnchor())
    {}

    qint64 day(qint64 carriedDays) const
    {
        const qint64 yearOfEra = valueOr(Fields::Year, 1970);
        const qint64 year = valueOr(Fields::Era, 1) == 0 ? 1 - yearOfEra : yearOfEra;
        const qint64 gregorian = dayIn(days::System::Gregorian, year) + carriedDays;
        const qint64 julian = dayIn(days::System::Julian, year) + carriedDays;
        if (year == days::cutoverYear && !isWithinMonth())
            return julian;
        if (year >= days::cutoverYear)
            return gregorian >= days::cutover ? gregorian : julian;
        return julian < days::cutover ? julian : gregorian;
    }

private:
    int valueOr(Fields::Field field, int fallback) const
    {
        return m_stamps[field] == Fields::Unset ? fallback : m_values[field];
    }
    bool isWithinMonth() const
    {
        return m_anchor != Fields::DayOfYear && m_anchor != Fields::WeekOfYear;
    }

    Fields::Field selectAnchor() const
    {
        const int weekday = m_stamps[Fields::DayOfWeek];
        const auto withWeekday = [&](Fields::Field field) {
            return m_stamps[field] && weekday ? std::max(m_stamps[field], weekday) : 0;
        };

        int inMonth = withWeekday(Fields::WeekOfMonth);
        int ordinal = withWeekday(Fields::DayOfWeekInMonth);
        int best = std::max({m_stamps[Fields::DayOfMonth], inMonth, ordinal,
                             m_stamps[Fields::DayOfYear], withWeekday(Fields::WeekOfYear)});
        if (best == Fields::Unset) { // No combination is complete.
            inMonth = m_stamps[Fields::WeekOfMonth];
            ordinal = std::max(m_stamps[Fields::DayOfWeekInMonth], weekday);
            best = std::max({inMonth, ordinal, m_stamps[Fields::WeekOfYear]});
        }

        if (best == m_stamps[Fields::DayOfMonth])
            return Fields::DayOfMonth;
        const auto wins = [&](int stamp, Fields::Field field) {
            return best == stamp && m_stamps[field] >= m_stamps[Fields::WeekOfYear];
        };
        if (!wins(inMonth, Fields::WeekOfMonth) && !wins(ordinal, Fields::DayOfWeekInMonth))
            return best == m_stamps[Fields::DayOfYear] ? Fields::DayOfYear : Fields::WeekOfYear;

        const bool byWeek = inMonth == ordinal
            ? m_stamps[Fields::WeekOfMonth] >= m_stamps[Fields::DayOfWeekInMonth]
            : best == inMonth;
        return byWeek ? Fields::WeekOfMonth : Fields::DayOfWeekInMonth;
    }

    qint64 dayIn(days::System system, qint64 year) const
    {
        const qint64 month = isWithinMonth() ? valueOr(Fields::Month, 0) : 0;
        const qint64 first = days::firstOfMonth(system, year, month);
        const qint64 count = valueOr(m_anchor, 1);
        const int weekday = valueOr(Fields::DayOfWeek, m_week.firstDay);
        if (m_anchor == Fields::DayOfMonth || m_anchor == Fields::DayOfYear)
            return first + count - 1;
        if (m_anchor != Fields::DayOfWeekInMonth)
            return days::onOrBefore(days::firstWeek(first, m_week) + 6, weekday) + 7 * (count - 1);
        const qint64 limit = count >= 0
            ? first + 7 * count
            : days::firstOfMonth(system, year, month + 1) + 7 * (count + 1);
        return days::onOrBefore(limit - 1, weekday);
    }

    const std::array<int, Fields::Count> &m_values;
    const std::array<int, Fields::Count> &m_stamps;
    WeekRules m_week;
    Fields::Field m_anchor;
};

qint64 timeOfDay(const Fields &fields)
{
    const auto &stamps = fields.stamps;
    const auto value = [&](Fields::Field field) -> qint64 {
        return stamps[field] == Fields::Unset ? 0 : fields.values[field];
    };
    const int halfDay = stamps[Fields::Hour] && stamps[Fields::AmPm]
        ? std::max(stamps[Fields::Hour], stamps[Fields::AmPm])
        : 0;
    const qint64 hour = stamps[Fields::HourOfDay] && stamps[Fields::HourOfDay] >= halfDay
        ? value(Fields::HourOfDay)
        : value(Fields::Hour) + 12 * value(Fields::AmPm);
    return ((hour * 60 + value(Fields::Minute)) * 60 + value(Fields::Second)) * 1000
        + value(Fields::Millisecond);
}

// Returns a time with the offset that applies to a local time. Unlike in java.time, a repeated
// local time means its second occurrence.
Timestamp timeWithOffsetOf(qint64 local, const QTimeZone &zone)
{
    const Timestamp later = local + days::millis;
    const int offset = days::utcOffset(later, zone);
    return days::utcOffset(local - offset, zone) == offset ? local - offset : local - days::millis;
}

// Since 27 October 1968, the zone database may describe Ireland's summer as its standard time, and
// its winter as a negative daylight saving time. In Java, its standard time is GMT.
bool isIrishGmt(Timestamp time, const QTimeZone &zone)
{
    constexpr Timestamp start = -37'242'000'000;
    return time >= start && (zone.id() == "Europe/Dublin" || zone.id() == "Eire");
}

int daylightOffsetAt(Timestamp time, const QTimeZone &zone)
{
    if (time < days::firstZoneRule)
        return 0;
    const QDateTime instant = QDateTime::fromMSecsSinceEpoch(time, Qt::UTC);
    return 1000
        * (isIrishGmt(time, zone) ? zone.offsetFromUtc(instant) : zone.daylightTimeOffset(instant));
}

struct FieldRange
{
    const char *name;
    int minimum;
    int maximum;
};
constexpr FieldRange fieldRanges[Fields::Count] = {
    {"ERA", 0, 1},
    {"YEAR", 1, 292'278'994},
    {"MONTH", 0, 11},
    {"WEEK_OF_YEAR", 1, 53},
    {"WEEK_OF_MONTH", 0, 6},
    {"DAY_OF_MONTH", 1, 31},
    {"DAY_OF_YEAR", 1, 366},
    {"DAY_OF_WEEK", 1, 7},
    {"DAY_OF_WEEK_IN_MONTH", 1, 6},
    {"AM_PM", 0, 1},
    {"HOUR", 0, 11},
    {"HOUR_OF_DAY", 0, 23},
    {"MINUTE", 0, 59},
    {"SECOND", 0, 59},
    {"MILLISECOND", 0, 999},
    {"ZONE_OFFSET", -13 * 3'600'000, 14 * 3'600'000},
    {"DST_OFFSET", 0, 2 * 3'600'000},
};

} // namespace

void CalendarFields::assign(Field field, int value)
{
    values[field] = value;
    stamps[field] = std::max<int>(*std::max_element(stamps.begin(), stamps.end()), Computed) + 1;
}

CalendarFields calendarFieldsAt(Timestamp time, const CalendarSettings &settings)
{
    const int offset = days::utcOffset(time, settings.zone);
    Fields fields = days::fieldsOf(time + offset, settings.week);
    fields.values[Fields::DstOffset] = daylightOffsetAt(time, settings.zone);
    fields.values[Fields::ZoneOffset] = offset - fields.values[Fields::DstOffset];
    return fields;
}

Result<Timestamp> resolveCalendarFields(const CalendarFields &fields,
                                        const CalendarSettings &settings)
{
    const auto isAssigned = [&](size_t field) {
        return fields.stamps[field] >= Fields::FirstAssigned;
    };
    const bool isStrict = settings.parsing == DateParsing::Strict;
    for (size_t i = 0; i < Fields::Count; ++i) {
        const bool isChecked = isStrict ? isAssigned(i) : i == Fields::Era && isAssigned(i);
        const FieldRange &range = fieldRanges[i];
        if (isChecked && (fields.values[i] < range.minimum || fields.values[i] > range.maximum))
            return Error{ErrorCode::Invalid,
                         QString::fromUtf8(isStrict ? range.name : "Invalid era")};
    }

    const qint64 millis = timeOfDay(fields);
    const qint64 day = DayResolver(fields, settings.week).day(days::floorDiv(millis, days::millis));
    if (std::abs(day) > days::limit)
        return Error{ErrorCode::Exhausted, u"Dates beyond the year 275000 are not supported"_s};
    const qint64 local = day * days::millis + days::floorMod(millis, days::millis);

    qint64 offset = qint64(fields.values[Fields::ZoneOffset]) + fields.values[Fields::DstOffset];
    if (!isAssigned(Fields::ZoneOffset) || !isAssigned(Fields::DstOffset)) {
        const Timestamp sample = timeWithOffsetOf(local, settings.zone);
        offset = days::utcOffset(sample, settings.zone);
        if (isAssigned(Fields::ZoneOffset))
            offset = qint64(fields.values[Fields::ZoneOffset])
                + daylightOffsetAt(sample, settings.zone);
        else if (isAssigned(Fields::DstOffset))
            offset += qint64(fields.values[Fields::DstOffset])
                - daylightOffsetAt(sample, settings.zone);
    }
    const Timestamp time = local - offset;
    if (!isStrict)
        return time;

    const bool hasOffset = isAssigned(Fields::ZoneOffset) || isAssigned(Fields::DstOffset);
    const Fields result = days::fieldsOf(
        hasOffset ? local : time + days::utcOffset(time, settings.zone), settings.week);
    for (size_t i = 0; i < Fields::ZoneOffset; ++i) {
        if (isAssigned(i) && fields.values[i] != result.values[i]) {
            return Error{ErrorCode::Invalid,
                         u"%1: %2 -> %3"_s.arg(QLatin1String(fieldRanges[i].name))
                             .arg(fields.values[i])
                             .arg(result.values[i])};
        }
    }
    return time;
}

namespace days {

qint64 firstOfMonth(System system, qint64 year, qint64 month)
{
    // Years that start in March end with the leap day.
    const qint64 y = year + floorDiv(month - 2, 12);
    const qint64 julian = 365 * y + floorDiv(y, 4) + (153 * floorMod(month - 2, 12) + 2) / 5
        - 719'470;
    return system == System::Julian ? julian : julian - floorDiv(y, 100) + floorDiv(y, 400) + 2;
}

Month monthOf(System system, qint64 day)
{
    // 400 years have 4800 months. The estimate is never too early.
    const qint64 estimate = system == System::Julian ? floorDiv(day * 4800, 146'100)
                                                     : floorDiv(day * 4800, 146'097);
    Month month{1970 * 12 + estimate + 1, 0};
    while ((month.firstDay = firstOfMonth(system, 0, month.count)) > day)
        --month.count;
    return month;
}

int utcOffset(Timestamp time, const QTimeZone &zone)
{
    if (time >= firstZoneRule)
        return zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(time, Qt::UTC)) * 1000;
    const QDateTime now = QDateTime::currentDateTimeUtc();
    return isIrishGmt(now.toMSecsSinceEpoch(), zone) ? 0 : zone.standardTimeOffset(now) * 1000;
}

CalendarFields fieldsOf(qint64 localMillis, WeekRules week)
{
    const qint64 day = floorDiv(localMillis, millis);
    const System system = day < cutover ? System::Julian : System::Gregorian;
    const auto [months, firstDay] = monthOf(system, day);
    const qint64 year = floorDiv(months, 12);
    const auto start = [](qint64 monthCount) {
        const qint64 gregorian = firstOfMonth(System::Gregorian, 0, monthCount);
        return gregorian < cutover ? firstOfMonth(System::Julian, 0, monthCount) : gregorian;
    };
    const auto weekSince = [&](qint64 first) {
        return floorDiv(day - firstWeek(first, week), 7) + 1;
    };
    const qint64 yearStart = start(year * 12);
    const qint64 monthStart = start(months);
    qint64 weekOfYear = weekSince(yearStart);
    if (weekOfYear < 1)
        weekOfYear = weekSince(start(year * 12 - 12));
    else if (months == year * 12 + 11 && weekSince(start(months + 1)) == 1)
        weekOfYear = 1;

    const int time = int(floorMod(localMillis, millis));
    const int hour = time / 3'600'000;
    CalendarFields fields;
    fields.values = {year > 0 ? 1 : 0,
                     int(year > 0 ? year : 1 - year),
                     int(floorMod(months, 12)),
                     int(weekOfYear),
                     int(weekSince(monthStart)),
                     int(day - firstDay + 1),
                     int(day - yearStart + 1),
                     int(floorMod(day + 4, 7) + 1),
                     int((day - monthStart) / 7 + 1),
                     hour / 12,
                     hour % 12,
                     hour,
                     time / 60'000 % 60,
                     time / 1000 % 60,
                     time % 1000};
    fields.stamps.fill(CalendarFields::Computed);
    return fields;
}

} // namespace days

} // namespace millrace
