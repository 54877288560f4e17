// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/values/value.h"

namespace millrace {

/// A BigDecimal or BigInteger in a map. A double would turn the dose 1.10 into 1.1, and the ID
/// 12345678 into 1.2345678E7. Immutable.
class DecimalValue final : public ScriptObject
{
public:
    /// `digits` is the result of toString() in Java.
    static Value of(QString digits)
    {
        return std::shared_ptr<const ScriptObject>(new DecimalValue(std::move(digits)));
    }
    /// Returns the decimal that `value` holds, or null.
    static const DecimalValue *in(const Value &value)
    {
        const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
        return object ? dynamic_cast<const DecimalValue *>(object->get()) : nullptr;
    }

    QString text() const override { return m_digits; }

private:
    explicit DecimalValue(QString digits) : m_digits(std::move(digits)) {}

    const QString m_digits;
};

} // namespace millrace
