// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/former_rule_code.h"

#include "engine/authoring/mapping/script_text.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

// Saved rules are recognized by these texts, so they must never change.

// %1 is the text of a node, and %2 the list of its children that have the name path[0].
const char elementTextsScript[] = R"(    function texts(node, path) {
        if (path.length === 0)
            return [node === undefined ? '' : String(%1)];
        if (typeof path[0] === 'function')
            return path[0](node) ? texts(node, path.slice(1)) : [];
        var list = node === undefined ? [] : %2, found = [];
        if (typeof path[1] === 'number')
            return texts(list[path[1]], path.slice(2));
        for (var n = 0; n === 0 || list[n] !== undefined; n++)
            found = found.concat(texts(list[n], path.slice(1)));
        return found;
    })";

const char titledColumnsScript[] = R"(
    function named(node, name) {
        var found = [], titles = msg.child(0).children(), n;
        if (!node.parent()) {
            for (n = 1; n < msg.children().length(); n++)
                found.push(msg.child(n)[0]);
            return found;
        }
        for (n = 0; n < titles.length(); n++) {
            if (keyOf(titles[n]) === keyOf(name))
                return node.child(n);
        }
        if (/^column\d+$/.test(name))
            return node.child(name.slice(6) - 1);
        throw 'The header row has no column "' + name + '".';
    }
    function keyOf(title) {
        return String(title).replace(/[\s"'\ufeff]/g, '').toLowerCase();
    })";

const char jsonTextsScript[] = R"(    function texts(node, path) {
        if (typeof path[0] === 'number')
            return texts([].concat(node)[path[0]], path.slice(1));
        if (Array.isArray(node)) {
            for (var n = 0, found = []; n === 0 || n < node.length; n++)
                found = found.concat(texts(node[n], path));
            return found;
        }
        if (typeof path[0] === 'function')
            return path[0](node) ? texts(node, path.slice(1)) : [];
        var isMissing = node === undefined || node === null;
        if (path.length > 0)
            return texts(isMissing ? undefined : node[path[0]], path.slice(1));
        return [isMissing ? '' : String(node)];
    })";

const QString singleValueRemark = u"/* One value is expected. */"_s;

QString textsFunction(const Format &format)
{
    const QString elements = QString::fromLatin1(elementTextsScript);
    if (format.kind == Format::Kind::Json)
        return QString::fromLatin1(jsonTextsScript);
    if (format.kind == Format::Kind::Hl7) {
        return elements.arg(
            u"node.hasComplexContent() && node.parent().parent() ? node.children()[0] : node"_s,
            u"node[path[0]]"_s);
    }
    if (format.kind == Format::Kind::Xml) {
        return elements.arg(u"node"_s,
                            u"path[0].charAt(0) === '@'\n"
                            "            ? node.@*::[path[0].split(/[@:]/).pop()] : "
                            "node.*::[path[0]]"_s);
    }
    if (!format.hasHeader)
        return elements.arg(u"node"_s, u"node[path[0]]"_s);
    return elements.arg(u"node"_s, u"named(node, path[0])"_s) + QLatin1String(titledColumnsScript);
}

// How each condition compares `value` with one expression, and joins several comparisons.
struct ComparisonForm
{
    const char *condition;
    const char16_t *before;
    const char16_t *after;
    const char16_t *joint; // Null if the condition has no values.
};

constexpr ComparisonForm comparisonForms[] = {
    {"EXISTS", u"value.length > 0", u"", nullptr},
    {"NOT_EXIST", u"value.length === 0", u"", nullptr},
    {"EQUALS", u"value == ", u"", u" || "},
    {"NOT_EQUAL", u"value != ", u"", u" && "},
    {"CONTAINS", u"value.indexOf(", u") >= 0", u" || "},
    {"NOT_CONTAIN", u"value.indexOf(", u") < 0", u" && "}};

// Stands for a list without values, as it does in OIE.
const QString noValues = u"\"\""_s;

QString operandCode(const QString &expression)
{
    TextCursor cursor(expression.trimmed());
    const std::optional<QString> text = cursor.string();
    return text && cursor.rest().isEmpty() ? literal(*text) : u"(%1)"_s.arg(expression.trimmed());
}

// Returns the call of some() or every() on an array of texts.
QString quantifiedCode(const FieldTest &test)
{
    const auto *form = std::ranges::find_if(comparisonForms, [&test](const ComparisonForm &known) {
        return test.condition == known.condition;
    });
    if (form == std::end(comparisonForms))
        form = comparisonForms;

    QString comparison = QString::fromUtf16(form->before);
    if (form->joint) {
        QStringList parts;
        for (const QString &value : test.values)
            parts << operandCode(value);
        if (parts.isEmpty())
            parts << noValues;
        for (QString &part : parts)
            part = comparison + part + QString::fromUtf16(form->after);
        comparison = parts.join(QStringView(form->joint));
    }
    return u".%1(function (value) { return %2; })"_s.arg(
        test.quantifier == Quantifier::Every ? u"every"_s : u"some"_s, comparison);
}

