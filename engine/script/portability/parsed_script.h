// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/e4x/lexer.h"

#include <optional>

namespace millrace::portability {

/// A token with its place in the script. Other tokens are given by index, and 0 means none.
///
/// A regular expression is one token. A template or XML literal is one token, followed by a pair
/// of braces for each embedded expression.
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
    bool isString() const { return kind == e4x::TokenKind::String; }
    /// Returns the text of a string literal between its quotes.
    QByteArrayView content() const { return text.sliced(1, text.size() - 2); }
    /// Returns whether the text is one of `words`, which are separated by spaces.
    bool isOneOf(QByteArrayView words) const;
};

/// The tokens of a script, numbered from 1, with the structure that the E4X parser found. The
/// source must outlive it. Immutable.
class ParsedScript
{
public:
    /// Returns nothing if `source` has a syntax error.
    static std::optional<ParsedScript> parse(QByteArrayView source);

    QByteArrayView source() const { return m_source; }
    /// Returns the index after the last token.
    size_t end() const { return m_tokens.size() - 1; }
    /// Returns an End token for an index that is out of range.
    const ScriptToken &operator[](size_t i) const { return m_tokens[i < end() ? i : 0]; }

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
    explicit ParsedScript(QByteArrayView source) : m_source(source), m_tokens(1) {}

    void append(qsizetype from, const e4x::Token &token);
    size_t indexAt(qsizetype position) const;
    void link();
    ScriptToken::Pattern patternOpenedBy(size_t i) const;

    QByteArrayView m_source;
    std::vector<ScriptToken> m_tokens; ///< Starts and ends with an End token.
};

} // namespace millrace::portability
