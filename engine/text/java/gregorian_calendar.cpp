// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/gregorian_calendar.h"

#include "engine/base/literals.h"
#include "engine/text/java/calendar_days.h"

#include <algorithm>
#include <climits>
#include <cmath>

namespace millrace {

namespace {

constexpr qint64 hourMillis = 3'600'000;

int daysInMonth(qint64 year, int month)
{
    if (month == 1)
        return GregorianCalendar::isLeapYear(year) ? 29 : 28;
    return month == 3 || month == 5 || month == 8 || month == 10 ? 30 : 31;
}

// A year that does not fit is beyond the supported dates either way.
int clampedYear(qint64 year)
{
    return int(std::clamp<qint64>(year, INT_MIN, INT_MAX));
}

Error notSupported(const QString &reason)
{
    return {ErrorCode::Exhausted, reason};
}

} // namespace

Result<Timestamp> supportedTime(double millis)
{
    if (std::abs(millis) <= double(days::limit * days::millis))
        return Timestamp(millis);
    return notSupported(u"The time %1 is not supported"_s.arg(millis));
}

bool GregorianCalendar::isLeapYear(qint64 year)
{
    return year % 4 == 0 && (year <= days::cutoverYear || year % 100 != 0 || year % 400 == 0);
}

void GregorianCalendar::setZone(const QTimeZone &zone)
{
    m_settings.zone = zone;
    m_areFieldsCurrent = false;
}

Result<void> GregorianCalendar::setWeekRules(WeekRules week)
{
    m_settings.week = week;
    GregorianCalendar copy = lenientCopy();
    copy.clear(WeekOfYear);
    copy.clear(WeekOfMonth);
    for (const Field field : {WeekOfYear, WeekOfMonth}) {
        if (m_fields.stamps[field] == CalendarFields::Computed) {
            ASSIGN_OR_RETURN(m_fields.values[field], copy.get(field));
        }
    }
    return {};
}

Result<Timestamp> GregorianCalendar::time()
{
    if (m_time)
        return *m_time;
    ASSIGN_OR_RETURN(const Timestamp resolved, resolveCalendarFields(m_fields, m_settings));
    const CalendarFields given = m_fields;
    RETURN_IF_ERROR(setTime(resolved));
    if (std::max(given.stamps[ZoneOffset], given.stamps[DstOffset]) < CalendarFields::FirstAssigned)
        return resolved;

    // An offset that was set overrides that of the zone.
    const auto offsetOf = [&](Field field) {
        return (given.stamps[field] >= CalendarFields::FirstAssigned ? given : m_fields)
            .values[field];
    };
    const int standard = offsetOf(ZoneOffset);
    const int daylight = offsetOf(DstOffset);
    m_fields = days::fieldsOf(resolved + standard + daylight, m_settings.week);
    m_fields.values[ZoneOffset] = standard;
    m_fields.values[DstOffset] = daylight;
    return resolved;
}

Result<Timestamp> GregorianCalendar::lenientTime() const
{
    return lenientCopy().time();
}

Result<void> GregorianCalendar::setTime(Timestamp time)
{
    if (time == m_time && m_areFieldsCurrent)
        return {};
    RETURN_IF_ERROR(supportedTime(double(time)));
    m_fields = calendarFieldsAt(time, m_settings);
    m_time = time;
    m_areFieldsCurrent = true;
    return {};
}

Result<int> GregorianCalendar::get(Field field)
{
    RETURN_IF_ERROR(complete());
    return m_fields.values[field];
}

void GregorianCalendar::set(Field field, int value)
{
    m_fields.assign(field, value);
    m_time.reset();
    m_areFieldsCurrent = false;
}

void GregorianCalendar::setDateAndTime(const std::array<int, 6> &values)
{
    const int *value = values.data();
    for (const Field field : {Year, Month, DayOfMonth, HourOfDay, Minute, Second})
        set(field, *value++);
    const int hour = m_fields.values[HourOfDay];
    const bool isPm = hour >= 12 && hour <= 23;
    m_fields.values[AmPm] = isPm ? 1 : 0;
    m_fields.values[Hour] = isPm ? hour - 12 : hour;
    m_fields.stamps[AmPm] = m_fields.stamps[Hour] = CalendarFields::Computed;
}

void GregorianCalendar::clear(Field field)
{
    set(field, 0);
    m_fields.stamps[field] = CalendarFields::Unset;
}

void GregorianCalendar::clear()
{
    *this = GregorianCalendar(m_settings);
}

Result<void> GregorianCalendar::add(int field, int amount)
{
    if (amount == 0)
        return {};
    if (field < 0 || field >= ZoneOffset)
        return Error{ErrorCode::Invalid, {}};
    RETURN_IF_ERROR(complete());
    const qint64 count = amount;
    switch (field) {
    case Era: set(Era, int(std::clamp<qint64>(m_fields.values[Era] + count, 0, 1))); return {};
    case Year:
    case Month: {
        const qint64 months = year() * 12 + m_fields.values[Month]
            + count * (field == Year ? 12 : 1);
        moveTo(days::floorDiv(months, 12), int(days::floorMod(months, 12)));
        return {};
    }
    case WeekOfYear:
    case WeekOfMonth:
    case DayOfWeekInMonth: return addLocalTime(count * 7 * days::millis);
    case AmPm: return addLocalTime(count * 12 * hourMillis);
    case Hour:
    case HourOfDay: return setTime(*m_time + count * hourMillis);
    case Minute: return setTime(*m_time + count * 60'000);
    case Second: return setTime(*m_time + count * 1000);
    case Millisecond: return setTime(*m_time + count);
    default: return addLocalTime(count * days::millis);
    }
}

Result<void> GregorianCalendar::roll(int field, int amount)
{
    if (amount == 0)
        return {};
    if (field < 0 || field >= ZoneOffset)
        return Error{ErrorCode::Invalid, {}};
    RETURN_IF_ERROR(complete());
    if (std::min(year(), year() + (field == Year ? amount : 0)) <= days::cutoverYear)
        return notSupported(u"the date is in the Julian calendar"_s);
    if (field == Year) {
        set(Year, clampedYear(year() + amount));
        return {};
    }

    const bool isDay = field == DayOfMonth || field == DayOfYear;
    if (!isDay && field != Month && field < AmPm)
        return notSupported(u"this field cannot be rolled"_s);

    ASSIGN_OR_RETURN(const int maximum, actualMaximum(Field(field)));
    const int minimum = isDay ? 1 : 0;
    const qint64 value = m_fields.values[size_t(field)];
    const int rolled = minimum
        + int(days::floorMod(value - minimum + amount, maximum - minimum + 1));
    if (field == Hour || field == HourOfDay)
        return rollHour(rolled - value);

    if (field == Month)
        moveTo(year(), rolled);
    else
        set(Field(field), rolled);
    return {};
}

Result<int> GregorianCalendar::actualMaximum(Field field) const
{
    switch (field) {
    case Era:
    case AmPm: return 1;
    case Month:
    case Hour: return 11;
    case DayOfWeek: return 7;
    case HourOfDay: return 23;
    case Minute:
    case Second: return 59;
    case Millisecond: return 999;
    default: break;
    }
    GregorianCalendar copy = lenientCopy();
    ASSIGN_OR_RETURN(const int month, copy.get(Month));
    if (copy.year() == days::cutoverYear || (field != DayOfMonth && field != DayOfYear))
        return notSupported(u"the length of this field is not known"_s);
    if (field == DayOfMonth)
        return daysInMonth(copy.year(), month);
    return isLeapYear(copy.year()) ? 366 : 365;
}

// Makes both the time and the fields current.
Result<void> GregorianCalendar::complete()
{
    ASSIGN_OR_RETURN(const Timestamp current, time());
    return setTime(current);
}

GregorianCalendar GregorianCalendar::lenientCopy() const
{
    GregorianCalendar copy = *this;
    copy.setParsing(DateParsing::Lenient);
    return copy;
}

// Counts through 0, so 1 BC is 0.
qint64 GregorianCalendar::year() const
{
    const qint64 yearOfEra = m_fields.values[Year];
    return m_fields.values[Era] == 1 ? yearOfEra : 1 - yearOfEra;
}

qint64 GregorianCalendar::offset() const
{
    return qint64(m_fields.values[ZoneOffset]) + m_fields.values[DstOffset];
}

// Moves to a month, keeping the day within it.
void GregorianCalendar::moveTo(qint64 newYear, int month)
{
    if (newYear != year()) {
        set(Year, clampedYear(newYear > 0 ? newYear : 1 - newYear));
        if (const int era = newYear > 0 ? 1 : 0; m_fields.values[Era] != era)
            set(Era, era);
    }
    set(Month, month);
    if (const int last = daysInMonth(newYear, month); m_fields.values[DayOfMonth] > last)
        set(DayOfMonth, last);
}

// Keeps the local time across a change of the offset, unless that would change the day.
Result<void> GregorianCalendar::addLocalTime(qint64 millis)
{
    const qint64 before = offset();
    const Timestamp moved = *m_time + millis;
    RETURN_IF_ERROR(setTime(moved));
    const qint64 change = before - offset();
    if (change == 0)
        return {};
    RETURN_IF_ERROR(setTime(moved + change));
    const bool isSameDay = days::floorDiv(*m_time + offset(), days::millis)
        == days::floorDiv(moved + before, days::millis);
    return isSameDay ? Result<void>() : setTime(moved);
}

Result<void> GregorianCalendar::rollHour(qint64 hours)
{
    if (hours == 0)
        return notSupported(u"Java miscounts a whole turn"_s);
    const Timestamp rolled = *m_time + hours * hourMillis;
    for (const Timestamp each : {rolled, *m_time}) {
        const CalendarFields fields = calendarFieldsAt(each, m_settings);
        for (const Field field : {ZoneOffset, DstOffset}) {
            if (fields.values[field] != m_fields.values[field])
                return notSupported(u"the offset changes on that day"_s);
        }
    }
    return setTime(rolled);
}

} // namespace millrace
