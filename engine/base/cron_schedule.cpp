// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/cron_schedule.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QStringList>
#include <QTimeZone>

#include <algorithm>

namespace millrace {

namespace {

using namespace std::chrono;

struct Field
{
    const char *name;
    int minValue;
    int maxValue;
    QStringList words = {}; // Names of the values, starting at `least`.
};

const Field secondsField{"seconds", 0, 59};
const Field minutesField{"minutes", 0, 59};
const Field hoursField{"hours", 0, 23};
const Field dayOfMonthField{"day of month", 1, 31};
const Field monthField{"month",
                       1,
                       12,
                       {u"JAN"_s, u"FEB"_s, u"MAR"_s, u"APR"_s, u"MAY"_s, u"JUN"_s, u"JUL"_s,
                        u"AUG"_s, u"SEP"_s, u"OCT"_s, u"NOV"_s, u"DEC"_s}};
const Field dayOfWeekField{
    "day of week", 1, 7, {u"SUN"_s, u"MON"_s, u"TUE"_s, u"WED"_s, u"THU"_s, u"FRI"_s, u"SAT"_s}};
const Field yearField{"year", 1970, 2099};

QString problemIn(const Field &field, const QString &text)
{
    QString allowed = u"%1 to %2"_s.arg(field.minValue).arg(field.maxValue);
    if (!field.words.isEmpty())
        allowed += u" or %1 to %2"_s.arg(field.words.first(), field.words.last());
    return u"the field %1 does not take \"%2\" (%3)"_s.arg(QLatin1String(field.name), text,
                                                           allowed);
}

std::optional<int> valueIn(const Field &field, const QString &text)
{
    if (const qsizetype word = field.words.indexOf(text); word >= 0)
        return field.minValue + int(word);
    bool isNumber = false;
    const int number = text.toInt(&isNumber);
    return isNumber && number >= field.minValue && number <= field.maxValue ? std::optional(number)
                                                                            : std::nullopt;
}

// Parses one list item, such as "*", "MON-FRI" or "10-40/10". Returns false if it is malformed.
template<size_t size>
bool addValues(const Field &field, const QString &part, std::bitset<size> &values, int base = 0)
{
    const qsizetype slash = part.indexOf(QLatin1Char('/'));
    const QString range = part.left(slash);
    int step = 1;
    if (slash >= 0) {
        bool isNumber = false;
        step = part.mid(slash + 1).toInt(&isNumber);
        if (!isNumber || step < 1 || step > field.maxValue)
            return false;
    }

    int from = field.minValue;
    int to = field.maxValue;
    if (range != QLatin1String("*") && !(range.isEmpty() && slash >= 0)) {
        const qsizetype dash = range.indexOf(QLatin1Char('-'));
        const auto begin = valueIn(field, range.left(dash));
        const auto end = dash < 0 ? begin : valueIn(field, range.mid(dash + 1));
        if (!begin || !end)
            return false;
        from = *begin;
        if (dash >= 0 || slash < 0)
            to = *end;
    }

    const int count = field.maxValue - field.minValue + 1;
    const int length = (to - from + count) % count;
    for (int i = 0; i <= length; i += step)
        values.set(size_t(field.minValue + (from - field.minValue + i) % count - base));
    return true;
}

template<size_t size>
std::optional<QString> parseField(const Field &field, const QString &text,
                                  std::bitset<size> &values, int base = 0)
{
    for (const QString &part : text.split(QLatin1Char(','))) {
        if (!addValues(field, part, values, base))
            return problemIn(field, part);
    }
    return std::nullopt;
}

bool isUnspecified(const QString &dayField)
{
    return dayField == QLatin1String("*") || dayField == QLatin1String("?");
}

// 1 is Sunday.
int dayOfWeek(year_month_day date)
{
    return int(weekday(local_days(date)).c_encoding()) + 1;
}

int lengthOfMonth(year_month_day date)
{
    return int(unsigned((date.year() / date.month() / last).day()));
}

// The weekday nearest to a day, without leaving the month.
int nearestWeekday(year_month_day date, int wanted)
{
    const year_month_day day = date.year() / date.month() / unsigned(wanted);
    const int length = lengthOfMonth(date);
    switch (dayOfWeek(day)) {
    case 1: return wanted == length ? wanted - 2 : wanted + 1; // Sunday
    case 7: return wanted == 1 ? wanted + 2 : wanted - 1; // Saturday
    default: return wanted;
    }
}

QDateTime dateTimeOf(qint64 secondsSinceEpoch)
{
    return QDateTime::fromSecsSinceEpoch(secondsSinceEpoch, Qt::UTC);
}

qint64 offsetAt(const QTimeZone &zone, qint64 secondsSinceEpoch)
{
    return zone.offsetFromUtc(dateTimeOf(secondsSinceEpoch));
}

std::optional<qint64> secondsOf(const QTimeZone::OffsetData &transition)
{
    return transition.atUtc.isValid() ? std::optional(transition.atUtc.toSecsSinceEpoch())
                                      : std::nullopt;
}

} // namespace

Result<CronSchedule> CronSchedule::parse(const QString &expression)
{
    const QStringList fields = expression.toUpper().simplified().split(QLatin1Char(' '),
                                                                       Qt::SkipEmptyParts);
    const auto wrong = [&expression](const QString &why) {
        return Error{ErrorCode::Invalid, u"the cron expression \"%1\": %2"_s.arg(expression, why)};
    };
    if (fields.size() != 6 && fields.size() != 7)
        return wrong(u"there must be six or seven fields, not %1 (seconds, minutes, "
                     "hours, day of month, month, day of week, year)"_s.arg(fields.size()));
    if (!isUnspecified(fields[3]) && !isUnspecified(fields[5]))
        return wrong(u"either the day of month or the day of week must be \"?\""_s);

    CronSchedule cron;
    for (const auto &problem :
         {parseField(secondsField, fields[0], cron.m_seconds),
          parseField(minutesField, fields[1], cron.m_minutes),
          parseField(hoursField, fields[2], cron.m_hours),
          parseField(monthField, fields[4], cron.m_months),
          parseField(yearField, fields.size() == 7 ? fields[6] : u"*"_s, cron.m_years, firstYear),
          isUnspecified(fields[3]) ? std::nullopt : cron.parseDaysOfMonth(fields[3]),
          isUnspecified(fields[5]) ? std::nullopt : cron.parseDaysOfWeek(fields[5])}) {
        if (problem)
            return wrong(*problem);
    }
    cron.m_anyDay = isUnspecified(fields[3]) && isUnspecified(fields[5]);
    return cron;
}

std::optional<QString> CronSchedule::parseDaysOfMonth(const QString &text)
{
    static const QRegularExpression lastDay(u"^L(?:-(\\d{1,2}))?(W)?$"_s);
    static const QRegularExpression nearest(u"^(\\d{1,2})W$"_s);
    for (const QString &part : text.split(QLatin1Char(','))) {
        if (const auto match = lastDay.match(part); match.hasMatch()) {
            const int before = match.captured(1).toInt();
            if (before > 30)
                return problemIn(dayOfMonthField, part);
            m_dayRules.push_back({match.captured(2).isEmpty() ? DayRule::Kind::LastOfMonth
                                                              : DayRule::Kind::LastWeekday,
                                  0, before});
        } else if (const auto weekday = nearest.match(part); weekday.hasMatch()) {
            const auto day = valueIn(dayOfMonthField, weekday.captured(1));
            if (!day)
                return problemIn(dayOfMonthField, part);
            m_dayRules.push_back({DayRule::Kind::NearestWeekday, *day, 0});
        } else if (!addValues(dayOfMonthField, part, m_daysOfMonth)) {
            return problemIn(dayOfMonthField, part);
        }
    }
    return std::nullopt;
}

std::optional<QString> CronSchedule::parseDaysOfWeek(const QString &text)
{
    static const QRegularExpression numbered(u"^(\\w+)#([1-5])$"_s);
    for (const QString &part : text.split(QLatin1Char(','))) {
        if (part == QLatin1String("L")) {
            m_daysOfWeek.set(7);
        } else if (const auto match = numbered.match(part); match.hasMatch()) {
            const auto day = valueIn(dayOfWeekField, match.captured(1));
            if (!day)
                return problemIn(dayOfWeekField, part);
            m_dayRules.push_back({DayRule::Kind::NthNamedDay, *day, match.captured(2).toInt()});
        } else if (const auto day = part.endsWith(QLatin1Char('L'))
                       ? valueIn(dayOfWeekField, part.chopped(1))
                       : std::nullopt) {
            m_dayRules.push_back({DayRule::Kind::LastNamedDay, *day, 0});
        } else if (!addValues(dayOfWeekField, part, m_daysOfWeek)) {
            return problemIn(dayOfWeekField, part);
        }
    }
    return std::nullopt;
}

bool CronSchedule::DayRule::matches(year_month_day date) const
{
    const int today = int(unsigned(date.day()));
    const int length = lengthOfMonth(date);
    switch (kind) {
    case Kind::LastOfMonth: return today == length - number;
    case Kind::LastWeekday:
        return number < length && today == nearestWeekday(date, length - number);
    case Kind::NearestWeekday: return day <= length && today == nearestWeekday(date, day);
    case Kind::LastNamedDay: return dayOfWeek(date) == day && today + 7 > length;
    case Kind::NthNamedDay: return dayOfWeek(date) == day && (today - 1) / 7 + 1 == number;
    }
    return false;
}

bool CronSchedule::matchesDay(year_month_day date) const
{
    return m_anyDay || m_daysOfMonth.test(unsigned(date.day()))
        || m_daysOfWeek.test(size_t(dayOfWeek(date)))
        || std::any_of(m_dayRules.begin(), m_dayRules.end(),
                       [date](const DayRule &rule) { return rule.matches(date); });
}

std::optional<seconds> CronSchedule::nextTimeOfDay(seconds from) const
{
    const hh_mm_ss start(from);
    const size_t firstHour = size_t(start.hours().count());
    for (size_t hour = firstHour; hour < m_hours.size(); ++hour) {
        if (!m_hours.test(hour))
            continue;
        const size_t firstMinute = hour == firstHour ? size_t(start.minutes().count()) : 0;
        for (size_t minute = firstMinute; minute < m_minutes.size(); ++minute) {
            if (!m_minutes.test(minute))
                continue;
            const bool isFirst = hour == firstHour && minute == firstMinute;
            for (size_t second = isFirst ? size_t(start.seconds().count()) : 0;
                 second < m_seconds.size(); ++second) {
                if (m_seconds.test(second))
                    return hours(hour) + minutes(minute) + seconds(second);
            }
        }
    }
    return std::nullopt;
}

// Works in local time and ignores daylight saving.
std::optional<CronSchedule::LocalTime> CronSchedule::nextLocal(LocalTime from) const
{
    local_days day = floor<days>(from);
    seconds timeOfDay = from - day;
    const auto goTo = [&day, &timeOfDay](local_days later) {
        day = later;
        timeOfDay = seconds(0);
    };

    for (;;) {
        const year_month_day date(day);
        if (int(date.year()) > lastYear)
            return std::nullopt;
        if (int(date.year()) < firstYear || !m_years.test(size_t(int(date.year()) - firstYear))) {
            goTo(local_days((date.year() + years(1)) / January / 1));
        } else if (!m_months.test(unsigned(date.month()))) {
            goTo(local_days(date.year() / date.month() / 1 + months(1)));
        } else {
            if (matchesDay(date)) {
                if (const auto time = nextTimeOfDay(timeOfDay))
                    return day + *time;
            }
            goTo(day + days(1));
        }
    }
}

// Searches one interval between zone transitions at a time, since the offset is constant in each.
std::optional<Timestamp> CronSchedule::next(Timestamp after, const QTimeZone &zone) const
{
    const bool everyHour = m_hours.all();
    qint64 time = floor<seconds>(milliseconds(after)).count() + 1;
    for (;;) {
        const qint64 offset = offsetAt(zone, time);
        qint64 start = time + offset;
        if (const auto change =
                everyHour ? std::nullopt : secondsOf(zone.previousTransition(dateTimeOf(time + 1))))
            // Do not fire again in a repeated hour.
            start = std::max(start, *change + offsetAt(zone, *change - 1));
        const auto found = nextLocal(LocalTime(seconds(start)));
        if (!found)
            return std::nullopt;
        const qint64 local = found->time_since_epoch().count();
        const auto change = secondsOf(zone.nextTransition(dateTimeOf(time)));
        if (!change || local - offset < *change)
            return (local - offset) * 1000;
        if (!everyHour && local < *change + offsetAt(zone, *change))
            return *change * 1000; // The time was skipped by daylight saving.
        time = *change;
    }
}

} // namespace millrace
