// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/step_text.h"

#include "engine/authoring/mapping/conditions.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"
#include "ui/common/document/field_rule.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

struct StepTextTr
{
    Q_DECLARE_TR_FUNCTIONS(StepText)
};

QString expressionAt(const PropertyTree &step, const char *path)
{
    return fieldLabel(step.string(path));
}

// 'ORU' is shown as ORU. So ORU without quotes, which is usually a mistake, must look different.
QString comparedText(const QString &expression)
{
    static const QRegularExpression literal(QStringLiteral(R"re(^(['"])([\w^.-]+)\1$)re"));
    static const QRegularExpression name(QStringLiteral(R"re(^[A-Za-z_][\w^.-]*$)re"));
    const QString text = expression.simplified();
    if (const auto match = literal.match(text); match.hasMatch())
        return match.captured(2);
    return name.match(text).hasMatch() ? StepTextTr::tr("the variable %1").arg(text)
                                       : fieldLabel(text);
}

QString valuesText(QStringList values)
{
    for (QString &value : values)
        value = comparedText(value);
    return values.isEmpty() ? u"''"_s : values.join(StepTextTr::tr(" or "));
}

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

QString comparisonText(const QString &field, const QByteArray &condition, const QStringList &values)
{
    if (condition == "EXISTS")
        return StepTextTr::tr("%1 exists").arg(field);
    if (condition == "NOT_EXIST")
        return StepTextTr::tr("%1 does not exist").arg(field);
    if (condition == "EQUALS")
        return StepTextTr::tr("%1 is %2").arg(field, valuesText(values));
    if (condition == "NOT_EQUAL")
        return StepTextTr::tr("%1 is not %2").arg(field, valuesText(values));
    if (condition == "CONTAINS")
        return StepTextTr::tr("%1 contains %2").arg(field, valuesText(values));
    if (condition == "NOT_CONTAIN")
        return StepTextTr::tr("%1 does not contain %2").arg(field, valuesText(values));
    return QString::fromUtf8(condition);
}

// "Every OBX-8 is not N" could also be read as "not every", so it becomes "no OBX-8 is N".
QString quantifiedText(const QString &field, const FieldTest &test)
{
    if (test.quantifier == authoring::mapping::Quantifier::Any)
        return comparisonText(StepTextTr::tr("any %1").arg(field), test.condition, test.values);
    if (!test.condition.startsWith("NOT_"))
        return comparisonText(StepTextTr::tr("every %1").arg(field), test.condition, test.values);
    return comparisonText(StepTextTr::tr("no %1", "none of the values of a field").arg(field),
                          test.condition.mid(4) + 'S', test.values);
}

QString fieldRuleText(const FieldRule &rule)
{
    const auto textOf = [&rule](const FieldTest &test, bool namesQuantifier) {
        const QString field = rule.nameOf(test.field);
        return namesQuantifier || test.quantifier != test.usualQuantifier()
            ? quantifiedText(field, test)
            : comparisonText(field, test.condition, test.values);
    };
    QStringList selections;
    for (const FieldTest &key : rule.where)
        selections << textOf(key, false);
    const QString text = textOf(rule.test, rule.expectsSeveral);
    return selections.isEmpty()
        ? text
        : StepTextTr::tr("%1, where %2").arg(text, selections.join(StepTextTr::tr(" and ")));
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
    return label.hasCaptured(group) && authoring::mapping::mayRepeatInHl7({name});
}

QString conditionText(const PropertyTree &step)
{
    if (const std::optional<FieldRule> rule = fieldRuleOf(step))
        return fieldRuleText(*rule);

    const QString field = positionLabel(step.string("field"));
    const QByteArray condition = step.value("condition", "EXISTS").trimmed();
    if (field.isEmpty())
        return StepTextTr::tr("no field yet");
    if (condition.contains("EQUAL") && hasLooseValue(step))
        return StepTextTr::tr("%1: each value needs its own row").arg(field);

    // Without an index, several items become their XML, which equals no value.
    const QString text = comparisonText(field, condition, comparedValuesOf(step));
    const QRegularExpressionMatch label = matchHl7Label(field);
    const bool lacksIndex = (mayRepeatInLabel(label, 1) && !label.hasCaptured(2))
        || (mayRepeatInLabel(label, 3) && !label.hasCaptured(4));
    if (!lacksIndex || !label.hasCaptured(3) || !condition.contains("EQUAL"))
        return text;
    return condition == "EQUALS" ? StepTextTr::tr("%1, unless it repeats").arg(text)
                                 : StepTextTr::tr("%1, or it repeats").arg(text);
}

// The hidden first step of a generated loop does not count.
size_t listedRows(const PropertyTree &step)
{
    size_t count = step.value("name") == "Next item" && step.value("script").contains("inItem") ? 0
                                                                                                : 1;
    if (const PropertyTree *inner = step.find("properties/children")) {
        for (const PropertyTree &child : inner->children)
            count += listedRows(child);
    }
    return count;
}

