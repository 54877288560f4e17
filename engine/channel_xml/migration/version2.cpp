// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/migration/format_change.h"
#include "engine/channel_xml/migration/property_list.h"
#include "engine/channel_xml/workspace_xml.h"

#include <algorithm>

namespace millrace::migration {

namespace {

void copyHl7(PropertyList &old, PropertyTree &tree)
{
    PropertyTree &parser = ensureElement(tree, "serializationProperties");
    old.copy(parser,
             {{"handleRepetitions", "false"},
              {"handleSubcomponents", "false"},
              {"stripNamespaces", "true"},
              {"convertLineBreaks", "true", "convertLFtoCR"}});
    for (const char *name : {"serializationProperties", "deserializationProperties"}) {
        old.copy(ensureElement(tree, name),
                 {{"useStrictParser", "false"},
                  {"useStrictValidation", "false"},
                  {"segmentDelimiter", "\\r"}});
    }
    old.copy(
        ensureElement(tree, "responseValidationProperties"),
        {{"successfulACKCode", "AA,CA"}, {"errorACKCode", "AE,CE"}, {"rejectedACKCode", "AR,CR"}});
}

void copyAcknowledgments(PropertyList &old, PropertyTree &tree)
{
    old.copy(ensureElement(tree, "responseGenerationProperties"),
             {{"segmentDelimiter", "\\r"},
              {"successfulACKCode", "AA", "ackCodeSuccessful"},
              {"successfulACKMessage", "", "ackMsgSuccessful"},
              {"errorACKCode", "AE", "ackCodeError"},
              {"errorACKMessage", "An Error Occurred Processing Message.", "ackMsgError"},
              {"rejectedACKCode", "AR", "ackCodeRejected"},
              {"rejectedACKMessage", "Message Rejected.", "ackMsgRejected"},
              {"msh15ACKAccept", "false", "checkMSH15"}});
}

void copyDelimited(PropertyList &old, PropertyTree &tree)
{
    const auto copyList = [&old](PropertyTree &part, const char *name, const char *itemName) {
        const QByteArray items = old.value(name).trimmed();
        for (const QByteArray &item : items.isEmpty() ? QByteArrayList() : items.split(','))
            ensureElement(part, name).children.push_back(element(itemName, item.trimmed()));
    };

    const auto copyNonEmpty = [&old](PropertyTree &part, const char *name, const char *fallback) {
        const QByteArray value = old.value(name).replace('\n', "\\n").replace('\r', "\\r");
        part.set(name, value.isEmpty() ? QByteArray(fallback) : value);
    };

    for (const char *name : {"serializationProperties", "deserializationProperties"}) {
        PropertyTree &part = ensureElement(tree, name);
        copyNonEmpty(part, "columnDelimiter", ",");
        copyNonEmpty(part, "recordDelimiter", "\\n");
        copyNonEmpty(part, "quoteChar", "\"");
        copyNonEmpty(part, "quoteEscapeChar", "\\");
        copyList(part, "columnWidths", "int");
        old.copy(part, {{"escapeWithDoubleQuote", "true"}});
    }

    PropertyTree &parser = ensureElement(tree, "serializationProperties");
    copyList(parser, "columnNames", "string");
    old.copy(parser, {{"numberedRows", "false"}, {"ignoreCR", "true"}});
    PropertyTree &batch = ensureElement(tree, "batchProperties");
    copyNonEmpty(batch, "batchSkipRecords", "0");
    old.copy(batch,
             {{"batchSplitByRecord", "true"},
              {"batchMessageDelimiter"},
              {"batchMessageDelimiterIncluded", "false"},
              {"batchGroupingColumn"},
              {"batchScript"}});
}

// Returns the start of the type's class names, or an empty name for an unknown type.
QByteArray copyDataType(const QByteArray &type, PropertyList &old, PropertyTree &tree)
{
    if (type == "HL7V2") {
        copyHl7(old, tree);
        copyAcknowledgments(old, tree);
        return "hl7v2.HL7v2";
    }
    if (type == "DELIMITED") {
        copyDelimited(old, tree);
        return "delimited.Delimited";
    }
    if (type == "XML" || type == "HL7V3") {
        old.copy(tree, {{"serializationProperties/stripNamespaces", "true"}});
        return type.toLower() + '.' + type;
    }

    if (type == "EDI" || type == "X12") {
        old.copy(ensureElement(tree, "serializationProperties"),
                 {{"segmentDelimiter", "~"},
                  {"elementDelimiter", "*"},
                  {"subelementDelimiter", ":"},
                  {"inferX12Delimiters", type == "X12" ? "true" : "false"}});
        return "edi.EDI";
    }

    if (type == "NCPDP") {
        for (const char *name : {"serializationProperties", "deserializationProperties"}) {
            old.copy(ensureElement(tree, name),
                     {{"fieldDelimiter", "0x1C"},
                      {"groupDelimiter", "0x1D"},
                      {"segmentDelimiter", "0x1E"}});
        }
        old.copy(tree, {{"deserializationProperties/useStrictValidation", "false"}});
        return "ncpdp.NCPDP";
    }

    if (type == "DICOM")
        return "dicom.DICOM";
    return type == "RAW" ? "raw.Raw" : "";
}

void convertDataType(PropertyTree &transformer, const QByteArray &side, QStringList &notes)
{
    const QByteArray type = transformer.value(side + "Protocol").trimmed();
    takeChild(transformer, side + "Protocol");
    transformer.set(side + "DataType",
                    type == "EDI" || type == "X12" ? QByteArray("EDI/X12") : type);
    PropertyTree &tree = ensureElement(transformer, side + "Properties");
    PropertyList old(tree);
    const QByteArray stem = "com.mirth.connect.plugins.datatypes." + copyDataType(type, old, tree);
    setAttribute(tree, "class", stem + "DataTypeProperties");
    for (PropertyTree &part : tree.children)
        setAttribute(part, "class", stem + part.name.left(1).toUpper() + part.name.mid(1));
    old.finish(tree, u"the data type "_s + QString::fromUtf8(type), notes);
}

// "Send Response to" becomes a step.
PropertyTree responseTransformerFor(const PropertyTree &connector, PropertyList &old,
                                    QStringList &notes)
{
    PropertyTree transformer = element("responseTransformer");
    transformer.set("steps", {});
    QByteArray type = connector.value("transformer/outboundProtocol").trimmed();
    const QByteArray channel =
        old.value("replyChannelId", old.value("dispatcherReplyChannelId")).trimmed();
    if (!channel.isEmpty() && channel != "sink") {
        PropertyTree &step = ensureElement(transformer, "steps/step");
        step.set("sequenceNumber", "0");
        step.set("name", "Forward the response");
        step.set("type", "JavaScript");
        step.set("script",
                 "var reply = response.getMessage();\nif (reply != '')\n"
                 "    router.routeMessageByChannelId('"
                     + channel.toPercentEncoding(" ") + "', reply);");
        if (type != "HL7V2" || !connector.flag("properties/processHL7ACK", false))
            type = "RAW";
        notes << u"\"%1\" now forwards responses in its response transformer."_s.arg(
            connector.trimmed("name"));
    }

    transformer.set("inboundProtocol", type);
    transformer.set("outboundProtocol", type);
    convertVersion2Transformer(transformer, notes);
    return transformer;
}

void renameLocalMap(PropertyTree &tree, QStringList &notes)
{
    const QByteArray before = tree.text;
    tree.text.replace("localMap.put", "channelMap.put").replace("localMap.get", "channelMap.get");
    if (tree.text != before)
        notes << u"localMap was replaced with channelMap in scripts."_s;
    for (PropertyTree &child : tree.children)
        renameLocalMap(child, notes);
}

void copyStorage(PropertyList &old, PropertyTree &channel)
{
    const bool isDicom = channel.value("sourceConnector/transformer/inboundDataType") == "DICOM";
    const bool queues = std::ranges::any_of(
        childrenOf(channel, "destinationConnectors"), [](const PropertyTree &connector) {
            return connector.flag("properties/destinationConnectorProperties/queueEnabled", false);
        });
    const bool stores = old.flag("store_messages", "true");

    // A queue needs stored content, but only until the message is sent.
    const bool removesAll = old.flag("error_messages_only") || (!stores && queues);
    const bool removesFiltered = old.flag("dont_store_filtered");
    PropertyTree &tree = ensureElement(channel, "properties");
    old.copy(
        tree,
        {{"clearGlobalChannelMap", "true"}, {"encryptData", "false"}, {"archiveEnabled", "true"}});
    tree.set("messageStorageMode", stores ? "DEVELOPMENT" : queues ? "PRODUCTION" : "DISABLED");
    tree.set("removeContentOnCompletion", flagText(removesAll || removesFiltered));
    tree.set("removeOnlyFilteredOnCompletion", flagText(removesFiltered && !removesAll));
    tree.set("removeAttachmentsOnCompletion", flagText(removesAll));
    tree.set("initialState", old.value("initialState", "started").toUpper());
    if (const QByteArray days = old.value("max_message_age").trimmed();
        !days.isEmpty() && days != "-1")
        tree.set("pruneMetaDataDays", days);
    const WorkspaceSettings defaults;
    for (const MetaDataColumn &column : defaults.newChannelColumns)
        ensureElement(tree, "metaDataColumns").children.push_back(writeMetaDataColumn(column));
    tree.set("storeAttachments", flagText(isDicom));
    tree.set("attachmentProperties/type", isDicom ? "DICOM" : "None");
    tree.set("attachmentProperties/properties", {});
    if (isDicom) {
        tree.set("attachmentProperties/className",
                 "com.mirth.connect.server.attachments.DICOMAttachmentHandler");
    }
}

} // namespace

void convertVersion2Transformer(PropertyTree &transformer, QStringList &notes)
{
    if (!transformer.child("inboundProtocol"))
        return;
    const bool keepsType = transformer.value("inboundProtocol")
        == transformer.value("outboundProtocol");
    convertDataType(transformer, "inbound", notes);
    convertDataType(transformer, "outbound", notes);
    if (!keepsType)
        return;
    // Version 2 converted line breaks if either side asked for it, and used the outbound settings
    // only together with a template.
    PropertyTree &inbound = *transformer.child("inboundProperties");
    PropertyTree &outbound = *transformer.child("outboundProperties");
    if (outbound.flag("serializationProperties/convertLineBreaks", false))
        inbound.set("serializationProperties/convertLineBreaks", "true");
    if (transformer.value("outboundTemplate").isEmpty())
        outbound.children = inbound.children;
}

void convertVersion2Connector(PropertyTree &connector, QStringList &notes)
{
    if (!connector.find("transformer/inboundProtocol"))
        return;

    takeChild(connector, "version");
    renameLocalMap(connector, notes);
    const QString name = u"\"%1\""_s.arg(connector.trimmed("name"));
    const QByteArray oldType = connector.value("transportName").trimmed();
    PropertyTree properties = ensureElement(connector, "properties");
    PropertyList old(properties);
    const QByteArray type = convertConnectorProperties(oldType, old, properties);
    if (!type.isEmpty()) {
        *connector.child("properties") = std::move(properties);
        connector.set("transportName", type);
    }

    if (connector.name != "sourceConnector" && connector.value("mode").trimmed() != "SOURCE")
        connector.children.push_back(responseTransformerFor(connector, old, notes));
    connector.set("waitForPrevious", "true");
    convertVersion2Transformer(*connector.child("transformer"), notes);
    if (type.isEmpty()) {
        notes << u"the connector type of %1 is unknown, so its settings were not converted."_s.arg(
            name);
        return;
    }

    if (oldType == "LLP Listener" && connector.value("transformer/inboundDataType") == "HL7V2")
        copyAcknowledgments(old, *connector.find("transformer/inboundProperties"));
    if (type != oldType)
        notes << u"the %1 %2 now has the type %3."_s.arg(QString::fromUtf8(oldType), name,
                                                         QString::fromUtf8(type));
    if (old.flag("useServerSettings")) {
        connector.set("properties/smtpHost", {});
        notes << u"%1 used the server's mail settings. Enter the host, encryption and login."_s.arg(
            name);
    }
    old.finish(*connector.child("properties"), name, notes);
}

void convertVersion2Channel(PropertyTree &channel, QStringList &notes)
{
    if (!channel.find("sourceConnector/transformer/inboundProtocol"))
        return;

    renameLocalMap(channel, notes);
    PropertyList old(ensureElement(channel, "properties"));
    PropertyTree &destinations = ensureElement(channel, "destinationConnectors");
    PropertyTree &source = *channel.child("sourceConnector");
    convertVersion2Connector(source, notes);
    source.set("metaDataId", "0");
    const QByteArray path = "properties/sourceConnectorProperties/responseVariable";
    const QByteArray responder = source.value(path);
    const QByteArray waits = flagText(old.flag("synchronous", "true"));
    int next = 1;
    for (PropertyTree &destination : destinations.children) {
        const QByteArray id = QByteArray::number(next++);
        convertVersion2Connector(destination, notes);
        destination.set("metaDataId", id);
        destination.set("waitForPrevious", waits);
        if (!responder.isEmpty() && destination.value("name") == responder)
            source.set(path, 'd' + id);
    }

    channel.set("nextMetaDataId", QByteArray::number(next));
    copyStorage(old, channel);
    if (channel.value("properties/messageStorageMode") == "PRODUCTION")
        notes << u"messages are now stored until they are sent, because a destination queues."_s;
    old.finish(*channel.child("properties"), u"the channel"_s, notes);
    notes
        << u"the script API changed in version 3.0, so test the scripts before you rely on them."_s;
}

void convertVersion2Alert(PropertyTree &alert, QStringList &notes)
{
    const PropertyTree old = std::exchange(alert, element("alertModel"));
    for (const char *name : {"id", "name", "enabled"})
        alert.set(name, old.value(name));
    PropertyTree &trigger = ensureElement(alert, "trigger");
    setAttribute(trigger, "class", "defaultTrigger");
    ensureElement(trigger, "alertChannels/enabledChannels").children = childrenOf(old, "channels");
    for (const char *path :
         {"alertChannels/disabledChannels", "alertChannels/partialChannels", "regex"})
        trigger.set(path, {});
    trigger.set("errorEventTypes/errorEventType", "ANY");
    PropertyTree &group = ensureElement(alert, "actionGroups/alertActionGroup");
    for (const char *name : {"actions", "subject", "template"})
        group.set(name, old.value(name));
    for (const PropertyTree &address : childrenOf(old, "emails")) {
        group.child("actions")->children.push_back(
            {"alertAction",
             {},
             {},
             {element("protocol", "Email"), element("recipient", address.text)}});
    }

    alert.set("properties", {});
    if (!old.trimmed("expression").isEmpty())
        notes
            << u"error texts have changed, so the expression was dropped and any error matches."_s;
}

} // namespace millrace::migration
