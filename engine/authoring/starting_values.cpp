// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/starting_values.h"

#include "engine/model/config/retry_settings.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/settings/encoding_setting.h"
#include "engine/model/settings/property_values.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

constexpr char startingQueueKey[] = "destinationConnectorProperties/queueEnabled";
constexpr char startingFirstTryKey[] = "destinationConnectorProperties/sendFirst";
constexpr char startingResponseKey[] = "sourceConnectorProperties/responseVariable";
constexpr char afterSourceTransformer[] = "Auto-generate (After source transformer)";

// OIE's pattern, without the media types of HL7 v2, X12 and EDIFACT.
constexpr char startingBinaryTypes[] =
    "application/(?!.*hl7|edi).*(?<!json|xml)$|image/.*|video/.*|audio/.*";
// Message IDs begin again when a channel is deleted and made anew, so the name has the time too.
constexpr char startingFileStem[] = "${SYSTIME}-${message.messageId}";
// With only the original name, OIE would replace a file that it has moved earlier.
constexpr char startingMovedName[] = "${SYSTIME}-${originalFilename}";
constexpr char startingKafkaKey[] = "${message.patientId}";

// A row applies to the connector types that have its setting.
struct StartingValue
{
    QByteArray type; // Empty for any type.
    QByteArray key;
    QByteArray value;
};

// A later row overrides an earlier one.
const std::vector<StartingValue> &startingTable()
{
    static const std::vector<StartingValue> table{
        {{}, "listenerConnectorProperties/host", "127.0.0.1"},

        {"HTTP Listener", startingResponseKey, afterSourceTransformer},
        {"Web Service Listener", startingResponseKey, afterSourceTransformer},
        {"DICOM Listener", startingResponseKey, afterSourceTransformer},
        {"HTTP Listener", "binaryMimeTypes", startingBinaryTypes},

        {"File Reader", "afterProcessingAction", "MOVE"},
        {"File Reader", "moveToDirectory", "${fileDirectory}/processed"},
        {"File Reader", "moveToFileName", startingMovedName},
        {"File Reader", "errorReadingAction", "MOVE"},
        {"File Reader", "errorMoveToDirectory", "${fileDirectory}/errors"},
        {"File Reader", "errorMoveToFileName", startingMovedName},
        {"Database Reader", "updateMode", "3"}, // After each message.
        {"Kafka Listener", "sourceConnectorProperties/processingThreads", "12"},

        {{}, startingQueueKey, "true"},
        {{}, startingFirstTryKey, "true"},
        {{}, RetrySettings::giveUpKey, "3"},
        // A script may have done half of its work, and another channel has its own queues.
        {"JavaScript Writer", startingQueueKey, "false"},
        {"JavaScript Writer", startingFirstTryKey, "false"},
        {"Channel Writer", startingQueueKey, "false"},
        {"Channel Writer", startingFirstTryKey, "false"},

        {{}, RetrySettings::failsOnNackKey, "true"},
        {"HTTP Sender", "responseBinaryMimeTypes", startingBinaryTypes},

        {"File Writer", "outputPattern", QByteArray(startingFileStem) + ".txt"},
        {"File Writer", "outputAppend", "false"},
        {"File Writer", "errorOnExists", "true"},
        {"File Writer", "temporary", "true"},
        {"Document Writer", "outputPattern", QByteArray(startingFileStem) + ".pdf"},
        {"Document Writer", "pluginProperties/millrace.FileExists/action", "ERROR"},
        {"Document Writer", "template",
         R"(<html><body><pre style="white-space: pre-wrap">)"
         "${XmlUtil.encode($message.encodedData)}</pre></body></html>"},
    };
    return table;
}

std::optional<QByteArray> tableValue(const ConnectorTypeInfo &type, const QByteArray &key)
{
    std::optional<QByteArray> value;
    const QByteArray name = type.transportName.toUtf8();
    for (const StartingValue &row : startingTable()) {
        if (row.key == key && (row.type.isEmpty() || row.type == name))
            value = row.value;
    }
    return value;
}

// Returns nothing if the setting starts as in OIE.
std::optional<QByteArray> startingValue(const ConnectorTypeInfo &type, const PropertySpec &spec)
{
    if (spec.kind == PropertyKind::Encoding)
        return encodingAsDeclared;
    const bool wouldSendNothing = spec.key == type.payloadKey
        && spec.kind == PropertyKind::MultiLine && spec.syntax == PropertySyntax::Plain
        && spec.defaultValue.isEmpty();
    if (wouldSendNothing)
        return "${message.encodedData}";
    return tableValue(type, spec.key);
}

QByteArray fileEndingFor(const PropertyTree &properties, const ConnectorContent &content)
{
    if (const PropertyTree *document = properties.child("documentType"))
        return '.' + document->text.trimmed().toLower();
    if (content.dataType == dicomName)
        return ".dcm";
    if (content.isBinary)
        return ".bin";
    if (content.dataType == u"HL7V2")
        return ".hl7";
    if (content.dataType == u"JSON")
        return ".json";
    return content.dataType == u"XML" || content.dataType == u"HL7V3" ? ".xml" : ".txt";
}

QByteArrayList fileNameFor(const PropertyTree &properties, const ConnectorContent &content)
{
    const bool isOurs = properties.value("outputPattern").startsWith(startingFileStem);
    if (!isOurs)
        return {};
    return {startingFileStem + fileEndingFor(properties, content)};
}

// Kafka keeps the order only among the records of one key.
QByteArrayList kafkaKeyFor(const PropertyTree &properties, const ConnectorContent &content)
{
    const QByteArray key = properties.value("recordKey").trimmed();
    const bool isOurs = key.isEmpty() || key == startingKafkaKey;
    if (!isOurs || content.dataType != u"HL7V2")
        return {};
    return {startingKafkaKey};
}

