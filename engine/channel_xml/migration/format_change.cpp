// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/migration/format_change.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/workspace_xml.h"

#include <QUuid>

#include <algorithm>

namespace millrace::migration {

namespace {

struct Default
{
    const char *path;
    QByteArray value;
};

void addMissing(PropertyTree &tree, std::initializer_list<Default> defaults)
{
    for (const Default &one : defaults) {
        if (!tree.find(one.path))
            tree.set(one.path, one.value);
    }
}

void moveElement(PropertyTree &tree, const QByteArray &from, const QByteArray &to)
{
    const qsizetype name = from.lastIndexOf('/') + 1;
    PropertyTree *parent = tree.find(from.left(name));
    if (auto moved = parent ? takeChild(*parent, from.mid(name)) : std::nullopt) {
        PropertyTree &target = ensureElement(tree, to);
        moved->name = target.name;
        target = std::move(*moved);
    }
}

Conversion adds(const char *path, const char *value)
{
    return [=](PropertyTree &tree, QStringList &) { addMissing(tree, {{path, value}}); };
}

Conversion moves(const char *from, const char *to)
{
    return [=](PropertyTree &tree, QStringList &) { moveElement(tree, from, to); };
}

Conversion removes(const char *name)
{
    return [=](PropertyTree &tree, QStringList &) { takeChild(tree, name); };
}

Conversion replaces(const char *oldText, const char *newText)
{
    return [=](PropertyTree &tree, QStringList &) {
        if (tree.text.trimmed() == oldText)
            tree.text = newText;
    };
}

// The same name gives the same ID, so that importing a file twice creates no duplicates.
QString stableId(const QString &name)
{
    return QUuid::createUuidV5(QUuid(), name).toString(QUuid::WithoutBraces);
}

void separateRemoteAddress(PropertyTree &tree, QStringList &)
{
    if (!tree.flag("serverMode", true) && !tree.child("remoteAddress")) {
        moveElement(tree, "listenerConnectorProperties/host", "remoteAddress");
        moveElement(tree, "listenerConnectorProperties/port", "remotePort");
        tree.set("listenerConnectorProperties/host", "0.0.0.0");
        tree.set("listenerConnectorProperties/port", "0");
    }
    addMissing(tree,
               {{"remoteAddress", ""}, {"remotePort", ""}, {"overrideLocalBinding", "false"}});
}

// Returns an empty type if the old settings select no way of splitting.
QByteArray delimitedSplitType(const PropertyTree &batch)
{
    if (batch.flag("batchSplitByRecord", true))
        return "Record";
    if (!batch.value("batchMessageDelimiter").isEmpty())
        return "Delimiter";
    if (!batch.value("batchGroupingColumn").isEmpty())
        return "Grouping_Column";
    return batch.value("batchScript").isEmpty() ? "" : "JavaScript";
}

void disableIdleBatching(PropertyTree &connector, QStringList &)
{
    const PropertyTree *batch = connector.find("transformer/inboundProperties/batchProperties");
    if (batch && delimitedSplitType(*batch).isEmpty() && connector.find("properties/processBatch"))
        connector.set("properties/processBatch", "false");
}

void nameSplitType(PropertyTree &batch, QStringList &)
{
    const QByteArray type = delimitedSplitType(batch);
    takeChild(batch, "batchSplitByRecord");
    addMissing(batch, {{"splitType", type.isEmpty() ? QByteArray("Record") : type}});
}

void addBatchProperties(PropertyTree &dataType, QStringList &)
{
    const QByteArray className = dataType.attribute("class").replace("DataTypeProp", "BatchProp");
    if (dataType.child("batchProperties") || className.contains(".dicom.")
        || className.contains(".delimited."))
        return;
    PropertyTree &batch = ensureElement(dataType, "batchProperties");
    setAttribute(batch, "class", className);
    if (className.contains(".xml.")) {
        addMissing(
            batch,
            {{"splitType", "Element_Name"}, {"elementName", ""}, {"level", "1"}, {"query", ""}});
    }
    addMissing(batch,
               {{"splitType", className.contains(".hl7v2.") ? "MSH_Segment" : "JavaScript"},
                {"batchScript", ""}});
}

constexpr char oldBinaryTypes[] = "application/, image/, video/, audio/";

void convertHttpRequestBody(PropertyTree &tree, QStringList &)
{
    const bool isXml = !tree.flag("bodyOnly", true);
    takeChild(tree, "bodyOnly");
    addMissing(tree,
               {{"xmlBody", flagText(isXml)},
                {"parseMultipart", flagText(!isXml)},
                {"includeMetadata", flagText(isXml)},
                {"binaryMimeTypes", isXml ? oldBinaryTypes : ""},
                {"binaryMimeTypesRegex", "false"},
                {"responseDataTypeBinary", "false"},
                {"staticResources", ""}});
}

void convertHttpResponseBody(PropertyTree &tree, QStringList &)
{
    const bool isXml = tree.flag("includeHeadersInResponse", false);
    takeChild(tree, "includeHeadersInResponse");
    addMissing(tree,
               {{"responseXmlBody", flagText(isXml)},
                {"responseParseMultipart", flagText(!isXml)},
                {"responseIncludeMetadata", flagText(isXml)},
                {"responseBinaryMimeTypes", isXml ? oldBinaryTypes : ""},
                {"responseBinaryMimeTypesRegex", "false"},
                {"usePreemptiveAuthentication", flagText(tree.flag("useAuthentication", false))},
                {"useProxyServer", "false"},
                {"proxyAddress", ""},
                {"proxyPort", ""},
                {"dataTypeBinary", "false"}});
}

// The operations were only a cache, which Get operations fills again.
void dropWsdlCache(PropertyTree &tree, QStringList &)
{
    takeChild(tree, "wsdlCacheId");
    takeChild(tree, "wsdlOperations");
    addMissing(tree, {{"locationURI", ""}, {"socketTimeout", "0"}, {"headers", ""}});
    setAttribute(ensureElement(tree, "wsdlDefinitionMap/map"), "class", "linked-hash-map");
}

void allowRepeatedHeaders(PropertyTree &tree, QStringList &)
{
    for (PropertyTree &map : tree.children) {
        if (map.name != "headers" && map.name != "responseHeaders" && map.name != "parameters")
            continue;
        setAttribute(map, "class", "linked-hash-map");
        for (PropertyTree &pair : map.children) {
            if (pair.children.size() == 2 && pair.children[1].name == "string")
                pair.children[1] = PropertyTree{"list", {}, {}, {pair.children[1]}};
        }
    }
}

void nameResources(PropertyTree &tree, QStringList &)
{
    if (!tree.child("resourceIds"))
        tree.set("resourceIds/string", "Default Resource");
    PropertyTree &resources = *tree.child("resourceIds");
    setAttribute(resources, "class", "linked-hash-map");
    for (PropertyTree &id : resources.children) {
        if (id.name == "string")
            id = mapEntry(id.text, id.text == "Default Resource" ? "[Default Resource]" : "");
    }
}

void convertSchedule(PropertyTree &poll, QStringList &notes)
{
    constexpr qint64 longestInterval = 24 * 60 * 60 * 1000 - 1;
    const QByteArray type = poll.value("pollingType", "interval").trimmed().toUpper();
    const qint64 interval = poll.number("pollingFrequency", 0);
    const qint64 allowed = interval <= 0 ? 5000 : std::min(interval, longestInterval);
    if (allowed != interval && type == "INTERVAL")
        notes << u"the polling interval was out of range and is now %1 ms."_s.arg(allowed);
    poll.set("pollingType", type);
    poll.set("pollingFrequency", QByteArray::number(allowed));
    addMissing(poll, {{"pollOnStart", flagText(type == "INTERVAL")}, {"cronJobs", ""}});
    PropertyTree &advanced = ensureElement(poll, "pollConnectorPropertiesAdvanced");
    addMissing(advanced,
               {{"weekly", "true"},
                {"dayOfMonth", "1"},
                {"allDay", "true"},
                {"startingHour", "8"},
                {"startingMinute", "0"},
                {"endingHour", "17"},
                {"endingMinute", "0"}});
    ensureElement(advanced, "inactiveDays").children.resize(8, element("boolean", "false"));
}

void addSchemeProperties(PropertyTree &tree, QStringList &)
{
    const QByteArray scheme = tree.value("scheme").trimmed().toUpper();
    if (tree.child("schemeProperties") || (scheme != "SFTP" && scheme != "SMB"))
        return;
    PropertyTree &added = ensureElement(tree, "schemeProperties");
    if (scheme == "SMB") {
        setAttribute(added, "class", "com.mirth.connect.connectors.file.SmbSchemeProperties");
        addMissing(added, {{"smbMinVersion", "SMB1"}, {"smbMaxVersion", "SMB311"}});
        return;
    }
    setAttribute(added, "class", "com.mirth.connect.connectors.file.SftpSchemeProperties");
    addMissing(added,
               {{"passwordAuth", "true"},
                {"keyAuth", "false"},
                {"keyFile", ""},
                {"passPhrase", ""},
                {"hostKeyChecking", "ask"},
                {"knownHostsFile", ""},
                {"configurationSettings", ""}});
}

void addPageSize(PropertyTree &tree, QStringList &)
{
    if (tree.value("documentType").trimmed() == "rtf")
        addMissing(tree, {{"pageWidth", "210"}, {"pageHeight", "297"}, {"pageUnit", "MM"}});
    else
        addMissing(tree, {{"pageWidth", "8.5"}, {"pageHeight", "11"}, {"pageUnit", "INCHES"}});
}

// A damaged list still enables authentication, so that the service does not become public.
void moveUsersToPlugin(PropertyTree &tree, QStringList &notes)
{
    const PropertyTree users = takeChild(tree, "usernames").value_or(PropertyTree());
    const PropertyTree passwords = takeChild(tree, "passwords").value_or(PropertyTree());
    if (users.children.empty() && users.text.trimmed().isEmpty())
        return;
    if (users.children.empty() || users.children.size() > passwords.children.size())
        notes << u"users without a readable name and password can no longer log in."_s;
    const QByteArray realm = "/services/" + tree.value("serviceName", "Mirth");
    PropertyTree &plugin = ensureElement(
        tree, "pluginProperties/com.mirth.connect.plugins.httpauth.basic.BasicHttpAuthProperties");
    setAttribute(plugin, "version", writtenVersion);
    addMissing(plugin, {{"authType", "BASIC"}, {"realm", realm}});
    PropertyTree &credentials = ensureElement(plugin, "credentials");
    setAttribute(credentials, "class", "linked-hash-map");
    for (size_t i = 0; i < std::min(users.children.size(), passwords.children.size()); ++i)
        credentials.children.push_back(
            mapEntry(users.children[i].text, passwords.children[i].text));
}

void renameAttachmentHandler(PropertyTree &tree, QStringList &)
{
    const QByteArray package = "com.mirth.connect.server.attachments.";
    for (const QByteArray &kind : QByteArrayList{"DICOM", "JavaScript", "Passthru", "Regex"}) {
        const QByteArray name = kind + "AttachmentHandler";
        if (tree.value("className").trimmed() == package + name)
            tree.set("className", package + kind.toLower() + '.' + name + "Provider");
    }
}

// Scopes were numbered from 0 (global) to 3 (message), and each included the narrower ones.
int narrowestScopeFor(CodeContext context)
{
    if (context >= CodeContext::SourceReceiver)
        return 3;
    return context >= CodeContext::GlobalPostprocessor ? 2 : 1;
}

void convertTemplateScope(PropertyTree &tree, QStringList &)
{
    const qint64 scope = tree.number("scope", 0);
    if (!takeChild(tree, "scope"))
        return;
    for (const CodeContext context : allCodeContexts()) {
        if (scope <= narrowestScopeFor(context)) {
            ensureElement(tree, "contextSet/delegate")
                .children.push_back(element("contextType", codeContextName(context)));
        }
    }
    addMissing(tree, {{"revision", "1"}});
    if (tree.value("type").trimmed() != "FUNCTION")
        tree.set("type", "DRAG_AND_DROP_CODE");
    QByteArray tooltip = takeChild(tree, "tooltip").value_or(PropertyTree()).text.trimmed();
    if (!tooltip.isEmpty())
        tree.set("code", "/**\n\t" + tooltip.replace("*/", "* /") + "\n*/\n" + tree.value("code"));
}

void nestTemplateCode(PropertyTree &tree, QStringList &)
{
    if (!tree.child("code"))
        return;
    moveElement(tree, "type", "properties/type");
    moveElement(tree, "code", "properties/code");
    setAttribute(*tree.child("properties"), "class",
                 "com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties");
}

// Before libraries existed, every channel could use every template.
void gatherTemplates(PropertyTree &backup, QStringList &notes)
{
    std::optional<PropertyTree> templates = takeChild(backup, "codeTemplates");
    if (!templates || templates->children.empty())
        return;
    PropertyTree library = element("codeTemplateLibrary");
    setAttribute(library, "version", "3.0.0");
    addMissing(library,
               {{"id", stableId(u"Library 1"_s).toUtf8()},
                {"name", "Library 1"},
                {"includeNewChannels", "true"}});
    library.children.push_back(std::move(*templates));
    ensureElement(backup, "codeTemplateLibraries").children.push_back(std::move(library));
    notes << u"the code templates are now in \"Library 1\", which is meant for all channels."_s;
}

void gatherExportData(PropertyTree &channel, QStringList &)
{
    for (const QByteArray &name : QByteArrayList{"enabled", "lastModified"})
        moveElement(channel, name, "exportData/metadata/" + name);
    for (const QByteArray &name :
         QByteArrayList{"pruneMetaDataDays", "pruneContentDays", "archiveEnabled"})
        moveElement(channel, "properties/" + name, "exportData/metadata/pruningSettings/" + name);
    for (const QByteArray &name :
         QByteArrayList{"codeTemplateLibraries", "dependentIds", "dependencyIds"})
        moveElement(channel, name, "exportData/" + name);
}

void convertTags(PropertyTree &channel, QStringList &)
{
    PropertyTree *properties = channel.child("properties");
    const auto names = properties ? takeChild(*properties, "tags") : std::nullopt;
    if (!names)
        return;
    for (const PropertyTree &name : names->children) {
        ChannelTag tag;
        tag.name = trimmedText(name);
        tag.id = stableId(tag.name.toCaseFolded());
        tag.color = {192, 192, 192, 255};
        tag.channels.insert(channel.trimmed("id"));
        ensureElement(channel, "exportData/channelTags").children.push_back(writeChannelTag(tag));
    }
}

std::vector<FormatChange> listFormatChanges()
{
    const QByteArrayList channel{"channel"};
    const QByteArrayList connectors{"sourceConnector", "connector"};
    const QByteArrayList source{"sourceConnectorProperties"};
    const QByteArrayList destination{"destinationConnectorProperties"};
    const QByteArrayList tcpListener{"TcpReceiverProperties"};
    const QByteArrayList tcpSender{"TcpDispatcherProperties"};
    const QByteArrayList smtpSender{"SmtpDispatcherProperties"};
    const QByteArrayList fileWriter{"FileDispatcherProperties"};
    const QByteArrayList delimited{"DelimitedSerializationProperties",
                                   "DelimitedDeserializationProperties"};
    const QByteArrayList validation{"HL7v2ResponseValidationProperties"};
    const char *const settings = "connector settings";
    const char *const types = "data types";
    const char *const batches = "batch settings";
    const char *const templates = "code templates";
    return {
        {{3}, channel, "property lists", convertVersion2Channel},
        {{3}, {"connector"}, "property lists", convertVersion2Connector},
        {{3}, {"transformer"}, types, convertVersion2Transformer},
        {{3}, {"alert"}, "trigger and actions", convertVersion2Alert},
        {{3, 0, 2}, tcpListener, settings, separateRemoteAddress},

        {{3, 1}, channel, "shutdown script", moves("shutdownScript", "undeployScript")},
        {{3, 1}, {"errorEventType"}, "trigger", replaces("SHUTDOWN_SCRIPT", "UNDEPLOY_SCRIPT")},
        {{3, 1}, connectors, batches, disableIdleBatching},
        {{3, 1},
         {"ReceiverProperties"},
         settings,
         moves("responseConnectorProperties", "sourceConnectorProperties")},
        {{3, 1},
         {"DispatcherProperties"},
         settings,
         moves("queueConnectorProperties", "destinationConnectorProperties")},
        {{3, 1},
         {"ReceiverProperties"},
         batches,
         moves("processBatch", "sourceConnectorProperties/processBatch")},
        {{3, 1}, tcpListener, batches, adds("sourceConnectorProperties/firstResponse", "true")},
        {{3, 1}, tcpSender, settings, adds("checkRemoteHost", "true")},
        {{3, 1},
         tcpSender,
         settings,
         moves("processHL7ACK", "destinationConnectorProperties/validateResponse")},
        {{3, 1}, {"HttpReceiverProperties"}, settings, convertHttpRequestBody},
        {{3, 1}, {"HttpDispatcherProperties"}, settings, convertHttpResponseBody},
        {{3, 1}, {"WebServiceDispatcherProperties"}, settings, dropWsdlCache},
        {{3, 1}, source, settings, removes("defaultQueueOnResponses")},
        {{3, 1}, source, settings, removes("defaultQueueOffResponses")},
        {{3, 1}, destination, settings, adds("validateResponse", "false")},
        {{3, 1}, {"DataTypeProperties"}, batches, addBatchProperties},
        {{3, 1}, {"DelimitedBatchProperties"}, batches, nameSplitType},

        {{3, 2},
         {"HttpReceiverProperties", "HttpDispatcherProperties", "WebServiceDispatcherProperties"},
         settings,
         allowRepeatedHeaders},
        {{3, 2}, smtpSender, settings, adds("localAddress", "0.0.0.0")},
        {{3, 2}, smtpSender, settings, adds("localPort", "0")},
        {{3, 2},
         {"HL7v2ResponseGenerationProperties"},
         types,
         adds("dateFormat", "yyyyMMddHHmmss")},
        {{3, 2}, validation, types, adds("validateMessageControlId", "false")},
        {{3, 2}, validation, types, adds("originalMessageControlId", "Destination_Encoded")},
        {{3, 2}, validation, types, adds("originalIdMapVariable", "")},
        {{3, 2}, {"alertAction/protocol"}, "actions", replaces("EMAIL", "Email")},
        {{3, 2}, {"alertAction/protocol"}, "actions", replaces("CHANNEL", "Channel")},
        {{3, 2}, {"alertAction/protocol"}, "actions", replaces("USER", "User")},

        {{3, 3}, delimited, types, moves("quoteChar", "quoteToken")},
        {{3, 3}, delimited, types, moves("quoteEscapeChar", "quoteEscapeToken")},
        {{3, 3}, {"pollConnectorProperties"}, "polling schedule", convertSchedule},
        {{3, 3}, {"DatabaseReceiverProperties"}, settings, adds("encoding", "DEFAULT_ENCODING")},
        {{3, 3}, {"WebServiceReceiverProperties"}, settings, adds("soapBinding", "DEFAULT")},
        {{3, 3}, {"serverConfiguration"}, templates, gatherTemplates},
        {{3, 3}, {"codeTemplate"}, templates, convertTemplateScope},

        {{3, 4},
         source + destination + QByteArrayList{"channel/properties"},
         "resources",
         nameResources},
        {{3, 4}, source, settings, adds("processingThreads", "1")},
        {{3, 4}, {"JSONBatchProperties"}, batches, adds("splitType", "JavaScript")},
        {{3, 4}, {"DocumentDispatcherProperties"}, settings, addPageSize},
        {{3, 4}, {"WebServiceReceiverProperties"}, "authentication", moveUsersToPlugin},
        {{3, 4}, {"attachmentProperties"}, "attachment handler", renameAttachmentHandler},

        {{3, 5}, channel, "metadata", gatherExportData},
        {{3, 5}, channel, "tags", convertTags},
        {{3, 5}, {"transformer", "responseTransformer", "filter"}, "steps and rules", convertSteps},
        {{3, 5}, {"codeTemplate"}, templates, nestTemplateCode},
        {{3, 5}, destination, settings, adds("reattachAttachments", "true")},

        {{3, 7}, fileWriter, settings, adds("keepConnectionOpen", "true")},
        {{3, 7}, fileWriter, settings, adds("maxIdleTime", "0")},
        {{3, 9},
         {"FileReceiverProperties", "FileDispatcherProperties"},
         settings,
         addSchemeProperties},
    };
}

} // namespace

const std::vector<FormatChange> &formatChanges()
{
    static const std::vector<FormatChange> changes = listFormatChanges();
    return changes;
}

} // namespace millrace::migration
