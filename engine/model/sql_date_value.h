// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/value.h"

#include <QDateTime>

namespace millrace {

/// A java.sql.Timestamp or java.sql.Date in a map. It is a date, but prints unlike a DateValue.
/// Immutable.
class SqlDateValue final : public ScriptObject
{
public:
    /// `text` is the result of toString() in Java, which is in local time.
    static Value of(QString text)
    {
        return std::shared_ptr<const ScriptObject>(new SqlDateValue(std::move(text)));
    }
    /// Returns the date that `value` holds, or null.
    static const SqlDateValue *in(const Value &value)
    {
        const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
        return object ? dynamic_cast<const SqlDateValue *>(object->get()) : nullptr;
    }

    QString text() const override { return m_text; }
    bool isTimestamp() const { return m_text.contains(u' '); }
    DateValue date() const
    {
        return {QDateTime::fromString(m_text, Qt::ISODate).toMSecsSinceEpoch()};
    }

private:
    explicit SqlDateValue(QString text) : m_text(std::move(text)) {}

    const QString m_text;
};

} // namespace millrace
