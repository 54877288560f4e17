// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java_regex.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/nesting.h"
#include "engine/text/pcre_pattern.h"

#include <QRegularExpression>

#include <unicode/uniset.h>

#include <algorithm>
#include <mutex>

namespace millrace {

namespace {

// Java 17 finds word boundaries in all scripts, although its \w matches only ASCII.
constexpr auto javaWordCharacter = R"([\p{L}\p{Nd}\p{Mn}_])"_L1;
constexpr qsizetype maxReplacedLength = 1 << 28;
constexpr qsizetype maxSplitParts = 1 << 22;
constexpr qsizetype bytesPerPart = 64; // A QString and the header of its data.

// Rewrites the constructs that PCRE2 reads differently: anchors, POSIX properties, Unicode escapes,
// and unions and intersections of character classes. Syntax errors are left for PCRE2 to report.
class PatternTranslator
{
public:
    explicit PatternTranslator(QStringView pattern) : m_rest(pattern) {}

    QString translate()
    {
        QString result;
        while (!m_rest.isEmpty()) {
            readCommentsFlag();
            if (skip(u"["))
                result += characterClass(0);
            else if (m_allowsComments && m_rest.startsWith(u'#'))
                result += takeThrough(u"\n");
            else if (m_rest.startsWith(u'^') || m_rest.startsWith(u'$'))
                result += uR"((?:%1(?!(?<=\r)\n)))"_s.arg(take(1)); // Never between CR and LF.
            else if (skip(u"\\b"))
                result += u"(?(?<=%1)(?!%1)|(?=%1))"_s.arg(javaWordCharacter);
            else if (skip(u"\\B"))
                result += u"(?(?<=%1)(?=%1)|(?!%1))"_s.arg(javaWordCharacter);
            else if (const QString posix = posixProperty(); !posix.isEmpty())
                result += u'[' + posix + u']';
            else
                result += atom();
        }
        return result;
    }

private:
    QString take(qsizetype length)
    {
        const QStringView taken = m_rest.left(length);
        m_rest = m_rest.sliced(taken.size());
        return taken.toString();
    }

    QString takeThrough(QStringView terminator)
    {
        const qsizetype end = m_rest.indexOf(terminator);
        return take(end < 0 ? m_rest.size() : end + terminator.size());
    }

    // Notices (?x) and (?-x) without consuming them.
    void readCommentsFlag()
    {
        if (!m_rest.startsWith(u"(?"))
            return;
        bool enables = true;
        for (const QChar flag : m_rest.sliced(2)) {
            if (flag == u'-')
                enables = false;
            else if (flag == u'x')
                m_allowsComments = enables;
            else if (!flag.isLetter())
                break;
        }
    }

    bool skip(QStringView prefix)
    {
        if (!m_rest.startsWith(prefix))
            return false;
        m_rest = m_rest.sliced(prefix.size());
        return true;
    }

    // Translates \p{Alpha} to [:alpha:]. Returns an empty string if something else follows.
    QString posixProperty()
    {
        static constexpr QStringView names[] = {u"Alpha", u"Digit",  u"Alnum", u"Upper", u"Lower",
                                                u"Punct", u"Space",  u"Blank", u"Cntrl", u"Graph",
                                                u"Print", u"XDigit", u"ASCII"};
        if (!m_rest.startsWith(u"\\p{", Qt::CaseInsensitive))
            return {};
        const qsizetype end = m_rest.indexOf(u'}');
        const QStringView name = end < 0 ? QStringView() : m_rest.sliced(3, end - 3);
        if (name.startsWith(u"In"))
            return blockProperty(name.sliced(2), end);
        if (std::find(std::begin(names), std::end(names), name) == std::end(names))
            return {};
        const bool isNegated = take(end + 1).at(1) == u'P';
        return (isNegated ? u"[:^%1:]"_s : u"[:%1:]"_s).arg(name.toString().toLower());
    }

    // Translates a Unicode block such as \p{InGreek}, which PCRE2 does not know, to ranges.
    QString blockProperty(QStringView name, qsizetype end)
    {
        icu::UnicodeSet set;
        UErrorCode status = U_ZERO_ERROR;
        set.applyPropertyAlias(u"Block", icu::UnicodeString(name.utf16(), int(name.size())),
                               status);
        if (U_FAILURE(status))
            return {};
        if (take(end + 1).at(1) == u'P')
            set.complement();
        set.remove(0xd800, 0xdfff); // PCRE2 rejects surrogates.
        QString ranges;
        for (int i = 0; i < set.getRangeCount(); ++i) {
            ranges += uR"(\x{%1}-\x{%2})"_s.arg(set.getRangeStart(i), 0, 16)
                          .arg(set.getRangeEnd(i), 0, 16);
        }
        return ranges;
    }

