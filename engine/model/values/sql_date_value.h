// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// A date or time of a database, or a Date, Time or Timestamp of java.sql in a map. It is a date,
/// but prints unlike a DateValue. Immutable.
class SqlDateValue final : public ScriptObject
{
public:
    /// The Java class that stands for the value.
    enum class Kind { Date, Time, Timestamp, LocalDateTime };

    /// The form of `literal` selects the kind: "2026-01-02", "03:04:05", "2026-01-02 03:04:05" or
    /// "2026-01-02T03:04:05". Times are local and may have a fraction. A timestamp may end with its
    /// UTC offset, which tells the repeated hours of daylight saving time apart. Text of any other
    /// form, such as "infinity", is returned as a string.
    static Value of(QString literal);
    /// Returns the date that `value` holds, or null.
    static const SqlDateValue *in(const Value &value);

    Kind kind() const { return m_kind; }
    /// Returns the text that was passed to of(), which a database accepts without loss.
    const QString &literal() const { return m_literal; }
    /// Returns the result of toString() in Java, except that a Time keeps its fraction.
    QString text() const override;
    qint64 memoryUse() const override { return 2 * m_literal.size(); }
    /// Returns the instant, as Java resolves it. A Time is on January 1, 1970.
    DateValue date() const;
    /// Returns the fraction of the second, in nanoseconds.
    int nanos() const;

private:
    SqlDateValue(Kind kind, QString literal) : m_kind(kind), m_literal(std::move(literal)) {}

    const Kind m_kind;
    const QString m_literal;
};

} // namespace millrace
