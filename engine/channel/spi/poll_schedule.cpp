// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/poll_schedule.h"

#include "engine/base/literals.h"

#include <QDateTime>
#include <QStringList>

#include <algorithm>
#include <limits>

namespace millrace {

namespace {

constexpr qint64 millisecondsPerDay = 86'400'000;
const QByteArray poll = "pollConnectorProperties/";
const QByteArray advanced = "pollConnectorProperties/pollConnectorPropertiesAdvanced/";

Error invalid(const QByteArray &key, const QString &why)
{
    return Error{ErrorCode::Invalid,
                 u"%1 %2"_s.arg(QString::fromLatin1(key.mid(key.lastIndexOf('/') + 1)), why)};
}

Result<int> numberIn(const PropertyTree &properties, const QByteArray &key, int defaultValue,
                     int minValue, int maxValue)
{
    const QString text = properties.trimmed(key);
    bool isNumber = text.isEmpty();
    const int number = isNumber ? defaultValue : text.toInt(&isNumber);
    if (!isNumber || number < minValue || number > maxValue)
        return invalid(
            key,
            u"is \"%1\", but it must be a whole number from %2 to %3"_s.arg(text).arg(minValue).arg(
                maxValue));
    return number;
}

// Minutes since midnight.
Result<int> minuteOfDay(const PropertyTree &properties, const QByteArray &hourKey, int hour,
                        const QByteArray &minuteKey)
{
    ASSIGN_OR_RETURN(const int hours, numberIn(properties, hourKey, hour, 0, 23));
    ASSIGN_OR_RETURN(const int minutes, numberIn(properties, minuteKey, 0, 0, 59));
    return hours * 60 + minutes;
}

} // namespace

Result<PollSchedule> PollSchedule::from(const PropertyTree &properties, const QTimeZone &zone)
{
    PollSchedule schedule(zone);
    schedule.m_pollsOnStart = properties.flag(poll + "pollOnStart", false);
    const QString type = properties.trimmed(poll + "pollingType", u"INTERVAL"_s).toUpper();
    Result<void> read;
    if (type == QLatin1String("CRON")) {
        read = schedule.readCronJobs(properties);
    } else if (type == QLatin1String("TIME")) {
        read = schedule.readActiveTimes(properties);
        ASSIGN_OR_RETURN(const int minute,
                         minuteOfDay(properties, poll + "pollingHour", 0, poll + "pollingMinute"));
        if (read)
            read = schedule.pollDailyAt(minute);
    } else if (type == QLatin1String("INTERVAL")) {
        read = schedule.readActiveTimes(properties);
        ASSIGN_OR_RETURN(const int interval,
                         numberIn(properties, poll + "pollingFrequency", 5000, 1,
                                  std::numeric_limits<int>::max()));
        schedule.m_interval = interval;
        if (read)
            read = schedule.pollDailyAt(schedule.m_firstMinute);
    } else {
        return invalid("pollingType",
                       u"is \"%1\", but it must be INTERVAL, TIME or CRON"_s.arg(type));
    }

    if (!read)
        return read.error();
    return schedule;
}

Result<void> PollSchedule::readActiveTimes(const PropertyTree &properties)
{
    m_byWeek = properties.flag(advanced + "weekly", true);
    const PropertyTree *days = properties.find(advanced + "inactiveDays");
    for (size_t day = 0; days && day < m_activeDays.size() && day + 1 < days->children.size();
         ++day)
        // Java numbers the days from 1, so element 0 is unused.
        m_activeDays[day] = days->children[day + 1].text.trimmed() != "true";
    if (m_byWeek && std::none_of(m_activeDays.begin(), m_activeDays.end(), [](bool active) {
            return active;
        }))
        return invalid("inactiveDays", u"leaves no day of the week to poll on"_s);
    ASSIGN_OR_RETURN(const int dayOfMonth, numberIn(properties, advanced + "dayOfMonth", 1, 1, 31));
    m_dayOfMonth = dayOfMonth;

    m_isAllDay = properties.flag(advanced + "allDay", true);
    if (m_isAllDay)
        return {};
    const Result<int> first = minuteOfDay(properties, advanced + "startingHour", 8,
                                          advanced + "startingMinute");
    const Result<int> last = minuteOfDay(properties, advanced + "endingHour", 17,
                                         advanced + "endingMinute");
    if (!first || !last)
        return first ? last.error() : first.error();
    if (*first == *last)
        return invalid("endingHour",
                       u"and endingMinute are the time at which the active hours "
                       "begin (startingHour, startingMinute)"_s);
    m_firstMinute = *first;
    m_lastMinute = *last;
    return {};
}

QString PollSchedule::dayFields() const
{
    if (!m_byWeek)
        return u"%1 * ?"_s.arg(m_dayOfMonth);
    QStringList days;
    for (size_t day = 0; day < m_activeDays.size(); ++day) {
        if (m_activeDays[day])
            days.append(QString::number(day + 1));
    }
    return u"? * "_s + days.join(QLatin1Char(','));
}

// Once on each active day.
Result<void> PollSchedule::pollDailyAt(int minuteOfDay)
{
    ASSIGN_OR_RETURN(
        auto daily,
        CronSchedule::parse(
            u"0 %1 %2 %3"_s.arg(minuteOfDay % 60).arg(minuteOfDay / 60).arg(dayFields())));
    m_times.push_back(std::move(daily));
    return {};
}

Result<void> PollSchedule::readCronJobs(const PropertyTree &properties)
{
    if (const PropertyTree *jobs = properties.find(poll + "cronJobs")) {
        for (const PropertyTree &job : jobs->children) {
            auto cron = CronSchedule::parse(job.trimmed("expression"));
            if (!cron)
                return invalid("cronJobs", u"is invalid: "_s + cron.error().message);
            m_times.push_back(std::move(*cron));
        }
    }
    if (m_times.empty())
        return invalid("cronJobs", u"is empty, but pollingType is CRON"_s);
    return {};
}

bool PollSchedule::isActiveDay(const QDate &date) const
{
    return m_byWeek ? m_activeDays[size_t(date.dayOfWeek() % 7)] : date.day() == m_dayOfMonth;
}

bool PollSchedule::isActive(Timestamp time) const
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(time, m_zone);
    if (m_isAllDay)
        return isActiveDay(local.date());
    const int now = local.time().msecsSinceStartOfDay();
    const int first = m_firstMinute * 60000;
    const int last = m_lastMinute * 60000;
    if (first < last)
        return isActiveDay(local.date()) && now >= first && now <= last;
    return (now >= first && isActiveDay(local.date()))
        || (now <= last && isActiveDay(local.date().addDays(-1)));
}

