// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/template_variables.h"

#include "engine/authoring/data_types.h"
#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QRegularExpression>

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

// In "${api.url}", the dot would select a property of the variable "api".
TemplateVariable mapVariable(const QString &key, const QString &what)
{
    static const QRegularExpression plainName(uR"(\A[A-Za-z_]\w*\z)"_s);
    const QString reference = key.contains(plainName)
        ? key
        : u"maps.get('%1')"_s.arg(QString(key).replace(u'\'', u"''"_s));
    return {key, u"${%1}"_s.arg(reference), what, TemplateFormat::Text};
}

TemplateFormat formatOfDataType(const QString &name)
{
    const TextKind syntax = authoring::dataFormat(name).syntax;
    if (syntax == TextKind::Xml)
        return TemplateFormat::Xml;
    return syntax == TextKind::Json ? TemplateFormat::Json : TemplateFormat::Text;
}

TemplateFormat transformedFormatOf(const QString &dataType)
{
    switch (authoring::dataFormat(dataType).serialization) {
    case SerializationKind::Xml: return TemplateFormat::Xml;
    case SerializationKind::Json: return TemplateFormat::Json;
    case SerializationKind::Raw: break;
    }
    return TemplateFormat::Text;
}

} // namespace

qsizetype VariableSources::bytes() const
{
    return std::accumulate(
        scripts.begin(), scripts.end(), qsizetype(0),
        [](qsizetype sum, const QByteArray &script) { return sum + script.size(); });
}

VariableSources variableSources(const ChannelConfig &channel, MetaDataId edited)
{
    VariableSources found;
    if (const ConnectorConfig *connector = channel.connector(edited)) {
        found.inboundType = connector->transformer.inbound.name;
        found.outboundType = connector->transformer.outbound.name;
    }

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

QStringList responseKeys(const ChannelConfig &channel)
{
    static const QRegularExpression put(
        uR"((?:\bresponseMap\s*\.\s*put|\$r)\s*\(\s*['"]([^'"\\\n]+)['"]\s*,)"_s);
    std::set<QString> keys;
    const QByteArrayList scripts = variableSources(channel).scripts
        + QByteArrayList{channel.scripts.postprocessing.toUtf8()};
    for (const QByteArray &script : scripts) {
        if (!script.contains("responseMap") && !script.contains("$r"))
            continue;
        for (const QRegularExpressionMatch &match : put.globalMatch(QString::fromUtf8(script)))
            keys.insert(match.captured(1));
    }
    return {keys.begin(), keys.end()};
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
        variables.push_back(mapVariable(name, TemplateVariablesTr::tr("Set by this channel")));
    for (const QString &key : texts.configurationKeys) {
        if (!names.contains(key))
            variables.push_back(mapVariable(key, TemplateVariablesTr::tr("Configuration map")));
    }

    const auto add = [&variables](const QString &name, const QString &what,
                                  std::optional<TemplateFormat> format = {}) {
        variables.push_back({name, u"${%1}"_s.arg(name), what, format});
    };
    add(u"message.encodedData"_s, TemplateVariablesTr::tr("Encoded data"),
        formatOfDataType(texts.outboundType));
    add(u"message.transformedData"_s, TemplateVariablesTr::tr("Transformed data"),
        transformedFormatOf(texts.outboundType));
    add(u"message.rawData"_s, TemplateVariablesTr::tr("Raw data of this connector"),
        formatOfDataType(texts.inboundType));
    add(u"message.messageId"_s, TemplateVariablesTr::tr("Message ID"));
    add(u"originalFilename"_s, TemplateVariablesTr::tr("Original file name"), TemplateFormat::Text);
    add(u"channelName"_s, TemplateVariablesTr::tr("Channel name"), TemplateFormat::Text);
    add(u"channelId"_s, TemplateVariablesTr::tr("Channel ID"));
    add(u"date.get('yyyyMMddHHmmss')"_s, TemplateVariablesTr::tr("Formatted current time"));
    add(u"SYSTIME"_s, TemplateVariablesTr::tr("Current time in milliseconds"));
    add(u"UUID"_s, TemplateVariablesTr::tr("Unique ID"));
    add(u"COUNT"_s, TemplateVariablesTr::tr("Incrementing counter"));
    return variables;
}

TemplateFormat formatOfTemplate(const PropertySpec &spec, const QString &text)
{
    static const QRegularExpression singleReference(uR"(\A\s*\$\{[^}\s]*\}?\s*\z)"_s);
    static const QRegularExpression xml(uR"(\A\s*<[?!A-Za-z])"_s);
    static const QRegularExpression json(uR"(\A\s*(\[\s*\{?|\{)\s*")"_s);
    if (targetOf(spec) != TemplateTarget::Content || text.contains(singleReference))
        return TemplateFormat::Text;
    if (spec.syntax == PropertySyntax::Xml || text.contains(xml))
        return TemplateFormat::Xml;
    return text.contains(json) ? TemplateFormat::Json : TemplateFormat::Text;
}

std::vector<TemplateVariable> withEscapedForms(const std::vector<TemplateVariable> &variables,
                                               TemplateFormat format)
{
    if (format == TemplateFormat::Text)
        return variables;

    const bool isXml = format == TemplateFormat::Xml;
    const QString call = isXml ? u"${XmlUtil.encode($%1)}"_s : u"${JsonUtil.escape($%1)}"_s;
    const QString what = isXml ? TemplateVariablesTr::tr("%1, escaped for XML")
                               : TemplateVariablesTr::tr("%1, escaped for a JSON string");
    std::vector<TemplateVariable> first;
    std::vector<TemplateVariable> last;
    for (const TemplateVariable &plain : variables) {
        if (!plain.format) {
            first.push_back(plain);
            continue;
        }
        const TemplateVariable escaped{plain.name, call.arg(plain.text.mid(2).chopped(1)),
                                       what.arg(plain.what)};
        const bool fits = plain.format == format;
        first.push_back(fits ? plain : escaped);
        last.push_back(fits ? escaped : plain);
    }
    first.insert(first.end(), last.begin(), last.end());
    return first;
}

} // namespace millrace::ui