    // Translates one character, escape sequence or quoted section.
    QString atom()
    {
        if (m_rest.startsWith(u"\\Q"))
            return takeThrough(u"\\E");
        if (m_rest.size() >= 6 && skip(u"\\u"))
            return u"\\x{%1}"_s.arg(take(4));
        return take(m_rest.startsWith(u"\\c") ? 3 : m_rest.startsWith(u'\\') ? 2 : 1);
    }

    // Translates a class whose '[' has been consumed.
    QString characterClass(int depth)
    {
        constexpr int maxDepth = 50;
        const bool isNegated = skip(u"^");
        QString characters = skip(u"]") ? u"\\]"_s : QString();
        QStringList alternatives;
        QString operands; // One lookahead for each operand of `&&`.
        const auto finishOperand = [&] {
            if (!characters.isEmpty())
                alternatives += u'[' + std::exchange(characters, {}) + u']';
            if (!alternatives.isEmpty())
                operands += u"(?=%1)"_s.arg(std::exchange(alternatives, {}).join(u'|'));
        };
        while (!skip(u"]")) {
            if (m_rest.isEmpty() || isNestedTooDeeply(depth, maxDepth)) {
                m_rest = {};
                return u"["_s;
            }
            if (skip(u"["))
                alternatives += characterClass(depth + 1);
            else if (skip(u"&&"))
                finishOperand();
            else if (const QString posix = posixProperty(); !posix.isEmpty())
                characters += posix;
            else if (m_rest.startsWith(u'^'))
                characters += u'\\' + take(1);
            else
                characters += atom();
        }
        if (operands.isEmpty() && alternatives.isEmpty())
            return (isNegated ? u"[^%1]"_s : u"[%1]"_s).arg(characters);
        finishOperand();
        return (isNegated ? u"(?s:(?!%1).)"_s : u"(?s:%1.)"_s).arg(operands);
    }

    QStringView m_rest;
    bool m_allowsComments = false;
};

// PCRE2 counts each character of `.*?` toward its backtracking limit. Returns an equivalent
// pattern that skips from one occurrence of the following delimiter to the next instead.
QString withDelimiterSkipping(const QString &pattern)
{
    // Quoting, comments, lookaround and atomic groups change what it means to follow.
    static const QRegularExpression unsupported(uR"re(\\[Qc]|\[:|\(\?(?![ims-]*[:)]|<\w))re"_s);
    static const QRegularExpression token(
        uR"re(\\.|\[\^?\]?(?:\\.|[^\]])*\]|\.([*+])\?(?=\)*(\\[\Wrnt]|[<>"',;~&])(?![*?{])))re"_s);
    if (pattern.contains(unsupported))
        return pattern;
    QString result;
    qsizetype copied = 0;
    for (auto tokens = token.globalMatch(pattern); tokens.hasNext();) {
        const QRegularExpressionMatch found = tokens.next();
        if (found.capturedLength(1) == 0)
            continue;
        result += pattern.mid(copied, found.capturedStart() - copied);
        if (found.captured(1) == "+"_L1)
            result += u'.';
        result += uR"([^%1\r\n]*+(?:.[^%1\r\n]*+)*?)"_s.arg(found.captured(2));
        copied = found.capturedEnd();
    }
    return result + pattern.mid(copied);
}

Error resultSizeError()
{
    return {ErrorCode::Invalid, u"The result of the regular expression is too large"_s};
}

// Consumes the group number or `{name}` that follows a '$'.
Result<int> takeGroupReference(QStringView &rest, const PcrePattern &pattern)
{
    if (const qsizetype end = rest.startsWith(u'{') ? rest.indexOf(u'}') : -1; end > 1) {
        const QString name = rest.sliced(1, end - 1).toString();
        rest = rest.sliced(end + 1);
        if (const int group = pattern.groupNamed(name); group > 0)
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
    } while (atDigit() && group * 10 + rest[0].digitValue() <= pattern.groupCount());
    if (group > pattern.groupCount())
        return Error{ErrorCode::NotFound, u"No group %1"_s.arg(group)};
    return group;
}

} // namespace

// A pattern, and its equivalent for texts on which it backtracks too often.
class JavaRegex::Matcher
{
public:
    explicit Matcher(const QString &pattern) : m_pattern(pattern) {}

