// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/mirth_sync_layout.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/workspace_files/mirth_sync_format.h"
#include "engine/workspace_files/mirth_sync_writer.h"

namespace millrace {

namespace {

using mirth_sync::configurationMapFile;
using mirth_sync::resourcesFile;

bool isUnknownToOie(FolderItemKind kind)
{
    return kind == FolderItemKind::DocumentTypes || kind == FolderItemKind::As4
        || kind == FolderItemKind::LookupTables;
}

void sortById(PropertyTree &list)
{
    std::ranges::stable_sort(list.children, {},
                             [](const PropertyTree &child) { return child.trimmed("id"); });
}

} // namespace

MirthSyncLayout::MirthSyncLayout(const FolderTree &tree)
    : m_tree(tree), m_own(tree, mirth_sync::ownFolder + u'/')
{}

// A folder called "Channels" is not enough, because people keep exported files in such a one.
bool MirthSyncLayout::isUsedBy(const FolderTree &tree)
{
    using namespace mirth_sync;
    if (tree.exists(defaultGroupFolder) || tree.exists(globalScriptsFile)
        || (tree.exists(channelsFolder) && tree.exists(resourcesFile)))
        return true;
    return std::ranges::any_of(QStringList{channelsFolder, templatesFolder},
                               [&tree](const QString &folder) {
                                   const Result<QStringList> paths = xmlFilesIn(tree, folder);
                                   return paths && std::ranges::any_of(*paths, isIndexFile);
                               });
}

QStringList MirthSyncLayout::entries()
{
    using namespace mirth_sync;
    return {
        channelsFolder, templatesFolder,      alertsFolder, pathOf(FolderItemKind::GlobalScripts),
        ownFolder,      configurationMapFile, resourcesFile};
}

Result<std::vector<FoundItem>> MirthSyncLayout::read() const
{
    ASSIGN_OR_RETURN(std::vector<FoundItem> all, mirth_sync::readItems(m_tree));
    for (const FolderItemKind kind :
         {FolderItemKind::DocumentTypes, FolderItemKind::As4, FolderItemKind::LookupTables}) {
        if (std::optional<FoundItem> found = m_own.readShared(kind))
            all.push_back(std::move(*found));
    }
    return all;
}

Result<PropertyTree> MirthSyncLayout::readSettings() const
{
    const FileSource read = [this](const QString &path) -> Result<QByteArray> {
        if (path != configurationMapFile && path != resourcesFile)
            return Error{ErrorCode::Invalid, u"%1: the settings can't refer to it"_s.arg(path)};
        return m_tree.read(path);
    };

    PropertyTree settings{"serverConfiguration", {{"version", writtenVersion}}, {}, {}};
    if (m_tree.exists(configurationMapFile)) {
        ASSIGN_OR_RETURN(PropertyTree map, joinDocument(configurationMapFile, read));
        if (!readConfigurationMap(map)) {
            return Error{ErrorCode::Invalid,
                         u"%1: this is not a configuration map"_s.arg(configurationMapFile)};
        }
        map.name = "configurationMap";
        if (!map.children.empty())
            settings.children.push_back(std::move(map));
    }

    if (m_tree.exists(resourcesFile)) {
        ASSIGN_OR_RETURN(PropertyTree list, joinDocument(resourcesFile, read));
        // A plugin's kind of resource must not make the whole folder unusable; see omissions().
        std::erase_if(list.children, [](const PropertyTree &each) { return !readResource(each); });
        if (!list.children.empty())
            settings.children.push_back({"resourceProperties", {}, {}, {list}});
    }
    return settings;
}

QStringList MirthSyncLayout::omissions() const
{
    QStringList sentences = mirth_sync::missingTemplates(m_tree);
    const Result<QByteArray> content = m_tree.read(resourcesFile);
    const Result<PropertyTree> list = content ? readXml(*content) : content.error();
    for (const PropertyTree &each : list ? list->children : std::vector<PropertyTree>()) {
        if (const Result<LibraryResource> resource = readResource(each); !resource) {
            sentences << u"%1: the resource \"%2\" is left out. %3"_s.arg(
                resourcesFile, each.trimmed("name"), resource.error().message);
        }
    }
    return sentences;
}

FolderItem MirthSyncLayout::normalized(FolderItemKind kind, FolderItem item) const
{
    if (isUnknownToOie(kind))
        return m_own.normalized(kind, std::move(item));
    if (kind == FolderItemKind::Channel) {
        // The files of two channels can disagree about the rest of a tag, such as its color.
        std::vector<ChannelTag> names;
        for (const ChannelTag &tag : item.tags.value_or(std::vector<ChannelTag>()))
            names.emplace_back().name = tag.name;
        std::ranges::sort(names, {}, &ChannelTag::name);
        item.tags = names;
    } else if (kind != FolderItemKind::GlobalScripts) {
        sortById(item.document);
        for (PropertyTree &element : item.document.children) {
            if (PropertyTree *members = element.child("channels"))
                sortById(*members);
        }
    }
    return item;
}

FileSet MirthSyncLayout::digestedForm(FolderItemKind kind, const FolderItem &item) const
{
    const FolderItem plain = normalized(kind, item);
    FileSet form = plain.tests;
    form.insert(u"/document"_s, writeProperties(plain.document));
    for (const ChannelTag &tag : plain.tags.value_or(std::vector<ChannelTag>()))
        form.insert(u"/tags/"_s + tag.name, {});
    return form;
}

Result<FoundItem> MirthSyncLayout::arrangeChannel(const FolderKey &key, const FolderItem *item,
                                                  const FoundItem *present,
                                                  const EarlierFiles &earlier) const
{
    using namespace mirth_sync;
    QString path = present ? present->mainFile : QString();
    Writer writer(m_tree, present ? present->files : FileSet(), earlier.paths);
    if (isShared(path)) {
        RETURN_IF_ERROR(writer.changeGroupMember(path, key.id, item));
    } else if (item) {
        ASSIGN_OR_RETURN(path, writer.addChannel(*item, path));
    }
    FoundItem arranged = channelInFile(key.id, path.isEmpty() ? channelsFolder : path);
    arranged.files = writer.files();
    if (item) {
        ASSIGN_OR_RETURN(arranged.testsFolder, testsFolderOf(m_tree, key.id, item->name()));
        for (auto test = item->tests.begin(); test != item->tests.end(); ++test)
            arranged.files.insert(arranged.testsFolder + test.key(), test.value());
    }
    return arranged;
}

Result<FoundItem> MirthSyncLayout::arrange(const FolderKey &key, const FolderItem *item,
                                           const FoundItem *present,
                                           const EarlierFiles &earlier) const
{
    if (isUnknownToOie(key.kind))
        return m_own.arrange(key, item, present, earlier);
    if (key.kind == FolderItemKind::Channel)
        return arrangeChannel(key, item, present, earlier);
    mirth_sync::Writer writer(m_tree, present ? present->files : FileSet(), earlier.paths);
    const PropertyTree document = item ? item->document : PropertyTree();
    if (key.kind == FolderItemKind::CodeTemplates)
        writer.addLibraries(document);
    else if (key.kind == FolderItemKind::Alerts)
        writer.addAlerts(document);
    else if (key.kind == FolderItemKind::Groups)
        RETURN_IF_ERROR(writer.addGroups(document));
    else if (item || present) // Without the file, a push would leave the server's scripts.
        RETURN_IF_ERROR(writer.addGlobalScripts(document));
    return FoundItem{.key = key, .files = writer.files(), .path = mirth_sync::pathOf(key.kind)};
}

bool MirthSyncLayout::isShared(const QString &path) const
{
    return path.startsWith(mirth_sync::channelsFolder + u'/') && mirth_sync::isIndexFile(path);
}

// A push does not mind where a channel's file is, but the next pull would write a second one.
QMap<QString, QString> MirthSyncLayout::movesBetweenGroups(const FoundItem &channel,
                                                           const FileSet &before,
                                                           const FileSet &after) const
{
    using namespace mirth_sync;
    const QString from = channel.mainFile.section(u'/', 0, -2);
    const QString to = groupFolderOf(m_tree, after, channel.key.id);
    if (isShared(channel.mainFile) || to == from
        || to == groupFolderOf(m_tree, before, channel.key.id))
        return {};
    QMap<QString, QString> moves;
    for (const QString &path : channel.files.keys()) {
        if (!path.startsWith(from + u'/'))
            continue;
        const QString target = to + path.sliced(from.size());
        if (m_tree.exists(target))
            return {};
        moves.insert(path, target);
    }
    return moves;
}

Result<void> MirthSyncLayout::prepareWriting(FolderItemKind kind) const
{
    return isUnknownToOie(kind) ? m_own.prepareWriting(kind) : Result<void>();
}

} // namespace millrace
