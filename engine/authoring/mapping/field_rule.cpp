// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/field_rule.h"

#include "engine/authoring/mapping/condition_code.h"
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/former_rule_code.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// Each Condition of a Rule Builder, with its operator in a label and in the code.
struct RuleCondition
{
    const char *name;
    ConditionTest test;
    const char16_t *words;
    bool hasValues;
};

constexpr RuleCondition ruleConditions[] = {
    {"EXISTS", ConditionTest::NoneOf, u"is not empty", false},
    {"NOT_EXIST", ConditionTest::OneOf, u"is empty", false},
    {"EQUALS", ConditionTest::OneOf, u"is", true},
    {"NOT_EQUAL", ConditionTest::NoneOf, u"is not", true},
    {"CONTAINS", ConditionTest::Contains, u"contains", true},
    {"NOT_CONTAIN", ConditionTest::ContainsNone, u"does not contain", true}};

template<typename Predicate>
const RuleCondition &ruleConditionThat(Predicate isWanted)
{
    const auto *found = std::ranges::find_if(ruleConditions, isWanted);
    return found == std::end(ruleConditions) ? ruleConditions[0] : *found;
}

const RuleCondition &ruleConditionOf(const FieldTest &test)
{
    return ruleConditionThat(
        [&](const RuleCondition &each) { return test.condition == each.name; });
}

TestCode codeOfTest(const FieldTest &test)
{
    const RuleCondition &condition = ruleConditionOf(test);
    return {test.quantifier, QString::fromUtf16(condition.words),
            condition.hasValues ? test.values : QStringList()};
}

FieldTest testOfCode(const Path &field, const TestCode &code)
{
    const RuleCondition &condition = ruleConditionThat(
        [&code](const RuleCondition &each) { return code.name == each.words; });
    return {field, condition.name, code.operands, code.quantifier};
}

// The code begins with the label in a comment, for OIE's editor and for errors. See
// readScriptElements().
const QString labelStart = u"(function () { /* Condition: "_s;
const QString labelEnd = u" */"_s;
const QString oneValueRemark = u" /* One value is expected. */"_s;
const QString testedStart = u"var tested = valuesOf(msg, ["_s;
const QString verdictStart = u"return holds(tested, "_s;

QString codeAfterLabel(const FieldRule &rule)
{
    const Path &field = rule.test.field;
    std::vector<TestCode> selections;
    for (const FieldTest &key : rule.where) {
        const size_t length = selectedLength(field, key.field, rule.format);
        TestCode &code = selections.emplace_back(codeOfTest(key));
        code.up = field.size() - length;
        code.key = {key.field.begin() + qsizetype(length), key.field.end()};
    }
    return u"%1\n    %2%3]%4);\n    %5%6);\n%7})()"_s.arg(
        rule.expectsSeveral ? QString() : oneValueRemark, testedStart, pathKeys(field),
        selectionsCode(field, selections), verdictStart, testCode(codeOfTest(rule.test)),
        conditionFunctions(rule.format, CodeHost::Rule));
}

// Returns whether a constant of `test` matches `characters`.
bool hasConstantWith(const FieldTest &test, const QRegularExpression &characters)
{
    return ruleConditionOf(test).hasValues
        && std::ranges::any_of(test.values, [&characters](const QString &value) {
               return constantIn(value).value_or(QString()).contains(characters);
           });
}

// Returns whether a test of the Former meaning has a delimiter, which escaped text never contains.
bool comparesDelimiter(const FieldTest &test)
{
    static const QRegularExpression delimiter(uR"([|^~&\n])"_s);
    return hasConstantWith(test, delimiter);
}

// Returns whether the empty text passes `test`, as far as its constants tell.
bool passesWithoutValue(const FieldTest &test)
{
    const WrittenComparison comparison = test.comparison();
    const bool isNegated = comparison.test == ConditionTest::NoneOf
        || comparison.test == ConditionTest::ContainsNone;
    const bool hasEmpty = comparison.values.empty()
        || std::ranges::count(comparison.values, ComparedValue()) > 0;
    return hasEmpty != isNegated;
}

} // namespace

