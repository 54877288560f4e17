// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/channel_reader.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/migration/migration.h"
#include "engine/channel_xml/revision.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/config/script_elements.h"
#include "engine/model/workspace/java_settings.h"

#include <QVersionNumber>

#include <algorithm>
#include <limits>
#include <set>

namespace millrace {

namespace {

const QVersionNumber oldestReadable(3, 5); // Without migration.
const QVersionNumber newestKnown(4, 7); // Major and minor. BridgeLink continues OIE's 4.5.
const QVersionNumber knownBridgeLink(26, 3);
// Leaves space for the next ID.
constexpr MetaDataId largestMetaDataId = std::numeric_limits<MetaDataId>::max() - 1;

QString text(const QByteArray &utf8)
{
    return QString::fromUtf8(utf8);
}

Error unsupportedVersion(const QString &what, const QString &version)
{
    return invalid(u"%1 is of version %2, which can't be read. Import it into OIE or a newer "
                   "Mirth Connect, and export it again"_s.arg(what, version));
}

// Maps a properties class to its transport name, for files that omit the name.
QString transportOf(const QByteArray &propertiesClass)
{
    static constexpr std::pair<const char *, const char *> names[] = {
        {"tcp.TcpReceiverProperties", "TCP Listener"},
        {"tcp.TcpDispatcherProperties", "TCP Sender"},
        {"http.HttpReceiverProperties", "HTTP Listener"},
        {"http.HttpDispatcherProperties", "HTTP Sender"},
        {"file.FileReceiverProperties", "File Reader"},
        {"file.FileDispatcherProperties", "File Writer"},
        {"vm.VmReceiverProperties", "Channel Reader"},
        {"vm.VmDispatcherProperties", "Channel Writer"},
        {"js.JavaScriptReceiverProperties", "JavaScript Reader"},
        {"js.JavaScriptDispatcherProperties", "JavaScript Writer"},
        {"jdbc.DatabaseReceiverProperties", "Database Reader"},
        {"jdbc.DatabaseDispatcherProperties", "Database Writer"},
        {"jms.JmsReceiverProperties", "JMS Listener"},
        {"jms.JmsDispatcherProperties", "JMS Sender"},
        {"ws.WebServiceReceiverProperties", "Web Service Listener"},
        {"ws.WebServiceDispatcherProperties", "Web Service Sender"},
        {"dimse.DICOMReceiverProperties", "DICOM Listener"},
        {"dimse.DICOMDispatcherProperties", "DICOM Sender"},
        {"smtp.SmtpDispatcherProperties", "SMTP Sender"},
        {"doc.DocumentDispatcherProperties", "Document Writer"},
    };

    for (const auto &[className, name] : names) {
        if (propertiesClass.endsWith(className))
            return QLatin1String(name);
    }
    return {};
}

QString dataTypeOf(const QByteArray &propertiesClass)
{
    static constexpr std::pair<const char *, const char *> names[] = {
        {"HL7v2DataTypeProperties", "HL7V2"},
        {"HL7V3DataTypeProperties", "HL7V3"},
        {"XMLDataTypeProperties", "XML"},
        {"JSONDataTypeProperties", "JSON"},
        {"RawDataTypeProperties", "RAW"},
        {"EDIDataTypeProperties", "EDI/X12"},
        {"DelimitedDataTypeProperties", "DELIMITED"},
        {"NCPDPDataTypeProperties", "NCPDP"},
        {"DICOMDataTypeProperties", "DICOM"},
    };
    for (const auto &[className, name] : names) {
        if (propertiesClass.endsWith(className))
            return QLatin1String(name);
    }
    return {};
}

// Decodes the template if it is marked as Base64 and valid; otherwise returns its text.
QByteArray templateText(const PropertyTree &transformer, const char *name)
{
    const PropertyTree *element = transformer.child(name);
    if (!element)
        return {};
    if (element->attribute("encoding") != "base64")
        return element->text;
    QByteArray encoded = element->text;
    encoded.removeIf([](char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; });
    const auto decoded = QByteArray::fromBase64Encoding(
        encoded, QByteArray::Base64Encoding | QByteArray::AbortOnBase64DecodingErrors);
    return decoded ? *decoded : element->text;
}

std::vector<ScriptElement> readElements(const PropertyTree &parent)
{
    const PropertyTree *list = parent.child("elements");
    return list ? readScriptElements(*list) : std::vector<ScriptElement>();
}

std::vector<ChannelId> readDependencyIds(const PropertyTree &document, QByteArrayView path)
{
    std::vector<ChannelId> ids;
    const PropertyTree *list = document.find(path);
    for (const PropertyTree &id : list ? list->children : std::vector<PropertyTree>())
        ids.push_back(QString::fromUtf8(id.text).trimmed());
    return ids;
}

// Returns -1 for an invalid ID.
MetaDataId readMetaDataId(const PropertyTree &connector, MetaDataId defaultValue)
{
    const qint64 number = connector.number("metaDataId", defaultValue);
    return number < 0 || number > largestMetaDataId ? -1 : MetaDataId(number);
}

// An empty or missing element disables pruning.
PruningSettings readPruning(const PropertyTree &tree)
{
    const auto days = [&tree](const char *name) -> std::optional<int> {
        const qint64 number = tree.number(name, -1);
        return number < 0
            ? std::nullopt
            : std::optional(int(std::min<qint64>(number, std::numeric_limits<int>::max())));
    };
    PruningSettings pruning;
    pruning.metadataDays = days("pruneMetaDataDays");
    pruning.contentDays = days("pruneContentDays");
    pruning.archive = tree.flag("archiveEnabled", true);
    pruning.pruneErrored = tree.flag("pruneErroredMessages", false);
    return pruning;
}

class ChannelReader
{
public:
    Result<ReadChannel> read(PropertyTree document);

private:
    std::optional<Error> check(const PropertyTree &document);
    void readConnectors(const PropertyTree &document);
    void readProperties(const PropertyTree &properties);
    void readAttachmentHandler(const PropertyTree &tree);
    ConnectorConfig readConnector(const PropertyTree &tree, ConnectorMode mode,
                                  MetaDataId defaultId);
    TransformerConfig readTransformer(const PropertyTree *tree, const QString &where);
    DataTypeConfig readDataType(const PropertyTree &transformer, const char *typeName,
                                const char *propertiesName, const QString &where);
    std::optional<Error> checkMetaDataIds() const;
    void warn(const QString &problem)
    {
        m_warnings += u"Channel \"%1\": %2"_s.arg(m_channel.name, problem);
    }
    // Returns a required child, or null after adding a warning.
    const PropertyTree *wanted(const PropertyTree &tree, const char *name, const QString &where);

