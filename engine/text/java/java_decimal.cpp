// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_decimal.h"

#include "engine/base/budget.h"

namespace millrace {

std::optional<qint64> parseSmallDecimal(QByteArrayView text)
{
    constexpr int maxDigits = 18;
    const bool isNegative = text.startsWith('-');
    qint64 unscaled = 0;
    int digits = 0;
    bool hasPoint = false;
    for (const char c : text.sliced(isNegative ? 1 : 0)) {
        if (c == '.' && !std::exchange(hasPoint, true))
            continue;
        if (c < '0' || c > '9' || ++digits > maxDigits)
            return std::nullopt;
        unscaled = 10 * unscaled + (c - '0');
    }
    return digits > 0 ? std::optional(isNegative ? -unscaled : unscaled) : std::nullopt;
}

QByteArray javaDecimalText(QByteArrayView unscaled, qint64 scale, DecimalNotation notation)
{
    const qsizetype signs = unscaled.startsWith('-') ? 1 : 0;
    const qint64 wholeDigits = unscaled.size() - signs - scale;
    const qint64 exponent = wholeDigits - 1;
    QByteArray text;
    text.reserve(unscaled.size() + 1);
    text.append(unscaled);
    if (notation == DecimalNotation::Scientific && (scale < 0 || exponent < -6)) {
        if (unscaled.size() > signs + 1)
            text.insert(signs + 1, '.');
        return text + (exponent < 0 ? "E" : "E+") + QByteArray::number(exponent);
    }
    if (scale <= 0) {
        const qint64 zeros = text == "0" ? 0 : -scale;
        Budget::charge(zeros);
        return text.append(zeros, '0');
    }
    if (wholeDigits > 0)
        return text.insert(signs + wholeDigits, '.');

    Budget::charge(-wholeDigits);
    return text.insert(signs, 1 - wholeDigits, '0').insert(signs + 1, '.');
}

} // namespace millrace
