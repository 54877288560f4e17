// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/condition_text.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

using ValueForms = ConditionSyntax::Values;

// The apostrophe in O'Brien and the inch mark in 5" begin no quotation.
const QString quotationPattern = uR"((?<![\p{L}\d])(?:"[^"]*"|'[^']*'))"_s;

const QString noOrdering =
    u"A condition cannot compare numbers or dates. Use JavaScript for that."_s;

// Returns `text` with each quotation blanked out, so that a search finds only what is outside.
QString withoutQuotations(QString text)
{
    static const QRegularExpression quotation(quotationPattern);
    for (const QRegularExpressionMatch &match : quotation.globalMatch(QString(text))) {
        text.replace(match.capturedStart(), match.capturedLength(),
                     QString(match.capturedLength(), u'_'));
    }
    return text;
}

// Commas in quotation marks and brackets do not count. A stray comma adds no empty value, which
// every field would contain.
QStringList splitAtCommas(const QString &text)
{
    static const QRegularExpression value(
        uR"((?=[^,\s])(?:(%1|[(\[](?:(?1)|[^()\[\]])*+[)\]])|[^,\n])+)"_s.arg(quotationPattern));
    QStringList values;
    for (const QRegularExpressionMatch &match : value.globalMatch(text))
        values << match.captured().trimmed();
    return values.isEmpty() ? QStringList(text.trimmed()) : values;
}