    const PcrePattern &pattern() const { return m_pattern; }

    Result<JavaRegexMatch> match(const QString &text, qsizetype from,
                                 PcrePattern::Search search) const
    {
        if (from > text.size())
            return JavaRegexMatch();
        // PCRE2 does not accept an offset inside a surrogate pair.
        if (from > 0 && from < text.size() && text[from].isLowSurrogate())
            ++from;
        Budget::check();
        for (const auto effort : {PcrePattern::Effort::Quick, PcrePattern::Effort::Full}) {
            auto offsets = m_pattern.match(text, from, search, effort);
            if (!offsets && skipping())
                offsets = skipping()->match(text, from, search, effort);
            if (offsets)
                return JavaRegexMatch(text, std::move(*offsets));
        }
        return Error{ErrorCode::Timeout, u"The regular expression is too complex for this text"_s};
    }

private:
    const std::optional<PcrePattern> &skipping() const
    {
        std::call_once(m_isSkippingKnown, [this] {
            if (const QString other = withDelimiterSkipping(m_pattern.text());
                other != m_pattern.text())
                m_skipping.emplace(other);
        });
        return m_skipping;
    }

    const PcrePattern m_pattern;
    mutable std::once_flag m_isSkippingKnown;
    mutable std::optional<PcrePattern> m_skipping;
};

struct JavaRegex::Patterns
{
    // The suffix ends any quoted section or comment that is open at the end of the pattern.
    explicit Patterns(const QString &translated)
        : plain(translated), anchoredAtEnd("(?:"_L1 + translated + "\\E(?x)\n)\\z"_L1)
    {}

    const Matcher plain;
    const Matcher anchoredAtEnd;
};

JavaRegex::JavaRegex(const QString &translated)
    : m_patterns(std::make_shared<const Patterns>(translated))
{}

Result<JavaRegex> JavaRegex::compile(const QString &pattern)
{
    JavaRegex regex(PatternTranslator(pattern).translate());
    const std::optional<PcrePattern::Mistake> mistake = regex.m_patterns->plain.pattern().mistake();
    if (!mistake)
        return regex;
    return Error{ErrorCode::Invalid,
                 u"%1 near index %2"_s.arg(mistake->text)
                     .arg(std::clamp<qsizetype>(mistake->offset, 0, pattern.size()))};
}

int JavaRegex::groupCount() const
{
    return m_patterns->plain.pattern().groupCount();
}

Result<JavaRegexMatch> JavaRegex::match(const QString &text, Anchor anchor, qsizetype from) const
{
    using enum PcrePattern::Search;
    return (anchor == Anchor::Both ? m_patterns->anchoredAtEnd : m_patterns->plain)
        .match(text, from, anchor == Anchor::None ? First : Anchored);
}

Result<JavaRegexMatch> JavaRegex::next(const QString &text, const JavaRegexMatch &previous) const
{
    const qsizetype from = previous.capturedEnd() + (previous.capturedView().isEmpty() ? 1 : 0);
    return m_patterns->plain.match(text, from, PcrePattern::Search::Next);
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
            ASSIGN_OR_RETURN(const int group,
                             takeGroupReference(rest, m_patterns->plain.pattern()));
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
    QString result;
    qsizetype copied = 0;
    for (auto found = match(text);; found = next(text, *found)) {
        if (!found)
            return found.error();
        if (!found->hasMatch())
            break;
        ASSIGN_OR_RETURN(const QString expanded, expand(replacement, *found));
        Budget::charge(2 * (found->capturedStart() - copied + expanded.size()));
        result += QStringView(text).mid(copied, found->capturedStart() - copied);
        result += expanded;
        copied = found->capturedEnd();
        if (result.size() > maxReplacedLength)
            return resultSizeError();
        if (scope == Replace::First)
            break;
    }
    return result.append(QStringView(text).mid(copied));
}

Result<QStringList> JavaRegex::split(const QString &text, int limit) const
{
    QStringList parts;
    qsizetype start = 0;
    for (auto found = match(text); limit <= 0 || parts.size() < limit - 1;
         found = next(text, *found)) {
        if (!found)
            return found.error();
        if (!found->hasMatch())
            break;
        if (found->capturedEnd() == 0)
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
