// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/json/json_numbers.h"

#include "engine/base/budget.h"
#include "engine/text/java/java_double.h"
#include "engine/text/json_tokenizer.h"

#include <QLocale>

#include <cmath>

namespace millrace {

bool hasRoundedJsonNumber(const QByteArray &json, const QByteArray &output)
{
    // A double holds any 15 digits. Each search reads the output, so their number is limited.
    constexpr qsizetype safeLength = 15;
    int searchesLeft = 100;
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
        if (value == 0 || std::isinf(value) || --searchesLeft < 0)
            return true;
        if (value >= 1e-6 && value < 1e21) // As in Number.prototype.toString().
            rounded = QByteArray::number(value, 'f', QLocale::FloatingPointShortest);
        else
            rounded.truncate(rounded.indexOf('e') + 2);
        if (output.contains(rounded))
            return true;
    }
    return false;
}

} // namespace millrace