// As a text, what a user of OIE types out of habit would silently never match.
bool isMeantAsScript(const QString &value)
{
    static const QRegularExpression script(
        uR"(^[='"]|^(msg|tmp)[\[.]|\$\w*[({]|^new \w.*\(|\|\||&&|\+\s*['"]|^[(\[].*['",])"
        R"(|^([a-z_]\w*|[\w.]+\.[a-z]\w*|String|Number|XMLList)\()"_s);
    return value.contains(script);
}

bool isWord(const QString &text, QStringView word)
{
    return text.compare(word, Qt::CaseInsensitive) == 0;
}

// Each group is one meaning: the four tests in their order, and then the two without values.
const QRegularExpression &conditionOperatorPattern()
{
    static const QRegularExpression pattern(
        uR"((?<=\S)(?:(\s*(?<![<>!])==?|\s+(?:is(?!\s+not(?:\s|$))|equals)(?=\s+\S)))"
        R"(|(\s*!=|\s+(?:is\s+not|does\s+not\s+equal)(?=\s+\S)))"
        R"(|(\s+contains(?=\s+\S))|(\s+does\s+not\s+contain(?=\s+\S)))"
        R"(|(\s+does\s+not\s+exist$)|(\s+exists$)))"_s,
        QRegularExpression::CaseInsensitiveOption);
    return pattern;
}

Error unclearCondition(const QString &message)
{
    return {ErrorCode::Invalid, message};
}

// Fails if a value without quotation marks may be meant as something other than its text.
Result<void> checkBareValue(const QString &value, const ConditionSyntax &syntax)
{
    static const QRegularExpression ordering(
        uR"(^([<>]|(greater|less|more|higher|lower) than |(at least|at most|between|over|under) \d))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QString quoted = quotedConstant(value);
    if (syntax.isField(value)) {
        return unclearCondition(
            u"%1 is a field, and a condition cannot compare two fields. For the text, type %2."_s
                .arg(value, quoted));
    }
    if (value.contains(ordering))
        return unclearCondition(noOrdering + u" For the text, type %1."_s.arg(quoted));
    if (isWord(value, u"null") || isWord(value, u"blank")) {
        return unclearCondition(u"For a field without a value, type empty. For HL7's null, type "
                                "'\"\"'. For the word, type %1."_s.arg(quoted));
    }

    if (QStringList pieces = splitOutsideQuotes(value, u" or "_s, Qt::CaseSensitive);
        pieces.size() > 1) {
        for (QString &piece : pieces)
            piece = quotedConstant(unquotedConstant(piece).value_or(piece));
        return unclearCondition(u"For several values, type %1. For one text, type %2."_s.arg(
            pieces.join(u", "_s), quoted));
    }

    // In JavaScript, 'A' || 'B' and ('A', 'B') are valid, and are only one of the two.
    static const QRegularExpression joint(uR"( and |\|\||&&|^[(\[].*,)"_s);
    static const QRegularExpression loudJoint(u" (and|or) "_s,
                                              QRegularExpression::CaseInsensitiveOption);
    const QString outside = withoutQuotations(value);
    const QRegularExpressionMatch comparison = conditionOperatorPattern().match(outside);
    const bool isSecondComparison = comparison.hasMatch()
        && (outside.contains(loudJoint)
            || syntax.isField(value.left(comparison.capturedStart()).section(u' ', -1)));
    if (isSecondComparison) {
        return unclearCondition(
            u"A condition tests one field. Put \"where\" before a second comparison in the same "
            "segment or item, or give it a rule of its own."_s);
    }
    if (outside.contains(joint)) {
        return unclearCondition(u"A condition tests one field, and has commas between its values. "
                                "For one text, type %1."_s.arg(quoted));
    }
    return {};
}

Result<ComparedValue> parseBareValue(const QString &value, const ConditionSyntax &syntax)
{
    using enum ComparedValue::Kind;
    if (isWord(value, u"empty"))
        return ComparedValue();
    if (syntax.values == ValueForms::AlwaysTexts)
        return ComparedValue{value};

    const bool takesScripts = syntax.values == ValueForms::TextsAndScripts;
    if (const std::optional<QString> name = variableIn(value); name && takesScripts)
        return ComparedValue{*name, Variable};
    if (value.startsWith(u'=') && value.size() > 1 && takesScripts)
        return ComparedValue{value.mid(1).trimmed(), Script};

    RETURN_IF_ERROR(checkBareValue(value, syntax));
    if (!isMeantAsScript(value))
        return ComparedValue{value};
    if (takesScripts)
        return ComparedValue{value, Script};
    return unclearCondition(
        u"This condition compares only with text. If %1 is text, type %2."_s.arg(
            value, quotedConstant(value)));
}

// Returns the texts of `"A"` or `"A" or "B"`, or nothing if one of them lacks quotation marks.
std::optional<QStringList> quotedAlternatives(QString text)
{
    if (text.startsWith(u"or ")) // As in "A", "B", or "C".
        text.remove(0, 3);
    QStringList texts;
    for (const QString &piece : splitOutsideQuotes(text, u" or "_s, Qt::CaseSensitive)) {
        const std::optional<QString> constant = unquotedConstant(piece);
        if (!constant)
            return std::nullopt;
        texts << *constant;
    }
    return texts;
}

ConditionTest negationOf(ConditionTest test)
{
    using enum ConditionTest;
    constexpr ConditionTest negations[] = {NoneOf, OneOf, ContainsNone, Contains};
    return negations[int(test)];
}

// Takes `any`, `every` or `no` off the field, unless it is part of a title such as "no show".
void takeQuantifier(WrittenComparison &comparison, const ConditionSyntax &syntax)
{
    const QString word = comparison.field.section(u' ', 0, 0);
    const QString rest = comparison.field.mid(word.size()).trimmed();
    const bool isQuantifier = isWord(word, u"any") || isWord(word, u"every") || isWord(word, u"no");
    if (!isQuantifier || rest.isEmpty() || syntax.isField(comparison.field))
        return;

    comparison.field = rest;
    comparison.quantifier = isWord(word, u"any") ? Quantifier::Any : Quantifier::Every;
    if (isWord(word, u"no"))
        comparison.test = negationOf(comparison.test);
}

Result<WrittenComparison> parseComparison(const QString &text, const ConditionSyntax &syntax)
{
    // The title of a column can contain an operator, so one that follows a field is preferred.
    std::optional<WrittenComparison> found;
    QString values;
    for (const QRegularExpressionMatch &match :
         conditionOperatorPattern().globalMatch(withoutQuotations(text))) {
        WrittenComparison comparison{text.left(match.capturedStart()),
                                     ConditionTest((match.lastCapturedIndex() - 1) % 4)};
        takeQuantifier(comparison, syntax);
        const bool isAfterField = syntax.isField(comparison.field);
        if (isAfterField || !found) {
            found = comparison;
            values = text.mid(match.capturedEnd());
        }
        if (isAfterField)
            break;
    }
    if (!found && (text.contains(u'<') || text.contains(u'>')))
        return unclearCondition(noOrdering);
    if (!found) {
        return unclearCondition(
            u"A condition has a field, and then \"is\", \"contains\", \"is empty\" or one of their "
            "negations, as in PV1-2 is not I, O."_s);
    }

    const bool isSearch = found->test >= ConditionTest::Contains;
    ASSIGN_OR_RETURN(found->values, parseComparedValues(values, syntax));
    if (isSearch && std::ranges::count(found->values, ComparedValue()) > 0) {
        return unclearCondition(u"Every field contains the empty text. Type \"is empty\", or put "
                                "the word in quotation marks."_s);
    }
    return *found;
}

QString comparisonLabel(WrittenComparison comparison)
{
    // "Every OBX-8 is not N" could also be read as "not every", so it becomes "no OBX-8 is N". But
    // "no OBX-8 is empty" would seem to hold for a message without one.
    QStringList words;
    const bool isNegated = comparison.test == ConditionTest::NoneOf
        || comparison.test == ConditionTest::ContainsNone;
    if (comparison.quantifier == Quantifier::Any) {
        words << u"any"_s;
    } else if (comparison.quantifier == Quantifier::Every && isNegated
               && !comparison.testsEmptiness()) {
        words << u"no"_s;
        comparison.test = negationOf(comparison.test);
    } else if (comparison.quantifier == Quantifier::Every) {
        words << u"every"_s;
    }

    QStringList values;
    for (const ComparedValue &value : comparison.values)
        values << comparedValueLabel(value);
    if (comparison.testsEmptiness())
        values = {u"empty"_s};
    else if (values.isEmpty())
        values = {quotedConstant({})};
    words << comparison.field << conditionTestText(comparison.test) << values.join(u", "_s);
    return words.join(u' ');
}

} // namespace

bool WrittenComparison::testsEmptiness() const
{
    return test <= ConditionTest::NoneOf
        && std::ranges::count(values, ComparedValue()) == std::ssize(values);
}

Quantifier WrittenComparison::usualQuantifier() const
{
    const bool isNegated = test == ConditionTest::NoneOf || test == ConditionTest::ContainsNone;
    return isNegated == testsEmptiness() ? Quantifier::Any : Quantifier::Every;
}

QStringList WrittenComparison::texts() const
{
    QStringList all;
    for (const ComparedValue &value : values)
        all << value.text;
    return all;
}

void WrittenComparison::setTexts(const QStringList &texts)
{
    values.clear();
    for (const QString &text : texts)
        values.push_back({text});
}

bool hasConditionOperator(const QString &text)
{
    return withoutQuotations(text.trimmed()).contains(conditionOperatorPattern());
}

Result<WrittenCondition> parseCondition(const QString &text, const ConditionSyntax &syntax)
{
    const QString separator = u" where "_s;
    const QStringList parts = splitOutsideQuotes(text, separator);
    QString tested = parts.front();
    if (parts.size() > 1 && tested.endsWith(u','))
        tested.chop(1);

    WrittenCondition condition;
    ASSIGN_OR_RETURN(condition.comparison, parseComparison(tested, syntax));
    if (parts.size() > 1) {
        ASSIGN_OR_RETURN(condition.where, parseSelections(parts.mid(1).join(separator), syntax));
    }
    return condition;
}

Result<std::vector<WrittenComparison>> parseSelections(const QString &text,
                                                       const ConditionSyntax &syntax)
{
    if (splitOutsideQuotes(text, u" where "_s).size() > 1)
        return unclearCondition(u"A condition has one \"where\". Join its parts with \"and\"."_s);

    // In `is Bosnia and Herzegovina`, the second piece belongs to the value.
    const QString separator = u" and "_s;
    QStringList comparisons;
    for (const QString &piece : splitOutsideQuotes(text, separator)) {
        if (comparisons.isEmpty() || hasConditionOperator(piece))
            comparisons << piece;
        else
            comparisons.last() += separator + piece;
    }

    std::vector<WrittenComparison> selections;
    for (const QString &comparison : std::as_const(comparisons)) {
        ASSIGN_OR_RETURN(selections.emplace_back(), parseComparison(comparison, syntax));
    }
    return selections;
}

Result<std::vector<ComparedValue>> parseComparedValues(const QString &text,
                                                       const ConditionSyntax &syntax)
{
    std::vector<ComparedValue> values;
    for (const QString &piece : splitAtCommas(text)) {
        if (const std::optional<QStringList> texts = quotedAlternatives(piece)) {
            for (const QString &each : *texts)
                values.push_back({each});
            continue;
        }
        static const QRegularExpression listWords(u"^(one of|any of|either) "_s);
        const bool introducesList = values.empty() && piece.contains(listWords);
        const bool endsList = !values.empty()
            && (piece.startsWith(u"or ") || piece.startsWith(u"and "));
        if ((introducesList || endsList) && syntax.values != ValueForms::AlwaysTexts) {
            return unclearCondition(
                u"Type only the values, with only commas between them. For the text, type %1."_s
                    .arg(quotedConstant(piece)));
        }
        ASSIGN_OR_RETURN(values.emplace_back(), parseBareValue(piece, syntax));
    }
    return values;
}

QString conditionLabel(const WrittenCondition &condition)
{
    const QString tested = comparisonLabel(condition.comparison);
    return condition.where.empty() ? tested
                                   : u"%1 where %2"_s.arg(tested, selectionsLabel(condition.where));
}

QString selectionsLabel(const std::vector<WrittenComparison> &selections)
{
    QStringList labels;
    for (const WrittenComparison &selection : selections)
        labels << comparisonLabel(selection);
    return labels.join(u" and "_s);
}

QString comparedValueLabel(const ComparedValue &value)
{
    switch (value.kind) {
    case ComparedValue::Kind::Variable: return u"${%1}"_s.arg(value.text);
    case ComparedValue::Kind::Script: return u'=' + value.text;
    case ComparedValue::Kind::Text: break;
    }
    const bool isHl7Null = value.text == u"\"\"";
    return isHl7Null ? u"'\"\"'"_s : quotedConstant(value.text);
}

QString conditionTestText(ConditionTest test)
{
    static const QStringList texts{u"is"_s, u"is not"_s, u"contains"_s, u"does not contain"_s};
    return texts[int(test)];
}

QString quotedConstant(QString text)
{
    return u'"' + text.replace(u'"', u"\"\""_s) + u'"';
}

std::optional<QString> unquotedConstant(const QString &text)
{
    static const QRegularExpression quoted(uR"re(\A(?:"((?:[^"]|"")*)"|'([^']*)')\z)re"_s);
    const QRegularExpressionMatch match = quoted.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    return QString(match.captured(1).replace(u"\"\""_s, u"\""_s) + match.captured(2));
}

std::optional<QString> variableIn(const QString &text)
{
    static const QRegularExpression variable(uR"(\A\$(?:\{([^{}]+)\}|\('([^']+)'\))\z)"_s);
    const QRegularExpressionMatch match = variable.match(text);
    return match.hasMatch() ? std::optional<QString>(match.captured(1) + match.captured(2))
                            : std::nullopt;
}

QStringList splitOutsideQuotes(const QString &text, const QString &separator,
                               Qt::CaseSensitivity sensitivity)
{
    const QString outside = withoutQuotations(text);
    QStringList pieces;
    qsizetype start = 0;
    for (qsizetype at; (at = outside.indexOf(separator, start, sensitivity)) >= 0;) {
        pieces << text.mid(start, at - start).trimmed();
        start = at + separator.size();
    }
    return pieces << text.mid(start).trimmed();
}

} // namespace millrace
