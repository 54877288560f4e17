// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/field_rule.h"

#include "engine/authoring/mapping/condition_code.h"
#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/migration/earlier_rules.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/row_writer.h"
#include "engine/authoring/mapping/stored_data.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// A Condition of a Rule Builder.
struct BuilderCondition
{
    const char *name;
    ConditionTest test;
    bool hasValues;
};

constexpr BuilderCondition builderConditions[] = {
    {"EXISTS", ConditionTest::NoneOf, false},
    {"NOT_EXIST", ConditionTest::OneOf, false},
    {"EQUALS", ConditionTest::OneOf, true},
    {"NOT_EQUAL", ConditionTest::NoneOf, true},
    {"CONTAINS", ConditionTest::Contains, true},
    {"NOT_CONTAIN", ConditionTest::ContainsNone, true}};

bool lacksValues(const FieldTest &test)
{
    return test.values.isEmpty() && test.test <= ConditionTest::NoneOf;
}

TestCode codeOfTest(const FieldTest &test)
{
    return {.quantifier = test.quantifier,
            .name = conditionTestText(test.test) + (lacksValues(test) ? u" empty"_s : QString()),
            .operands = test.values,
            .letterCase = test.letterCase};
}

// The code begins with the label in a comment, for OIE's editor and for errors. See
// readScriptElements().
const QString labelStart = u"(function () { /* Condition: "_s;

QString statementsOfRule(const FieldRule &rule)
{
    const Path &field = rule.test.field;
    std::vector<TestCode> tests{codeOfTest(rule.test)};
    for (const FieldTest &key : rule.where) {
        const size_t length = selectedLength(field, key.field, rule.format);
        TestCode &code = tests.emplace_back(codeOfTest(key));
        code.up = field.size() - length;
        code.key = {key.field.begin() + qsizetype(length), key.field.end()};
    }
    return u"    var tested = valuesOf(msg, [%1]%2);\n    return holds(tested, %3);\n%4"_s.arg(
        pathKeys(field), selectionsCode(field, {tests.begin() + 1, tests.end()}),
        testCode(tests.front()), conditionFunctions(rule.format, CodeHost::Rule, tests));
}

// The formats that a rule tells apart, with their names in its data.
const std::vector<std::pair<QString, Format>> &formatsOfRules()
{
    using enum Format::Kind;
    static const std::vector<std::pair<QString, Format>> all{
        {u"hl7"_s, {Hl7}},
        {u"xml"_s, {Xml}},
        {u"json"_s, {Json}},
        {u"csv"_s, {Csv}},
        {u"csvWithHeader"_s, {.kind = Csv, .hasHeader = true}},
        {u"segments"_s, {.kind = Xml, .records = RecordLayout::Segments}}};
    return all;
}

QString ruleFormatName(const Format &format)
{
    const auto hasSegments = [](const Format &each) {
        return each.kind == Format::Kind::Xml && each.records == RecordLayout::Segments;
    };
    for (const auto &[name, known] : formatsOfRules()) {
        if (known.kind == format.kind && hasSegments(known) == hasSegments(format)
            && (format.kind != Format::Kind::Csv || known.hasHeader == format.hasHeader))
            return name;
    }
    return u"csv"_s; // Its code reads any elements by their names.
}

QJsonObject dataOfFieldTest(const FieldTest &test)
{
    QJsonObject data{{u"field"_s, pathData(test.field)}, {u"test"_s, conditionTestText(test.test)}};
    if (!test.values.isEmpty())
        data.insert(u"values"_s, QJsonArray::fromStringList(test.values));
    if (test.quantifier == Quantifier::Every)
        data.insert(u"every"_s, true);
    if (test.letterCase == LetterCase::Ignored)
        data.insert(u"anyCase"_s, true);
    return data;
}

FieldTest fieldTestOfData(const QJsonObject &data)
{
    return {pathOfData(data[u"field"]), TestCode{.name = data[u"test"].toString()}.test(),
            data[u"values"].toVariant().toStringList(),
            data[u"every"].toBool() ? Quantifier::Every : Quantifier::Any,
            data[u"anyCase"].toBool() ? LetterCase::Ignored : LetterCase::Respected};
}

