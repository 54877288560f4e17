// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/condition_text.h"

#include "engine/base/literals.h"
#include "engine/model/matching/condition_operators.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

using ValueForms = ConditionSyntax::Values;

// The apostrophe in O'Brien and the inch mark in 5" begin no quotation.
const QString quotationPattern = uR"((?<![\p{L}\d])(?:"[^"]*"|'[^']*'))"_s;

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

// These are operators wherever they stand. The others, such as `in`, are also parts of titles and
// values, and so count only after a field.
bool isPlainOperator(const WrittenOperator &op)
{
    const bool isBasic = op.test <= ConditionTest::ContainsNone || op.spelling == u"==";
    return isBasic && op.spelling != u":" && op.spelling != u"<>" && !op.endsWithIn();
}

// Returns the operators of `outside`, which is without quotations, that have what they need after
// them.
std::vector<WrittenOperator> completeOperatorsIn(const QString &outside)
{
    std::vector<WrittenOperator> all = conditionOperatorsIn(outside);
    std::erase_if(all, [&outside](const WrittenOperator &op) {
        const bool isLast = QStringView(outside).sliced(op.end).trimmed().isEmpty();
        return op.form == WrittenOperator::Form::WithoutValue
            ? !isLast
            : op.form == WrittenOperator::Form::Words && isLast;
    });
    return all;
}

