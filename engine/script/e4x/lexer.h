// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <vector>

namespace millrace::e4x {

/// The kinds of JavaScript tokens. Keywords are names.
enum class TokenKind { End, Name, PrivateName, Number, String, Punctuator };

/// A token and its byte range in the source.
struct Token
{
    TokenKind kind = TokenKind::End;
    qsizetype start = 0;
    qsizetype end = 0;
    bool newlineBefore = false;
    QByteArrayView text;
    char initial = 0; ///< The first byte of a name or punctuator. It decides most comparisons.

    bool is(const char *punctuatorOrName) const
    {
        return initial == *punctuatorOrName
            && qstrncmp(text.data(), punctuatorOrName, size_t(text.size())) == 0
            && qstrlen(punctuatorOrName) == size_t(text.size());
    }
};

/// The exception that Lexer and ScriptParser throw. Their direct callers must catch it. The
/// position is a byte offset.
struct ScriptSyntaxError
{
    qsizetype position = 0;
    QString message;
};

/// Splits UTF-8 JavaScript into tokens. The caller decides whether a slash starts a regular
/// expression, '<' an XML literal, or a backtick a template.
///
/// Throws ScriptSyntaxError for malformed input such as an unterminated string. The source must
/// outlive the lexer and its tokens. Not thread-safe.
class Lexer
{
public:
    explicit Lexer(QByteArrayView source) : m_source(source) {}

    /// Returns the first token at or after `position`, skipping white space and comments.
    Token next(qsizetype position);
    /// Returns the end, including flags, of the regular expression that begins at `start`.
    qsizetype regularExpressionEnd(qsizetype start) const;

    QByteArrayView source() const { return m_source; }
    /// Returns the ranges of the format characters (Unicode category Cf) skipped so far outside
    /// strings. Rhino ignores them, but QuickJS does not.
    const std::vector<std::pair<qsizetype, qsizetype>> &formatCharacters() const
    {
        return m_formatCharacters;
    }

private:
    char at(qsizetype position) const
    {
        return position < m_source.size() ? m_source[position] : '\0';
    }
    bool startsWith(qsizetype position, const char *text) const
    {
        return at(position) == *text && m_source.sliced(position).startsWith(text);
    }
    /// Returns the length of the white space or format character at `position`, or 0.
    qsizetype blankLength(qsizetype position, bool &isNewline);
    qsizetype skipBlanks(qsizetype position, bool &newlineBefore);
    qsizetype lineEnd(qsizetype position) const;
    qsizetype nameEnd(qsizetype position) const;
    qsizetype numberEnd(qsizetype position) const;
    qsizetype stringEnd(qsizetype position) const;
    qsizetype punctuatorEnd(qsizetype position) const;

    QByteArrayView m_source;
    std::vector<std::pair<qsizetype, qsizetype>> m_formatCharacters;
};

/// Returns whether the byte `c` can start an identifier.
bool isNameStart(char c);
/// Returns whether the byte `c` can continue an identifier.
bool isNamePart(char c);

} // namespace millrace::e4x
