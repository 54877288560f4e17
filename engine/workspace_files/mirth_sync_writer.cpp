// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/mirth_sync_writer.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_edits.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/workspace_files/folder_tree.h"
#include "engine/workspace_files/mirth_sync_format.h"

namespace millrace::mirth_sync {

namespace {

QString parentOf(const QString &path)
{
    return path.section(u'/', 0, -2);
}

QString idOf(const PropertyTree &element)
{
    return element.trimmed("id");
}

// The revision in an existing file never changes, because a push without --force is refused unless
// it is the server's.
PropertyTree editedDocument(const PropertyTree &earlier, const Result<PropertyTree> &base,
                            const PropertyTree &wanted)
{
    return earlier.name == wanted.name && base ? withEdits(earlier, *base, wanted)
                                               : withFirstRevision(wanted);
}

PropertyTree withoutEmptyTagList(PropertyTree channel)
{
    if (PropertyTree *data = channel.child("exportData")) {
        std::erase_if(data->children, [](const PropertyTree &child) {
            return child.name == "channelTags" && child.children.empty();
        });
    }
    return channel;
}

// A tag's element lists all its channels, but OIE takes from it only that this channel is one.
void setTags(PropertyTree &channel, const std::vector<ChannelTag> &tags)
{
    constexpr char path[] = "exportData/channelTags";
    if (tags.empty() && !channel.find(path))
        return;
    channel.set(path, {});
    std::vector<PropertyTree> &elements = channel.find(path)->children;
    const auto nameOf = [](const PropertyTree &element) { return element.trimmed("name"); };
    std::erase_if(elements, [&](const PropertyTree &element) {
        return std::ranges::count(tags, nameOf(element), &ChannelTag::name) == 0;
    });
    for (const ChannelTag &tag : tags) {
        if (std::ranges::count(elements, tag.name, nameOf) == 0)
            elements.push_back(writeChannelTag(tag));
    }
}

Result<void> checkNoNewPlaceholder(const QString &path, const PropertyTree &earlier,
                                   const PropertyTree &channel)
{
    const auto countIn = [](const PropertyTree &document) {
        return std::ranges::count_if(findSecrets(document), &ChannelSecret::isMissing);
    };
    if (countIn(channel) <= countIn(earlier))
        return {};
    return Error{ErrorCode::Invalid,
                 u"%1: the channel lacks a password or other secret, and a push would send the "
                 "placeholder to the server. Enter the secret."_s.arg(path)};
}

PropertyTree editedChannel(const PropertyTree &earlier, const FolderItem &item)
{
    PropertyTree channel = earlier.name.isEmpty()
        ? withFirstRevision(item.document)
        : withEdits(earlier, withoutEmptyTagList(channelItem(earlier).document),
                    withoutEmptyTagList(item.document));
    if (item.tags)
        setTags(channel, *item.tags);
    return channel;
}

// Returns the library with only the ID of each template that is not among `embedded`.
PropertyTree withTemplateIds(PropertyTree library, const std::set<QString> &embedded)
{
    for (PropertyTree &member : library.child("codeTemplates")->children) {
        if (!embedded.contains(idOf(member)))
            member.children = {{"id", {}, member.value("id"), {}}};
    }
    return library;
}

// The workspace sorts the members of a group. Those that the file has keep their order instead.
PropertyTree editedGroup(const PropertyTree &earlier, PropertyTree wanted)
{
    const std::vector<PropertyTree> members = membersOf(earlier);
    std::ranges::stable_sort(wanted.child("channels")->children, {}, [&](const PropertyTree &each) {
        return std::ranges::find(members, idOf(each), idOf) - members.begin();
    });
    PropertyTree group = editedDocument(earlier, asInWorkspace(earlier), wanted);
    if (PropertyTree *list = group.child("channels")) {
        for (PropertyTree &member : list->children) {
            if (std::ranges::count(members, idOf(member), idOf) == 0) {
                member.attributes = group.attributes; // The version of the server.
                member.set("revision", "0");
            }
        }
    }
    return group;
}

Result<FileSet> readGroupFiles(const FolderTree &tree)
{
    ASSIGN_OR_RETURN(const QStringList paths, xmlFilesIn(tree, channelsFolder));
    FileSet files;
    for (const QString &path : paths) {
        if (isIndexFile(path)) {
            ASSIGN_OR_RETURN(files[path], tree.read(path));
        }
    }
    return files;
}

} // namespace

QString groupFolderOf(const FolderTree &tree, const FileSet &groups, const ChannelId &id)
{
    for (auto file = groups.begin(); file != groups.end(); ++file) {
        const Result<PropertyTree> group = readXml(file.value());
        if (group && std::ranges::count(membersOf(*group), id, idOf) > 0)
            return parentOf(file.key());
    }
    // mirthSync 2.0 has no folder for the default group.
    const Result<QStringList> paths = xmlFilesIn(tree, channelsFolder);
    const bool hasChannelsAtTop = paths && std::ranges::count(*paths, channelsFolder, parentOf) > 0;
    return hasChannelsAtTop && !tree.exists(defaultGroupFolder) ? channelsFolder
                                                                : defaultGroupFolder;
}

Writer::Writer(const FolderTree &tree, FileSet present, QStringList earlierPaths)
    : m_tree(tree), m_present(std::move(present)), m_earlierPaths(std::move(earlierPaths))
{
    for (auto file = m_present.begin(); file != m_present.end(); ++file) {
        if (file.key().startsWith(ownFolder) || !file.key().endsWith(u".xml", Qt::CaseInsensitive))
            continue;
        if (Result<PropertyTree> root = readXml(file.value()))
            m_documents.push_back({file.key(), std::move(*root)});
    }
}

const Writer::Present *Writer::find(const PropertyTree &document) const
{
    const auto found = std::ranges::find_if(m_documents, [&document](const Present &each) {
        return each.root.name == document.name && idOf(each.root) == idOf(document);
    });
    return found == m_documents.end() ? nullptr : &*found;
}

void Writer::keepFilesOf(const std::vector<PropertyTree> &documents)
{
    for (const PropertyTree &document : documents) {
        if (const Present *present = find(document))
            m_keptPaths.insert(present->path);
    }
}

// Names that differ only in case would be one file in a clone on Windows or macOS.
bool Writer::isTaken(const QString &path) const
{
    const auto isSame = [&path](const QString &other) {
        return path.compare(other, Qt::CaseInsensitive) == 0;
    };
    return m_keptPaths.contains(path) || std::any_of(m_files.keyBegin(), m_files.keyEnd(), isSame)
        || (m_tree.exists(path) && !m_present.contains(path) && !m_earlierPaths.contains(path));
}

QString Writer::newPath(const QString &folder, const PropertyTree &document,
                        const QString &suffix) const
{
    const QString stem = folder + u'/' + mirthSyncFileName(document.string("name"));
    return unusedFileName(stem, suffix, [&](const QString &path) {
        return isTaken(path) || isIndexFile(path) != isIndexFile(suffix);
    });
}

// A document stays where it is until it is renamed.
QString Writer::pathFor(const QString &folder, const PropertyTree &document,
                        const QString &suffix) const
{
    const Present *present = find(document);
    return present && present->root.trimmed("name") == document.trimmed("name")
        ? present->path
        : newPath(folder, document, suffix);
}

// A new document follows the first channel or template that is there.
ScriptStorage Writer::usualStorage() const
{
    for (const QString &folder : {channelsFolder, templatesFolder}) {
        const Result<QStringList> paths = xmlFilesIn(m_tree, folder);
        for (const QString &path : paths ? *paths : QStringList()) {
            const Result<QByteArray> xml = m_tree.read(path);
            if (xml && (xml->contains("<sourceConnector") || xml->contains("<contextSet"))) {
                return xml->contains(mirthSyncFileAttribute) ? ScriptStorage::Files
                                                             : ScriptStorage::Inline;
            }
        }
    }
    return ScriptStorage::Files;
}

void Writer::add(const QString &path, const QString &earlierPath, const Edit &edit)
{
    const bool isKnown = std::ranges::count(m_documents, earlierPath, &Present::path) > 0;
    m_files.insert(
        mirthSyncFiles({path, earlierPath, edit, isKnown ? ScriptStorage::Files : usualStorage(),
                        [this](const QString &other) { return isTaken(other); }},
                       m_present));
}

void Writer::add(const QString &path, const PropertyTree &document, const Edit &edit)
{
    const Present *present = find(document);
    add(path, present ? present->path : QString(), edit);
}

Result<QString> Writer::addChannel(const FolderItem &item, const QString &earlierPath)
{
    const Present *present = find(item.document);
    QString path = earlierPath;
    if (earlierPath.isEmpty()) {
        ASSIGN_OR_RETURN(const FileSet groups, readGroupFiles(m_tree));
        path = newPath(groupFolderOf(m_tree, groups, idOf(item.document)), item.document,
                       u".xml"_s);
    } else if (present) {
        path = pathFor(parentOf(earlierPath), item.document, u".xml"_s);
    }
    RETURN_IF_ERROR(
        checkNoNewPlaceholder(path, present ? present->root : PropertyTree(), item.document));
    add(path, earlierPath,
        [&item](const PropertyTree &earlier) { return editedChannel(earlier, item); });
    return path;
}

Result<void> Writer::changeGroupMember(const QString &path, const ChannelId &id,
                                       const FolderItem *item)
{
    Result<void> state = Error{ErrorCode::Invalid, path + u": the channel is not in this file"_s};
    add(path, path, [&](PropertyTree group) {
        PropertyTree *list = group.child("channels");
        if (!list)
            return group;
        const auto member = std::ranges::find(list->children, id, idOf);
        if (member == list->children.end())
            return group;
        state = item ? checkNoNewPlaceholder(path, *member, item->document) : Result<void>();
        if (item)
            *member = editedChannel(*member, *item);
        else
            list->children.erase(member);
        return group;
    });
    return state;
}

Result<void> Writer::addGroups(const PropertyTree &list)
{
    for (auto file = m_present.cbegin(); file != m_present.cend(); ++file) {
        if (file->contains("<sourceConnector") && !readXml(*file)) {
            return Error{ErrorCode::Invalid,
                         u"%1: the file has channels and cannot be read, so Millrace does not "
                         "replace it. Correct it by hand."_s.arg(file.key())};
        }
    }

    for (const Present &present : m_documents) {
        const auto group = std::ranges::find(list.children, idOf(present.root), idOf);
        const std::vector<PropertyTree> kept = membersOf(
            group == list.children.end() ? PropertyTree() : *group);
        for (const PropertyTree &member : membersOf(present.root)) {
            if (isEmbedded(member) && std::ranges::count(kept, idOf(member), idOf) == 0) {
                return Error{
                    ErrorCode::Invalid,
                    u"%1: Millrace does not move the channel \"%2\" out of this file. Pull "
                    "with mirthSync's --disk-mode code or items."_s.arg(present.path,
                                                                        member.trimmed("name"))};
            }
        }
    }

    keepFilesOf(list.children);
    for (const PropertyTree &group : list.children) {
        add(pathFor(channelsFolder, group, u"/index.xml"_s), group,
            [&group](const PropertyTree &earlier) { return editedGroup(earlier, group); });
    }
    return {};
}

// `earlierFolders` has the folder of the library that listed each template.
void Writer::addLibrary(const PropertyTree &library,
                        const std::map<QString, QString> &earlierFolders)
{
    std::set<QString> embedded;
    const Present *index = find(library);
    for (const PropertyTree &member : membersOf(index ? index->root : PropertyTree())) {
        if (isEmbedded(member))
            embedded.insert(idOf(member));
    }
    const QString path = pathFor(templatesFolder, library, u"/index.xml"_s);
    add(path, library, [&](const PropertyTree &earlier) {
        Result<PropertyTree> base = asInWorkspace(earlier);
        if (base && base->name == library.name) {
            // The workspace does not know the templates that have no file.
            std::erase_if(base->child("codeTemplates")->children, [&](const PropertyTree &member) {
                return !embedded.contains(idOf(member)) && !find(member);
            });
            base = withTemplateIds(*base, embedded);
        }
        PropertyTree wanted = withTemplateIds(library, embedded);
        for (PropertyTree &member : wanted.child("codeTemplates")->children) {
            for (const PropertyTree &known : membersOf(earlier)) {
                if (idOf(known) == idOf(member) && !isEmbedded(known))
                    member.attributes = known.attributes;
            }
        }
        return editedDocument(earlier, base, wanted);
    });

    const QString folder = parentOf(path);
    for (const PropertyTree &code : membersOf(library)) {
        if (embedded.contains(idOf(code)))
            continue;
        const Present *present = find(code);
        const auto owner = earlierFolders.find(idOf(code));
        const bool isMoved = present && parentOf(present->path) != folder
            && (owner == earlierFolders.end() || owner->second != folder);
        add(isMoved ? newPath(folder, code, u".xml"_s) : pathFor(folder, code, u".xml"_s), code,
            [&code](const PropertyTree &earlier) {
                return editedDocument(earlier, asInWorkspace(earlier), code);
            });
    }
}

void Writer::addLibraries(const PropertyTree &list)
{
    std::map<QString, QString> earlierFolders;
    for (const Present &present : m_documents) {
        for (const PropertyTree &member : membersOf(present.root))
            earlierFolders[idOf(member)] = parentOf(present.path);
    }

    keepFilesOf(list.children);
    for (const PropertyTree &library : list.children)
        keepFilesOf(membersOf(library));

    // The workspace has never had a template that no library lists, so it cannot have deleted it.
    for (const Present &present : m_documents) {
        if (!isIndexFile(present.path) && !earlierFolders.contains(idOf(present.root))
            && !m_keptPaths.contains(present.path)) {
            const QString scripts = present.path.left(present.path.lastIndexOf(u'.')) + u'/';
            for (auto file = m_present.begin(); file != m_present.end(); ++file) {
                if (file.key() == present.path || file.key().startsWith(scripts))
                    m_files.insert(file.key(), file.value());
            }
        }
    }

    for (const PropertyTree &library : list.children)
        addLibrary(library, earlierFolders);
}

void Writer::addAlerts(const PropertyTree &list)
{
    keepFilesOf(list.children);
    for (const PropertyTree &alert : list.children) {
        add(pathFor(alertsFolder, alert, u".xml"_s), alert,
            [&alert](const PropertyTree &) { return alert; });
    }
}

Result<void> Writer::addGlobalScripts(const PropertyTree &document)
{
    ASSIGN_OR_RETURN(const ChannelScripts scripts, readGlobalScriptsDocument(document));
    add(globalScriptsFile, globalScriptsFile, [&scripts](PropertyTree earlier) {
        earlier.name = "map";
        return withGlobalScripts(std::move(earlier), scripts);
    });
    return {};
}

} // namespace millrace::mirth_sync