// The validator would take any other reply for a broken acknowledgment, and send the message again.
QByteArrayList validationFor(const PropertyTree &, const ConnectorContent &content)
{
    return content.dataType == u"HL7V2" ? QByteArrayList() : QByteArrayList{"false"};
}

// Otherwise the messages of one file would be sent as one.
QByteArrayList batchFor(const PropertyTree &properties, const ConnectorContent &content)
{
    const bool readsText = !properties.flag("binary", false)
        && !properties.flag("streaming/enabled", false);
    return readsText && content.dataType == u"HL7V2" ? QByteArrayList{"true"} : QByteArrayList();
}

// With one thread, a message that stays queued would hold up all partitions.
QByteArrayList queueThreadsFor(const PropertyTree &properties, const ConnectorContent &content)
{
    if (content.partitionsAtOnce < 2 || !properties.flag(startingQueueKey, false))
        return {};
    return {QByteArray::number(content.partitionsAtOnce), "partition"};
}

// OIE does not deploy a channel or connector without this element.
PropertyTree defaultResourceIds()
{
    const PropertyTree entry{
        "entry",
        {},
        {},
        {{"string", {}, "Default Resource", {}}, {"string", {}, "[Default Resource]", {}}}};
    return {"resourceIds", {{"class", "linked-hash-map"}}, {}, {entry}};
}

} // namespace

PropertyTree startingProperties(const ConnectorTypeInfo &type)
{
    PropertyTree properties{
        "properties", {{"class", type.propertiesClass}, {"version", fileVersion}}, {}, {}};
    for (const PropertySpec &spec : type.properties) {
        const std::optional<QByteArray> value = startingValue(type, spec);
        if (value || !isOptionalSetting(type, spec))
            setPropertyValue(spec, properties, value.value_or(spec.defaultValue));
    }
    for (const OptionalElement &optional : type.optionalElements)
        updateOptionalElements(type, properties, optional.whenKey);

    for (PropertyTree &part : properties.children) {
        if (part.name.endsWith("ConnectorProperties"))
            part.attributes = {{"version", fileVersion}};
        if (part.name == "sourceConnectorProperties"
            || part.name == "destinationConnectorProperties")
            part.children.push_back(defaultResourceIds());
    }
    for (const auto &[path, className] : type.elementClasses) {
        if (PropertyTree *part = properties.find(path))
            part->attributes = {{"class", className}};
    }
    return properties;
}

std::vector<SettingRule> startingRules(const ConnectorTypeInfo &type)
{
    std::vector<SettingRule> rules;
    if (tableValue(type, "outputPattern"))
        rules.push_back({{"outputPattern"}, fileNameFor});
    if (type.transportName == u"File Reader")
        rules.push_back({{"sourceConnectorProperties/processBatch"}, batchFor});
    if (type.transportName == u"Kafka Sender")
        rules.push_back({{"recordKey"}, kafkaKeyFor});
    if (type.transportName == u"TCP Sender")
        rules.push_back({{"destinationConnectorProperties/validateResponse"}, validationFor});
    if (type.mode == ConnectorMode::Destination) {
        rules.push_back({{"destinationConnectorProperties/threadCount",
                          "destinationConnectorProperties/threadAssignmentVariable"},
                         queueThreadsFor});
    }
    return rules;
}

PropertyTree startingChannelProperties()
{
    constexpr std::pair<const char *, const char *> values[] = {
        {"clearGlobalChannelMap", "true"},
        {"messageStorageMode", "DEVELOPMENT"},
        {"encryptData", "true"},
        {"encryptAttachments", "true"},
        {"encryptCustomMetaData", "true"},
        {"removeContentOnCompletion", "false"},
        {"removeOnlyFilteredOnCompletion", "false"},
        {"removeAttachmentsOnCompletion", "false"},
        {"initialState", "STARTED"},
        {"storeAttachments", "true"},
        {"metaDataColumns", ""},
        {"attachmentProperties/type", "None"},
        {"attachmentProperties/properties", ""}};
    PropertyTree properties{"properties", {{"version", fileVersion}}, {}, {}};
    for (const auto &[path, value] : values)
        properties.set(path, value);
    properties.child("attachmentProperties")->attributes = properties.attributes;
    properties.children.push_back(defaultResourceIds());
    return properties;
}

bool startsWithQueue(const ConnectorTypeInfo &type)
{
    return type.mode == ConnectorMode::Destination && tableValue(type, startingQueueKey) == "true";
}

bool isAwaitedBySender(const PropertyTree &document, const PropertyTree &destination)
{
    const PropertyTree *source = document.find("sourceConnector/properties");
    if (!source || !source->flag("sourceConnectorProperties/respondAfterProcessing", true))
        return false;
    const QString response = source->trimmed(startingResponseKey);
    if (response.isEmpty() || response == u"None" || response.startsWith(u"Auto-generate"))
        return false;

    // The postprocessor can make the response from that of a destination.
    const QString script = document.string("postprocessingScript").replace(u'"', u'\'');
    const QStringList keys{u'd' + destination.trimmed("metaDataId"), destination.trimmed("name")};
    return std::ranges::any_of(keys, [&](const QString &key) {
        return !key.isEmpty() && (response == key || script.contains(u"'%1'"_s.arg(key)));
    });
}

void removeQueueIfAwaited(const PropertyTree &document, PropertyTree &destination)
{
    if (isAwaitedBySender(document, destination))
        destination.child("properties")->set(startingQueueKey, "false");
}

} // namespace millrace::authoring
