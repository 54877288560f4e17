// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_layout.h"

#include "engine/authoring/document_fields.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/workspace_files/folder_tree.h"
#include "engine/workspace_files/messaging_items.h"
#include "engine/workspace_files/type_definitions.h"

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
    {"tags", "", "tags.xml", "list"},
    {"document-types", "document-types/", "types.xml", "list"},
    {"as4", "", "as4.json", "as4"}};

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
    if (kind == FolderItemKind::As4) {
        ASSIGN_OR_RETURN(const QByteArray json, read(mainFile));
        RETURN_IF_ERROR(checkForConflictMarkers(mainFile, json));
        const Result<PropertyTree> document = as4DocumentFromFile(json);
        if (!document)
            return Error{ErrorCode::Invalid, u"%1: %2"_s.arg(mainFile, document.error().message)};
        return FolderItem{*document};
    }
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
    return FolderItem{withStepNumbers(std::move(item.document)), tests};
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

FileSet splitItem(FolderItemKind kind, const FolderItem &item, const FileSet &present)
{
    const QString mainFile = mainFileOf(kind);
    if (kind == FolderItemKind::As4)
        return {{mainFile, as4FileOf(item.document)}};
    if (folderOf(kind).isEmpty())
        return {{mainFile, writeProperties(item.document)}};
    FileSet files = splitDocument(withoutSecrets(item.document), mainFile, present);
    for (auto test = item.tests.begin(); test != item.tests.end(); ++test)
        files.insert(testsSubfolder + test.key(), test.value());
    return files;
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

FileSet filesOf(FolderItemKind kind, const FolderItem &item, const FileSet &present)
{
    return splitItem(kind, {withoutStepNumbers(item.document), item.tests}, present);
}

FileSet numberedFilesOf(FolderItemKind kind, const FolderItem &item)
{
    return splitItem(kind, item, {});
}

// Reads the item again, with each file's path in place of its content.
std::vector<ScriptFile> scriptFilesOf(const FoundItem &found)
{
    const QString mainFile = mainFileOf(found.key.kind);
    const Result<PropertyTree> named = joinDocument(mainFile, [&](const QString &path) {
        return Result<QByteArray>(path == mainFile ? found.files.value(path) : path.toUtf8());
    });
    std::vector<ScriptFile> scripts;
    for (const authoring::DocumentField &field :
         authoring::documentFields(named ? withStepNumbers(*named) : PropertyTree())) {
        if (field.kind == authoring::DocumentField::Kind::Script
            && found.files.contains(field.text))
            scripts.push_back(
                {found.key.id, field.location, field.templateId, found.folder + field.text});
    }
    return scripts;
}

Result<void> addEditorSupport(const FolderTree &tree)
{
    const QString name = u"millrace.d.ts"_s;
    const QByteArray definitions = typeDefinitions();
    const Result<QByteArray> present = tree.read(name);
    const QByteArray firstLine = definitions.first(definitions.indexOf('\n'));
    if (present && present->startsWith(firstLine)
        && QByteArray(*present).replace("\r\n", "\n") != definitions)
        RETURN_IF_ERROR(tree.write(name, definitions));
    RETURN_IF_ERROR(writeUnlessPresent(tree, name, definitions));
    return writeUnlessPresent(tree, u"jsconfig.json"_s, R"({
    "compilerOptions": {"target": "es2020", "lib": ["es2020"], "types": []},
    "include": ["millrace.d.ts", "channels", "code-templates", "global-scripts"]
}
)");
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
