// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/lexer.h"

#include <optional>

namespace millrace {

/// The tokens of a script, found without parsing it. A regular expression, XML literal or template
/// is one String token without a value. After an error, the rest of the line is skipped.
///
/// The script must outlive this object. No method can fail. Not thread-safe.
class ScriptTokens
{
public:
    explicit ScriptTokens(const QByteArray &script);

    /// Returns whether `name` is a keyword that an operand may follow.
    static bool isKeyword(QByteArrayView name);

    bool hasErrors() const { return m_errorCount > 0; }
    size_t size() const { return m_tokens.size(); }
    /// Returns an End token if `i` is out of range.
    const e4x::Token &operator[](size_t i) const
    {
        return i < m_tokens.size() ? m_tokens[i] : m_end;
    }
    bool is(size_t i, const char *text) const { return (*this)[i].is(text); }
    /// Returns the text of a string literal that has no escapes.
    std::optional<QString> text(size_t i) const;
    /// Returns the value of the string literals that `+` joins from token `i` on, or the text of an
    /// XML literal, and moves `i` past them. Returns nothing if there is no such literal at `i`.
    std::optional<QString> joinedText(size_t &i) const;
    /// Returns the index of the bracket that closes the one at `open`, or size() if none does.
    size_t closing(size_t open) const;

private:
    void readFrom(qsizetype &at);
    /// Returns whether a value may begin here, which decides what `/` and `<` are.
    bool isOperandPosition() const;
    std::optional<qsizetype> literalEnd(const e4x::Token &token) const;
    qsizetype templateEnd(qsizetype start) const;
    qsizetype after(const char *text, qsizetype from) const;
    qsizetype bracesEnd(qsizetype start) const;
    qsizetype xmlEnd(qsizetype start) const;
    qsizetype tagEnd(qsizetype start) const;

    mutable e4x::Lexer m_lexer;
    std::vector<e4x::Token> m_tokens;
    const e4x::Token m_end;
    int m_errorCount = 0;
};

} // namespace millrace
