// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/result.h"

#include <bitset>
#include <chrono>
#include <optional>
#include <vector>

class QTimeZone;

namespace millrace {

/// A parsed Quartz cron expression, as used in channel files. Immutable and thread-safe.
///
/// The fields are seconds, minutes, hours, day of month, month, day of week and an optional year.
/// Each is a list of `*`, `value`, `from-to`, `from/step` or `from-to/step`. Ranges may wrap
/// (`FRI-MON`), months and days may be names, and day 1 is Sunday. One of the two day fields must
/// be `?` or `*`.
/// - Day of month also accepts `L` (last day), `L-3`, `15W` (nearest weekday in the same month) and
///   `LW`.
/// - Day of week also accepts `6L` (last Friday), `6#3` (third Friday) and `L` (Saturday).
///
/// A time skipped by daylight saving fires once at the end of the gap, and a repeated time fires
/// only on its first occurrence. Expressions that match every hour follow elapsed time instead.
class CronSchedule
{
public:
    /// Parses `expression`. Fails with ErrorCode::Invalid, naming the bad field and its allowed
    /// values.
    static Result<CronSchedule> parse(const QString &expression);

    /// Returns the first matching second after `after`, or nullopt if there is none through 2099.
    std::optional<Timestamp> next(Timestamp after, const QTimeZone &zone) const;

private:
    using LocalTime = std::chrono::local_seconds;

    /// A day whose date depends on the month.
    struct DayRule
    {
        enum class Kind { LastOfMonth, NearestWeekday, LastWeekday, LastNamedDay, NthNamedDay };
        Kind kind = Kind::LastOfMonth;
        int day = 0; ///< Day of the month, or of the week (1 is Sunday).
        int number = 0; ///< The occurrence for NthNamedDay; otherwise days before the last.

        bool matches(std::chrono::year_month_day date) const;
    };

    std::optional<QString> parseDaysOfMonth(const QString &text);
    std::optional<QString> parseDaysOfWeek(const QString &text);
    bool matchesDay(std::chrono::year_month_day date) const;
    std::optional<std::chrono::seconds> nextTimeOfDay(std::chrono::seconds from) const;
    std::optional<LocalTime> nextLocal(LocalTime from) const;

    static constexpr int firstYear = 1970;
    static constexpr int lastYear = 2099;

    std::bitset<60> m_seconds;
    std::bitset<60> m_minutes;
    std::bitset<24> m_hours;
    std::bitset<32> m_daysOfMonth;
    std::bitset<13> m_months;
    std::bitset<8> m_daysOfWeek;
    std::bitset<lastYear - firstYear + 1> m_years;
    std::vector<DayRule> m_dayRules;
    bool m_anyDay = false; ///< Neither day field restricts the date.
};

} // namespace millrace
