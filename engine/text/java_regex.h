// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QRegularExpression>
#include <QStringList>

namespace millrace {

/// A java.util.regex pattern, translated to PCRE2. Use it for every pattern that comes from a
/// channel, script, template or alert. As in Java, CR ends a line, so `.` stays within an HL7
/// segment. Flags are written inline, as in `(?i)`.
///
/// Matching fails with ErrorCode::Timeout if it exceeds PCRE2's backtracking limits, so that this
/// is never mistaken for "no match". Immutable and thread-safe.
class JavaRegex
{
public:
    /// Selects Java's Matcher.find(), lookingAt() or matches().
    enum class Anchor { None, Start, Both };
    /// Selects replaceFirst() or replaceAll().
    enum class Replace { First, All };

    /// Fails with ErrorCode::Invalid, describing the syntax error in `pattern`.
    static Result<JavaRegex> compile(const QString &pattern);

    /// Returns the translated pattern, for inspecting its groups.
    const QRegularExpression &expression() const { return m_expression; }

    /// Searches `text` from the UTF-16 offset `from`.
    Result<QRegularExpressionMatch> match(const QString &text, Anchor anchor = Anchor::None,
                                          qsizetype from = 0) const;
    /// Finds the match after `previous`, which must be a successful match in `text`.
    Result<QRegularExpressionMatch> next(const QString &text,
                                         const QRegularExpressionMatch &previous) const;
    /// Returns whether the pattern matches all of `text`.
    Result<bool> matches(const QString &text) const;
    /// Replaces matches as String.replaceAll() does. Fails as expand() does, and with
    /// ErrorCode::Invalid if the result exceeds 2^28 characters.
    Result<QString> replace(const QString &text, const QString &replacement, Replace scope) const;
    /// Splits as String.split() does: a positive `limit` bounds the number of parts, and zero
    /// drops trailing empty parts. Fails with ErrorCode::Invalid beyond 2^22 parts.
    Result<QStringList> split(const QString &text, int limit) const;

    /// Expands `$1`, `${name}` and backslash escapes in `replacement`. Fails with
    /// ErrorCode::NotFound for an unknown group number and ErrorCode::Invalid for other mistakes.
    static Result<QString> expand(const QString &replacement, const QRegularExpressionMatch &match);

private:
    explicit JavaRegex(const QString &translated);

    QRegularExpression m_expression;
    QRegularExpression m_anchoredAtEnd;
};

} // namespace millrace
