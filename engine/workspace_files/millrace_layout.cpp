// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/millrace_layout.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/workspace_files/lookup_items.h"
#include "engine/workspace_files/messaging_items.h"
#include "engine/workspace_files/type_definitions.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

constexpr int folderFormat = 1;
const QString markerFile = u"millrace.json"_s;
const QString testsSubfolder = u"tests/"_s;

struct ItemPlace
{
    const char *folder;
    const char *mainFile; ///< Empty if each JSON file in the folder is a part of the item.
    const char *rootElement;
};

// In the order of FolderItemKind.
constexpr ItemPlace itemPlaces[] = {{"channels/", "channel.xml", "channel"},
                                    {"global-scripts/", "scripts.xml", "globalScripts"},
                                    {"code-templates/", "libraries.xml", "list"},
                                    {"", "alerts.xml", "list"},
                                    {"", "groups.xml", "list"},
                                    {"", "tags.xml", "list"},
                                    {"document-types/", "types.xml", "list"},
                                    {"", "as4.json", "as4"},
                                    {"lookup-tables/", "", "list"}};

QString mainFileOf(FolderItemKind kind)
{
    return QLatin1String(itemPlaces[int(kind)].mainFile);
}

bool isSingleFile(FolderItemKind kind)
{
    return !*itemPlaces[int(kind)].folder;
}

bool isJsonFile(const QString &name)
{
    return name.endsWith(u".json");
}

FoundItem itemInFolder(const FolderKey &key, const QString &folder)
{
    const QString mainFile = mainFileOf(key.kind);
    return {.key = key,
            .folder = folder,
            .mainFile = mainFile,
            .testsFolder = key.kind == FolderItemKind::Channel ? testsSubfolder : QString(),
            .path = isSingleFile(key.kind) ? QString(folder + mainFile) : folder.chopped(1)};
}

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
    const Result<QByteArray> marker = tree.read(markerFile);
    if (!marker && marker.error().code == ErrorCode::NotFound) {
        return Error{ErrorCode::Invalid,
                     u"This is not a folder of mirthSync, nor of Millrace. %1/%2"_s.arg(
                         tree.root(), marker.error().message)};
    }
    if (!marker)
        return Error{ErrorCode::Invalid, tree.root() + u'/' + marker.error().message};
    const int format = QJsonDocument::fromJson(*marker).object().value("format"_L1).toInt();
    if (format > folderFormat) {
        return Error{ErrorCode::Newer,
                     u"%1 was written by a newer version of Millrace"_s.arg(tree.root())};
    }
    if (format != folderFormat)
        return Error{ErrorCode::Invalid,
                     u"%1/%2: the file is malformed"_s.arg(tree.root(), markerFile)};
    return {};
}

// Adds what it reads to `found.files`. An Invalid error starts with a path relative to its folder.
Result<FolderItem> readFolderItem(const FolderTree &tree, FoundItem &found)
{
    const FolderItemKind kind = found.key.kind;
    const QString &mainFile = found.mainFile;
    const FileSource read = [&](const QString &path) -> Result<QByteArray> {
        if (isSingleFile(kind) && path != mainFile) // The other files there are the user's.
            return Error{ErrorCode::Invalid, u"%1: it can't refer to %2"_s.arg(mainFile, path)};
        const Result<QByteArray> content = tree.read(found.folder + path);
        if (content)
            found.files.insert(path, *content);
        return content;
    };

    if (kind == FolderItemKind::LookupTables) {
        ASSIGN_OR_RETURN(const QStringList names, tree.names(found.folder));
        for (const QString &name : names) {
            if (isJsonFile(name))
                RETURN_IF_ERROR(read(name));
        }
        ASSIGN_OR_RETURN(const PropertyTree document, lookupDocumentFromFiles(found.files));
        return FolderItem{document};
    }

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

    ASSIGN_OR_RETURN(const FileSet tests, readTestFiles(tree, found));
    return FolderItem{withStepNumbers(std::move(item.document)), tests};
}

FileSet splitItem(FolderItemKind kind, const FolderItem &item, const FileSet &present)
{
    const QString mainFile = mainFileOf(kind);
    if (kind == FolderItemKind::As4)
        return {{mainFile, as4FileOf(item.document)}};
    if (kind == FolderItemKind::LookupTables)
        return lookupFilesOf(item.document, present);
    if (isSingleFile(kind))
        return {{mainFile, writeProperties(item.document)}};
    FileSet files = splitDocument(withoutSecrets(item.document), mainFile, present);
    for (auto test = item.tests.begin(); test != item.tests.end(); ++test)
        files.insert(testsSubfolder + test.key(), test.value());
    return files;
}

QString channelFolderStem(const QString &name)
{
    return safeFileName(name, u"channel"_s);
}

} // namespace

bool MillraceLayout::isUsedBy(const FolderTree &tree)
{
    return tree.exists(markerFile);
}

Result<void> MillraceLayout::mark(const FolderTree &tree)
{
    return writeUnlessPresent(tree, markerFile,
                              "{\"format\": " + QByteArray::number(folderFormat) + "}\n");
}

QStringList MillraceLayout::entries()
{
    QStringList entries{markerFile};
    for (const ItemPlace &place : itemPlaces)
        entries << QString::fromLatin1(*place.folder ? place.folder : place.mainFile).remove(u'/');
    return entries;
}

