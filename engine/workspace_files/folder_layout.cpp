// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_layout.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/workspace_files/folder_tree.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

constexpr int folderFormat = 1;
const QString testsSubfolder = u"tests/"_s;

struct ItemPlace
{
    const char *name;
    const char *folder;
    const char *mainFile;
    const char *rootElement;
};

// In the order of FolderItemKind.
constexpr ItemPlace itemPlaces[] = {
    {"channel:", "channels/", "channel.xml", "channel"},
    {"global-scripts", "global-scripts/", "scripts.xml", "globalScripts"},
    {"code-templates", "code-templates/", "libraries.xml", "list"},
    {"alerts", "", "alerts.xml", "list"},
    {"groups", "", "groups.xml", "list"},
    {"tags", "", "tags.xml", "list"}};

Result<void> writeUnlessPresent(const FolderTree &tree, const QString &path,
                                const QByteArray &content)
{
    const Result<QByteArray> present = tree.read(path);
    if (present)
        return {};
    return present.error().code == ErrorCode::NotFound ? tree.write(path, content)
                                                       : present.error();
}

Result<void> checkMarker(const FolderTree &tree)
{
    const QString name = QString::fromUtf16(folderMarkerName);
    const Result<QByteArray> marker = tree.read(name);
    if (!marker)
        return Error{ErrorCode::Invalid, tree.root() + u'/' + marker.error().message};
    const int format = QJsonDocument::fromJson(*marker).object().value("format"_L1).toInt();
    if (format > folderFormat) {
        return Error{ErrorCode::Newer,
                     u"%1 was written by a newer version of Millrace"_s.arg(tree.root())};
    }
    if (format != folderFormat)
        return Error{ErrorCode::Invalid, u"%1/%2: the file is malformed"_s.arg(tree.root(), name)};
    return {};
}

Result<FileSet> readTestFiles(const FolderTree &tree, const QString &folder, const FileSource &read)
{
    ASSIGN_OR_RETURN(const QStringList paths, tree.filesBelow(folder + testsSubfolder.chopped(1)));
    FileSet tests;
    for (const QString &path : paths) {
        if (path.endsWith(u'~') || path.endsWith(u".orig")) // Left by editors and merge tools.
            continue;
        ASSIGN_OR_RETURN(const QByteArray content, read(testsSubfolder + path));
        RETURN_IF_ERROR(checkForConflictMarkers(testsSubfolder + path, content));
        tests.insert(path, content);
    }
    return tests;
}

// Adds what it reads to `files`. An Invalid error starts with a path relative to `folder`.
Result<FolderItem> readFolderItem(const FolderTree &tree, FolderItemKind kind,
                                  const QString &folder, FileSet &files)
{
    const QString mainFile = mainFileOf(kind);
    const FileSource read = [&](const QString &path) -> Result<QByteArray> {
        if (folder.isEmpty() && path != mainFile) // The other files there are the user's.
            return Error{ErrorCode::Invalid, u"%1: it can't refer to %2"_s.arg(mainFile, path)};
        const Result<QByteArray> content = tree.read(folder + path);
        if (content)
            files.insert(path, *content);
        return content;
    };
    ASSIGN_OR_RETURN(PropertyTree document, joinDocument(mainFile, read));
    if (const char *root = itemPlaces[int(kind)].rootElement; document.name != root) {
        return Error{ErrorCode::Invalid,
                     u"%1: the root element must be <%2>"_s.arg(mainFile, QLatin1String(root))};
    }
    FolderItem item{withoutRevisions(std::move(document))};
    if (kind != FolderItemKind::Channel)
        return item;
    if (item.document.trimmed("id").isEmpty())
        return Error{ErrorCode::Invalid, u"%1: the channel has no <id>"_s.arg(mainFile)};
    ASSIGN_OR_RETURN(const FileSet tests, readTestFiles(tree, folder, read));
    item.tests = tests;
    return item;
}

void findFolderItem(const FolderTree &tree, FolderItemKind kind, const QString &folder,
                    std::vector<FoundItem> &found)
{
    const Result<QStringList> listed = tree.names(folder);
    if (listed && !listed->contains(mainFileOf(kind)))
        return;
    FileSet files;
    Result<FolderItem> item = listed ? readFolderItem(tree, kind, folder, files) : listed.error();
    if (!item && item.error().code == ErrorCode::Invalid)
        item = Error{ErrorCode::Invalid, folder + item.error().message};
    const ChannelId id = item && kind == FolderItemKind::Channel ? item->document.trimmed("id")
                                                                 : ChannelId();
    found.push_back({{kind, id}, folder, std::move(files), std::move(item)});
}

} // namespace

QString FolderKey::toString() const
{
    return QLatin1String(itemPlaces[int(kind)].name) + id;
}

QString mainFileOf(FolderItemKind kind)
{
    return QLatin1String(itemPlaces[int(kind)].mainFile);
}

QString folderOf(FolderItemKind kind)
{
    return QLatin1String(itemPlaces[int(kind)].folder);
}

QStringList folderEntries()
{
    QStringList entries{QString::fromUtf16(folderMarkerName)};
    for (const ItemPlace &place : itemPlaces)
        entries << QString::fromLatin1(*place.folder ? place.folder : place.mainFile).remove(u'/');
    return entries;
}

FileSet filesOf(FolderItemKind kind, const FolderItem &item)
{
    const QString mainFile = mainFileOf(kind);
    if (folderOf(kind).isEmpty())
        return {{mainFile, writeProperties(item.document)}};
    FileSet files = splitDocument(withoutSecrets(item.document), mainFile);
    for (auto test = item.tests.begin(); test != item.tests.end(); ++test)
        files.insert(testsSubfolder + test.key(), test.value());
    return files;
}

Result<void> markFolder(const FolderTree &tree)
{
    return writeUnlessPresent(tree, QString::fromUtf16(folderMarkerName),
                              "{\"format\": " + QByteArray::number(folderFormat) + "}\n");
}

// The file is not at the top, where the user's repository may have its own. It overrides that one.
Result<void> protectLineEndings(const FolderTree &tree, FolderItemKind kind)
{
    if (folderOf(kind).isEmpty()) // XML has its line breaks escaped.
        return {};
    return writeUnlessPresent(
        tree, folderOf(kind) + u".gitattributes"_s,
        "# Line endings are significant in scripts, templates and messages.\n* -text\n");
}

Result<std::vector<FoundItem>> readFolder(const FolderTree &tree)
{
    RETURN_IF_ERROR(checkMarker(tree));
    const QString channels = folderOf(FolderItemKind::Channel);
    ASSIGN_OR_RETURN(const QStringList names, tree.names(channels));
    std::vector<FoundItem> found;
    for (const QString &name : names)
        findFolderItem(tree, FolderItemKind::Channel, channels + name + u'/', found);
    for (size_t i = 1; i < std::size(itemPlaces); ++i)
        findFolderItem(tree, FolderItemKind(i), folderOf(FolderItemKind(i)), found);
    return found;
}

} // namespace millrace
