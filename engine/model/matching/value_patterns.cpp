// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/value_patterns.h"

#include "engine/base/literals.h"
#include "engine/model/matching/ordered_values.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/model/matching/value_lists.h"

#include <QCoreApplication>

namespace millrace {

namespace {

struct ValuePatternTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

// Users read the result in a label, so this escapes only what it must.
QString patternOfWildcards(const QString &wildcards)
{
    static const QRegularExpression special(uR"(([\\^$.|?+()\[\]{}]))"_s);
    QStringList parts = wildcards.split(u'*', Qt::SkipEmptyParts);
    for (QString &part : parts)
        part.replace(special, uR"(\\1)"_s);
    if (parts.isEmpty() && !wildcards.isEmpty())
        return u"(?s).*"_s;
    return (parts.size() > 1 ? u"(?s)"_s : QString())
        + (wildcards.startsWith(u'*') ? QString() : uR"(\A)"_s) + parts.join(u".*"_s)
        + (wildcards.endsWith(u'*') ? QString() : uR"(\z)"_s);
}

// The wildcards that a pattern of only literals, anchors and `.*` needs to match.
struct RequiredWildcards
{
    QString text;
    bool isEquivalent = false;
};

std::optional<RequiredWildcards> wildcardsOfPattern(const QString &pattern)
{
    static const QRegularExpression form(
        uR"(\A(\(\?s\))?(\\A|\^)?((?:[^\\^$.|?+()\[\]{}*]|\\[^\w*]|\.\*)*+)(\\z|\$)?\z)"_s);
    const QRegularExpressionMatch match = form.match(pattern);
    if (!match.hasMatch())
        return std::nullopt;

    static const QRegularExpression escapeOrGap(uR"((?s)\\(.)|\.(\*))"_s);
    const QString text = match.captured(3).replace(escapeOrGap, uR"(\1\2)"_s);
    // These match at each line, and without (?s), a dot matches no line break.
    const bool dependsOnLines = match.captured(2) == u"^" || match.captured(4) == u"$"
        || (text.contains(u'*') && !match.hasCaptured(1));
    return RequiredWildcards{(match.captured(2) == uR"(\A)" ? QString() : u"*"_s) + text
                                 + (match.captured(4) == uR"(\z)" ? QString() : u"*"_s),
                             !dependsOnLines};
}

Result<ValuePattern> patternOfExpressions(const QStringList &expressions)
{
    ValuePattern all;
    QStringList groups;
    for (const QString &expression : expressions) {
        if (const QRegularExpression compiled = compileSearchPattern(expression);
            !compiled.isValid()) {
            return Error{ErrorCode::Invalid,
                         ValuePatternTr::tr("“%1” is not a valid regular expression: %2; escape "
                                            "literal characters with \\")
                             .arg(expression, compiled.errorString())};
        }
        groups += expressions.size() == 1 ? expression : u"(?:%1)"_s.arg(expression);
        const std::optional<RequiredWildcards> required = wildcardsOfPattern(expression);
        if (required)
            all.listed.push_back({required->text, groups.last()});
        if (required && required->isEquivalent && expressions.size() == 1)
            all.wildcards = required->text;
    }
    if (std::ssize(all.listed) < expressions.size())
        all.listed.clear();
    all.pattern = groups.join(u'|');
    return all;
}

Result<ValuePattern> patternOfOrder(ConditionTest test, const QStringList &bounds)
{
    const std::optional<QString> pattern = bounds.size() == 1
        ? patternOfComparison(test, bounds.front())
        : std::nullopt;
    if (!pattern) {
        return Error{ErrorCode::Invalid,
                     ValuePatternTr::tr("> and < take a number such as 6.5, or a date such as "
                                        "20260302 or 202603020930")};
    }
    return ValuePattern{*pattern};
}

} // namespace

Result<QString> checkedPatternOfList(const std::vector<ListedValue> &values)
{
    const QString pattern = patternOfList(values);
    if (compileSearchPattern(pattern).isValid())
        return pattern;
    return Error{ErrorCode::Invalid,
                 ValuePatternTr::tr("This list is too long: search for a part of it at a time")};
}

bool ignoresPadding(const FieldSelector &path)
{
    return path.syntax() == FieldSelector::Syntax::Xml ? path.attribute().isEmpty()
                                                       : path.field().segment == u"ISA";
}

ConditionSyntax searchConditionSyntax()
{
    // Only capitals count, because a value such as "abc-1" is more likely to be a code.
    const auto isField = [](const QString &name) {
        const Result<FieldSelector> path = FieldSelector::parse(name);
        return path && (path->syntax() != FieldSelector::Syntax::Hl7 || name == name.toUpper());
    };
    return {.isField = isField};
}

QString literalPattern(const QString &text, Hl7Escapes escapes)
{
    static const QHash<QChar, QString> sequences{{u'|', u"F"_s},  {u'^', u"S"_s},
                                                 {u'~', u"R"_s},  {u'&', u"T"_s},
                                                 {u'\\', u"E"_s}, {u'\n', uR"(\.br)"_s}};
    QString pattern;
    qsizetype done = 0;
    for (qsizetype at = 0; escapes == Hl7Escapes::Match && at < text.size(); ++at) {
        if (!sequences.contains(text[at]))
            continue;
        pattern += QRegularExpression::escape(text.sliced(done, at - done))
            + uR"((?:\%1|\\%2\\))"_s.arg(text[at], sequences[text[at]]);
        done = at + 1;
    }
    return pattern + QRegularExpression::escape(text.sliced(done));
}

Result<ValuePattern> valuePatternOf(const WrittenComparison &comparison, Hl7Escapes escapes)
{
    using enum ConditionTest;
    const ConditionTest test = positiveOf(comparison.test);
    const QStringList texts = comparison.texts();
    if (isOrdering(test))
        return patternOfOrder(test, texts);
    if (test == Matches)
        return patternOfExpressions(texts);

    const bool hasOpenStart = test == Contains || test == EndsWith;
    const bool hasOpenEnd = test == Contains || test == StartsWith;
    const QString form = (hasOpenStart ? QString() : uR"(\A)"_s)
        + (test == Exactly ? u"(?-i:%1)"_s : u"%1"_s) + (hasOpenEnd ? QString() : uR"(\z)"_s);
    ValuePattern all;
    for (const QString &text : texts) {
        all.listed.push_back(
            {(hasOpenStart ? u"*"_s : QString()) + text + (hasOpenEnd ? u"*"_s : QString()),
             form.arg(literalPattern(text, escapes))});
    }
    ASSIGN_OR_RETURN(all.pattern, checkedPatternOfList(all.listed));
    if (texts.size() == 1 && test != Exactly && !texts.front().contains(u'*'))
        all.wildcards = all.listed.front().text;
    return all;
}

void replaceWildcards(WrittenComparison &comparison)
{
    QStringList texts = comparison.texts();
    if (texts.filter(u"*"_s).isEmpty())
        return;

    static const QRegularExpression prefix(uR"(\A[^*]+\*\z)"_s);
    static const QRegularExpression suffix(uR"(\A\*[^*]+\z)"_s);
    ConditionTest test = ConditionTest::Matches;
    if (texts.filter(prefix).size() == texts.size())
        test = ConditionTest::StartsWith;
    else if (texts.filter(suffix).size() == texts.size())
        test = ConditionTest::EndsWith;

    for (QString &text : texts)
        text = test == ConditionTest::Matches ? patternOfWildcards(text) : text.remove(u'*');
    comparison.setTexts(texts);
    comparison.test = isNegative(comparison.test) ? negationOf(test) : test;
}

} // namespace millrace
