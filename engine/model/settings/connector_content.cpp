// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/connector_content.h"

#include "engine/model/settings/property_values.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Returns whether a step in `element` assigns to `msg` as a whole.
bool replacesMessage(const PropertyTree &element)
{
    static const QRegularExpression assignment(uR"((?<![\w.])msg\s*\+?=(?!=))"_s);
    if (!element.flag("enabled", true))
        return false;
    return element.string("script").contains(assignment)
        || element.trimmed("messageSegment") == u"msg"
        || std::ranges::any_of(element.children, replacesMessage);
}

} // namespace

QString fixedDataType(const ConnectorTypeInfo *type, const PropertyTree &properties)
{
    return type && type->dataType ? type->dataType(properties) : QString();
}

bool dataTypeSuits(const QString &actual, const QString &fixed)
{
    return fixed.isEmpty() || actual == fixed || actual == u"RAW"
        || (fixed == u"XML" && actual == u"HL7V3") || (fixed == u"RAW" && actual == dicomName);
}

ConnectorContent connectorContent(const PropertyTree &document, const PropertyTree &connector,
                                  const ConnectorTypeInfo *source)
{
    const PropertyTree *first = document.child("sourceConnector");
    const PropertyTree *settings = first ? first->child("properties") : nullptr;
    const QString dataType = connector.trimmed(
        &connector == first ? "transformer/inboundDataType" : "transformer/outboundDataType");
    const bool isFromKafka = settings && first->trimmed("transportName") == u"Kafka Listener";
    const int partitions = isFromKafka
        ? int(settings->number("sourceConnectorProperties/processingThreads", 1))
        : 0;
    if (dataType == dicomName || !settings)
        return {dataType, dataType == dicomName, false, partitions};

    const auto passesOn = [](const PropertyTree &each) {
        return each.trimmed("transformer/inboundDataType") == u"RAW"
            && each.trimmed("transformer/outboundDataType") == u"RAW"
            && each.trimmed("transformer/outboundTemplate").isEmpty()
            && !(each.find("transformer/elements")
                 && replacesMessage(*each.find("transformer/elements")));
    };
    const bool isDecoded =
        document.string("preprocessingScript").contains(u"decode"_s, Qt::CaseInsensitive);
    const QString produced = fixedDataType(source, *settings);
    const bool readsBinary = produced == u"RAW" || produced == dicomName;
    return {dataType, readsBinary && !isDecoded && passesOn(*first) && passesOn(connector), false,
            partitions};
}

QByteArrayList ruleSettingValues(const ConnectorTypeInfo &type, const SettingRule &rule,
                                 const PropertyTree &properties)
{
    QByteArrayList values;
    for (const QByteArray &key : rule.keys) {
        const auto spec = std::ranges::find(type.properties, key, &PropertySpec::key);
        values << propertyValue(*spec, properties).trimmed();
    }
    return values;
}

bool omitsPixelData(const ConnectorTypeInfo &type, const PropertyTree &properties,
                    const ConnectorContent &content)
{
    const QByteArray payload = properties.value(type.payloadKey);
    const bool hasMessage = payload.contains("message.encodedData")
        || payload.contains("message.rawData") || payload.contains(".getEncodedData(")
        || payload.contains(".getRawData(");
    const bool hasPixels = payload.contains("DICOMMESSAGE") || payload.contains("DICOMUtil");
    return content.dataType == dicomName && hasMessage && !hasPixels;
}

} // namespace millrace
