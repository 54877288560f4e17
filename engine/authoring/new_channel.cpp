// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/new_channel.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/starting_values.h"
#include "engine/base/check.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/workspace/java_settings.h"

#include <QUuid>

#include <algorithm>

namespace millrace::authoring {

namespace {

PropertyTree versionedElement(const QByteArray &name)
{
    return {name, {{"version", fileVersion}}, {}, {}};
}

// Returns a transformer or filter without steps.
PropertyTree emptyStepList(const QByteArray &name)
{
    PropertyTree list = versionedElement(name);
    list.set("elements", {});
    return list;
}

PropertyTree newConnector(const QByteArray &element, MetaDataId id, const QString &name,
                          const ConnectorTypeInfo &type, std::vector<PropertyTree> transformers)
{
    PropertyTree connector = versionedElement(element);
    connector.set("metaDataId", QByteArray::number(id));
    connector.set("name", name.toUtf8());
    connector.children.push_back(startingProperties(type));
    std::ranges::move(transformers, std::back_inserter(connector.children));
    connector.children.push_back(emptyStepList("filter"));
    connector.set("transportName", type.transportName.toUtf8());
    connector.set("mode", type.mode == ConnectorMode::Source ? "SOURCE" : "DESTINATION");
    connector.set("enabled", "true");
    connector.set("waitForPrevious", "true");
    return connector;
}

PropertyTree sourceTransformerFor(const QString &dataType)
{
    const auto type = std::ranges::find(dataTypes(), dataType, &DataTypeDescription::name);
    MILLRACE_CHECK(type != dataTypes().end());
    PropertyTree transformer = emptyStepList("transformer");
    transformer.set("inboundDataType", {}); // OIE writes both names before their properties.
    transformer.set("outboundDataType", {});
    setDataType(transformer, DataSide::Inbound, *type);
    setDataType(transformer, DataSide::Outbound, *type);
    return transformer;
}

// Returns a transformer that has the source's outbound data type on both sides.
PropertyTree transformerAfterSource(const QByteArray &name, const PropertyTree &document)
{
    const QByteArray dataType =
        document.value("sourceConnector/transformer/outboundDataType", "HL7V2").trimmed();
    PropertyTree transformer = emptyStepList(name);
    transformer.set("inboundDataType", dataType);
    transformer.set("outboundDataType", dataType);
    const PropertyTree *settings = document.find("sourceConnector/transformer/outboundProperties");
    if (!settings)
        return transformer;
    for (const char *side : {"inboundProperties", "outboundProperties"})
        transformer.children.emplace_back(*settings).name = side;
    return transformer;
}

const ConnectorTypeInfo *typeOfElement(const PropertyTree &connector)
{
    const auto mode = connector.name == "sourceConnector" ? ConnectorMode::Source
                                                          : ConnectorMode::Destination;
    return findConnectorType(connectorTypes(), connector.trimmed("transportName"), mode);
}

} // namespace

PropertyTree newChannel(const QString &name, const ConnectorTypeInfo &source,
                        const QString &dataType)
{
    const QString fixed = fixedDataType(&source, startingProperties(source));
    PropertyTree channel = versionedElement("channel");
    channel.set("id", QUuid::createUuid().toByteArray(QUuid::WithoutBraces));
    channel.set("nextMetaDataId", "1");
    channel.set("name", name.toUtf8());
    channel.set("description", {});
    channel.set("revision", "1");
    channel.children.push_back(
        newConnector("sourceConnector", sourceMetaDataId, u"sourceConnector"_s, source,
                     {sourceTransformerFor(fixed.isEmpty() ? dataType : fixed)}));
    channel.set("destinationConnectors", {});
    channel.set("preprocessingScript", "return message;");
    for (const char *script : {"postprocessingScript", "deployScript", "undeployScript"})
        channel.set(script, "return;");
    channel.children.push_back(startingChannelProperties());
    channel.set("exportData/metadata/enabled", "true");
    channel.set("exportData/metadata/pruningSettings/archiveEnabled", "true");
    channel.set("exportData/metadata/pruningSettings/pruneErroredMessages", "false");
    return channel;
}

PropertyTree &appendDestination(PropertyTree &document, const QString &name,
                                const ConnectorTypeInfo &type)
{
    PropertyTree connector = newConnector(
        "connector", takeNextMetaDataId(document), name, type,
        {transformerAfterSource("transformer", document),
         transformerAfterSource("responseTransformer", document)});
    inheritResources(connector, document);
    applySettingRules(document, connector, type, startingRules(type));
    if (!document.child("destinationConnectors"))
        document.set("destinationConnectors", {});
    return document.child("destinationConnectors")->children.emplace_back(std::move(connector));
}

void applySettingRules(const PropertyTree &document, PropertyTree &connector,
                       const ConnectorTypeInfo &type, const std::vector<SettingRule> &rules)
{
    if (rules.empty())
        return;
    const PropertyTree *source = document.child("sourceConnector");
    const ConnectorContent content = connectorContent(document, connector,
                                                      source ? typeOfElement(*source) : nullptr);
    PropertyTree &properties = *connector.child("properties");
    for (const SettingRule &rule : rules) {
        if (!rule.completesKeys.isEmpty())
            continue;
        const QByteArrayList values = rule.values(properties, content);
        for (qsizetype at = 0; at < values.size(); ++at)
            applySettingChanges(type, properties, {{rule.keys[at], values[at]}});
    }
}

MetaDataId takeNextMetaDataId(PropertyTree &document)
{
    qint64 next = document.number("nextMetaDataId", 1);
    if (const PropertyTree *destinations = document.child("destinationConnectors")) {
        for (const PropertyTree &element : destinations->children)
            next = std::max(next, element.number("metaDataId", 0) + 1);
    }
    document.set("nextMetaDataId", QByteArray::number(next + 1));
    return MetaDataId(next);
}

void setDataType(PropertyTree &transformer, DataSide side, const DataTypeDescription &type)
{
    const bool isInbound = side == DataSide::Inbound;
    transformer.set(isInbound ? "inboundDataType" : "outboundDataType", type.name.toUtf8());
    PropertyTree properties = versionedElement(isInbound ? "inboundProperties"
                                                         : "outboundProperties");
    properties.attributes.insert(properties.attributes.begin(), {"class", type.propertiesClass});
    // OIE takes an empty list of column widths for records without any column.
    for (const PropertySpec &spec : type.properties) {
        if (spec.kind != PropertyKind::NumberList && spec.kind != PropertyKind::TextList)
            properties.set(spec.key, spec.defaultValue);
    }
    // "….hl7v2.HL7v2DataTypeProperties" has parts such as "….hl7v2.HL7v2BatchProperties".
    const QByteArray family = QByteArray(type.propertiesClass).replace("DataTypeProperties", "");
    for (PropertyTree &part : properties.children) {
        if (!part.children.empty())
            part.attributes = {{"class", family + part.name.left(1).toUpper() + part.name.mid(1)},
                               {"version", fileVersion}};
    }
    if (PropertyTree *old = transformer.child(properties.name))
        *old = std::move(properties);
    else
        transformer.children.push_back(std::move(properties));
}

} // namespace millrace::authoring
