// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_regex.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/java/regex_boundaries.h"
#include "engine/text/java/regex_matcher.h"
#include "engine/text/java/regex_program.h"

namespace millrace {

namespace {

constexpr qsizetype maxReplacedLength = 1 << 28;
constexpr qsizetype maxSplitParts = 1 << 22;
constexpr qsizetype bytesPerPart = 64; // A QString and the header of its data.

Result<JavaRegexMatch> matchOf(const QString &text, std::optional<std::vector<qsizetype>> offsets)
{
    if (!offsets)
        return Error{ErrorCode::Timeout, u"The regular expression is too complex for this text"_s};
    return JavaRegexMatch(text, std::move(*offsets));
}

// Java would cut the character in two, as with "x*", which matches between any two UTF-16 units.
bool splitsCharacter(const QString &text, const JavaRegexMatch &match)
{
    return regex::splitsPair(text, match.capturedStart())
        || regex::splitsPair(text, match.capturedEnd());
}

Error resultSizeError()
{
    return {ErrorCode::Invalid, u"The result of the regular expression is too large"_s};
}

// Consumes the group number or `{name}` that follows a '$'.
Result<int> takeGroupReference(QStringView &rest, const regex::Program &program)
{
    if (const qsizetype end = rest.startsWith(u'{') ? rest.indexOf(u'}') : -1; end > 1) {
        const QString name = rest.sliced(1, end - 1).toString();
        rest = rest.sliced(end + 1);
        if (const int group = program.groupNumbers.value(name); group > 0)
            return group;
        return Error{ErrorCode::Invalid, u"No group with name {%1}"_s.arg(name)};
    }
    const auto atDigit = [&rest] { return !rest.isEmpty() && rest[0] >= u'0' && rest[0] <= u'9'; };
    if (!atDigit())
        return Error{ErrorCode::Invalid, u"Illegal group reference; write \\$ for a dollar sign"_s};
    int group = 0;
    do {
        group = group * 10 + rest[0].digitValue();
        rest = rest.sliced(1);
    } while (atDigit() && group * 10 + rest[0].digitValue() <= program.groupCount);
    if (group > program.groupCount)
        return Error{ErrorCode::NotFound, u"No group %1"_s.arg(group)};
    return group;
}

// Like JavaRegex::next(). A match that starts inside a pair is ignored, so the text that it covers
// is searched again.
Result<JavaRegexMatch> nextToReplace(const JavaRegex &pattern, const QString &text,
                                     const JavaRegexMatch &previous)
{
    return regex::splitsPair(text, previous.capturedStart())
        ? pattern.match(text, JavaRegex::Anchor::None, previous.capturedStart() + 1)
        : pattern.next(text, previous);
}

} // namespace

Result<JavaRegex> JavaRegex::compile(const QString &pattern)
{
    ASSIGN_OR_RETURN(const regex::Tree tree, regex::parse(pattern));
    return JavaRegex(std::make_shared<const regex::Program>(tree));
}

int JavaRegex::groupCount() const
{
    return m_program->groupCount;
}

Result<JavaRegexMatch> JavaRegex::match(const QString &text, Anchor anchor, qsizetype from) const
{
    return matchOf(text, regex::search(*m_program, text, anchor, from, from));
}

Result<JavaRegexMatch> JavaRegex::next(const QString &text, const JavaRegexMatch &previous) const
{
    const qsizetype end = previous.capturedEnd();
    const qsizetype from = end + (previous.capturedView().isEmpty() ? 1 : 0);
    return matchOf(text, regex::search(*m_program, text, Anchor::None, from, end));
}

Result<bool> JavaRegex::matches(const QString &text) const
{
    ASSIGN_OR_RETURN(const JavaRegexMatch result, match(text, Anchor::Both));
    return result.hasMatch();
}

Result<QString> JavaRegex::expand(const QString &replacement, const JavaRegexMatch &match) const
{
    const Budget::Scope scope;
    QString result;
    for (QStringView rest = replacement; !rest.isEmpty();) {
        const QChar c = rest[0];
        rest = rest.sliced(1);
        if (c == u'$') {
            ASSIGN_OR_RETURN(const int group, takeGroupReference(rest, *m_program));
            Budget::charge(2 * match.capturedView(group).size());
            result += match.capturedView(group);
            if (result.size() > maxReplacedLength)
                return resultSizeError();
        } else if (c != u'\\') {
            result += c;
        } else if (rest.isEmpty()) {
            return Error{ErrorCode::Invalid, u"The replacement ends with a single backslash"_s};
        } else {
            result += rest[0];
            rest = rest.sliced(1);
        }
    }
    return result;
}

Result<QString> JavaRegex::replace(const QString &text, const QString &replacement,
                                   Replace scope) const
{
    const bool isLiteral = !replacement.contains(u'$') && !replacement.contains(u'\\');
    QString result;
    qsizetype copied = 0;
    for (auto found = match(text);; found = nextToReplace(*this, text, *found)) {
        if (!found)
            return found.error();
        if (!found->hasMatch())
            break;
        if (splitsCharacter(text, *found))
            continue;
        ASSIGN_OR_RETURN(const QString expanded,
                         isLiteral ? Result<QString>(replacement) : expand(replacement, *found));
        if (result.capacity() == 0)
            result.reserve(text.size());
        Budget::charge(2 * (found->capturedStart() - copied + expanded.size()));
        result += QStringView(text).mid(copied, found->capturedStart() - copied);
        result += expanded;
        copied = found->capturedEnd();
        if (result.size() > maxReplacedLength)
            return resultSizeError();
        if (scope == Replace::First)
            break;
    }
    return copied == 0 && result.isEmpty() ? text : result.append(QStringView(text).mid(copied));
}

Result<QStringList> JavaRegex::split(const QString &text, int limit) const
{
    QStringList parts;
    qsizetype start = 0;
    for (auto found = match(text); limit <= 0 || parts.size() < limit - 1;
         found = nextToReplace(*this, text, *found)) {
        if (!found)
            return found.error();
        if (!found->hasMatch())
            break;
        if (found->capturedEnd() == 0 || splitsCharacter(text, *found))
            continue;
        Budget::charge(bytesPerPart + 2 * (found->capturedStart() - start));
        parts += text.mid(start, found->capturedStart() - start);
        start = found->capturedEnd();
        if (parts.size() > maxSplitParts)
            return resultSizeError();
    }

    parts += text.mid(start);
    while (limit == 0 && !text.isEmpty() && !parts.isEmpty() && parts.constLast().isEmpty())
        parts.removeLast();
    return parts;
}

} // namespace millrace
