// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Helpers for splitting UTF-8 text at delimiters, which may be several bytes long. Offsets are in
/// bytes, and returned views point into the argument. The functions accept any bytes, cannot fail
/// and are thread-safe.

#include <QByteArray>

#include <algorithm>
#include <cstring>

namespace millrace {

/// Returns the bytes that a delimiter property denotes. Replaces `\b \t \n \f \r` and `0xHH`; a
/// value in double quotes is taken literally.
QByteArray unescapeDelimiter(const QByteArray &property);

/// Returns the character that starts at `at`, or an empty view at or past the end. A byte that does
/// not start a complete UTF-8 sequence counts as one character.
QByteArrayView characterAt(QByteArrayView text, qsizetype at);

/// Returns the length in UTF-16 code units, which is how OIE measures text.
qsizetype utf16Length(QByteArrayView utf8);

/// Removes leading and trailing characters up to U+0020, like Java's String.trim(), and leading
/// byte order marks.
QByteArrayView trimmed(QByteArrayView text);
/// Like trimmed(), for the start of `text` only.
QByteArrayView withoutLeadingBlanks(QByteArrayView text);

/// Replaces every CRLF, CR and LF with `delimiter`.
QByteArray convertLineBreaks(const QByteArray &text, QByteArrayView delimiter);

/// Returns the offset of the first `delimiter`, or -1 if it is absent or empty.
[[gnu::always_inline]] inline qsizetype findDelimiter(QByteArrayView text, QByteArrayView delimiter)
{
    if (delimiter.size() != 1)
        return delimiter.isEmpty() ? -1 : text.indexOf(delimiter);
    // Most fields are so short that calling memchr() would take longer.
    const char wanted = delimiter.front();
    const qsizetype near = std::min<qsizetype>(text.size(), 16);
    for (qsizetype at = 0; at < near; ++at) {
        if (text[at] == wanted)
            return at;
    }
    if (near == text.size())
        return -1;
    const void *found = std::memchr(text.data() + near, wanted, size_t(text.size() - near));
    return found ? static_cast<const char *>(found) - text.data() : -1;
}

/// Returns the offset of the first of any of `characters`, or the size of `text` if there is none.
qsizetype findAnyOf(QByteArrayView text, QByteArrayView characters);

/// Splits text at a delimiter without allocating. An empty delimiter never matches. The text and
/// the delimiter must outlive the reader.
class PieceReader
{
public:
    PieceReader(QByteArrayView text, QByteArrayView delimiter)
        : m_rest(text), m_delimiter(delimiter)
    {}

    /// Stores the next piece, or returns false if there is none. Text with n delimiters has n + 1
    /// pieces.
    [[gnu::always_inline]] bool next(QByteArrayView &piece)
    {
        if (m_done)
            return false;
        const qsizetype at = findDelimiter(m_rest, m_delimiter);
        m_done = at < 0;
        piece = m_done ? m_rest : m_rest.first(at);
        if (!m_done)
            m_rest = m_rest.sliced(at + m_delimiter.size());
        return true;
    }

private:
    QByteArrayView m_rest;
    QByteArrayView m_delimiter;
    bool m_done = false;
};

/// Splits a text into its non-empty segments. Each character of `delimiters` ends a segment. Both
/// views must outlive the reader.
class SegmentReader
{
public:
    SegmentReader(QByteArrayView text, QByteArrayView delimiters)
        : m_rest(text), m_delimiters(delimiters)
    {}

    /// Stores the next segment in `segment`, or returns false if there is none.
    bool next(QByteArrayView &segment)
    {
        while (!m_rest.isEmpty()) {
            segment = m_rest.first(findAnyOf(m_rest, m_delimiters));
            m_rest = m_rest.sliced(segment.size() + characterAt(m_rest, segment.size()).size());
            if (!segment.isEmpty())
                return true;
        }
        return false;
    }

private:
    QByteArrayView m_rest;
    QByteArrayView m_delimiters;
};

} // namespace millrace
