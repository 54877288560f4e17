// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/mirth_sync_format.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/migration/migration.h"
#include "engine/channel_xml/workspace_parts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/workspace_files/folder_tree.h"

#include <map>

namespace millrace::mirth_sync {

namespace {

// One XML file with its scripts.
struct Document
{
    QString path;
    FileSet files;
    Result<PropertyTree> tree;
};

Error errorIn(const QString &path, const QString &text)
{
    return {ErrorCode::Invalid, u"%1: %2"_s.arg(path, text)};
}

// Goes on after a bad script, so that all files of the document are known.
Document readDocument(const FolderTree &tree, const QString &path)
{
    const QString scripts = path.left(path.lastIndexOf(u'.')) + u'/';
    FileSet files;
    std::optional<Error> firstError;
    Result<PropertyTree> joined = joinDocument(path, [&](const QString &name) {
        const Result<QByteArray> content = name == path || name.startsWith(scripts)
            ? tree.read(name)
            : errorIn(path, u"it can't refer to "_s + name);
        if (content)
            files.insert(name, *content);
        const Result<void> checked = content ? checkForConflictMarkers(name, *content)
                                             : content.error();
        if (!checked && !firstError)
            firstError = checked.error();
        return Result<QByteArray>(checked ? *content : QByteArray());
    });
    if (firstError)
        return {path, files, *firstError};

    if (joined)
        migrateExport(*joined);
    return {path, files, std::move(joined)};
}

// Leaves out the files that are well formed but something else, such as sample messages.
std::vector<Document> readDocuments(const FolderTree &tree, const QStringList &paths,
                                    const QByteArray &indexRoot, const QByteArray &root)
{
    std::vector<Document> documents;
    for (const QString &path : paths) {
        Document document = readDocument(tree, path);
        if (!document.tree || document.tree->name == (isIndexFile(path) ? indexRoot : root))
            documents.push_back(std::move(document));
    }
    return documents;
}

// A pull leaves the old file behind when an item was renamed or moved on the server.
Result<void> checkUniqueIds(const std::vector<Document> &documents)
{
    std::map<std::pair<QByteArray, QString>, QString> paths;
    for (const Document &document : documents) {
        RETURN_IF_ERROR(document.tree);
        const auto [other, isNew] = paths.try_emplace(
            {document.tree->name, document.tree->trimmed("id")}, document.path);
        if (!isNew)
            return errorIn(document.path, u"the <id> is also used in "_s + other->second);
    }
    return {};
}

Result<FolderItem> listItem(const std::vector<Document> &documents)
{
    RETURN_IF_ERROR(checkUniqueIds(documents));
    PropertyTree list{"list", {}, {}, {}};
    for (const Document &document : documents) {
        const Result<PropertyTree> element = asInWorkspace(*document.tree);
        if (!element)
            return errorIn(document.path, element.error().message);
        list.children.push_back(*element);
    }
    return FolderItem{list};
}

// A template that no library lists does not run in OIE either, and an ID without a file is skipped.
Result<FolderItem> librariesItem(const std::vector<Document> &documents)
{
    RETURN_IF_ERROR(checkUniqueIds(documents));
    std::map<QString, PropertyTree> templates;
    std::vector<Document> libraries;
    for (const Document &document : documents) {
        if (isIndexFile(document.path))
            libraries.push_back(document);
        else
            templates.emplace(document.tree->trimmed("id"), *document.tree);
    }

    for (Document &library : libraries) {
        std::vector<PropertyTree> members;
        for (const PropertyTree &member : membersOf(*library.tree)) {
            if (isEmbedded(member))
                members.push_back(member);
            else if (const auto found = templates.find(member.trimmed("id"));
                     found != templates.end())
                members.push_back(found->second);
        }
        if (PropertyTree *list = library.tree->child("codeTemplates"))
            list->children = std::move(members);
    }
    return listItem(libraries);
}

Result<FolderItem> globalScriptsItem(const std::vector<Document> &documents)
{
    const Document &document = documents.front();
    RETURN_IF_ERROR(document.tree);
    const std::optional<ChannelScripts> scripts = document.tree->children.empty()
        ? ChannelScripts()
        : readGlobalScripts(*document.tree);
    if (!scripts)
        return errorIn(document.path, u"this is not a map of global scripts"_s);
    return FolderItem{globalScriptsDocument(*scripts)};
}

void addSharedItem(FolderItemKind kind, const std::vector<Document> &documents,
                   Result<FolderItem> (*combine)(const std::vector<Document> &),
                   std::vector<FoundItem> &all)
{
    if (documents.empty())
        return;
    FoundItem found{.key = {kind}, .path = pathOf(kind), .item = combine(documents)};
    for (const Document &document : documents)
        found.files.insert(document.files);
    all.push_back(std::move(found));
}

Result<FolderItem> readChannelItem(const FolderTree &tree, const Document &document,
                                   FoundItem &found)
{
    RETURN_IF_ERROR(document.tree);
    const ChannelId id = document.tree->trimmed("id");
    if (id.isEmpty())
        return errorIn(document.path, u"the channel has no <id>"_s);
    FolderItem item = channelItem(*document.tree);
    ASSIGN_OR_RETURN(found.testsFolder, testsFolderOf(tree, id, item.name()));
    ASSIGN_OR_RETURN(item.tests, readTestFiles(tree, found));
    found.key.id = id;
    return item;
}

void addChannel(const FolderTree &tree, const Document &document, std::vector<FoundItem> &all)
{
    FoundItem found = channelInFile({}, document.path);
    found.files = document.files;
    found.item = readChannelItem(tree, document, found);
    all.push_back(std::move(found));
}

} // namespace

Result<QStringList> xmlFilesIn(const FolderTree &tree, const QString &folder)
{
    QStringList paths;
    QStringList folders{folder};
    for (qsizetype at = 0; at < folders.size(); ++at) {
        const QString parent = folders[at];
        ASSIGN_OR_RETURN(const QStringList names, tree.names(parent, FolderTree::Hidden::Included));
        for (const QString &name : names) {
            const QString path = parent + u'/' + name;
            if (name.startsWith(u"._") || name.startsWith(u".#")) // Left by macOS and Emacs.
                continue;
            if (!tree.isFolder(path) && name.endsWith(u".xml", Qt::CaseInsensitive))
                paths << path;
            else if (at == 0 && tree.isFolder(path))
                folders << path;
        }
    }
    return paths;
}

bool isIndexFile(const QString &path)
{
    return path.endsWith(u"/index.xml", Qt::CaseInsensitive);
}

// The ID finds the tests after a channel was renamed on the server. The name is for people.
Result<QString> testsFolderOf(const FolderTree &tree, const ChannelId &id, const QString &name)
{
    const QString parent = ownFolder + u"/tests/"_s;
    const QString encodedId = QString::fromLatin1(id.toUtf8().toPercentEncoding());
    ASSIGN_OR_RETURN(QStringList names, tree.names(parent));
    names.removeIf([&](const QString &each) { return each.section(u'.', 1) != encodedId; });
    if (names.size() > 1)
        return errorIn(parent + names[1], u"move these tests to %1%2"_s.arg(parent, names[0]));
    return u"%1%2/"_s.arg(parent,
                          names.value(0, safeFileName(name, u"channel"_s) + u'.' + encodedId));
}

FoundItem channelInFile(const ChannelId &id, const QString &path)
{
    return {.key = {FolderItemKind::Channel, id},
            .mainFile = path,
            .scriptsFolder = path.left(path.lastIndexOf(u'.')) + u'/',
            .path = path};
}

QString pathOf(FolderItemKind kind)
{
    switch (kind) {
    case FolderItemKind::GlobalScripts: return globalScriptsFile.section(u'/', 0, 0);
    case FolderItemKind::CodeTemplates: return templatesFolder;
    case FolderItemKind::Alerts: return alertsFolder;
    default: return channelsFolder;
    }
}

bool isEmbedded(const PropertyTree &member)
{
    return member.child("sourceConnector") || member.child("properties");
}

std::vector<PropertyTree> membersOf(const PropertyTree &index)
{
    const PropertyTree *list = index.child(index.name == "channelGroup" ? "channels"
                                                                        : "codeTemplates");
    return list ? list->children : std::vector<PropertyTree>();
}

// Libraries in a channel's file are left out, because a push ignores them too.
FolderItem channelItem(PropertyTree document)
{
    ChannelConfig channel;
    channel.id = document.trimmed("id");
    channel.document = std::move(document);
    const BundledParts bundled = takeBundledParts(channel);
    return {withoutRevisions(std::move(channel.document)), {}, bundled.tags};
}

Result<PropertyTree> asInWorkspace(const PropertyTree &document)
{
    if (document.name == "channelGroup") {
        ASSIGN_OR_RETURN(const ChannelGroup group, readChannelGroup(document));
        return withoutRevisions(writeChannelGroup(group));
    }
    if (document.name == "codeTemplateLibrary") {
        ASSIGN_OR_RETURN(const CodeTemplateLibrary library, readCodeTemplateLibrary(document));
        return withoutRevisions(writeCodeTemplateLibrary(library));
    }
    if (document.name == "codeTemplate") {
        CodeTemplateLibrary library;
        ASSIGN_OR_RETURN(library.templates.emplace_back(), readCodeTemplate(document));
        return withoutRevisions(membersOf(writeCodeTemplateLibrary(library)).front());
    }
    ASSIGN_OR_RETURN(const Alert alert, readAlert(document));
    return alert.document;
}

QStringList missingTemplates(const FolderTree &tree)
{
    const Result<QStringList> paths = xmlFilesIn(tree, templatesFolder);
    const std::vector<Document> documents = readDocuments(tree, paths ? *paths : QStringList(),
                                                          "codeTemplateLibrary", "codeTemplate");
    QStringList ids;
    for (const Document &document : documents) {
        if (!document.tree)
            return {}; // readItems() reports that.
        if (!isIndexFile(document.path))
            ids << document.tree->trimmed("id");
    }
    QStringList sentences;
    for (const Document &document : documents) {
        for (const PropertyTree &member : membersOf(*document.tree)) {
            if (const QString id = member.trimmed("id"); !isEmbedded(member) && !ids.contains(id))
                sentences << u"%1: the code template %2 has no file, and is left out"_s.arg(
                    document.path, id);
        }
    }
    return sentences;
}

Result<std::vector<FoundItem>> readItems(const FolderTree &tree)
{
    using enum FolderItemKind;
    std::vector<FoundItem> all;
    std::vector<Document> groups;
    ASSIGN_OR_RETURN(const QStringList channelFiles, xmlFilesIn(tree, channelsFolder));
    for (const Document &document : readDocuments(tree, channelFiles, "channelGroup", "channel")) {
        if (!isIndexFile(document.path)) {
            addChannel(tree, document, all);
            continue;
        }
        groups.push_back(document);
        for (const PropertyTree &member :
             membersOf(document.tree ? *document.tree : PropertyTree())) {
            if (isEmbedded(member))
                addChannel(tree, {document.path, document.files, member}, all);
        }
    }

    if (tree.exists(globalScriptsFile)) {
        addSharedItem(GlobalScripts, {readDocument(tree, globalScriptsFile)}, globalScriptsItem,
                      all);
    }

    ASSIGN_OR_RETURN(const QStringList templateFiles, xmlFilesIn(tree, templatesFolder));
    addSharedItem(CodeTemplates,
                  readDocuments(tree, templateFiles, "codeTemplateLibrary", "codeTemplate"),
                  librariesItem, all);
    ASSIGN_OR_RETURN(QStringList alertFiles, xmlFilesIn(tree, alertsFolder));
    alertFiles.removeIf([](const QString &path) { return path.count(u'/') > 1; });
    addSharedItem(Alerts, readDocuments(tree, alertFiles, "alertModel", "alertModel"), listItem,
                  all);
    addSharedItem(Groups, groups, listItem, all);
    return all;
}

} // namespace millrace::mirth_sync