QStringList keysOfParts(Path::const_iterator part, Path::const_iterator end)
{
    QStringList keys;
    for (; part != end; ++part) {
        if (!part->name.isEmpty())
            keys << literal(part->name);
        if (part->index >= 0)
            keys << QString::number(part->index);
    }
    return keys;
}

QString keysWithSelections(const FieldRule &rule)
{
    const Path &field = rule.test.field;
    QStringList keys;
    for (auto part = field.begin();; ++part) {
        for (const FieldTest &key : rule.where) {
            const auto [own, rest] = std::ranges::mismatch(field, key.field);
            if (own == part) {
                keys << u"function (item) { return texts(item, [%1])%2; }"_s.arg(
                    keysOfParts(rest, key.field.end()).join(u", "_s), quantifiedCode(key));
            }
        }
        if (part == field.end())
            return keys.join(u", "_s);
        keys << keysOfParts(part, part + 1);
    }
}

// The readers only guess. readFormerRule() writes the guess again and compares the two.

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

bool readComparison(TextCursor &text, const ComparisonForm &form, FieldTest &test)
{
    test.condition = form.condition;
    test.values.clear();
    do {
        if (!text.skip(form.before))
            return false;
        if (form.joint && !text.skip(noValues)) {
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

void readQuantified(TextCursor &text, FieldTest &test)
{
    text.skip(u".");
    test.quantifier = text.word() == u"every" ? Quantifier::Every : Quantifier::Any;
    text.skip(u"(function (value) { return ");
    for (const ComparisonForm &form : comparisonForms) {
        if (TextCursor attempt = text; readComparison(attempt, form, test)) {
            text = attempt;
            return;
        }
    }
}

void readKeys(TextCursor &text, Path &field, std::vector<FieldTest> &where)
{
    do {
        if (const std::optional<QString> name = text.string()) {
            field.push_back({*name});
        } else if (text.skip(u"function (item) { return texts(item, [")) {
            FieldTest key{field};
            readKeys(text, key.field, where);
            readQuantified(text, key);
            text.skip(u"; }");
            where.push_back(key);
        } else if (const QString number = text.word(); !number.isEmpty()) {
            if (field.empty() || field.back().index >= 0)
                field.emplace_back();
            field.back().index = number.toInt();
        }
    } while (text.skip(u", "));
    text.skip(u"])");
}

// The XML form of X12 has names such as NM1.03.
bool isEdiField(const Path &field)
{
    static const QRegularExpression element(uR"(\A\w{2,3}\.\d\d\.\d+\z)"_s);
    return field.size() == 3 && field.back().name.contains(element);
}

} // namespace

QString formerRuleCode(const FieldRule &rule)
{
    return u"(function () {%1\n"
           "    var tested = texts(msg, [%2]);\n"
           "    return (tested.length > 0 ? tested : [''])%3;\n"
           "%4\n"
           "})()"_s.arg(rule.expectsSeveral ? QString() : QString(u' ' + singleValueRemark),
                        keysWithSelections(rule), quantifiedCode(rule.test),
                        textsFunction(rule.format));
}

std::optional<FieldRule> readFormerRule(const QString &code)
{
    if (!code.startsWith(u"(function () {"))
        return std::nullopt;

    FieldRule rule{.meaning = Meaning::Former};
    const QString start = u"var tested = texts(msg, ["_s;
    rule.expectsSeveral = !code.section(start, 0, 0).contains(singleValueRemark);
    TextCursor text(code.section(start, 1));
    readKeys(text, rule.test.field, rule.where);
    text = TextCursor(text.rest().section(u"tested : [''])"_s, 1));
    readQuantified(text, rule.test);
    if (rule.test.field.empty())
        return std::nullopt;

    using enum Format::Kind;
    const auto origin = isEdiField(rule.test.field) ? RecordLayout::Segments : RecordLayout::None;
    for (const Format &format : {Format{Hl7}, Format{.kind = Xml, .records = origin}, Format{Json},
                                 Format{Csv}, Format{.kind = Csv, .hasHeader = true}}) {
        rule.format = format;
        if (formerRuleCode(rule).simplified() == code.simplified())
            return rule;
    }
    return std::nullopt;
}

} // namespace millrace::authoring::mapping
