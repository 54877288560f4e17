// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/step_text.h"

#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"

#include <QCoreApplication>
#include <QFileInfo>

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
    if (step.trimmed("field").isEmpty())
        return stepKindName(StepKind::DestinationSetFilter);

    const QString behavior = step.trimmed("behavior", u"REMOVE"_s);
    if (behavior == QLatin1String("REMOVE_ALL"))
        return StepTextTr::tr("Remove all if %1").arg(authoring::conditionLabelOf(step));
    const QString names = destinationsText(step, channel);
    return behavior == QLatin1String("REMOVE")
        ? StepTextTr::tr("Remove %1 if %2").arg(names, authoring::conditionLabelOf(step))
        : StepTextTr::tr("Keep only %1 if %2").arg(names, authoring::conditionLabelOf(step));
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
                                               : authoring::conditionLabelOf(step);
    case StepKind::Mapper: return mapperText(step);
    case StepKind::MessageBuilder: return builderText(step);
    case StepKind::JavaScript: return scriptText(step.string("script"));
    case StepKind::Xslt: {
        const QString variable = step.trimmed("resultVariable");
        return variable.isEmpty() ? stepKindName(StepKind::Xslt)
                                  : StepTextTr::tr("XSLT into %1").arg(variable);
    }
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
