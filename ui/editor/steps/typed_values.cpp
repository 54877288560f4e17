// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/typed_values.h"

#include "engine/authoring/hl7_names.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

const ConditionSyntax ruleValueSyntax{isFieldName, ConditionSyntax::Values::TextsAndScripts};

bool isJsonKeyword(const QString &value)
{
    return value == u"true" || value == u"false" || value == u"null";
}

} // namespace

bool isFieldName(const QString &text)
{
    static const QRegularExpression hl7(
        uR"(\A([A-Z][A-Z\d]{2})(\[\d+\])?[-.][1-9]\d?(\[\d+\])?(\.\d+){0,2}\z)"_s);
    const QString segment = hl7.match(text.toUpper()).captured(1);
    if (!segment.isEmpty())
        return segment.startsWith(u'Z') || Hl7Names::isStandardSegment(segment);
    return !text.contains(u' ')
        && (text.startsWith(u"$.") || text.startsWith(u"$[") || text.startsWith(u"/*/"));
}

QStringList ruleValues(const QString &typed, const QString &field)
{
    const QString whole = typed.trimmed();
    if (whole.startsWith(u'=') && whole.size() > 1)
        return {whole.mid(1).trimmed()};

    // In JavaScript, 5 equals '5', but true does not equal 'true'.
    const bool testsText = field.isEmpty() || field.trimmed().endsWith(u".toString()")
        || field.startsWith(u"String(");
    if (const QStringList words = splitOutsideQuotes(whole, u","_s);
        !testsText && std::ranges::all_of(words, isJsonKeyword))
        return words;

    const Result<std::vector<ComparedValue>> values = parseComparedValues(whole, ruleValueSyntax);
    if (!values)
        return {refusedCode(whole)};
    QStringList expressions;
    for (const ComparedValue &value : *values)
        expressions << authoring::mapping::comparedValueCode(value);
    return expressions;
}

std::optional<QString> refusedRuleValue(const QString &expression)
{
    if (refusedText(expression) == expression)
        return std::nullopt;
    const auto values = parseComparedValues(refusedText(expression), ruleValueSyntax);
    return values ? std::nullopt : std::optional(values.error().message);
}

QString shownRuleValue(const QString &expression)
{
    static const QRegularExpression word(uR"(\A[\w.-]+\z)"_s);
    if (refusedRuleValue(expression))
        return refusedText(expression);

    const ComparedValue value = authoring::mapping::comparedValueIn(expression);
    const auto bare = parseComparedValues(value.text, ruleValueSyntax);
    const bool needsNoQuotes = value.text.contains(word) && !isJsonKeyword(value.text) && bare
        && *bare == std::vector{value};
    return needsNoQuotes ? value.text : comparedValueLabel(value);
}

} // namespace millrace::ui
