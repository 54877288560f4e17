// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace millrace {

namespace regex {
struct Program;
}

/// The result of a search with JavaRegex. Offsets count UTF-16 units. Group 0 is the whole match.
class JavaRegexMatch
{
public:
    JavaRegexMatch() = default;
    /// `offsets` has the start and the end of each group.
    JavaRegexMatch(QString text, std::vector<qsizetype> offsets)
        : m_text(std::move(text)), m_offsets(std::move(offsets))
    {}

    bool hasMatch() const { return !m_offsets.empty(); }
    /// These require a match. A group that took no part in it is empty, and starts and ends at -1.
    qsizetype capturedStart(int group = 0) const { return m_offsets[2 * size_t(group)]; }
    qsizetype capturedEnd(int group = 0) const { return m_offsets[2 * size_t(group) + 1]; }
    QStringView capturedView(int group = 0) const
    {
        const qsizetype start = capturedStart(group);
        return start < 0 ? QStringView()
                         : QStringView(m_text).mid(start, capturedEnd(group) - start);
    }

private:
    QString m_text;
    std::vector<qsizetype> m_offsets;
};

/// A java.util.regex pattern, which matches as in Java 17. Use it for every pattern that comes from
/// a channel, script, template or alert. CR ends a line, so `.` stays within an HL7 segment. Flags
/// are written inline, as in `(?i)`. Unlike Java, replace() and split() ignore a match that starts
/// or ends between the halves of a surrogate pair.
///
/// Matching fails with ErrorCode::Timeout if it backtracks too much, so that this is never mistaken
/// for "no match". The thread's Budget can interrupt a match. Immutable and thread-safe.
class JavaRegex
{
public:
    /// Selects Java's Matcher.find(), lookingAt() or matches().
    enum class Anchor { None, Start, Both };
    /// Selects replaceFirst() or replaceAll().
    enum class Replace { First, All };

    /// Fails with ErrorCode::Invalid, describing the syntax error in `pattern`, or with
    /// ErrorCode::NotFound, naming a construct that only Java supports.
    static Result<JavaRegex> compile(const QString &pattern);

    /// Returns the number of capturing groups.
    int groupCount() const;

    /// Searches `text` from the UTF-16 offset `from`.
    Result<JavaRegexMatch> match(const QString &text, Anchor anchor = Anchor::None,
                                 qsizetype from = 0) const;
    /// Finds the match after `previous`, which must be a successful match in `text`.
    Result<JavaRegexMatch> next(const QString &text, const JavaRegexMatch &previous) const;
    /// Returns whether the pattern matches all of `text`.
    Result<bool> matches(const QString &text) const;
    /// Replaces matches as String.replaceAll() does. Fails with ErrorCode::NotFound for an unknown
    /// group number in `replacement`, and with ErrorCode::Invalid for other mistakes in it or if
    /// the result exceeds 2^28 characters.
    Result<QString> replace(const QString &text, const QString &replacement, Replace scope) const;
    /// Splits as String.split() does: a positive `limit` bounds the number of parts, and zero
    /// drops trailing empty parts. Fails with ErrorCode::Invalid beyond 2^22 parts.
    Result<QStringList> split(const QString &text, int limit) const;

private:
    explicit JavaRegex(std::shared_ptr<const regex::Program> program)
        : m_program(std::move(program))
    {}
    Result<QString> expand(const QString &replacement, const JavaRegexMatch &match) const;

    std::shared_ptr<const regex::Program> m_program;
};

} // namespace millrace
