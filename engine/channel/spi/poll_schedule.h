// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/cron_schedule.h"
#include "engine/model/config/property_tree.h"

#include <QTimeZone>

#include <array>

namespace millrace {

/// Computes polling times from `<pollConnectorProperties>`. Immutable, so it can be used from any
/// thread.
///
/// An interval counts from midnight, or from the start of the active hours, so restarts do not
/// shift it. One of more than a day counts from that time on 1 January 1970. It applies during the
/// active hours of active days. Active hours that cross midnight belong to the day on which they
/// begin. A time schedule polls once on each active day. Cron schedules ignore active days and
/// hours.
class PollSchedule
{
public:
    /// Reads the schedule from a connector's properties, with times of day in `zone`. Fails with
    /// Invalid, naming the property.
    static Result<PollSchedule> from(const PropertyTree &properties,
                                     const QTimeZone &zone = QTimeZone::systemTimeZone());

    /// Returns whether to poll once as soon as the channel starts.
    bool pollsOnStart() const { return m_pollsOnStart; }
    /// Returns the time of the poll after `last` (the previous poll or the start), or nothing if
    /// there is none.
    std::optional<Timestamp> next(Timestamp last) const;

private:
    explicit PollSchedule(const QTimeZone &zone) : m_zone(zone) {}

    Result<void> readActiveTimes(const PropertyTree &properties);
    Result<void> pollDailyAt(int minuteOfDay);
    Result<void> readCronJobs(const PropertyTree &properties);
    QString dayFields() const;
    bool isActiveDay(const QDate &date) const;
    bool isActive(Timestamp time) const;
    Timestamp nextMultiple(Timestamp last) const;

    QTimeZone m_zone;
    bool m_pollsOnStart = false;
    qint64 m_interval = 0; ///< In milliseconds; 0 if only m_times applies.
    std::vector<CronSchedule> m_times; ///< Poll times, or the start of the active hours.
    bool m_byWeek = true;
    /// Sunday first.
    std::array<bool, 7> m_activeDays = {true, true, true, true, true, true, true};
    int m_dayOfMonth = 1;
    bool m_isAllDay = true;
    int m_firstMinute = 0; ///< Minutes since midnight.
    int m_lastMinute = 0;
};

} // namespace millrace
