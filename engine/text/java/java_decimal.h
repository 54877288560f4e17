// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The texts of java.math.BigDecimal. A decimal is a whole number, its unscaled value, divided by
/// 10 to the power of its scale. For example, 12.30 has the unscaled value 1230 and the scale 2.
/// Thread-safe.

#include <QByteArray>

#include <optional>

namespace millrace {

/// Returns the unscaled value for ASCII digits with an optional minus sign and decimal point.
/// Returns nullopt for any other text, and for more than 18 digits.
std::optional<qint64> parseSmallDecimal(QByteArrayView text);

/// Selects BigDecimal.toString(), which may have an exponent, or toPlainString().
enum class DecimalNotation { Scientific, Plain };

/// Returns the text of a decimal. `unscaled` has digits and may have a minus sign. The zeros that
/// the scale adds are charged to the Budget.
QByteArray javaDecimalText(QByteArrayView unscaled, qint64 scale, DecimalNotation notation);

} // namespace millrace
