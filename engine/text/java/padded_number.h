// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <iterator>

namespace millrace {

/// Appends `number` to `text`, with leading zeros up to `width` digits. A minus sign precedes them.
inline void appendPadded(QString &text, qint64 number, qsizetype width)
{
    char16_t digits[19];
    char16_t *first = std::end(digits);
    quint64 rest = number < 0 ? 0 - quint64(number) : quint64(number);
    do {
        *--first = char16_t(u'0' + rest % 10);
        rest /= 10;
    } while (rest > 0);
    if (number < 0)
        text += u'-';
    for (qsizetype count = std::end(digits) - first; count < width; ++count)
        text += u'0';
    for (; first != std::end(digits); ++first)
        text += QChar(*first);
}

} // namespace millrace
