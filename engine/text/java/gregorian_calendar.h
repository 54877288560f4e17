// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/java/java_calendar.h"

namespace millrace {

/// Behaves like java.util.GregorianCalendar. As in Java, set() only records a value. The time is
/// computed when it is next needed, from the fields that were set last.
///
/// Functions fail with ErrorCode::Invalid where Java throws IllegalArgumentException, and with
/// ErrorCode::Exhausted for what is not supported. Use from one thread at a time.
class GregorianCalendar
{
public:
    using Field = CalendarFields::Field;

    /// Creates a calendar in which no field is set.
    explicit GregorianCalendar(CalendarSettings settings) : m_settings(std::move(settings)) {}

    const CalendarSettings &settings() const { return m_settings; }
    void setZone(const QTimeZone &zone);
    void setParsing(DateParsing parsing) { m_settings.parsing = parsing; }
    Result<void> setWeekRules(WeekRules week);

    /// Computes the time if a field has been set since.
    Result<Timestamp> time();
    /// Returns the time if it need not be computed.
    std::optional<Timestamp> knownTime() const { return m_time; }
    /// Returns the time without completing this calendar or rejecting its fields.
    Result<Timestamp> lenientTime() const;
    Result<void> setTime(Timestamp time);

    Result<int> get(Field field);
    void set(Field field, int value);
    /// Sets the year, month, day, hour, minute and second as Java's constructor does.
    void setDateAndTime(const std::array<int, 6> &values);
    void clear(Field field);
    void clear();
    /// `field` may be any number.
    Result<void> add(int field, int amount);
    /// Like add(), but leaves the larger fields unchanged.
    Result<void> roll(int field, int amount);
    Result<int> actualMaximum(Field field) const;

    /// Years up to 1582 follow the Julian rule.
    static bool isLeapYear(qint64 year);

private:
    using enum CalendarFields::Field;

    Result<void> complete();
    GregorianCalendar lenientCopy() const;
    qint64 year() const;
    qint64 offset() const;
    void moveTo(qint64 year, int month);
    Result<void> addLocalTime(qint64 millis);
    Result<void> rollHour(qint64 hours);

    CalendarSettings m_settings;
    CalendarFields m_fields;
    std::optional<Timestamp> m_time;
    bool m_areFieldsCurrent = false;
};

/// Fails with ErrorCode::Exhausted if a JavaScript Date could not hold `millis`.
Result<Timestamp> supportedTime(double millis);

} // namespace millrace
