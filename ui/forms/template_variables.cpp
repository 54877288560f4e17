// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/forms/template_variables.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"

#include <QCoreApplication>

#include <algorithm>
#include <numeric>
#include <set>

namespace millrace::ui {

namespace {

struct TemplateVariablesTr
{
    Q_DECLARE_TR_FUNCTIONS(TemplateVariables)
};

void collectFromStep(const PropertyTree &step, VariableSources &found)
{
    if (step.name.endsWith(".MapperStep"))
        found.variables << step.value("variable");
    else if (step.name.endsWith(".XsltStep"))
        found.variables << step.value("resultVariable");
    if (QByteArray script = step.value("script"); !script.isEmpty())
        found.scripts << std::move(script);
    if (const PropertyTree *children = step.find("properties/children")) { // Of an Iterator.
        for (const PropertyTree &child : children->children)
            collectFromStep(child, found);
    }
}

void collectFromElements(const std::vector<ScriptElement> &elements, VariableSources &found)
{
    for (const ScriptElement &element : elements)
        collectFromStep(element.properties, found);
}

} // namespace

qsizetype VariableSources::bytes() const
{
    return std::accumulate(
        scripts.begin(), scripts.end(), qsizetype(0),
        [](qsizetype sum, const QByteArray &script) { return sum + script.size(); });
}

VariableSources variableSources(const ChannelConfig &channel)
{
    VariableSources found;
    found.scripts << channel.scripts.preprocessing.toUtf8() << channel.scripts.deploy.toUtf8();
    std::vector<const ConnectorConfig *> connectors{&channel.source};
    for (const ConnectorConfig &destination : channel.destinations)
        connectors.push_back(&destination);
    for (const ConnectorConfig *connector : connectors) {
        found.scripts << connector->properties.value("script");
        collectFromElements(connector->filter.rules, found);
        collectFromElements(connector->transformer.steps, found);
        if (connector->responseTransformer)
            collectFromElements(connector->responseTransformer->steps, found);
    }
    return found;
}

bool isVariableInUse(const VariableSources &sources, const QString &name)
{
    // A map variable would hide these, and "message" would break ${message.encodedData}.
    static const QStringList builtIn{u"message"_s,   u"date"_s,        u"maps"_s,
                                     u"channelId"_s, u"channelName"_s, u"originalFilename"_s};
    const QByteArray text = name.toUtf8();
    const auto isSame = [&text](const QByteArray &variable) { return variable.trimmed() == text; };
    const auto assigns = [&](const QByteArray &script) {
        return script.contains(text)
            && authoring::scriptSymbols(script).assignedMapKeys.contains(name);
    };
    return builtIn.contains(name) || std::ranges::any_of(sources.variables, isSame)
        || std::ranges::any_of(sources.scripts, assigns);
}

std::vector<TemplateVariable> templateVariables(const VariableSources &texts)
{
    std::set<QString> names;
    for (const QByteArray &variable : texts.variables)
        names.insert(QString::fromUtf8(variable).trimmed());
    for (const QByteArray &script : texts.scripts)
        names.merge(authoring::scriptSymbols(script).assignedMapKeys);
    names.erase(QString());

    std::vector<TemplateVariable> variables;
    for (const QString &name : names)
        variables.push_back({u"${%1}"_s.arg(name), TemplateVariablesTr::tr("Set by this channel")});
    for (const QString &key : texts.configurationKeys) {
        if (!names.contains(key))
            variables.push_back(
                {u"${%1}"_s.arg(key), TemplateVariablesTr::tr("Configuration map")});
    }
    const TemplateVariable always[] = {
        {u"${message.encodedData}"_s, TemplateVariablesTr::tr("Encoded data")},
        {u"${message.transformedData}"_s, TemplateVariablesTr::tr("Transformed data")},
        {u"${message.rawData}"_s, TemplateVariablesTr::tr("Raw data of this connector")},
        {u"${message.messageId}"_s, TemplateVariablesTr::tr("Message ID")},
        {u"${originalFilename}"_s, TemplateVariablesTr::tr("Original file name")},
        {u"${channelName}"_s, TemplateVariablesTr::tr("Channel name")},
        {u"${channelId}"_s, TemplateVariablesTr::tr("Channel ID")},
        {u"${date.get('yyyyMMddHHmmss')}"_s, TemplateVariablesTr::tr("Formatted current time")},
        {u"${SYSTIME}"_s, TemplateVariablesTr::tr("Current time in milliseconds")},
        {u"${UUID}"_s, TemplateVariablesTr::tr("Unique ID")},
        {u"${COUNT}"_s, TemplateVariablesTr::tr("Incrementing counter")},
    };
    variables.insert(variables.end(), std::begin(always), std::end(always));
    return variables;
}

} // namespace millrace::ui
