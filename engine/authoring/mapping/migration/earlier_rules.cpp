// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/migration/earlier_rules.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/migration/earlier_conditions.h"
#include "engine/base/literals.h"

#include <QCryptographicHash>
#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace millrace::authoring::mapping {

namespace {

// The functions at the end of a rule's code, which depend only on the format of its messages.
struct EarlierFunctions
{
    const char *checksum; // The beginning of the SHA-256 of their simplified text.
    Format::Kind kind;
    bool hasHeader = false;
    RecordLayout records = RecordLayout::None;
};

constexpr EarlierFunctions functionsOf16[] = {
    {"244e453282447b3e", Format::Kind::Hl7},
    {"150c38e1e14477ca", Format::Kind::Xml},
    {"09eb93afc56a352b", Format::Kind::Xml, false, RecordLayout::Segments},
    {"c1e2837031b59e79", Format::Kind::Json},
    {"a0fa6065d3372c63", Format::Kind::Csv},
    {"312c6d398e370ba5", Format::Kind::Csv, true}};

constexpr EarlierFunctions functionsOf15[] = {{"8f6f07730b564785", Format::Kind::Hl7},
                                              {"6a8b166ee883c808", Format::Kind::Xml},
                                              {"4d3cf6ad70413838", Format::Kind::Json},
                                              {"9e9b3e3c2c1012d2", Format::Kind::Csv},
                                              {"7b197c67e06ad667", Format::Kind::Csv, true}};

std::optional<Format> formatOfFunctions(const QString &code, std::span<const EarlierFunctions> all)
{
    const QByteArray checksum =
        QCryptographicHash::hash(code.simplified().toUtf8(), QCryptographicHash::Sha256).toHex();
    for (const EarlierFunctions &known : all) {
        if (checksum.startsWith(known.checksum))
            return Format{
                .kind = known.kind, .hasHeader = known.hasHeader, .records = known.records};
    }
    return std::nullopt;
}

// Consumes `text` and the white space around it.
bool skipSpaced(TextCursor &cursor, QStringView text)
{
    cursor = TextCursor(cursor.rest().trimmed());
    const bool isThere = cursor.skip(text);
    cursor = TextCursor(cursor.rest().trimmed());
    return isThere;
}

constexpr QStringView singleValueRemark = u"/* One value is expected. */";

// Version 1.6

FieldTest testOfEarlierCode(const Path &field, const TestCode &code)
{
    return {field, code.test(), code.operands, code.quantifier};
}

bool isKnownTo16(const TestCode &code)
{
    static const QStringList names{u"is"_s,       u"is not"_s,       u"contains"_s,
                                   u"is empty"_s, u"is not empty"_s, u"does not contain"_s};
    return names.contains(code.name);
}

// `text` follows the label.
std::optional<FieldRule> readRuleOf16(TextCursor text)
{
    FieldRule rule{.expectsSeveral = !skipSpaced(text, singleValueRemark)};
    if (!text.skip(u"var tested = valuesOf(msg, ["))
        return std::nullopt;

    TextCursor guess = text;
    const Path field = readPathKeys(guess);
    const std::vector<TestCode> selections = readSelectionsCode(guess, field);
    const QString reading = u"%1]%2);"_s.arg(earlierPathKeys(field),
                                             earlierSelectionsCode(field, selections));
    if (field.empty() || !skipSpaced(text, reading) || !skipSpaced(text, u"return holds(tested,"))
        return std::nullopt;

    guess = text;
    const TestCode test = readTestCode(guess);
    if (!skipSpaced(text, QString(earlierTestCode(test) + u");"_s)) || !isKnownTo16(test)
        || !std::ranges::all_of(selections, isKnownTo16))
        return std::nullopt;
    const std::optional<Format> format = formatOfFunctions(text.rest(), functionsOf16);
    if (!format)
        return std::nullopt;

    rule.format = *format;
    rule.test = testOfEarlierCode(field, test);
    for (const TestCode &selection : selections) {
        Path key = firstParts(field, field.size() - selection.up);
        key.append_range(selection.key);
        rule.where.push_back(testOfEarlierCode(key, selection));
    }
    return rule;
}

// Version 1.5

// How each condition compares `value` with one expression, and joins several comparisons.
struct ComparisonForm
{
    ConditionTest test;
    const char16_t *before;
    const char16_t *after;
    const char16_t *joint; // Null if the condition has no values.
};

constexpr ComparisonForm comparisonForms[] = {
    {ConditionTest::NoneOf, u"value.length > 0", u"", nullptr},
    {ConditionTest::OneOf, u"value.length === 0", u"", nullptr},
    {ConditionTest::OneOf, u"value == ", u"", u" || "},
    {ConditionTest::NoneOf, u"value != ", u"", u" && "},
    {ConditionTest::Contains, u"value.indexOf(", u") >= 0", u" || "},
    {ConditionTest::ContainsNone, u"value.indexOf(", u") < 0", u" && "}};

std::optional<QString> readOperand(TextCursor &text, const ComparisonForm &form)
{
    if (const std::optional<QString> constant = text.string())
        return literal(*constant);
    const QString close = u')' + QString::fromUtf16(form.after);
    const QString next = QString::fromUtf16(form.joint) + QString::fromUtf16(form.before);
    const QString operand =
        text.rest().section(QString(close + u"; })"_s), 0, 0).section(QString(close + next), 0, 0);
    if (!operand.startsWith(u'(') || !text.skip(QString(operand + u')')))
        return std::nullopt;
    return operand.mid(1);
}

bool readEarlierComparison(TextCursor &text, const ComparisonForm &form, FieldTest &test)
{
    test.test = form.test;
    test.values.clear();
    do {
        if (!text.skip(form.before))
            return false;
        if (form.joint && !text.skip(u"\"\"")) { // This stands for a list without values.
            const std::optional<QString> operand = readOperand(text, form);
            if (!operand)
                return false;
            test.values << *operand;
        }
        if (!text.skip(form.after))
            return false;
    } while (form.joint && text.skip(form.joint));
    return text.skip(u"; })");
}

bool readQuantified(TextCursor &text, FieldTest &test)
{
    test.quantifier = text.skip(u".every") ? Quantifier::Every : Quantifier::Any;
    if ((test.quantifier == Quantifier::Any && !text.skip(u".some"))
        || !text.skip(u"(function (value) { return "))
        return false;
    for (const ComparisonForm &form : comparisonForms) {
        if (TextCursor attempt = text; readEarlierComparison(attempt, form, test)) {
            text = attempt;
            return true;
        }
    }
    return false;
}

// A function among the keys selects items. Those of a selection have none, and no `where`.
bool readSelectingKeys(TextCursor &text, Path &field, std::vector<FieldTest> *where)
{
    if (text.skip(u"])"))
        return true;
    do {
        if (const std::optional<QString> name = text.string()) {
            field.push_back({*name});
        } else if (where && text.skip(u"function (item) { return texts(item, [")) {
            FieldTest key{field};
            if (!readSelectingKeys(text, key.field, nullptr) || !readQuantified(text, key)
                || !text.skip(u"; }"))
                return false;
            where->push_back(key);
        } else {
            bool isNumber = false;
            const int index = text.word().toInt(&isNumber);
            if (!isNumber)
                return false;
            if (field.empty() || field.back().index >= 0)
                field.emplace_back();
            field.back().index = index;
        }
    } while (text.skip(u", "));
    return text.skip(u"])");
}

// The XML form of X12 has names such as NM1.03.
bool isEdiField(const Path &field)
{
    static const QRegularExpression element(uR"(\A\w{2,3}\.\d\d\.\d+\z)"_s);
    return field.size() == 3 && field.back().name.contains(element);
}

// That version compared escaped text, which never contains a delimiter.
bool comparesDelimiter(const FieldTest &test)
{
    static const QRegularExpression delimiter(uR"([|^~&\n])"_s);
    return std::ranges::any_of(test.values, [](const QString &value) {
        return constantIn(value).value_or(QString()).contains(delimiter);
    });
}

// Returns whether the empty text passes `test`, as far as its constants tell.
bool passesWithoutValue(const FieldTest &test)
{
    const std::vector<ComparedValue> values = test.comparison().values;
    const bool hasEmpty = values.empty() || std::ranges::contains(values, ComparedValue());
    return hasEmpty != isNegative(test.test);
}

std::optional<FieldRule> readRuleOf15(TextCursor text)
{
    FieldRule rule{.expectsSeveral = !skipSpaced(text, singleValueRemark)};
    const bool isRead = text.skip(u"var tested = texts(msg, [")
        && readSelectingKeys(text, rule.test.field, &rule.where) && skipSpaced(text, u";")
        && text.skip(u"return (tested.length > 0 ? tested : [''])")
        && readQuantified(text, rule.test) && text.skip(u";");
    const std::optional<Format> format = formatOfFunctions(text.rest(), functionsOf15);
    if (!isRead || !format || rule.test.field.empty())
        return std::nullopt;

    rule.format = *format;
    if (format->kind == Format::Kind::Xml && isEdiField(rule.test.field))
        rule.format.records = RecordLayout::Segments;
    const bool holdsWithoutItem = !rule.where.empty() && rule.test.quantifier == Quantifier::Any
        && passesWithoutValue(rule.test);
    if (holdsWithoutItem)
        return std::nullopt;
    if (format->kind != Format::Kind::Hl7)
        return rule;

    if (comparesDelimiter(rule.test) || std::ranges::any_of(rule.where, comparesDelimiter))
        return std::nullopt;
    rule.test = rule.test.onEscapedFirstText();
    for (FieldTest &key : rule.where)
        key = key.onEscapedFirstText();
    return rule;
}

} // namespace

std::optional<FieldRule> readEarlierRule(const QString &code)
{
    TextCursor text(code);
    if (!text.skip(u"(function () {"))
        return std::nullopt;
    if (text.skip(u" /* Condition: "))
        return readRuleOf16(TextCursor(text.rest().section(u" */"_s, 1)));
    return readRuleOf15(text);
}

} // namespace millrace::authoring::mapping
