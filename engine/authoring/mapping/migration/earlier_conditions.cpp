// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/migration/earlier_conditions.h"

#include "engine/base/literals.h"

namespace millrace::authoring::mapping {

namespace {

// Ends an operand that is not a constant. It can contain anything else.
const QString operandEnd = u" /* end */)"_s;

QString earlierTestMembers(const TestCode &test)
{
    QStringList operands;
    for (const QString &expression : test.operands) {
        const std::optional<QString> text = constantIn(expression);
        operands << (text ? literal(*text) : QString(u'(' + expression.trimmed() + operandEnd));
    }
    const QString members = u"quantifier: '%1', name: '%2'"_s.arg(
        test.quantifier == Quantifier::Every ? u"every"_s : u"any"_s, test.name);
    return operands.isEmpty() ? members
                              : u"%1, values: [%2]"_s.arg(members, operands.join(u", "_s));
}

void readTestMembers(TextCursor &text, TestCode &test)
{
    text.skip(u"quantifier: ");
    test.quantifier = text.string() == u"every" ? Quantifier::Every : Quantifier::Any;
    text.skip(u", name: ");
    test.name = text.string().value_or(QString());
    for (bool hasMore = text.skip(u", values: ["); hasMore; hasMore = text.skip(u", ")) {
        if (const std::optional<QString> constant = text.string()) {
            test.operands << literal(*constant);
        } else if (text.skip(u"(")) {
            test.operands << text.rest().section(operandEnd, 0, 0);
            text.skip(QString(test.operands.last() + operandEnd));
        }
    }
    text.skip(u"]");
    text.skip(u"}");
}

} // namespace

TestCode readTestCode(TextCursor &text)
{
    TestCode test;
    text.skip(u"{");
    readTestMembers(text, test);
    return test;
}

std::vector<TestCode> readSelectionsCode(TextCursor &text, const Path &field)
{
    std::vector<TestCode> selections;
    for (bool hasMore = text.skip(u", [{up: "); hasMore; hasMore = text.skip(u", {up: ")) {
        TestCode &test = selections.emplace_back();
        const int keys = text.word().toInt();
        while (test.up < field.size() && scriptKeyCount(field, test.up) < keys)
            ++test.up;
        text.skip(u", key: [");
        test.key = readPathKeys(text);
        text.skip(u", ");
        readTestMembers(text, test);
    }
    text.skip(u"]");
    return selections;
}

Path readPathKeys(TextCursor &text)
{
    Path path;
    do {
        if (const std::optional<QString> name = text.string()) {
            path.push_back({*name});
        } else if (const QString number = text.word(); !number.isEmpty()) {
            if (path.empty() || path.back().index >= 0)
                path.emplace_back();
            path.back().index = number.toInt();
        }
    } while (text.skip(u", "));
    text.skip(u"]");
    return path;
}

QString earlierTestCode(const TestCode &test)
{
    return u"{%1}"_s.arg(earlierTestMembers(test));
}

QString earlierSelectionsCode(const Path &field, const std::vector<TestCode> &selections)
{
    QStringList objects;
    for (const TestCode &test : selections) {
        objects << u"{up: %1, key: [%2], %3}"_s.arg(QString::number(scriptKeyCount(field, test.up)),
                                                    earlierPathKeys(test.key),
                                                    earlierTestMembers(test));
    }
    return objects.isEmpty() ? QString() : u", [%1]"_s.arg(objects.join(u", "_s));
}

QString earlierPathKeys(const Path &path)
{
    QStringList keys;
    for (const PathPart &part : path) {
        if (!part.name.isEmpty())
            keys << literal(part.name);
        if (part.index >= 0)
            keys << QString::number(part.index);
    }
    return keys.join(u", "_s);
}

Qualifier qualifierOf(const TestCode &test)
{
    Qualifier qualifier{
        .up = test.up, .key = test.key, .test = test.test(), .quantifier = test.quantifier};
    for (const QString &operand : test.operands)
        qualifier.values << constantIn(operand).value_or(QString());
    return qualifier;
}

} // namespace millrace::authoring::mapping