// For channels, this is the folder that has a subfolder for each.
QString MillraceLayout::folderOf(FolderItemKind kind) const
{
    return m_prefix + QLatin1String(itemPlaces[int(kind)].folder);
}

std::optional<FoundItem> MillraceLayout::readItem(FolderItemKind kind, const QString &folder) const
{
    const Result<QStringList> listed = m_tree.names(folder);
    const auto belongs = [mainFile = mainFileOf(kind)](const QString &name) {
        return mainFile.isEmpty() ? isJsonFile(name) : name == mainFile;
    };
    if (listed && std::ranges::none_of(*listed, belongs))
        return std::nullopt;
    FoundItem found = itemInFolder({kind}, folder);
    found.item = listed ? readFolderItem(m_tree, found) : listed.error();
    if (!found.item && found.item.error().code == ErrorCode::Invalid)
        found.item = Error{ErrorCode::Invalid, folder + found.item.error().message};
    if (found.item && kind == FolderItemKind::Channel)
        found.key.id = found.item->document.trimmed("id");
    return found;
}

std::optional<FoundItem> MillraceLayout::readShared(FolderItemKind kind) const
{
    return readItem(kind, folderOf(kind));
}

Result<std::vector<FoundItem>> MillraceLayout::read() const
{
    RETURN_IF_ERROR(checkMarker(m_tree));
    const QString channels = folderOf(FolderItemKind::Channel);
    ASSIGN_OR_RETURN(const QStringList names, m_tree.names(channels));
    std::vector<FoundItem> all;
    for (const QString &name : names) {
        if (auto found = readItem(FolderItemKind::Channel, channels + name + u'/'))
            all.push_back(std::move(*found));
    }
    for (size_t i = 1; i < std::size(itemPlaces); ++i) {
        if (auto found = readShared(FolderItemKind(i)))
            all.push_back(std::move(*found));
    }
    return all;
}

FolderItem MillraceLayout::normalized(FolderItemKind, FolderItem item) const
{
    return {withoutStepNumbers(std::move(item.document)), item.tests};
}

// Unlike the files, this has the numbers of the steps. Its digest is stored, so it must not change.
FileSet MillraceLayout::digestedForm(FolderItemKind kind, const FolderItem &item) const
{
    return splitItem(kind, item, {});
}

// The folder gets a new name only if the channel was renamed in the workspace.
Result<QString> MillraceLayout::channelFolder(const FolderItem *item, const FoundItem *present,
                                              const EarlierFiles &earlier) const
{
    const QString parent = folderOf(FolderItemKind::Channel);
    if (!item)
        return present ? present->folder : earlier.folder.isEmpty() ? parent : earlier.folder;
    const QString stem = channelFolderStem(item->name());
    const bool keepsName = earlier.name.isEmpty() || stem == channelFolderStem(earlier.name);
    if (present && (keepsName || present->folder == parent + stem + u'/'))
        return present->folder;
    if (!present && !earlier.folder.isEmpty() && keepsName) {
        if (const auto left = m_tree.names(earlier.folder);
            left && !left->contains(mainFileOf(FolderItemKind::Channel)))
            return earlier.folder;
    }
    ASSIGN_OR_RETURN(const QStringList taken, m_tree.names(parent));
    const QString name = unusedFileName(stem, {}, [&taken](const QString &candidate) {
        return taken.contains(candidate, Qt::CaseInsensitive);
    });
    return QString(parent + name + u'/');
}

Result<FoundItem> MillraceLayout::arrange(const FolderKey &key, const FolderItem *item,
                                          const FoundItem *present,
                                          const EarlierFiles &earlier) const
{
    QString folder = folderOf(key.kind);
    if (key.kind == FolderItemKind::Channel) {
        ASSIGN_OR_RETURN(folder, channelFolder(item, present, earlier));
    }
    FoundItem arranged = itemInFolder(key, folder);
    if (item) {
        arranged.files = splitItem(key.kind, normalized(key.kind, *item),
                                   present ? present->files : FileSet());
    }
    return arranged;
}

Result<void> MillraceLayout::prepare() const
{
    const QString name = u"millrace.d.ts"_s;
    const QByteArray definitions = typeDefinitions();
    const Result<QByteArray> present = m_tree.read(name);
    const QByteArray firstLine = definitions.first(definitions.indexOf('\n'));
    if (present && present->startsWith(firstLine)
        && QByteArray(*present).replace("\r\n", "\n") != definitions)
        RETURN_IF_ERROR(m_tree.write(name, definitions));
    RETURN_IF_ERROR(writeUnlessPresent(m_tree, name, definitions));
    return writeUnlessPresent(m_tree, u"jsconfig.json"_s, R"({
    "compilerOptions": {"target": "es2020", "lib": ["es2020"], "types": []},
    "include": ["millrace.d.ts", "channels", "code-templates", "global-scripts"]
}
)");
}

// The file is not at the top, where the user's repository may have its own. It overrides that one.
Result<void> MillraceLayout::prepareWriting(FolderItemKind kind) const
{
    if (isSingleFile(kind)) // XML has its line breaks escaped.
        return {};
    return writeUnlessPresent(
        m_tree, folderOf(kind) + u".gitattributes"_s,
        "# Line endings are significant in scripts, templates and messages.\n* -text\n");
}

} // namespace millrace
