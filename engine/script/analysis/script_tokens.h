// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/lexer.h"

#include <optional>

namespace millrace {

/// A token with its place in the script. Other tokens are given by index, and 0 means none.
///
/// A regular expression is one String token. So is the start of a template or XML literal, which is
/// followed by a pair of braces for each embedded expression.
struct ScriptToken : e4x::Token
{
    /// Declared is what `var`, `let`, `const` or `function` binds. Assigned is the left side of a
    /// destructuring assignment, or an arrow function's parameters, which Rhino parses alike.
    enum class Pattern { None, Declared, Assigned };

    size_t partner = 0; ///< The matching bracket.
    size_t parent = 0; ///< The innermost open bracket.
    size_t function = 0; ///< The brace that opens the innermost function's body.
    size_t keyword = 0; ///< The `var`, `let` or `const` that declares this name or pattern.
    size_t statementEnd = 0; ///< The token after the statement that this keyword or label starts.
    Pattern pattern = Pattern::None; ///< The pattern that this token opens or lies in.
    bool isPrimary = false; ///< It starts a variable, literal or parenthesized expression.
    bool opensParameters = false;
    bool opensEmbedded = false; ///< The brace of an expression in a template or XML literal.

    bool isName() const { return kind == e4x::TokenKind::Name; }
    /// Returns whether it is an ordinary string literal.
    bool isQuoted() const { return kind == e4x::TokenKind::String && initial == 0; }
    /// Returns the text of a string literal between its quotes.
    QByteArrayView content() const { return text.sliced(1, text.size() - 2); }
    /// Returns whether the text is one of `words`, which are separated by spaces.
    bool isOneOf(QByteArrayView words) const;
};

/// The tokens of a script, numbered from 1, with the structure that the E4X parser found. After a
/// syntax error they have only their brackets. The source must outlive it. Cannot fail. Immutable.
class ScriptTokens
{
public:
    explicit ScriptTokens(QByteArrayView source);

    /// Returns whether `name` is a keyword that an operand may follow.
    static bool isKeyword(QByteArrayView name);

    bool hasSyntaxError() const { return m_hasSyntaxError; }
    /// Returns whether parts of lines were skipped, which happens only after a syntax error.
    bool hasGaps() const { return m_gapCount > 0; }
    QByteArrayView source() const { return m_source; }
    /// Returns the index after the last token.
    size_t size() const { return m_tokens.size() - 1; }
    /// Returns an End token for an index that is out of range.
    const ScriptToken &operator[](size_t i) const { return m_tokens[i < size() ? i : 0]; }
    bool is(size_t i, const char *text) const { return (*this)[i].is(text); }
    /// Returns the text of a string literal that has no escapes.
    std::optional<QString> text(size_t i) const;
    /// Returns the value of the string literals that `+` joins from token `i` on, or the text of an
    /// XML literal without expressions, and moves `i` past them. Otherwise returns nothing.
    std::optional<QString> joinedText(size_t &i) const;

    /// Returns the bracket that closes the one at `open`, or size() if none does.
    size_t closing(size_t open) const
    {
        return (*this)[open].partner > open ? (*this)[open].partner : size();
    }
    /// Returns the token after `i`, or after its partner if it opens a bracket.
    size_t skip(size_t i) const { return std::max(i, (*this)[i].partner) + 1; }
    /// Returns the token after the expression that starts at `i`. A comma ends it.
    size_t expressionEnd(size_t i) const;
    /// Returns the first token of each comma-separated item in the brackets that `open` opens.
    std::vector<size_t> items(size_t open) const;
    /// Returns whether the token follows a dot or another member operator.
    bool isMember(size_t i) const { return (*this)[i - 1].isOneOf(". ?. .. @ ::"); }
    /// Returns whether the token starts a property of an object literal or pattern.
    bool startsProperty(size_t i) const;
    /// Returns whether `open` is the parenthesis of a `for` or `for each` statement.
    bool opensForHead(size_t open) const;

private:
    void parse();
    void readRest();
    void readFrom(qsizetype &at);
    bool isOperandPosition() const;
    void append(qsizetype from, const e4x::Token &token);
    size_t indexAt(qsizetype position) const;
    void link();
    ScriptToken::Pattern patternOpenedBy(size_t i) const;

    QByteArrayView m_source;
    std::vector<ScriptToken> m_tokens; ///< Starts and ends with an End token.
    bool m_hasSyntaxError = false;
    int m_gapCount = 0;
};

} // namespace millrace
