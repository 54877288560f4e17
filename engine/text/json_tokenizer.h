// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

#include "engine/text/byte_order_mark.h"

namespace millrace {

/// Splits UTF-8 JSON into tokens with byte offsets, skipping whitespace and a byte order mark.
///
/// It does not validate and cannot fail: an unclosed string extends to the end of the input, and
/// unknown text is a Literal. The input must outlive the tokenizer. Not thread-safe.
class JsonTokenizer
{
public:
    enum class Token {
        Open, ///< `{` or `[`
        Close, ///< `}` or `]`
        Comma,
        Colon,
        String,
        Literal, ///< A number, `true`, `false`, `null` or other unquoted text.
        EndOfInput,
    };

    explicit JsonTokenizer(QByteArrayView input) : m_input(input), m_end(byteOrderMarkSize(input))
    {}

    /// Reads the next token. The other functions describe it until the next call.
    Token next();
    /// Returns the next token without advancing.
    Token peek() const { return JsonTokenizer(*this).next(); }

    qsizetype begin() const { return m_begin; }
    /// Returns the offset just past the token's last byte.
    qsizetype end() const { return m_end; }
    /// Returns the token as written.
    QByteArrayView text() const { return m_input.sliced(m_begin, m_end - m_begin); }
    /// Returns a Literal, or a String without its quotes. Escapes are not replaced.
    QByteArrayView content() const { return m_content; }

private:
    QByteArrayView m_input;
    QByteArrayView m_content;
    qsizetype m_begin = 0;
    qsizetype m_end = 0;
};

} // namespace millrace
