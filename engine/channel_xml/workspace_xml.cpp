// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel_xml/workspace_xml.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/revision.h"
#include "engine/channel_xml/xml_tree.h"

#include <algorithm>
#include <functional>
#include <iterator>

namespace millrace {

namespace {

constexpr char configurationProperty[] = "com.mirth.connect.util.ConfigurationProperty";
constexpr char directoryResource[] =
    "com.mirth.connect.plugins.directoryresource.DirectoryResourceProperties";
// Wraps a stored document that is not well-formed XML.
constexpr char unreadDocument[] = "unreadDocument";
// An attribute of a bundled library that lists the channels it was enabled for on its own server.
// The list has no effect here, but an export restores it.
constexpr char importedChannels[] = "importedFor";
// Likewise marks a library whose Include New Channels was on in the file, until it is on here.
constexpr char importedForNewChannels[] = "importedForNewChannels";

bool removeAttribute(PropertyTree &tree, QByteArrayView name)
{
    return std::erase_if(tree.attributes, [name](const auto &pair) { return pair.first == name; })
        > 0;
}

PropertyTree versionedElement(const QByteArray &name)
{
    return {name, {{"version", writtenVersion}}, {}, {}};
}

template<typename Ids>
Ids readIds(const PropertyTree &tree, QByteArrayView path)
{
    Ids ids;
    for (const PropertyTree &id : childrenOf(tree, path))
        ids.insert(ids.end(), trimmedText(id));
    return ids;
}

// Clears and returns the named child, appending it if it is missing.
PropertyTree &emptied(PropertyTree &parent, const QByteArray &name)
{
    parent.set(name, {});
    PropertyTree &child = *parent.child(name);
    child.children.clear();
    return child;
}

// The order of a set means nothing, but keeping it spares users a difference in version control.
void writeSet(PropertyTree &list, const QByteArray &itemName, std::set<QString> items,
              const std::vector<QString> &order)
{
    list.children.clear();
    for (const QString &item : order) {
        if (items.erase(item) > 0)
            list.children.push_back(element(itemName, item.toUtf8()));
    }
    for (const QString &item : items)
        list.children.push_back(element(itemName, item.toUtf8()));
}

void writeIds(PropertyTree &parent, const QByteArray &name, const std::set<ChannelId> &ids)
{
    const auto order = readIds<std::vector<QString>>(parent, name);
    writeSet(ensureElement(parent, name), "string", ids, order);
}

void rememberImportedChannels(PropertyTree &library)
{
    QByteArray ids;
    for (const PropertyTree &id : childrenOf(library, "enabledChannelIds"))
        ids += id.text.trimmed().toPercentEncoding() + ' ';
    setAttribute(library, importedChannels, ids);
    if (library.flag("includeNewChannels", false))
        setAttribute(library, importedForNewChannels, "true");
}

// OIE would enable a library with Include New Channels for all other channels of the server. One
// that came from a server, and so has <lastModified>, keeps the setting, since those may depend on
// it.
CodeTemplateLibrary limitedTo(const ChannelId &channel, CodeTemplateLibrary library)
{
    const bool isImported = library.document.child("lastModified")
        || std::ranges::count(library.document.attributes, importedChannels,
                              [](const auto &attribute) { return attribute.first; })
            > 0;
    if (library.includeNewChannels && !isImported) {
        library.includeNewChannels = false;
        library.enabledChannels = {channel};
        library.disabledChannels.clear();
    }
    return library;
}

PropertyTree writeBundledLibrary(const CodeTemplateLibrary &library)
{
    PropertyTree tree = writeCodeTemplateLibrary(library);
    const QByteArrayList imported = tree.attribute(importedChannels).split(' ');
    if (!removeAttribute(tree, importedChannels))
        return tree;
    if (removeAttribute(tree, importedForNewChannels))
        tree.set("includeNewChannels", "true");
    std::set<ChannelId> ids = library.enabledChannels;
    if (tree.flag("includeNewChannels", false)) // Then only exceptions need to be listed.
        std::erase_if(ids,
                      [&](const ChannelId &id) { return !library.disabledChannels.contains(id); });
    std::vector<ChannelId> order;
    for (const QByteArray &id : imported) {
        order.push_back(QString::fromUtf8(QByteArray::fromPercentEncoding(id)));
        if (!id.isEmpty() && !library.disabledChannels.contains(order.back()))
            ids.insert(order.back());
    }
    writeSet(*tree.child("enabledChannelIds"), "string", std::move(ids), order);
    return tree;
}

QByteArray typeName(CodeTemplateType type)
{
    switch (type) {
    case CodeTemplateType::Function: return "FUNCTION";
    case CodeTemplateType::DragAndDropCode: return "DRAG_AND_DROP_CODE";
    case CodeTemplateType::CompiledCode: return "COMPILED_CODE";
    }
    return {};
}

PropertyTree writeCodeTemplate(const CodeTemplate &codeTemplate)
{
    PropertyTree tree = codeTemplate.document.name.isEmpty() ? versionedElement("codeTemplate")
                                                             : codeTemplate.document;
    tree.set("id", codeTemplate.id.toUtf8());
    tree.set("name", codeTemplate.name.toUtf8());
    tree.set("revision", QByteArray::number(codeTemplate.revision));
    std::set<QString> contexts;
    for (const CodeContext context : codeTemplate.contexts)
        contexts.insert(QString::fromLatin1(codeContextName(context)));
    const auto order = readIds<std::vector<QString>>(tree, "contextSet/delegate");
    writeSet(ensureElement(tree, "contextSet/delegate"), "contextType", std::move(contexts), order);
    if (!tree.child("properties")) {
        PropertyTree properties = element("properties");
        properties.attributes = {
            {"class", "com.mirth.connect.model.codetemplates.BasicCodeTemplateProperties"}};
        tree.children.push_back(std::move(properties));
    }

    // A plugin's template type is read as drag-and-drop code and must be written back unchanged.
    if (const QByteArray known = tree.value("properties/type").trimmed(); known.isEmpty()
        || known == "FUNCTION" || known == "COMPILED_CODE"
        || codeTemplate.type != CodeTemplateType::DragAndDropCode)
        tree.set("properties/type", typeName(codeTemplate.type));
    tree.set("properties/code", codeTemplate.code);
    return tree;
}

template<typename T>
StoredList<T> readAll(const QByteArray &xml, Result<T> (*readOne)(PropertyTree))
{
    StoredList<T> list;
    const auto isLeft = [&list](PropertyTree tree, const QString &why) {
        list.problems += why;
        list.unread.push_back(std::move(tree));
    };

    Result<PropertyTree> root = readXml(xml);
    if (!root) {
        isLeft({unreadDocument, {{"encoding", "base64"}}, xml.toBase64(), {}},
               root.error().message);
        return list;
    }

    for (size_t i = 0; i < root->children.size(); ++i) {
        PropertyTree &tree = root->children[i];
        if (tree.name == unreadDocument) {
            isLeft(std::move(tree), u"An earlier document is not valid XML"_s);
            continue;
        }
        Result<T> item = readOne(tree);
        if (item)
            list.items.push_back(std::move(*item));
        else
            isLeft(std::move(tree), u"Element %1: %2"_s.arg(i + 1).arg(item.error().message));
    }
    return list;
}

template<typename T>
QByteArray writeAll(const QByteArray &name, const StoredList<T> &stored,
                    PropertyTree (*writeOne)(const T &))
{
    PropertyTree list = element(name);
    for (const T &item : stored.items)
        list.children.push_back(writeOne(item));
    list.children.insert(list.children.end(), stored.unread.begin(), stored.unread.end());
    return writeProperties(list);
}

Result<ConfigurationEntry> readConfigurationEntry(PropertyTree entry)
{
    if (entry.name != "entry" || entry.children.size() != 2
        || entry.children[1].name != configurationProperty)
        return invalid(u"Not a configuration map entry"_s);
    const PropertyTree &property = entry.children[1];
    return ConfigurationEntry{QString::fromUtf8(entry.children[0].text), property.string("value"),
                              property.string("comment")};
}

// A formatter of XML may put each text on a line of its own, and no script would find such a key.
// If the value has several lines, it is not known which breaks are its own, so the entry stays.
ConfigurationEntry withoutFormatting(ConfigurationEntry entry)
{
    const bool isKeyOnOwnLine = entry.key.contains(u'\n') && !entry.key.trimmed().contains(u'\n');
    if (!isKeyOnOwnLine || entry.value.trimmed().contains(u'\n'))
        return entry;

    entry.key = entry.key.trimmed();
    if (entry.value.contains(u'\n'))
        entry.value = entry.value.trimmed();
    entry.comment = entry.comment.trimmed();
    return entry;
}

PropertyTree writeConfigurationEntry(const ConfigurationEntry &entry)
{
    PropertyTree property = element(configurationProperty);
    property.set("value", entry.value.toUtf8());
    property.set("comment", entry.comment.toUtf8());
    return {"entry", {}, {}, {element("string", entry.key.toUtf8()), std::move(property)}};
}

void removeChild(PropertyTree *parent, QByteArrayView name)
{
    if (parent)
        std::erase_if(parent->children,
                      [name](const PropertyTree &child) { return child.name == name; });
}

} // namespace

Result<ChannelGroup> readChannelGroup(PropertyTree document)
{
    ChannelGroup group;
    group.id = document.trimmed("id");
    group.name = document.trimmed("name");
    if (group.id.isEmpty() || group.name.isEmpty())
        return invalid(u"A channel group has no <id> or no <name>"_s);
    group.description = document.string("description");
    group.revision = readRevision(document, 1);
    for (const PropertyTree &channel : childrenOf(document, "channels")) {
        if (const ChannelId id = channel.trimmed("id"); !id.isEmpty())
            group.channels.push_back(id);
    }
    removeChild(&document, "channels"); // They may be complete channels.
    group.document = std::move(document);
    return group;
}

PropertyTree writeChannelGroup(const ChannelGroup &group)
{
    PropertyTree tree = group.document.name.isEmpty() ? versionedElement("channelGroup")
                                                      : group.document;
    tree.set("id", group.id.toUtf8());
    tree.set("name", group.name.toUtf8());
    tree.set("revision", QByteArray::number(group.revision));
    tree.set("description", group.description.toUtf8());
    PropertyTree &channels = emptied(tree, "channels");
    for (const ChannelId &id : group.channels) {
        PropertyTree channel = versionedElement("channel");
        channel.set("id", id.toUtf8());
        channel.set("revision", "0");
        channels.children.push_back(std::move(channel));
    }
    return tree;
}

Result<ChannelTag> readChannelTag(const PropertyTree &tree)
{
    ChannelTag tag;
    tag.id = tree.trimmed("id");
    tag.name = tree.trimmed("name");
    if (tag.id.isEmpty() || tag.name.isEmpty())
        return invalid(u"A tag has no <id> or no <name>"_s);
    tag.channels = readIds<std::set<ChannelId>>(tree, "channelIds");
    tag.fileOrder = readIds<std::vector<ChannelId>>(tree, "channelIds");
    const auto part = [&tree](const char *path, int defaultValue) {
        return std::clamp(int(tree.number(path, defaultValue)), 0, 255);
    };
    tag.color = {part("backgroundColor/red", 0), part("backgroundColor/green", 0),
                 part("backgroundColor/blue", 0), part("backgroundColor/alpha", 255)};
    return tag;
}

PropertyTree writeChannelTag(const ChannelTag &tag)
{
    PropertyTree tree = element("channelTag");
    tree.set("id", tag.id.toUtf8());
    tree.set("name", tag.name.toUtf8());
    writeSet(ensureElement(tree, "channelIds"), "string", tag.channels, tag.fileOrder);
    const std::pair<const char *, int> parts[] = {{"red", tag.color.red},
                                                  {"green", tag.color.green},
                                                  {"blue", tag.color.blue},
                                                  {"alpha", tag.color.alpha}};
    for (const auto &[name, value] : parts)
        tree.set(QByteArray("backgroundColor/") + name, QByteArray::number(value));
    return tree;
}

Result<CodeTemplate> readCodeTemplate(PropertyTree document)
{
    CodeTemplate codeTemplate;
    codeTemplate.id = document.trimmed("id");
    if (codeTemplate.id.isEmpty())
        return invalid(u"A code template has no <id>"_s);
    codeTemplate.name = document.string("name");
    codeTemplate.revision = readRevision(document, 1);
    for (const PropertyTree &item : childrenOf(document, "contextSet/delegate")) {
        if (const auto context = codeContextFromName(item.text.trimmed()))
            codeTemplate.contexts.insert(*context);
    }
    const QByteArray type = document.value("properties/type", "FUNCTION").trimmed();
    codeTemplate.type = type == "FUNCTION" ? CodeTemplateType::Function
        : type == "COMPILED_CODE"          ? CodeTemplateType::CompiledCode
                                           : CodeTemplateType::DragAndDropCode;
    codeTemplate.code = document.value("properties/code");
    codeTemplate.document = std::move(document);
    return codeTemplate;
}

Result<CodeTemplateLibrary> readCodeTemplateLibrary(PropertyTree document)
{
    CodeTemplateLibrary library;
    library.id = document.trimmed("id");
    library.name = document.string("name");
    if (library.id.isEmpty() || library.name.trimmed().isEmpty())
        return invalid(u"A code template library has no <id> or no <name>"_s);

    library.description = document.string("description");
    library.revision = readRevision(document, 1);
    library.includeNewChannels = document.flag("includeNewChannels", false);
    library.enabledChannels = readIds<std::set<ChannelId>>(document, "enabledChannelIds");
    library.disabledChannels = readIds<std::set<ChannelId>>(document, "disabledChannelIds");
    for (const PropertyTree &tree : childrenOf(document, "codeTemplates")) {
        Result<CodeTemplate> codeTemplate = readCodeTemplate(tree);
        if (!codeTemplate)
            return invalid(u"The code template library \"%1\": %2"_s.arg(
                library.name, codeTemplate.error().message));
        library.templates.push_back(std::move(*codeTemplate));
    }

    removeChild(&document, "codeTemplates");
    library.document = std::move(document);
    return library;
}

PropertyTree writeCodeTemplateLibrary(const CodeTemplateLibrary &library)
{
    PropertyTree tree = library.document.name.isEmpty() ? versionedElement("codeTemplateLibrary")
                                                        : library.document;
    tree.set("id", library.id.toUtf8());
    tree.set("name", library.name.toUtf8());
    tree.set("revision", QByteArray::number(library.revision));
    if (!library.description.isEmpty() || tree.child("description")
        || library.document.name.isEmpty())
        tree.set("description", library.description.toUtf8());
    tree.set("includeNewChannels", library.includeNewChannels ? "true" : "false");
    if (library.includeNewChannels)
        removeAttribute(tree, importedForNewChannels);
    writeIds(tree, "enabledChannelIds", library.enabledChannels);
    writeIds(tree, "disabledChannelIds", library.disabledChannels);
    PropertyTree &templates = emptied(tree, "codeTemplates");
    for (const CodeTemplate &codeTemplate : library.templates)
        templates.children.push_back(writeCodeTemplate(codeTemplate));
    return tree;
}

Result<LibraryResource> readResource(const PropertyTree &tree)
{
    const LibraryResource resource{
        .id = tree.trimmed("id"),
        .name = tree.trimmed("name"),
        .description = tree.string("description"),
        .directory = tree.trimmed("directory"),
        .includesSubdirectories = tree.flag("directoryRecursion", true),
        .isIncludedWithGlobalScripts = tree.flag("includeWithGlobalScripts", false),
        .loadsParentFirst = tree.flag("loadParentFirst", false)};
    if (resource.id.isEmpty() || resource.name.isEmpty())
        return invalid(u"A resource has no <id> or no <name>"_s);
    if (tree.name != directoryResource)
        return invalid(u"The resource \"%1\" is not of the type Directory"_s.arg(resource.name));
    return resource;
}

PropertyTree writeResource(const LibraryResource &resource)
{
    PropertyTree tree = versionedElement(directoryResource);
    tree.children = {
        element("pluginPointName", "Directory Resource"),
        element("type", "Directory"),
        element("id", resource.id.toUtf8()),
        element("name", resource.name.toUtf8()),
        element("description", resource.description.toUtf8()),
        element("includeWithGlobalScripts", flagText(resource.isIncludedWithGlobalScripts)),
        element("loadParentFirst", flagText(resource.loadsParentFirst)),
        element("directory", resource.directory.toUtf8()),
        element("directoryRecursion", flagText(resource.includesSubdirectories))};
    return tree;
}

MetaDataColumn readMetaDataColumn(const PropertyTree &tree)
{
    return {tree.trimmed("name").toUpper(),
            metaDataColumnTypeFromName(tree.value("type").trimmed())
                .value_or(MetaDataColumnType::String),
            tree.trimmed("mappingName")};
}

PropertyTree writeMetaDataColumn(const MetaDataColumn &column)
{
    PropertyTree tree = element("metaDataColumn");
    tree.set("name", column.name.toUtf8());
    tree.set("type", metaDataColumnTypeName(column.type));
    tree.set("mappingName", column.mappingName.toUtf8());
    return tree;
}

std::optional<ConfigurationMap> readConfigurationMap(const PropertyTree &map)
{
    ConfigurationMap entries;
    for (const PropertyTree &tree : map.children) {
        Result<ConfigurationEntry> entry = readConfigurationEntry(tree);
        if (!entry)
            return std::nullopt;
        entries.push_back(withoutFormatting(std::move(*entry)));
    }
    return entries;
}

PropertyTree writeConfigurationMap(const QByteArray &elementName, const ConfigurationMap &map)
{
    PropertyTree tree = element(elementName);
    for (const ConfigurationEntry &entry : map)
        tree.children.push_back(writeConfigurationEntry(entry));
    return tree;
}

namespace {

// Removes the list items for which `take` returns true, and the list if that empties it.
void takeOut(PropertyTree &parent, const QByteArray &listName,
             const std::function<bool(const PropertyTree &)> &take)
{
    for (PropertyTree &list : parent.children) {
        if (list.name != listName || list.children.empty())
            continue;
        std::vector<PropertyTree> left;
        for (PropertyTree &tree : list.children) {
            if (!take(tree))
                left.push_back(std::move(tree));
        }
        list.children = std::move(left);
        if (list.children.empty())
            list.name.clear();
    }
    std::erase_if(parent.children, [](const PropertyTree &child) { return child.name.isEmpty(); });
}

} // namespace

BundledParts takeBundledParts(ChannelConfig &channel)
{
    BundledParts parts;
    PropertyTree *exportData = channel.document.child("exportData");
    if (!exportData)
        return parts;

    const auto isLeft = [&](const Error &error) {
        parts.unread += u"Channel \"%1\": this stays in its file and is not used. %2"_s.arg(
            channel.name, error.message);
        return false;
    };

    takeOut(*exportData, "codeTemplateLibraries", [&](const PropertyTree &tree) {
        Result<CodeTemplateLibrary> library = readCodeTemplateLibrary(tree);
        if (!library)
            return isLeft(library.error());
        // A bundled library is enabled for its channel even if the channel was exported under
        // another ID. It must not affect other channels.
        const bool isOff = library->disabledChannels.contains(channel.id)
            && !library->enabledChannels.contains(channel.id);
        rememberImportedChannels(library->document);
        library->enabledChannels.clear();
        if (!isOff)
            library->setEnabledFor(channel.id, true);
        parts.libraries.push_back(std::move(*library));
        return true;
    });

    takeOut(*exportData, "channelTags", [&](const PropertyTree &tree) {
        Result<ChannelTag> tag = readChannelTag(tree);
        if (!tag)
            return isLeft(tag.error());
        tag->channels.insert(channel.id);
        parts.tags.push_back(std::move(*tag));
        return true;
    });
    return parts;
}

std::vector<CodeTemplateLibrary> withBundledLibraries(const ChannelConfig &channel,
                                                      std::vector<CodeTemplateLibrary> libraries)
{
    if (channel.document.find("exportData/codeTemplateLibraries")) {
        ChannelConfig copy = channel;
        mergeBundledLibraries(libraries, takeBundledParts(copy).libraries);
    }
    return libraries;
}

PropertyTree withBundledParts(ChannelConfig channel, std::vector<CodeTemplateLibrary> libraries,
                              std::vector<ChannelTag> tags)
{
    const BundledParts own = takeBundledParts(channel); // Parts that could not be stored.
    mergeBundledLibraries(libraries, own.libraries);
    mergeTags(tags, own.tags);
    PropertyTree libraryList = element("codeTemplateLibraries");
    for (const CodeTemplateLibrary &library : libraries) {
        if (library.isEnabledFor(channel.id))
            libraryList.children.push_back(writeBundledLibrary(limitedTo(channel.id, library)));
    }

    PropertyTree tagList = element("channelTags");
    for (const ChannelTag &tag : tagsOf(tags, channel.id))
        tagList.children.push_back(writeChannelTag(tag));
    PropertyTree document = std::move(channel.document);
    for (PropertyTree *list : {&libraryList, &tagList}) {
        if (list->children.empty())
            continue;
        if (!document.child("exportData"))
            document.children.push_back(element("exportData"));
        PropertyTree &exportData = *document.child("exportData");
        if (PropertyTree *unread = exportData.child(list->name))
            std::move(list->children.begin(), list->children.end(),
                      std::back_inserter(unread->children));
        else if (list == &libraryList && !exportData.children.empty()) // It follows <metadata>.
            exportData.children.insert(exportData.children.begin() + 1, std::move(*list));
        else
            exportData.children.push_back(std::move(*list));
    }
    return document;
}

QByteArray writeStored(const StoredList<ChannelGroup> &groups)
{
    return writeAll("list", groups, writeChannelGroup);
}

QByteArray writeStored(const StoredList<ChannelTag> &tags)
{
    return writeAll("list", tags, writeChannelTag);
}

QByteArray writeStored(const StoredList<CodeTemplateLibrary> &libraries)
{
    return writeAll("list", libraries, writeCodeTemplateLibrary);
}

QByteArray writeStored(const StoredList<LibraryResource> &resources)
{
    return writeAll("list", resources, writeResource);
}

QByteArray writeStored(const StoredList<ConfigurationEntry> &entries)
{
    return writeAll("map", entries, writeConfigurationEntry);
}

StoredList<ChannelGroup> readStoredGroups(const QByteArray &xml)
{
    return readAll(xml, readChannelGroup);
}

StoredList<ChannelTag> readStoredTags(const QByteArray &xml)
{
    return readAll<ChannelTag>(xml, [](PropertyTree tree) { return readChannelTag(tree); });
}

StoredList<CodeTemplateLibrary> readStoredLibraries(const QByteArray &xml)
{
    return readAll(xml, readCodeTemplateLibrary);
}

StoredList<LibraryResource> readStoredResources(const QByteArray &xml)
{
    return readAll<LibraryResource>(xml, [](PropertyTree tree) { return readResource(tree); });
}

StoredList<ConfigurationEntry> readStoredConfiguration(const QByteArray &xml)
{
    return readAll(xml, readConfigurationEntry);
}

} // namespace millrace