    ChannelConfig m_channel;
    QStringList m_warnings;
};

Result<ReadChannel> ChannelReader::read(PropertyTree document)
{
    m_channel.id = document.trimmed("id");
    m_channel.name = document.trimmed("name");
    if (const auto error = check(document))
        return *error;

    m_channel.description = document.string("description");
    m_channel.revision = readRevision(document, 0);
    m_channel.enabled = document.flag("exportData/metadata/enabled", true);
    if (const PropertyTree *pruning = document.find("exportData/metadata/pruningSettings"))
        m_channel.pruning = readPruning(*pruning);
    m_channel.scripts = {document.string("preprocessingScript"),
                         document.string("postprocessingScript"), document.string("deployScript"),
                         document.string("undeployScript")};
    readConnectors(document);
    if (const auto error = checkMetaDataIds())
        return *error;

    if (const PropertyTree *properties = wanted(document, "properties", u"the channel"_s))
        readProperties(*properties);
    m_channel.dependencyIds = readDependencyIds(document, "exportData/dependencyIds");
    m_channel.dependentIds = readDependencyIds(document, "exportData/dependentIds");
    m_channel.document = std::move(document);
    m_channel.javaMode = readJavaMode(m_channel.document);
    m_channel.resourceIds = readResourceIds(m_channel);
    return ReadChannel{std::move(m_channel), std::move(m_warnings)};
}

std::optional<Error> ChannelReader::check(const PropertyTree &document)
{
    const QString named = m_channel.name.isEmpty() ? u"The channel"_s
                                                   : u"Channel \"%1\""_s.arg(m_channel.name);
    const QVersionNumber version = declaredVersion(document);
    if (version < oldestReadable)
        return unsupportedVersion(named, version.toString());
    if (m_channel.id.isEmpty())
        return invalid(u"%1 has no <id>"_s.arg(named));
    if (m_channel.name.isEmpty())
        return invalid(u"The channel with the id \"%1\" has no <name>"_s.arg(m_channel.id));
    if (!document.child("sourceConnector"))
        return invalid(u"%1 has no <sourceConnector>"_s.arg(named));
    const QVersionNumber release(version.majorVersion(), version.minorVersion());
    if (release > newestKnown && release != knownBridgeLink)
        warn(u"its version %1 is newer than %2, the latest supported; it is read as that version"_s
                 .arg(version.toString(), newestKnown.toString()));
    return std::nullopt;
}

const PropertyTree *ChannelReader::wanted(const PropertyTree &tree, const char *name,
                                          const QString &where)
{
    const PropertyTree *child = tree.child(name);
    if (!child)
        warn(u"<%1> is missing in %2; using defaults"_s.arg(QLatin1String(name), where));
    return child;
}

void ChannelReader::readConnectors(const PropertyTree &document)
{
    m_channel.source = readConnector(*document.child("sourceConnector"), ConnectorMode::Source,
                                     sourceMetaDataId);
    MetaDataId next = 1;
    if (const PropertyTree *connectors = wanted(document, "destinationConnectors",
                                                u"the channel"_s)) {
        for (const PropertyTree &connector : connectors->children) {
            m_channel.destinations.push_back(
                readConnector(connector, ConnectorMode::Destination, next));
            next = std::max(next, m_channel.destinations.back().metaDataId + 1);
        }
    }
    m_channel.nextMetaDataId = MetaDataId(std::clamp<qint64>(
        document.number("nextMetaDataId", next), next, std::numeric_limits<MetaDataId>::max()));
}

std::optional<Error> ChannelReader::checkMetaDataIds() const
{
    std::set<MetaDataId> seen{sourceMetaDataId};
    for (const ConnectorConfig &destination : m_channel.destinations) {
        if (!seen.insert(destination.metaDataId).second || destination.metaDataId < 0) {
            // Queues refer to the number, so only the user can say which destination keeps it.
            return invalid(
                u"Channel \"%1\": the metaDataId %2 of destination \"%3\" is not unique. If two "
                "branches have each added a destination, change it to %4 for the one that has "
                "never been deployed"_s.arg(m_channel.name, QString::number(destination.metaDataId),
                                            destination.name,
                                            QString::number(m_channel.nextMetaDataId)));
        }
    }
    return std::nullopt;
}

ConnectorConfig ChannelReader::readConnector(const PropertyTree &tree, ConnectorMode mode,
                                             MetaDataId defaultId)
{
    ConnectorConfig connector;
    connector.mode = mode;
    connector.metaDataId = connector.isSource() ? sourceMetaDataId
                                                : readMetaDataId(tree, defaultId);
    connector.name = tree.trimmed("name", connector.isSource() ? u"sourceConnector"_s : QString());
    if (connector.name.isEmpty() && !connector.isSource())
        connector.name = u"Destination %1"_s.arg(connector.metaDataId);
    const QString where = connector.isSource() ? u"the source connector"_s
                                               : u"destination \"%1\""_s.arg(connector.name);
    connector.enabled = tree.flag("enabled", true);
    connector.waitForPrevious = tree.flag("waitForPrevious", true);
    if (const PropertyTree *properties = wanted(tree, "properties", where))
        connector.properties = *properties;
    connector.transportName = tree.trimmed("transportName");
    if (connector.transportName.isEmpty()) {
        connector.transportName = transportOf(connector.properties.attribute("class"));
        warn(u"<transportName> is missing in %1; inferred \"%2\" from its properties"_s.arg(
            where, connector.transportName));
    }

    connector.transformer = readTransformer(wanted(tree, "transformer", where),
                                            u"the transformer of "_s + where);
    if (!connector.isSource()) {
        // Without a response transformer, responses are validated with the outbound data type.
        if (const PropertyTree *response = wanted(tree, "responseTransformer", where))
            connector.responseTransformer = readTransformer(
                response, u"the response transformer of "_s + where);
        else
            connector.responseTransformer = TransformerConfig{
                {}, connector.transformer.outbound, connector.transformer.outbound, {}, {}};
    }

    if (const PropertyTree *filter = wanted(tree, "filter", where))
        connector.filter.rules = readElements(*filter);
    return connector;
}

TransformerConfig ChannelReader::readTransformer(const PropertyTree *tree, const QString &where)
{
    static const PropertyTree empty;
    const PropertyTree &source = tree ? *tree : empty;
    TransformerConfig transformer;
    transformer.steps = readElements(source);
    transformer.inbound = readDataType(source, "inboundDataType", "inboundProperties", where);
    transformer.outbound = readDataType(source, "outboundDataType", "outboundProperties", where);
    transformer.inboundTemplate = templateText(source, "inboundTemplate");
    transformer.outboundTemplate = templateText(source, "outboundTemplate");
    return transformer;
}

DataTypeConfig ChannelReader::readDataType(const PropertyTree &transformer, const char *typeName,
                                           const char *propertiesName, const QString &where)
{
    DataTypeConfig dataType;
    dataType.name = transformer.trimmed(typeName);
    if (const PropertyTree *properties = wanted(transformer, propertiesName, where))
        dataType.properties = *properties;
    if (dataType.name.isEmpty()) {
        const QString known = dataTypeOf(dataType.properties.attribute("class"));
        dataType.name = known.isEmpty() ? u"RAW"_s : known;
        warn(u"<%1> is missing in %2; using %3"_s.arg(QLatin1String(typeName), where,
                                                      dataType.name));
    }
    return dataType;
}

void ChannelReader::readAttachmentHandler(const PropertyTree &tree)
{
    AttachmentHandlerConfig &handler = m_channel.attachmentHandler;
    handler.type = tree.trimmed("type", u"None"_s);
    handler.className = tree.trimmed("className");
    const PropertyTree *properties = tree.child("properties");
    for (const PropertyTree &entry :
         properties ? properties->children : std::vector<PropertyTree>()) {
        if (entry.children.size() == 2) // <string> key, <string> value
            handler.properties.insert(QString::fromUtf8(entry.children[0].text).trimmed(),
                                      QString::fromUtf8(entry.children[1].text));
    }
}

void ChannelReader::readProperties(const PropertyTree &properties)
{
    m_channel.clearGlobalChannelMap = properties.flag("clearGlobalChannelMap", true);
    m_channel.storeAttachments = properties.flag("storeAttachments", true);
    m_channel.encryption = {properties.flag("encryptData", false),
                            properties.flag("encryptAttachments", false),
                            properties.flag("encryptCustomMetaData", false)};
    m_channel.removeContentOnCompletion = properties.flag("removeContentOnCompletion", false);
    m_channel.removeOnlyFilteredOnCompletion = properties.flag("removeOnlyFilteredOnCompletion",
                                                               false);
    m_channel.removeAttachmentsOnCompletion = properties.flag("removeAttachmentsOnCompletion",
                                                              false);
    if (const PropertyTree *attachments = properties.child("attachmentProperties"))
        readAttachmentHandler(*attachments);

    const QString mode = properties.trimmed("messageStorageMode", u"DEVELOPMENT"_s);
    if (const auto storageMode = storageModeFromName(mode))
        m_channel.storageMode = *storageMode;
    else
        warn(u"the message storage mode \"%1\" is unknown"_s.arg(mode));

    const QString state = properties.trimmed("initialState", u"STARTED"_s);
    if (state == QLatin1String("PAUSED"))
        m_channel.initialState = InitialState::Paused;
    else if (state == QLatin1String("STOPPED"))
        m_channel.initialState = InitialState::Stopped;
    else if (state != QLatin1String("STARTED"))
        warn(u"the initial state \"%1\" is unknown"_s.arg(state));

    const PropertyTree *columns = properties.child("metaDataColumns");
    for (const PropertyTree &tree : columns ? columns->children : std::vector<PropertyTree>()) {
        MetaDataColumn column = readMetaDataColumn(tree);
        const QString type = tree.trimmed("type", u"STRING"_s);
        if (!metaDataColumnTypeFromName(type.toLatin1()))
            warn(u"the type \"%1\" of metadata column %2 is unknown"_s.arg(type, column.name));
        m_channel.metaDataColumns.push_back(std::move(column));
    }
}

// Collects the contents of a file and the reasons for skipping any of them.
class FileReader
{
public:
    Result<ImportFile> read(const PropertyTree &root);

private:
    Result<ImportFile> readOneChannel(const PropertyTree &channel);
    void readItem(const PropertyTree &tree);
    void readList(const PropertyTree &list);
    void readChannelOf(const PropertyTree &tree);
    void readGroup(const PropertyTree &tree);
    void readMap(const PropertyTree &map);
    void readConfiguration(const PropertyTree &configuration);
    template<typename T>
    bool take(Result<T> item, std::vector<T> &items, const QString &what);
    bool isEmpty() const
    {
        return m_file.channels.empty() && m_file.alerts.empty() && m_file.groups.empty()
            && m_file.tags.empty() && m_file.libraries.empty() && !m_file.configurationMap
            && !m_file.globalScripts && m_file.templates.empty() && m_file.resources.empty()
            && m_file.lookupTables.empty();
    }

