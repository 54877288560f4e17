// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A script holds each number of JSON as a double, and writes 1.50 as 1.5 and 12345678901234567890
/// as 12345678901234567000. This file gives such numbers their digits back, and finds those for
/// which that was not possible. Nothing here can fail. Reentrant.

#include <QByteArrayList>

namespace millrace {

/// The JSON texts that a script has read.
class JsonNumbers
{
public:
    /// Adds a text. It is kept only if a script would write one of its numbers differently.
    void collect(const QByteArray &json);
    /// Returns whether a script writes all numbers as they were.
    bool isEmpty() const { return m_texts.isEmpty(); }

    /// Returns `json` with the original digits of each number that still has its value, if it is
    /// under the same key or is so long that it was rounded. A number stays as it is if several
    /// spellings could be its origin. Text that is not an object or array is returned unchanged.
    /// So are the numbers under `computedKeys`.
    QByteArray restore(const QByteArray &json, const QByteArrayList &computedKeys = {}) const;
    /// Returns what JavaScript and Java print for the numbers whose value a double cannot hold.
    const QByteArrayList &roundedTexts() const { return m_roundedTexts; }

private:
    QByteArrayList m_texts;
    QByteArrayList m_roundedTexts;
};

/// Returns the keys to which `script` assigns the result of a calculation or conversion. Its value
/// may equal that of the input, as after `parseInt(5.0)`, but its digits are the script's.
QByteArrayList computedKeysOf(const QByteArray &script);

/// Returns those of `numbers` that occur in `text` without a further digit after them. Takes linear
/// time.
QByteArrayList numbersIn(QByteArrayView text, const QByteArrayList &numbers);

} // namespace millrace