std::optional<WrittenOperator> firstPlainOperatorIn(const QString &outside)
{
    const std::vector<WrittenOperator> all = completeOperatorsIn(outside);
    const auto found = std::ranges::find_if(all, isPlainOperator);
    return found == all.end() ? std::nullopt : std::optional(*found);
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
    if (value.contains(ordering)) {
        return unclearCondition(
            u"Compare numbers with < or >. For the text, type %1."_s.arg(quoted));
    }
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
    const std::optional<WrittenOperator> comparison = firstPlainOperatorIn(outside);
    const bool isSecondComparison = comparison
        && (outside.contains(loudJoint)
            || syntax.isField(value.left(comparison->start).section(u' ', -1)));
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
    if (!isMeantAsScript(value) && value.contains(u'*')) {
        return unclearCondition(
            u"Here, * is no wildcard. For a part of a value, use \"starts "
            "with\", \"ends with\" or \"contains\". For the text, type %1."_s.arg(
                quotedConstant(value)));
    }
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

// A comparison without its values, and the operator after which they stand.
struct ComparisonStart
{
    WrittenComparison comparison;
    WrittenOperator op;
};

// The title of a column can contain an operator, so one that follows a field is preferred.
std::optional<ComparisonStart> comparisonStartOf(const QString &text, const ConditionSyntax &syntax)
{
    enum Fit { None, Ordering, Plain, AfterField, PlainAfterField };
    std::optional<ComparisonStart> best;
    Fit bestFit = None;
    for (const WrittenOperator &op : completeOperatorsIn(withoutQuotations(text))) {
        WrittenComparison comparison{text.left(op.start), op.test};
        takeQuantifier(comparison, syntax);
        const bool isOrderingSymbol = isOrdering(op.test)
            && op.form == WrittenOperator::Form::Symbol;
        const bool isOrderingInWords = isOrdering(op.test) && op.spelling.startsWith(u"is ");
        const Fit fit = syntax.isField(comparison.field)
            ? (isPlainOperator(op) ? PlainAfterField : AfterField)
            : isPlainOperator(op)                   ? Plain
            : isOrderingSymbol || isOrderingInWords ? Ordering
                                                    : None;
        if (fit > bestFit)
            best = {comparison, op};
        bestFit = std::max(bestFit, fit);
    }
    return best;
}

LetterCase takeLetterCase(QString &text)
{
    const QString ending = u' ' + anyCaseWords.toString();
    if (!withoutQuotations(text).endsWith(ending, Qt::CaseInsensitive))
        return LetterCase::Respected;
    text.chop(ending.size());
    return LetterCase::Ignored;
}

// A pattern has commas, brackets and stars of its own. Only quotation marks make a list of several.
Result<std::vector<ComparedValue>> parsePatterns(const QString &text, const ConditionSyntax &syntax)
{
    const bool isSpecial = text.startsWith(u'"') || text.startsWith(u'\'') || text.startsWith(u'=')
        || variableIn(text) || text.isEmpty();
    if (isSpecial)
        return parseComparedValues(text, syntax);
    return std::vector<ComparedValue>{{text}};
}

Result<WrittenComparison> parseComparison(QString text, const ConditionSyntax &syntax)
{
    const LetterCase letterCase = takeLetterCase(text);
    const std::optional<ComparisonStart> start = comparisonStartOf(text, syntax);
    if (!start) {
        return unclearCondition(
            u"A condition has a field, and then \"is\", \"contains\", \"is empty\" or one of their "
            "negations, as in PV1-2 is not I, O."_s);
    }

    WrittenComparison found = start->comparison;
    QString values = text.mid(start->op.end).trimmed();
    if (start->op.endsWithIn() && values.startsWith(u'(') && values.endsWith(u')'))
        values = values.sliced(1).chopped(1);
    ASSIGN_OR_RETURN(found.values,
                     positiveOf(found.test) == ConditionTest::Matches
                         ? parsePatterns(values, syntax)
                         : parseComparedValues(values, syntax));
    if (letterCase == LetterCase::Ignored && positiveOf(found.test) == ConditionTest::Exactly)
        return unclearCondition(u"\"is exactly\" respects case. Type \"is\" to ignore it."_s);
    if (dependsOnLetterCase(found.test) && !found.testsEmptiness())
        found.letterCase = letterCase;

    const bool looksForPart = found.test >= ConditionTest::Contains
        && found.test <= ConditionTest::MatchesNone;
    if (looksForPart && std::ranges::count(found.values, ComparedValue()) > 0) {
        return unclearCondition(u"Every field contains the empty text. Type \"is empty\", or put "
                                "the word in quotation marks."_s);
    }
    return found;
}

QString comparisonLabel(WrittenComparison comparison)
{
    // "Every OBX-8 is not N" could also be read as "not every", so it becomes "no OBX-8 is N". But
    // "no OBX-8 is empty" would seem to hold for a message without one.
    QStringList words;
    const bool isNegated = isNegative(comparison.test);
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
    static const QRegularExpression bound(uR"(\A[-+.]?\d[-\w.]*\z)"_s);
    for (const ComparedValue &value : comparison.values) {
        const bool isBound = isOrdering(comparison.test) && value.text.contains(bound);
        values << (isBound ? value.text : comparedValueLabel(value));
    }
    if (comparison.testsEmptiness())
        values = {u"empty"_s};
    else if (values.isEmpty())
        values = {quotedConstant({})};
    words << comparison.field << conditionTestText(comparison.test) << values.join(u", "_s);
    if (comparison.letterCase == LetterCase::Ignored && dependsOnLetterCase(comparison.test)
        && !comparison.testsEmptiness())
        words << anyCaseWords.toString();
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
    return isNegative(test) == testsEmptiness() ? Quantifier::Any : Quantifier::Every;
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
    return firstPlainOperatorIn(withoutQuotations(text.trimmed())).has_value();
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
    const bool isGroup = text.startsWith(u'(') && text.endsWith(u')');
    for (const QString &piece :
         splitOutsideQuotes(isGroup ? text.sliced(1).chopped(1) : text, separator)) {
        if (comparisons.isEmpty() || comparisonStartOf(piece, syntax))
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
    if (condition.where.empty())
        return tested;
    return (condition.where.size() > 1 ? u"%1 where (%2)"_s : u"%1 where %2"_s)
        .arg(tested, selectionsLabel(condition.where));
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