QString destinationsText(const PropertyTree &step, const ChannelConfig &channel)
{
    QStringList names;
    if (const PropertyTree *list = step.child("metaDataIds")) {
        for (const PropertyTree &id : list->children) {
            const ConnectorConfig *destination = channel.connector(id.text.trimmed().toInt());
            names << (destination ? destination->name : QString::fromUtf8(id.text.trimmed()));
        }
    }
    return names.isEmpty() ? StepTextTr::tr("no destination") : names.join(QLatin1String(", "));
}

QString destinationSetText(const PropertyTree &step, const ChannelConfig &channel)
{
    const QString behavior = step.trimmed("behavior", u"REMOVE"_s);
    if (behavior == QLatin1String("REMOVE_ALL"))
        return StepTextTr::tr("Remove all if %1").arg(conditionText(step));
    const QString names = destinationsText(step, channel);
    return behavior == QLatin1String("REMOVE")
        ? StepTextTr::tr("Remove %1 if %2").arg(names, conditionText(step))
        : StepTextTr::tr("Keep only %1 if %2").arg(names, conditionText(step));
}

QString mapperText(const PropertyTree &step)
{
    const QString variable = step.trimmed("variable");
    const QString mapping = expressionAt(step, "mapping");
    if (variable.isEmpty())
        return stepKindName(StepKind::Mapper);
    const QString from = mapping.isEmpty() ? variable : u"%1 ← %2"_s.arg(variable, mapping);
    const QByteArray scope = step.value("scope", "CHANNEL").trimmed();
    if (scope == "CONNECTOR")
        return StepTextTr::tr("%1, connector map").arg(from);
    if (scope == "GLOBAL_CHANNEL")
        return StepTextTr::tr("%1, global channel map").arg(from);
    if (scope == "GLOBAL")
        return StepTextTr::tr("%1, global map").arg(from);
    return scope == "RESPONSE" ? StepTextTr::tr("%1, response map").arg(from) : from;
}

QString builderText(const PropertyTree &step)
{
    const QString target = expressionAt(step, "messageSegment");
    const QString mapping = expressionAt(step, "mapping");
    if (target.isEmpty())
        return stepKindName(StepKind::MessageBuilder);
    return mapping.isEmpty() ? StepTextTr::tr("Clear %1").arg(target)
                             : u"%1 ← %2"_s.arg(target, mapping);
}

QString scriptText(const QString &script)
{
    const QString text = script.trimmed();
    return text.isEmpty()
        ? StepTextTr::tr("JavaScript, empty")
        : StepTextTr::tr("JavaScript, %n lines", nullptr, int(text.count(QLatin1Char('\n'))) + 1);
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
    const QString text = authoring::mapping::withoutGuards(expression.trimmed());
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

QString stepTitle(const PropertyTree &step, const ChannelConfig &channel)
{
    const StepKind kind = stepKind(step.name);
    const QString name = step.string("name").simplified();
    // Editors name a Mapper after its variable, and OIE names a rule after its expression.
    const bool isGenerated = (kind == StepKind::Mapper && name == step.trimmed("variable"))
        || (kind == StepKind::RuleBuilder && name.startsWith(u"Accept message if \""));
    if (!name.isEmpty() && !isGenerated)
        return name;
    const QString line = step.trimmed("script").section(u'\n', 0, 0).left(200).simplified();
    return kind == StepKind::JavaScript && !line.isEmpty() ? line : stepSummary(step, channel);
}

size_t listedStepCount(const TransformerConfig &transformer)
{
    size_t count = 0;
    for (const ScriptElement &step : transformer.steps)
        count += authoring::mapping::isHelperStep(step.properties) ? 0
                                                                   : listedRows(step.properties);
    return count;
}

int hiddenStepsOf(const ChannelConfig &channel, const StepList &list)
{
    const ConnectorConfig *connector = channel.connector(list.connector);
    if (!connector || list.part == StepPart::Filter)
        return 0;
    if (list.part == StepPart::Transformer)
        return hiddenLeadingSteps(connector->transformer.steps);
    return connector->responseTransformer
        ? hiddenLeadingSteps(connector->responseTransformer->steps)
        : 0;
}

QString stepSummary(const PropertyTree &step, const ChannelConfig &channel)
{
    switch (stepKind(step.name)) {
    case StepKind::RuleBuilder:
        return step.trimmed("field").isEmpty() ? stepKindName(StepKind::RuleBuilder)
                                               : conditionText(step);
    case StepKind::Mapper: return mapperText(step);
    case StepKind::MessageBuilder: return builderText(step);
    case StepKind::JavaScript: return scriptText(step.string("script"));
    case StepKind::Xslt: return StepTextTr::tr("XSLT into %1").arg(step.string("resultVariable"));
    case StepKind::ExternalScript: {
        const QString file = QFileInfo(step.trimmed("scriptPath")).fileName();
        return file.isEmpty() ? StepTextTr::tr("External Script")
                              : StepTextTr::tr("Run %1").arg(file);
    }
    case StepKind::DestinationSetFilter: return destinationSetText(step, channel);
    case StepKind::Iterator: {
        const QString target = expressionAt(step, "properties/target");
        return target.isEmpty() ? StepTextTr::tr("Iterator")
                                : StepTextTr::tr("For each %1").arg(target);
    }
    case StepKind::Unknown: break;
    }
    return QString::fromUtf8(step.name.mid(step.name.lastIndexOf('.') + 1));
}

} // namespace millrace::ui