    ImportFile m_file;
    std::optional<Error> m_firstError;
};

Result<ImportFile> FileReader::read(const PropertyTree &root)
{
    static const std::set<QByteArray> items{"channelGroup", "alertModel", "channelTag",
                                            "codeTemplateLibrary", "codeTemplate"};
    static const std::set<QByteArray> lists{"list", "set", "channelTags", "codeTemplateLibraries"};
    if (root.name == "channel")
        return readOneChannel(root);

    if (items.contains(root.name)) {
        readItem(root);
    } else if (lists.contains(root.name)) {
        readList(root);
    } else if (root.name == "serverConfiguration") {
        readConfiguration(root);
    } else if (root.name == "map" || root.name == "configurationMap") {
        readMap(root);
    } else if (root.name == "com.webreach.mirth.model.Channel") {
        return unsupportedVersion(u"The channel"_s, u"1.x"_s);
    } else if (root.name == "connector" || root.name == "filter" || root.name == "transformer") {
        return invalid(u"A %1 is part of a channel. Import it in the channel's editor, or with "
                       "import --into CHANNEL"_s.arg(text(root.name)));
    } else if (root.name == "message") {
        return invalid(u"Import messages in the message browser, or with import-messages"_s);
    } else {
        return invalid(u"The root element is <%1>, but it must be <channel>, "
                       "<channelGroup>, <list>, <serverConfiguration>, "
                       "<codeTemplateLibrary>, <codeTemplate>, <alertModel> or <map> (global "
                       "scripts, or a configuration map)"_s.arg(text(root.name)));
    }

    if (isEmpty() && m_firstError)
        return *m_firstError;
    if (isEmpty())
        return invalid(u"There is nothing in the file that can be imported"_s);
    return std::move(m_file);
}

Result<ImportFile> FileReader::readOneChannel(const PropertyTree &channel)
{
    ASSIGN_OR_RETURN(ReadChannel read, readChannel(channel));
    m_file.channels.push_back(std::move(read.channel));
    m_file.warnings = std::move(read.warnings);
    return std::move(m_file);
}

// Adds a warning and returns false if the item is unreadable.
template<typename T>
bool FileReader::take(Result<T> item, std::vector<T> &items, const QString &what)
{
    if (item) {
        items.push_back(std::move(*item));
        return true;
    }
    m_file.warnings += u"%1 was skipped. %2"_s.arg(what, item.error().message);
    ++m_file.skipped;
    if (!m_firstError)
        m_firstError = item.error();
    return false;
}

void FileReader::readItem(const PropertyTree &tree)
{
    if (tree.name == "channel") {
        readChannelOf(tree);
    } else if (tree.name == "channelGroup") {
        readGroup(tree);
    } else if (tree.name == "channelTag") {
        take(readChannelTag(tree), m_file.tags, u"A tag"_s);
    } else if (tree.name == "codeTemplateLibrary") {
        take(readCodeTemplateLibrary(tree), m_file.libraries, u"A code template library"_s);
    } else if (tree.name == "codeTemplate") {
        take(readCodeTemplate(tree), m_file.templates, u"A code template"_s);
    } else if (tree.name == "alertModel") {
        if (take(readAlert(tree), m_file.alerts, u"An alert"_s))
            m_file.warnings += alertProblems(m_file.alerts.back());
    } else {
        ++m_file.skipped;
        m_file.warnings += u"<%1> is not a channel and was skipped"_s.arg(text(tree.name));
    }
}

void FileReader::readList(const PropertyTree &list)
{
    for (const PropertyTree &tree : list.children)
        readItem(tree);
}

void FileReader::readChannelOf(const PropertyTree &tree)
{
    if (!tree.child("sourceConnector")) {
        m_file.warnings += u"The channel with the id \"%1\" is referenced but not "
                           "included in the file; it was skipped"_s.arg(tree.trimmed("id"));
        return;
    }
    Result<ReadChannel> read = readChannel(tree);
    const QStringList warnings = read ? read->warnings : QStringList();
    if (take(read ? Result<ChannelConfig>(std::move(read->channel))
                  : Result<ChannelConfig>(read.error()),
             m_file.channels, u"A channel"_s))
        m_file.warnings += warnings;
}

// A group export embeds its channels, while a backup only refers to them.
void FileReader::readGroup(const PropertyTree &tree)
{
    take(readChannelGroup(tree), m_file.groups, u"A channel group"_s);
    const PropertyTree *channels = tree.child("channels");
    for (const PropertyTree &channel :
         channels ? channels->children : std::vector<PropertyTree>()) {
        if (channel.child("sourceConnector"))
            readItem(channel);
    }
}

void FileReader::readMap(const PropertyTree &map)
{
    m_file.globalScripts = readGlobalScripts(map);
    if (!m_file.globalScripts && !map.children.empty())
        m_file.configurationMap = readConfigurationMap(map);
}

void FileReader::readConfiguration(const PropertyTree &configuration)
{
    static const std::set<QByteArray> taken{"date",
                                            "channels",
                                            "channelGroups",
                                            "channelTags",
                                            "alerts",
                                            "codeTemplateLibraries",
                                            "globalScripts",
                                            "channelDependencies",
                                            "resourceProperties",
                                            "configurationMap"};
    for (const char *list :
         {"channelGroups", "channels", "channelTags", "alerts", "codeTemplateLibraries"}) {
        if (const PropertyTree *found = configuration.child(list))
            readList(*found);
    }

    if (const PropertyTree *scripts = configuration.child("globalScripts");
        scripts && !scripts->children.empty()) {
        m_file.globalScripts = readGlobalScripts(*scripts);
        if (!m_file.globalScripts)
            m_file.warnings += u"The global scripts can't be read and were skipped"_s;
    }

    if (const PropertyTree *map = configuration.child("configurationMap");
        map && !map->children.empty()) {
        m_file.configurationMap = readConfigurationMap(*map);
        if (!m_file.configurationMap)
            m_file.warnings += u"The configuration map can't be read and was skipped"_s;
    }

    for (const PropertyTree &tree : childrenOf(configuration, "resourceProperties/list"))
        take(readResource(tree), m_file.resources, u"A resource"_s);
    if (const PropertyTree *dependencies = configuration.child("channelDependencies"))
        readChannelDependencies(*dependencies, m_file.channels);
    if (!configuration.trimmed("serverSettings/smtpHost").isEmpty())
        m_file.smtpSettings = readSmtpSettings(*configuration.child("serverSettings"));
    if (configuration.find("serverSettings/clearGlobalMap"))
        m_file.clearGlobalMap = configuration.flag("serverSettings/clearGlobalMap", true);
    if (const PropertyTree *columns = configuration.find("serverSettings/defaultMetaDataColumns")) {
        m_file.newChannelColumns.emplace();
        for (const PropertyTree &column : columns->children)
            m_file.newChannelColumns->push_back(readMetaDataColumn(column));
    }

    if (const PropertyTree *plugins = configuration.child("pluginProperties")) {
        m_file.settings = readMillraceSettings(*plugins, m_file.warnings);
        m_file.lookupTables = readLookupTables(*plugins, m_file.warnings);
    }

    QStringList leftOut;
    for (const PropertyTree &part : configuration.children) {
        const bool isOwn = (m_file.settings || !m_file.lookupTables.empty())
            && (part.name == "pluginProperties" || part.name == "serverSettings");
        if (!taken.contains(part.name) && !isOwn && !part.children.empty())
            leftOut += part.name == "serverSettings" ? u"some serverSettings"_s : text(part.name);
    }

    if (!leftOut.isEmpty())
        m_file.warnings +=
            u"These parts of the server configuration are not supported yet: %1"_s.arg(
                leftOut.join(QLatin1String(", ")));
}

} // namespace

Result<ReadChannel> readChannel(PropertyTree document)
{
    RETURN_IF_ERROR(refuseFileReferences(document));
    return ChannelReader().read(std::move(document));
}

Result<ImportFile> readChannels(const QByteArray &xml)
{
    ASSIGN_OR_RETURN(PropertyTree root, readXml(xml));
    RETURN_IF_ERROR(refuseFileReferences(root));
    QStringList items;
    const QStringList report = migrateExport(root, &items);
    Result<ImportFile> file = FileReader().read(root);
    if (file) {
        file->migration = report;
        file->migratedItems = items;
    }
    return file;
}

} // namespace millrace
