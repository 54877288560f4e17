// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Prints and parses as java.time.format.DateTimeFormatter does. `locale` is an ID for
/// findJavaLocale(). Besides the errors that each function lists, ErrorCode::Exhausted means that
/// Java could do something that is not supported here, and ErrorCode::Io that the data of a time
/// zone is not installed. Thread-safe.

#include "engine/text/java/java_time_pattern.h"

#include <array>

namespace millrace::java_time {

/// Some fields with their values.
class FieldValues
{
public:
    bool isEmpty() const { return m_present == 0; }
    bool has(Field field) const { return m_present >> int(field) & 1; }
    /// Returns 0 for a field that is absent.
    qint64 value(Field field) const { return has(field) ? m_values[size_t(field)] : 0; }
    void set(Field field, qint64 value)
    {
        m_present |= 1u << int(field);
        m_values[size_t(field)] = value;
    }
    /// Returns value(), and removes the field.
    qint64 take(Field field)
    {
        const qint64 taken = value(field);
        m_present &= ~(1u << int(field));
        return taken;
    }

private:
    quint32 m_present = 0;
    std::array<qint64, fieldCount> m_values{};
};

/// Any of the values of java.time, which differ in the parts that they have.
struct Temporal
{
    std::optional<qint64> day;
    std::optional<qint64> nano;
    std::optional<qint64> offset; ///< In seconds.
    QString zoneId; ///< Empty if there is no zone.
    std::optional<qint64> fixedZoneOffset; ///< For zones such as UTC+01:00. Only printing uses it.
    bool isInstant = false; ///< An Instant has its day and time in UTC, but not as fields.
    FieldValues rest; ///< Parsed fields that make up neither a date nor a time.
};

/// The start of Java's message for a value without a zone. The value's text completes it.
inline constexpr QLatin1String noZoneMessage("Unable to extract ZoneId from temporal ");

/// Fails with ErrorCode::NotFound if `value` lacks a field or the zone, and with ErrorCode::Invalid
/// if a number does not fit.
Result<QString> print(const Format &format, const Temporal &value, QByteArrayView locale);

/// Java's ResolverStyle. Smart takes February 30 for the end of February, and Lenient for a day in
/// March.
enum class ResolverStyle { Strict, Smart, Lenient };

/// Parses all of `text`. If it does not match, this fails with ErrorCode::NotFound and the end of
/// Java's message, such as " at index 4". If its fields are out of range or contradict each other,
/// this fails with ErrorCode::Invalid.
Result<Temporal> parse(const Format &format, QStringView text, ResolverStyle style,
                       QByteArrayView locale);

/// Returns the names that `count` times the pattern letter `letter` stand for, in the order of the
/// field's values.
Result<QStringList> fieldNames(char letter, qsizetype count, QByteArrayView locale);

/// Returns whether java.time knows `id` as the name of a region. It lacks abbreviations like EST.
Result<bool> isRegion(const QByteArray &id);

} // namespace millrace::java_time