FieldTest FieldTest::of(const Path &field, const WrittenComparison &comparison)
{
    const bool hasValues = !comparison.testsEmptiness();
    const RuleCondition &condition = ruleConditionThat([&](const RuleCondition &each) {
        return each.test == comparison.test && each.hasValues == hasValues;
    });
    FieldTest test{
        field, condition.name, {}, comparison.quantifier.value_or(comparison.usualQuantifier())};
    for (size_t at = 0; hasValues && at < comparison.values.size(); ++at)
        test.values << comparedValueCode(comparison.values[at]);
    return test;
}

WrittenComparison FieldTest::comparison() const
{
    const RuleCondition &known = ruleConditionOf(*this);
    WrittenComparison written{{}, known.test};
    for (qsizetype at = 0; known.hasValues && at < values.size(); ++at)
        written.values.push_back(comparedValueIn(values[at]));
    return written;
}

Quantifier FieldTest::usualQuantifier() const
{
    return comparison().usualQuantifier();
}

bool FieldTest::comparesPlainCodes() const
{
    static const QRegularExpression special(uR"([|^~\\&\n])"_s);
    const auto isText = [](const QString &value) {
        return !constantIn(value).value_or(QString()).isEmpty();
    };
    return condition.contains("EQUAL") && !values.isEmpty() && std::ranges::all_of(values, isText)
        && !hasConstantWith(*this, special);
}

QString FieldRule::nameOf(const Path &field) const
{
    return testedFieldText(field, format);
}

FieldRule FieldRule::updated() const
{
    FieldRule rule = *this;
    rule.meaning = Meaning::Current;
    const auto update = [this](FieldTest &each) {
        if (meaning == Meaning::Current || format.kind != Format::Kind::Hl7
            || each.comparesPlainCodes())
            return;
        each.field = firstTextOf(each.field, format.kind);
        each.values = withoutHl7Escapes(each.values);
    };
    update(rule.test);
    std::ranges::for_each(rule.where, update);
    return rule;
}

WrittenCondition FieldRule::written() const
{
    const auto comparisonOf = [this](const FieldTest &each, bool namesQuantifier) {
        WrittenComparison comparison = each.comparison();
        comparison.field = nameOf(each.field);
        if (namesQuantifier || each.quantifier != comparison.usualQuantifier())
            comparison.quantifier = each.quantifier;
        return comparison;
    };

    const FieldRule rule = updated();
    WrittenCondition condition{comparisonOf(rule.test, expectsSeveral)};
    for (const FieldTest &key : rule.where)
        condition.where.push_back(comparisonOf(key, false));
    return condition;
}

QString FieldRule::label() const
{
    return conditionLabel(written()) + remark();
}

QString FieldRule::remark() const
{
    QString text;
    if (meaning == Meaning::Current)
        return text;

    if (format.kind == Format::Kind::Hl7
        && (comparesDelimiter(test) || std::ranges::any_of(where, comparesDelimiter)))
        text += u" (without unescaping)"_s;
    if (!where.empty() && test.quantifier == Quantifier::Any && passesWithoutValue(test))
        text += u" (or nothing is selected)"_s;
    return text;
}

QString fieldRuleCode(const FieldRule &rule)
{
    if (rule.meaning == Meaning::Former)
        return formerRuleCode(rule);
    return labelStart + rule.label().simplified().replace(u"*/"_s, u"*\\/"_s) + labelEnd
        + codeAfterLabel(rule);
}

