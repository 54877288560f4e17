// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/json/json_numbers.h"

#include "engine/base/budget.h"
#include "engine/text/java/java_double.h"
#include "engine/text/json_tokenizer.h"

#include <QLocale>

#include <cmath>

namespace millrace {

void RoundedJsonNumbers::collect(const QByteArray &json)
{
    // A double holds any 15 digits. Each search reads the output, so their number is limited.
    constexpr qsizetype safeLength = 15, maxTexts = 200;
    JsonTokenizer tokens(json);
    for (JsonTokenizer::Token token; (token = tokens.next()) != JsonTokenizer::Token::EndOfInput;) {
        Budget::spend(1);
        const QByteArrayView text = tokens.text();
        if (token != JsonTokenizer::Token::Literal || text.back() > '9'
            || (text.size() <= safeLength && !text.contains('e') && !text.contains('E')))
            continue;
        const QByteArray number = text.toByteArray();
        const double value = std::fabs(number.toDouble());
        QByteArray rounded = QByteArray::number(value, 'e', QLocale::FloatingPointShortest);
        if (significantDigits(rounded) == significantDigits(number))
            continue;
        if (value == 0 || std::isinf(value) || m_texts.size() >= maxTexts) {
            m_matchesAll = true;
            return;
        }
        if (value >= 1e-6 && value < 1e21) // As in Number.prototype.toString().
            rounded = QByteArray::number(value, 'f', QLocale::FloatingPointShortest);
        else
            rounded.truncate(rounded.indexOf('e') + 2);
        if (!m_texts.contains(rounded))
            m_texts << rounded << javaDoubleText(value).toLatin1();
    }
}

bool RoundedJsonNumbers::occurIn(const QByteArray &output) const
{
    const auto isDigitAt = [&output](qsizetype at) {
        return at >= 0 && at < output.size() && output[at] >= '0' && output[at] <= '9';
    };
    for (const QByteArray &text : m_texts) {
        for (qsizetype at = 0; (at = output.indexOf(text, at)) >= 0; ++at) {
            // 0.1 is not in 0.10000000000000001. A text that ends in a sign lacks its exponent.
            if (const qsizetype end = at + text.size(); !isDigitAt(end - 1) || !isDigitAt(end))
                return true;
        }
    }
    return m_matchesAll;
}

} // namespace millrace
