// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace millrace {

/// A parsed positional element name. For example, "PID.3.1" has 2 dots and the number 1.
struct PartName
{
    /// Limits the separators that one name can produce, so that a typo in a script cannot exhaust
    /// memory.
    static constexpr int maxNumber = 9999;

    int dots = 0;
    int number = -1; ///< The number after the last dot, or -1 if invalid or too large.
    bool isTooLarge = false;

    explicit PartName(QByteArrayView name)
    {
        enum { Empty, Digits, Bad } state = Bad;
        for (const char c : name) {
            if (c == '.') {
                ++dots;
                state = Empty;
                isTooLarge = false;
            } else if (c < '0' || c > '9' || state == Bad) {
                state = Bad;
            } else {
                number = (state == Empty ? 0 : number * 10) + (c - '0');
                isTooLarge = number > maxNumber;
                state = isTooLarge ? Bad : Digits;
            }
        }
        if (state != Digits)
            number = -1;
    }
};

} // namespace millrace