std::optional<FieldRule> readFieldRule(const QString &code)
{
    if (!code.startsWith(labelStart))
        return readFormerRule(code);

    const QString rest = code.section(labelEnd, 1);
    FieldRule rule{.expectsSeveral = !rest.startsWith(oneValueRemark)};
    TextCursor text(rest.section(testedStart, 1));
    const Path field = readPathKeys(text);
    for (const TestCode &selection : readSelectionsCode(text, field)) {
        Path key = firstParts(field, field.size() - selection.up);
        key.insert(key.end(), selection.key.begin(), selection.key.end());
        rule.where.push_back(testOfCode(key, selection));
    }
    text = TextCursor(text.rest().section(verdictStart, 1));
    rule.test = testOfCode(field, readTestCode(text));

    using enum Format::Kind;
    for (const Format &format :
         {Format{Hl7}, Format{Xml}, Format{.kind = Xml, .records = RecordLayout::Segments},
          Format{Json}, Format{Csv}, Format{.kind = Csv, .hasHeader = true}}) {
        rule.format = format;
        if (!field.empty() && codeAfterLabel(rule).simplified() == rest.simplified())
            return rule;
    }
    return std::nullopt;
}

void setFieldRule(PropertyTree &step, const FieldRule &rule)
{
    step.set("field", fieldRuleCode(rule).toUtf8());
    step.set("condition", "EQUALS");
    setComparedValues(step, {u"true"_s});
}

std::optional<FieldRule> fieldRuleOf(const PropertyTree &step)
{
    if (step.trimmed("condition") != u"EQUALS" || comparedValuesOf(step) != QStringList(u"true"_s))
        return std::nullopt;
    return readFieldRule(step.trimmed("field"));
}

QStringList comparedValuesOf(const PropertyTree &step)
{
    QStringList values;
    if (const PropertyTree *list = step.child("values")) {
        for (const PropertyTree &value : list->children)
            values << QString::fromUtf8(value.text);
    }
    return values;
}

void setComparedValues(PropertyTree &step, const QStringList &values)
{
    if (values == comparedValuesOf(step))
        return;
    step.set("values", {});
    std::vector<PropertyTree> &list = step.child("values")->children;
    list.clear();
    for (const QString &value : values)
        list.push_back({"string", {}, value.toUtf8(), {}});
}

QString refusedCode(const QString &typed)
{
    return u"?? "_s + typed;
}

QString refusedText(const QString &code)
{
    const QString mark = refusedCode({});
    return code.startsWith(mark) ? code.mid(mark.size()) : code;
}

QStringList withoutHl7Escapes(QStringList values)
{
    static const QRegularExpression escape(uR"(\\([FSRTE]|\.br)\\)"_s);
    for (QString &value : values) {
        const QString text = constantIn(value).value_or(QString());
        QString plain;
        qsizetype copied = 0;
        for (const QRegularExpressionMatch &match : escape.globalMatch(text)) {
            plain += text.mid(copied, match.capturedStart() - copied)
                + u"|^~&\\\n"_s[u"FSRTE."_s.indexOf(match.captured(1).front())];
            copied = match.capturedEnd();
        }
        if (copied > 0)
            value = literal(plain + text.mid(copied));
    }
    return values;
}

ComparedValue comparedValueIn(const QString &expression)
{
    static const QRegularExpression variable(uR"(\A\$\('([\w .-]+)'\)\z)"_s);
    const QString code = expression.trimmed();
    if (const std::optional<QString> text = constantIn(code); text || code.isEmpty())
        return {text.value_or(QString())};
    if (const QRegularExpressionMatch match = variable.match(code); match.hasMatch())
        return {match.captured(1), ComparedValue::Kind::Variable};
    return {code, ComparedValue::Kind::Script};
}

QString comparedValueCode(const ComparedValue &value)
{
    switch (value.kind) {
    case ComparedValue::Kind::Variable: return u"$(%1)"_s.arg(literal(value.text));
    case ComparedValue::Kind::Script: return value.text;
    case ComparedValue::Kind::Text: break;
    }
    return literal(value.text);
}

} // namespace millrace::authoring::mapping
