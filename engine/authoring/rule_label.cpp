// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/rule_label.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::authoring {

namespace {

// In `field == 'A04', 'A08'`, the value is not what the field is compared with.
bool hasLooseValue(const PropertyTree &step)
{
    static const QRegularExpression enclosed(
        uR"re('(?:[^'\\]|\\.)*+'|"(?:[^"\\]|\\.)*+"|[(\[](?:(?R)|[^()\[\]])*+[)\]])re"_s);
    const PropertyTree *values = step.child("values");
    return values && std::ranges::any_of(values->children, [](const PropertyTree &value) {
               return QString::fromUtf8(value.text).remove(enclosed).contains(u',');
           });
}

QRegularExpressionMatch matchHl7Label(const QString &label)
{
    static const QRegularExpression parts(
        uR"(^([A-Z][A-Z0-9]{2})(\[\w+\])?(?:-(\d+)(\[\w+\])?[\d.]*)?$)"_s);
    return parts.match(label);
}

// Returns whether the segment (1) or the field (3) of such a match may repeat.
bool mayRepeatInLabel(const QRegularExpressionMatch &label, int group)
{
    const QString name = group == 1 ? label.captured(1)
                                    : u"%1.%2"_s.arg(label.captured(1), label.captured(3));
    return label.hasCaptured(group) && mapping::mayRepeatInHl7({name});
}

// Without an index, several items become their XML, which equals no value.
bool lacksIndex(const QString &field)
{
    const QRegularExpressionMatch label = matchHl7Label(field);
    return label.hasCaptured(3)
        && ((mayRepeatInLabel(label, 1) && !label.hasCaptured(2))
            || (mayRepeatInLabel(label, 3) && !label.hasCaptured(4)));
}

} // namespace

QString expressionText(const QString &expression)
{
    static const QRegularExpression field(QStringLiteral(
        R"re(^(?:msg|tmp)((?:\[(?:'[^'\]]+'|"[^"\]]+"|[\w$]+)\]|\.[A-Za-z_$][\w$]*(?!\())+?)(?:\.toString\(\))?;?$)re"));
    static const QRegularExpression key(
        QStringLiteral(R"re(\['([^']+)'\]|\["([^"]+)"\]|\[([\w$]+)\]|\.([A-Za-z_$][\w$]*))re"));
    static const QRegularExpression hl7(
        QStringLiteral(R"re(^([A-Z][A-Z0-9]{2})\.(\d+)(?:\.(\d+(?:\.\d+)?))?$)re"));
    const QString text = mapping::withoutGuards(expression.trimmed());
    const auto match = field.match(text);
    if (!match.hasMatch())
        return expression.trimmed().section(QLatin1Char('\n'), 0, 0).simplified();

    QStringList names;
    QString last;
    QString segmentIndex;
    QString fieldIndex;
    for (auto keys = key.globalMatch(match.captured(1)); keys.hasNext();) {
        const auto part = keys.next();
        if (!part.captured(3).isEmpty()) {
            if (names.isEmpty())
                return text;
            names.last() += u"[%1]"_s.arg(part.captured(3));
            (names.size() == 1 ? segmentIndex : fieldIndex) = u"[%1]"_s.arg(part.captured(3));
            continue;
        }
        last = part.captured(1) + part.captured(2) + part.captured(4);
        names << last;
    }

    const auto hl7Name = hl7.match(last);
    if (!hl7Name.hasMatch() || names.size() > 4)
        return names.join(QLatin1Char('.'));

    const QString component = hl7Name.captured(3);
    return hl7Name.captured(1) + segmentIndex + QLatin1Char('-') + hl7Name.captured(2) + fieldIndex
        + (component.isEmpty() ? QString() : QLatin1Char('.') + component);
}

QString fieldLabel(const QString &expression)
{
    static const QRegularExpression hl7(
        QStringLiteral(R"re(^[A-Z][A-Z0-9]{2}(\[\w+\])?-\d+(\[\w+\])?[\d.]*$)re"));
    QString text = expressionText(expression);
    const auto match = hl7.match(text);
    for (const int group : {2, 1}) {
        bool isNumber = false;
        const int index = match.captured(group).mid(1).section(u']', 0, 0).toInt(&isNumber);
        if (isNumber)
            text.replace(match.capturedStart(group), match.capturedLength(group),
                         u"[%1]"_s.arg(qint64(index) + 1));
    }
    return text;
}

QString positionLabel(const QString &expression)
{
    QString text = fieldLabel(expression);
    const QRegularExpressionMatch label = matchHl7Label(text);
    if (!label.hasMatch() || text == expression.trimmed())
        return text;

    // fieldLabel() cannot tell a segment from an element of another format.
    bool isNumber = false;
    const int index = label.captured(2).mid(1).section(u']', 0, 0).toInt(&isNumber);
    if (isNumber && !label.hasCaptured(3)) {
        const bool isImplied = index == 0 && !mayRepeatInLabel(label, 1);
        return label.captured(1) + (isImplied ? QString() : u"[%1]"_s.arg(qint64(index) + 1));
    }
    for (const int group : {4, 2}) {
        if (label.captured(group) == u"[1]" && !mayRepeatInLabel(label, group - 1))
            text.remove(label.capturedStart(group), label.capturedLength(group));
    }
    return text;
}

QString conditionLabelOf(const PropertyTree &step)
{
    if (const std::optional<mapping::FieldRule> rule = mapping::fieldRuleOf(step))
        return rule->label().replace(u'=' + mapping::refusedCode({}), QString());

    const QString code = step.string("field");
    if (mapping::refusedText(code) != code)
        return mapping::refusedText(code).simplified();

    // The comment at the start of generated code no longer describes it once it has been edited.
    if (code.startsWith(u"(function") && step.trimmed("condition") == u"EQUALS"
        && mapping::comparedValuesOf(step) == QStringList(u"true"_s))
        return u"JavaScript"_s;

    QString field = positionLabel(code);
    mapping::FieldTest test = mapping::FieldTest::ofBuilder({}, step);
    const QByteArray condition = step.value("condition", "EXISTS").trimmed();
    if (field.isEmpty())
        return u"no field yet"_s;
    if (condition.contains("EQUAL") && hasLooseValue(step))
        return u"%1: each value needs its own row"_s.arg(field);

    const bool readsFirstSubcomponent = code.contains(u".children()[0])")
        && matchHl7Label(field).hasMatch();
    if (readsFirstSubcomponent && !test.comparesPlainCodes())
        field += u".1"_s;
    if (matchHl7Label(field).hasMatch())
        test.values = mapping::withoutHl7Escapes(test.values);

    // A message such as an A17 has several patients, of which this code reads the first.
    static const QRegularExpression firstPatient(uR"(\['(PID|PD1|PV1|PV2)'\]\[0\])"_s);
    if (code.contains(firstPatient) && field.indexOf(u'-') == 3)
        field.insert(3, u"[1]"_s);

    // In JavaScript, these test a length, which is not always that of a text.
    if (condition.contains("EXIST") && !code.trimmed().endsWith(u".toString()"))
        return field + (condition == "EXISTS" ? u" exists"_s : u" does not exist"_s);

    WrittenComparison comparison = test.comparison();
    comparison.field = field;
    for (ComparedValue &value : comparison.values) {
        if (value.kind == ComparedValue::Kind::Script)
            value.text = fieldLabel(value.text);
    }
    const QString text = conditionLabel({comparison});
    if (!lacksIndex(field) || !condition.contains("EQUAL"))
        return text;
    return text + (condition == "EQUALS" ? u" (unless it repeats)"_s : u" (or it repeats)"_s);
}

} // namespace millrace::authoring
