// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/condition_operators.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <array>
#include <ranges>

namespace millrace {

namespace {

// The spellings of one test, as a regular expression in which a space stands for any white space.
struct OperatorSpellings
{
    ConditionTest test;
    WrittenOperator::Form form;
    QString pattern;
};

// An entry comes before those that match its beginning.
std::vector<OperatorSpellings> makeOperatorSpellings()
{
    using enum ConditionTest;
    using enum WrittenOperator::Form;
    // "After hours" and "in progress" are values.
    const QString time = uR"((?= (?:[\d"“„]|(?:today|yesterday|now)\b)))"_s;
    const std::array orderings{
        std::tuple(AtMost, u"<="_s, u"at most"_s), std::tuple(AtLeast, u">="_s, u"at least"_s),
        std::tuple(Less, u"<"_s, QString(u"less than|before"_s + time)),
        std::tuple(Greater, u">"_s, QString(u"greater than|more than|after"_s + time))};

    std::vector<OperatorSpellings> all{{NoneOf, Symbol, u"!=|<>"_s}};
    for (const auto &[test, symbol, words] : orderings) {
        all.push_back({test, Symbol, u"(?:(?<=\\s)is\\s*)?"_s + symbol});
        all.push_back({negationOf(test), Symbol, u"(?<=\\s)is not\\s*"_s + symbol});
        all.push_back({test, Words, u"(?:is )?(?:%1)"_s.arg(words)});
        all.push_back({negationOf(test), Words, u"is not (?:%1)"_s.arg(words)});
    }
    all.append_range(std::vector<OperatorSpellings>{
        {Exactly, Symbol, u"=="_s},
        {OneOf, Symbol, u"[=:]"_s},
        {MatchesNone, Symbol, u"!~"_s},
        {Matches, Symbol, u"~"_s},
        {ExactlyNone, Words, u"is not exactly"_s},
        {Exactly, Words, u"is exactly"_s},
        {NoneOf, Words, uR"(is not in(?=\s*\()|is not|not in|does not equal)"_s},
        {OneOf, Words, uR"(is in(?=\s*\()|is|in|equals)"_s},
        {Contains, Words, u"contains"_s},
        {ContainsNone, Words, u"does not contain"_s},
        {StartsWith, Words, u"starts with|begins with"_s},
        {StartsWithNone, Words, u"does not (?:start|begin) with"_s},
        {EndsWith, Words, u"ends with"_s},
        {EndsWithNone, Words, u"does not end with"_s},
        {Matches, Words, u"matches"_s},
        {MatchesNone, Words, u"does not match"_s},
        {OneOf, WithoutValue, u"does not exist"_s},
        {NoneOf, WithoutValue, u"exists"_s}});
    return all;
}

const std::vector<OperatorSpellings> &operatorSpellings()
{
    static const std::vector<OperatorSpellings> all = makeOperatorSpellings();
    return all;
}

// Has one group for each entry of operatorSpellings().
const QRegularExpression &anyOperatorPattern()
{
    static const QRegularExpression pattern = [] {
        QStringList groups;
        for (const OperatorSpellings &each : operatorSpellings()) {
            const QString spaced = QString(each.pattern).replace(u' ', u"\\s+"_s);
            groups += each.form == WrittenOperator::Form::Symbol
                ? u"(%1)"_s.arg(spaced)
                : uR"((?<=\s)(%1)(?![^\s"()]))"_s.arg(spaced);
        }
        return QRegularExpression(uR"((?<=\S)\s*+(?:%1))"_s.arg(groups.join(u'|')),
                                  QRegularExpression::CaseInsensitiveOption
                                      | QRegularExpression::UseUnicodePropertiesOption);
    }();
    return pattern;
}

WrittenOperator operatorOfMatch(const QRegularExpressionMatch &match)
{
    const OperatorSpellings &found = operatorSpellings()[size_t(match.lastCapturedIndex() - 1)];
    return {found.test,
            found.form,
            match.captured().simplified().toLower(),
            match.capturedStart(),
            match.capturedEnd(),
            match.capturedView().front().isSpace()};
}

} // namespace

std::optional<WrittenOperator> conditionOperatorAt(const QString &text, qsizetype at)
{
    const QRegularExpressionMatch match = anyOperatorPattern().match(
        text, at, QRegularExpression::NormalMatch, QRegularExpression::AnchorAtOffsetMatchOption);
    return match.hasMatch() ? std::optional(operatorOfMatch(match)) : std::nullopt;
}

std::vector<WrittenOperator> conditionOperatorsIn(const QString &text)
{
    std::vector<WrittenOperator> all;
    for (const QRegularExpressionMatch &match : anyOperatorPattern().globalMatch(text))
        all.push_back(operatorOfMatch(match));
    return all;
}

QString conditionTestText(ConditionTest test)
{
    static const QStringList texts =
        u"is|is not|contains|does not contain|starts with|does not start with|ends with|"
        "does not end with|matches|does not match|is exactly|is not exactly|<|is not <|<=|"
        "is not <=|>|is not >|>=|is not >="_s.split(u'|');
    return texts[int(test)];
}

} // namespace millrace