QJsonObject dataOfRule(const FieldRule &rule)
{
    QJsonObject data = dataOfFieldTest(rule.test);
    data.insert(u"format"_s, ruleFormatName(rule.format));
    QJsonArray where;
    for (const FieldTest &key : rule.where)
        where.append(dataOfFieldTest(key));
    if (!where.isEmpty())
        data.insert(u"where"_s, where);
    if (!rule.expectsSeveral)
        data.insert(u"oneValue"_s, true);
    return data;
}

std::optional<FieldRule> ruleOfData(const QJsonObject &data)
{
    FieldRule rule{.test = fieldTestOfData(data), .expectsSeveral = !data[u"oneValue"].toBool()};
    for (const QJsonValue key : data[u"where"].toArray())
        rule.where.push_back(fieldTestOfData(key.toObject()));
    for (const auto &[name, format] : formatsOfRules()) {
        rule.format = format;
        if (data[u"format"] == name && !rule.test.field.empty())
            return rule;
    }
    return std::nullopt;
}

} // namespace

FieldTest FieldTest::of(const Path &field, const WrittenComparison &comparison)
{
    FieldTest test{
        field, comparison.test, {}, comparison.quantifier.value_or(comparison.usualQuantifier())};
    if (comparison.testsEmptiness())
        return test;
    for (const ComparedValue &value : comparison.values)
        test.values << comparedValueCode(value);
    if (dependsOnLetterCase(comparison.test))
        test.letterCase = comparison.letterCase;
    return test;
}

FieldTest FieldTest::ofBuilder(const Path &field, const PropertyTree &step)
{
    FieldTest test{field};
    for (const BuilderCondition &known : builderConditions) {
        if (step.value("condition").trimmed() == known.name)
            test = {field, known.test, known.hasValues ? comparedValuesOf(step) : QStringList()};
    }
    test.quantifier = test.usualQuantifier();
    return test;
}

QByteArray FieldTest::builderCondition() const
{
    for (const BuilderCondition &known : builderConditions) {
        if (known.test == test && known.hasValues != lacksValues(*this)
            && letterCase == LetterCase::Respected)
            return known.name;
    }
    return {};
}

WrittenComparison FieldTest::comparison() const
{
    WrittenComparison written{.field = {}, .test = test, .letterCase = letterCase};
    for (const QString &value : values)
        written.values.push_back(comparedValueIn(value));
    return written;
}

Quantifier FieldTest::usualQuantifier() const
{
    return comparison().usualQuantifier();
}

bool FieldTest::comparesPlainCodes() const
{
    static const QRegularExpression code(uR"(\A[^|^~\\&\n]+\z)"_s);
    const auto isCode = [](const QString &value) {
        return constantIn(value).value_or(QString()).contains(code);
    };
    return builderCondition().contains("EQUAL") && std::ranges::all_of(values, isCode);
}

FieldTest FieldTest::onEscapedFirstText() const
{
    if (comparesPlainCodes())
        return *this;
    return {firstTextOf(field, Format::Kind::Hl7), test, withoutHl7Escapes(values), quantifier,
            letterCase};
}

Result<void> FieldTest::check() const
{
    return checkTest(codeOfTest(*this));
}

QString FieldRule::nameOf(const Path &field) const
{
    return testedFieldText(field, format);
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

    WrittenCondition condition{comparisonOf(test, expectsSeveral)};
    for (const FieldTest &key : where)
        condition.where.push_back(comparisonOf(key, false));
    return condition;
}

QString FieldRule::label() const
{
    return conditionLabel(written());
}

QString fieldRuleCode(const FieldRule &rule)
{
    const QString start = labelStart + rule.label().simplified().replace(u"*/"_s, u"*\\/"_s)
        + u" */\n"_s + statementsOfRule(rule);
    const QString end = u"})()"_s;
    return start + u"    "_s + dataComment(dataOfRule(rule), start + end) + u'\n' + end;
}

std::optional<FieldRule> readFieldRule(const QString &code)
{
    if (!code.startsWith(u"(function"))
        return std::nullopt;
    const std::optional<QJsonObject> data = storedDataIn(code);
    return data ? ruleOfData(*data) : readEarlierRule(code);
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