// Returns the first multiple of the interval after `last`, whether or not that time is active.
Timestamp PollSchedule::nextMultiple(Timestamp last) const
{
    const auto originOn = [this](QDate day) {
        const QDateTime origin(day, QTime(0, 0).addSecs(m_firstMinute * 60), m_zone);
        return origin.isValid() // A change to daylight saving time may skip it.
            ? origin.toMSecsSinceEpoch()
            : day.startOfDay(m_zone).toMSecsSinceEpoch() + m_firstMinute * 60000;
    };
    const auto countedFrom = [&](Timestamp origin) {
        return origin + ((last - origin) / m_interval + 1) * m_interval;
    };
    if (m_interval > millisecondsPerDay)
        return countedFrom(originOn(QDate(1970, 1, 1)));
    QDate day = QDateTime::fromMSecsSinceEpoch(last, m_zone).date();
    if (originOn(day) > last)
        day = day.addDays(-1);
    const Timestamp nextOrigin = originOn(day.addDays(1));
    if (m_interval == millisecondsPerDay) // Also once on a day of 25 hours.
        return nextOrigin;
    return std::min(countedFrom(originOn(day)), nextOrigin);
}

std::optional<Timestamp> PollSchedule::next(Timestamp last) const
{
    if (m_interval > millisecondsPerDay) {
        // The previous multiple may still be waiting for the active hours.
        const Timestamp previous = nextMultiple(last) - m_interval;
        const std::optional<Timestamp> postponed = m_times.front().next(previous, m_zone);
        if (!isActive(previous) && postponed && *postponed > last)
            return postponed;
    }
    const Timestamp from = m_interval > 0 ? nextMultiple(last) : last;
    if (m_interval > 0 && isActive(from))
        return from;
    std::optional<Timestamp> first;
    for (const CronSchedule &times : m_times) {
        const std::optional<Timestamp> time = times.next(from, m_zone);
        if (time && (!first || *time < *first))
            first = time;
    }
    return first;
}

} // namespace millrace
