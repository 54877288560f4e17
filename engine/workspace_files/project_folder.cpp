// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/project_folder.h"

#include "engine/authoring/document_fields.h"
#include "engine/authoring/export_file.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/migration/migration.h"
#include "engine/channel_xml/millrace_settings.h"
#include "engine/channel_xml/mirth_sync_files.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_edits.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/testing/test_files.h"
#include "engine/workspace_files/folder_tree.h"
#include "engine/workspace_files/lookup_items.h"

#include <QDir>
#include <QRegularExpression>

#include <functional>
#include <map>
#include <mutex>

namespace millrace {

namespace {

// `element` is from readXmlWithLines() for the file `xmlPath` of `found`. `line` may be zero.
FilePlace placeOfElement(const FoundItem &found, const QString &xmlPath,
                         const PropertyTree &element, int line)
{
    if (const Result<QString> script = referencedPath(element, xmlPath); script && line > 0)
        return {found.folder + *script, line, true};
    const int first = std::max(1, element.attribute(lineAttribute).toInt());
    return {found.folder + xmlPath, first + std::max(0, line - 1), line > 0};
}

QStringList xmlFilesOf(const FoundItem &found)
{
    return found.mainFile.isEmpty() ? found.files.keys().filter(u".xml"_s, Qt::CaseInsensitive)
                                    : QStringList(found.mainFile);
}

// Gives mirthSync's map of global scripts the form of globalScriptsDocument().
PropertyTree withScriptElements(PropertyTree map)
{
    static const QMap<QString, QByteArray> names{{u"Deploy"_s, "deployScript"},
                                                 {u"Undeploy"_s, "undeployScript"},
                                                 {u"Preprocessor"_s, "preprocessingScript"},
                                                 {u"Postprocessor"_s, "postprocessingScript"}};
    for (PropertyTree &entry : map.children) {
        if (entry.name == "entry" && entry.children.size() == 2) {
            const QByteArray name = names.value(entry.trimmed("string"), entry.name);
            entry = PropertyTree(entry.children[1]);
            entry.name = name;
        }
    }
    return map;
}

// Returns how well a field fits a location. Zero means not at all.
int closeness(const authoring::DocumentField &field, const PropertyTree &element,
              const ProblemLocation &wanted)
{
    const ProblemLocation &own = field.location;
    if (own.connector != wanted.connector)
        return 0;
    if (own.part != wanted.part)
        return 1;
    if (own.item != wanted.item)
        return 2;
    const bool isMeant = wanted.field.isEmpty()
        ? field.kind == authoring::DocumentField::Kind::Script
        : element.name == wanted.field;
    return isMeant ? 4 : 3;
}

// Returns the connector or channel that `location` is in, or null.
const PropertyTree *ownerElement(const PropertyTree &channel, const ProblemLocation &location)
{
    if (const PropertyTree *list = channel.child("destinationConnectors")) {
        int position = 0; // Destinations have no numbers in version 2.
        for (const PropertyTree &connector : list->children) {
            if (location.connector == connector.number("metaDataId", ++position))
                return &connector;
        }
    }
    return location.connector ? channel.child("sourceConnector") : &channel;
}

// Returns a step or rule in the format before version 3.5, or null.
const PropertyTree *oldStepElement(const PropertyTree &channel, const ProblemLocation &location)
{
    static const std::map<ProblemPart, QByteArray> lists{
        {ProblemPart::Filter, "filter/rules"},
        {ProblemPart::Transformer, "transformer/steps"},
        {ProblemPart::ResponseTransformer, "responseTransformer/steps"}};
    const PropertyTree *owner = ownerElement(channel, location);
    const auto path = lists.find(location.part);
    if (const PropertyTree *list = owner && path != lists.end() ? owner->find(path->second)
                                                                : nullptr) {
        for (const PropertyTree &step : list->children) {
            if (step.trimmed("sequenceNumber") == location.item)
                return &step;
        }
    }
    return nullptr;
}

// Returns the script that the migration takes from such a step, or null.
const PropertyTree *oldScriptElement(const PropertyTree &step)
{
    if (const PropertyTree *data = step.child("data")) {
        for (const PropertyTree &entry : data->children) {
            if (entry.children.size() == 2 && entry.children[0].text.trimmed() == "Script")
                return &entry.children[1];
        }
    }
    return step.child("script");
}

// Returns the element of a setting outside scripts and steps, or the nearest one around it, or
// null.
const PropertyTree *settingElement(const PropertyTree &channel, const ProblemLocation &location)
{
    const PropertyTree *owner = ownerElement(channel, location);
    QByteArray path = location.item.toUtf8();
    switch (location.part) {
    case ProblemPart::Storage: return channel.find("properties/messageStorageMode");
    case ProblemPart::Dependencies: return channel.find("exportData/dependencyIds");
    case ProblemPart::DataTypes: path.prepend(QByteArray(location.field + '/')); break;
    case ProblemPart::Properties:
        if (const PropertyTree *properties = owner ? owner->child("properties") : nullptr) {
            for (const PropertyTree &property : properties->children) {
                if (property.name == "property" && property.attribute("name") == path)
                    return &property; // Version 2.
            }
        }
        path = path.isEmpty() ? QByteArray("transportName") : path;
        break;
    case ProblemPart::Summary: break;
    default: return nullptr;
    }

    for (; owner && !path.isEmpty(); path.truncate(std::max<qsizetype>(0, path.lastIndexOf('/')))) {
        const PropertyTree *property = location.part == ProblemPart::Properties
            ? owner->find(QByteArray("properties/" + path))
            : nullptr;
        if (const PropertyTree *element = property ? property : owner->find(path))
            return element;
    }
    return nullptr;
}

void appendList(PropertyTree &parent, const QByteArray &name, std::vector<PropertyTree> elements)
{
    if (!parent.child(name))
        parent.set(name, {});
    std::ranges::move(elements, std::back_inserter(parent.child(name)->children));
}

// Judges by the start of the file, because a repository may also have large messages in XML.
bool looksLikeExport(const QString &path)
{
    constexpr qint64 headBytes = 4096;
    static const QRegularExpression start(
        uR"(^[^<]*(?:<\?.*?\?>\s*|<!--.*?-->\s*)*+<(?:(?:list(?:\s[^>]*)?>\s*<)?)"
        uR"((?:channel|channelGroup|codeTemplate|codeTemplateLibrary|alertModel|serverConfiguration)[\s>])"
        uR"(|map>\s*<entry>\s*<string>(?:(?:Und|D)eploy<|P(?:re|ost)processor<|[^<]*</string>\s*<com\.mirth\.)))"_s,
        QRegularExpression::DotMatchesEverythingOption);
    QFile file(path);
    return file.open(QIODevice::ReadOnly)
        && QString::fromLatin1(file.read(headBytes)).contains(start);
}

// Returns the sorted paths of the exported files in `folder`, and in `depth` levels below it.
QStringList exportsIn(const QDir &folder, int depth)
{
    QStringList paths;
    for (const QString &name :
         folder.entryList({u"*.xml"_s}, QDir::Files | QDir::NoSymLinks, QDir::Name)) {
        if (looksLikeExport(folder.filePath(name)))
            paths << folder.filePath(name);
    }
    if (depth == 0)
        return paths;
    for (const QString &name :
         folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks, QDir::Name)) {
        if (!ProjectFolder::isProject(folder.filePath(name)))
            paths += exportsIn(QDir(folder.filePath(name)), depth - 1);
    }
    return paths;
}

// A later file replaces the channels of an earlier one, so files with outdated revisions go first.
QStringList withNewestChannelsLast(QStringList files)
{
    if (files.size() < 2)
        return files;

    std::map<ChannelId, std::multimap<int, QString>> revisions;
    for (const QString &file : std::as_const(files)) {
        const Result<QByteArray> xml = authoring::readExportFile(file);
        if (const Result<ImportFile> content = xml ? readChannels(*xml) : xml.error()) {
            for (const ChannelConfig &channel : content->channels)
                revisions[channel.id].emplace(channel.revision, file);
        }
    }

    QSet<QString> hasOutdated;
    QSet<QString> hasNewest;
    for (const auto &[id, copies] : revisions) {
        for (const auto &[revision, file] : copies) {
            if (revision < copies.rbegin()->first)
                hasOutdated << file;
            else if (revision > copies.begin()->first)
                hasNewest << file;
        }
    }

    std::ranges::stable_sort(files, {}, [&](const QString &file) {
        return int(hasNewest.contains(file)) - int(hasOutdated.contains(file));
    });
    return files;
}

// A channel's own file also has its libraries and tags, which a backup has in other places.
PropertyTree withoutExportedNeighbors(PropertyTree channel)
{
    if (PropertyTree *data = channel.child("exportData"))
        std::erase_if(data->children, [](const auto &child) { return child.name != "metadata"; });
    return channel;
}

// Keeps the last copy of each channel and of the global scripts. Returns notes on those that
// differ.
QStringList useLastCopies(std::vector<FoundItem> &items)
{
    std::map<ChannelId, std::vector<FoundItem>> earlier;
    std::vector<FoundItem> kept;
    QStringList notes;
    for (auto each = items.begin(); each != items.end(); ++each) {
        if (std::ranges::find(each + 1, items.end(), each->key, &FoundItem::key) != items.end()) {
            earlier[each->key.id].push_back(std::move(*each));
            continue;
        }
        QStringList paths;
        for (const FoundItem &copy : earlier[each->key.id]) {
            if (withoutExportedNeighbors(copy.item->document)
                != withoutExportedNeighbors(each->item->document))
                paths << copy.path;
        }
        if (!paths.isEmpty()) {
            const QString what = each->key.kind == FolderItemKind::GlobalScripts
                ? u"the global scripts are used instead of those"_s
                : u"the channel \"%1\" is used instead of those with the same ID"_s.arg(
                      each->item->name());
            notes << u"%1: %2 in %3"_s.arg(each->path, what, paths.join(u", "_s));
        }
        kept.push_back(std::move(*each));
    }

    items = std::move(kept);
    return notes;
}

// Calls `visit` with the library's ID, the element and the meaning of each code template in `tree`.
void forEachLibraryTemplate(
    PropertyTree &tree,
    const std::function<void(const QString &, PropertyTree &, const CodeTemplate &)> &visit)
{
    PropertyTree *list = tree.name == "codeTemplateLibrary" ? tree.child("codeTemplates") : nullptr;
    if (!list) {
        for (PropertyTree &child : tree.children)
            forEachLibraryTemplate(child, visit);
        return;
    }
    for (PropertyTree &element : list->children) {
        PropertyTree migrated = element;
        migrateExport(migrated);
        if (const auto code = readCodeTemplate(std::move(migrated)); code && !code->isReference())
            visit(tree.trimmed("id"), element, *code);
    }
}

// Each channel's file has a copy of its libraries, as they were when it was exported. Replaces the
// outdated templates in `files`, so that their order does not decide which code runs. Returns the
// path of the file that counts for each such template, by the template's ID.
std::map<QString, QString> useNewestTemplates(std::vector<ExportedFile> &files, QStringList &notes)
{
    struct Newest
    {
        const ExportedFile *file = nullptr;
        PropertyTree element;
        CodeTemplate code;
    };

    const auto rank = [](const Newest &each) {
        return std::pair(!each.file->hasChannels, each.code.revision);
    };

    std::map<std::pair<QString, QString>, Newest> newest;
    std::vector<std::pair<ExportedFile *, PropertyTree>> trees;
    for (ExportedFile &file : files) {
        if (!file.xml.contains("<codeTemplateLibrary"))
            continue;
        if (Result<PropertyTree> root = readXml(file.xml))
            trees.emplace_back(&file, std::move(*root));
    }

    for (auto &tree : trees) {
        forEachLibraryTemplate(
            tree.second,
            [&](const QString &library, PropertyTree &element, const CodeTemplate &code) {
                Newest copy{tree.first, element, code};
                Newest &known = newest[{library, code.id}];
                if (!known.file || rank(known) <= rank(copy))
                    known = std::move(copy);
            });
    }

    std::map<QString, QString> sources;
    for (auto &tree : trees) {
        ExportedFile &file = *tree.first;
        bool isChanged = false;
        forEachLibraryTemplate(
            tree.second,
            [&](const QString &library, PropertyTree &element, const CodeTemplate &code) {
                const Newest &used = newest.at({library, code.id});
                if (code.code == used.code.code && code.contexts == used.code.contexts
                    && code.type == used.code.type)
                    return;
                element = used.element;
                isChanged = true;
                sources[code.id] = used.file->path;
                // It is no surprise that a library's own file is ahead of the copies in channels.
                if (file.hasChannels == used.file->hasChannels) {
                    notes
                        << u"%1: the code template \"%2\" is used instead of the versions in other "
                           "files"_s.arg(used.file->path, used.code.name);
                }
            });
        if (isChanged)
            file.xml = writeProperties(tree.second);
    }

    notes.removeDuplicates();
    return sources;
}

} // namespace

// An XML file with the lines of its elements.
class ProjectFolder::ParsedFile
{
public:
    explicit ParsedFile(const QByteArray &xml) : m_root(readXmlWithLines(xml))
    {
        if (m_root)
            addDefinitions(*m_root);
    }
    Q_DISABLE_COPY_MOVE(ParsedFile)
    ~ParsedFile() = default;

    // Returns null if the file is malformed.
    const PropertyTree *root() const { return m_root ? &*m_root : nullptr; }

    // Like findDefinition(), without a search.
    const PropertyTree *definition(const QByteArray &name, const QString &id) const
    {
        const auto found = m_definitions.find({name, id});
        return found == m_definitions.end() ? nullptr : found->second;
    }

private:
    void addDefinitions(const PropertyTree &tree)
    {
        if (tree.child("name"))
            m_definitions.try_emplace({tree.name, tree.trimmed("id")}, &tree);
        for (const PropertyTree &child : tree.children)
            addDefinitions(child);
    }

    const Result<PropertyTree> m_root;
    std::map<std::pair<QByteArray, QString>, const PropertyTree *> m_definitions;
};

// Parses a file when the first place in it is asked for. A server's backup is one file, in which
// each of hundreds of channels may have warnings.
class ProjectFolder::ParsedFiles
{
public:
    const ParsedFile &get(const FoundItem &found, const QString &xmlPath)
    {
        const std::lock_guard lock(m_mutex);
        return m_files.try_emplace(found.folder + xmlPath, found.files.value(xmlPath))
            .first->second;
    }

private:
    std::mutex m_mutex;
    std::map<QString, ParsedFile> m_files; // By path.
};

ProjectFolder::ProjectFolder() : m_parsed(std::make_shared<ParsedFiles>()) {}

bool ProjectFolder::isProject(const QString &folder)
{
    return hasLayout(FolderTree(folder));
}

QString ProjectFolder::find(const QString &start)
{
    if (!QDir(start).exists())
        return {};
    for (QDir folder(QDir(start).canonicalPath());;) {
        if (isProject(folder.path()))
            return folder.path();
        if (folder.isRoot() || !folder.cdUp())
            return {};
    }
}

QByteArray ProjectFolder::fingerprint(const QString &root)
{
    return layoutFingerprint(FolderTree(root));
}

Result<ProjectFolder> ProjectFolder::read(const QString &root)
{
    const std::unique_ptr<FolderLayout> layout = layoutOf(FolderTree(root));
    ASSIGN_OR_RETURN(std::vector<FoundItem> all, layout->read());
    ProjectFolder project;
    project.m_root = root;
    project.m_omissions = layout->omissions();
    for (FoundItem &found : all) {
        if (!found.item) {
            project.m_errors.push_back(found.item.error());
        } else if (const FoundItem *other = project.item(found.key)) {
            project.m_errors.push_back({ErrorCode::Invalid,
                                        u"%1: the <id> is not unique; it is also used in %2"_s.arg(
                                            found.mainPath(), other->path)});
        } else {
            project.m_items.push_back(std::move(found));
        }
    }

    if (const Result<PropertyTree> settings = layout->readSettings())
        project.m_settings = *settings;
    else
        project.m_errors.push_back(settings.error());
    return project;
}

bool ProjectFolder::hasExports(const QString &folder)
{
    return !exportsIn(QDir(folder), 2).isEmpty();
}

Result<ProjectFolder> ProjectFolder::readExports(const QString &path)
{
    constexpr int maxDepth = 32;
    const QFileInfo top(path);
    if (!top.exists())
        return Error{ErrorCode::NotFound, u"%1: there is no such file or folder"_s.arg(path)};

    const QStringList files = top.isDir() ? exportsIn(QDir(top.absoluteFilePath()), maxDepth)
                                          : QStringList(path);
    if (files.isEmpty()) {
        return Error{ErrorCode::NotFound,
                     u"%1 has neither files that OIE has exported, nor the layout of Millrace or "
                     "mirthSync"_s.arg(path)};
    }

    ProjectFolder project;
    project.m_root = path;
    for (const QString &file : withNewestChannelsLast(files))
        project.addExport(file,
                          top.isDir() ? QDir(top.absoluteFilePath()).relativeFilePath(file) : file);
    std::ranges::stable_partition(project.m_exports, &ExportedFile::hasChannels);
    std::ranges::stable_partition(project.m_items, [&project](const FoundItem &found) {
        return std::ranges::find(project.m_exports, found.path, &ExportedFile::path)->hasChannels;
    });

    project.m_omissions = useLastCopies(project.m_items);
    // Any file can have code templates, and placeOfTemplate() takes the last item that has one.
    std::map<QString, FoundItem> unchanged;
    for (const ExportedFile &file : project.m_exports) {
        project.m_items.push_back({.key = {FolderItemKind::CodeTemplates},
                                   .files = {{file.path, file.xml}},
                                   .mainFile = file.path,
                                   .path = file.path});
        unchanged.emplace(file.path, project.m_items.back());
    }

    for (const auto &[id, source] : useNewestTemplates(project.m_exports, project.m_omissions))
        project.m_items.emplace_back(unchanged.at(source)).key.id = id; // Only for that template.
    return project;
}

// Exports are independent files, so those that cannot be read are only left out. The files of a
// layout form one configuration.
Result<authoring::FolderImport> ProjectFolder::readForImport(const QString &folder)
{
    const bool hasOneConfiguration = isProject(folder);
    ASSIGN_OR_RETURN(const ProjectFolder project,
                     hasOneConfiguration ? read(folder) : readExports(folder));
    if (!project.errors().empty() && project.exports().empty()) {
        QStringList reasons{u"%1: nothing was imported"_s.arg(folder)};
        for (const Error &error : project.errors())
            reasons << error.message;
        return Error{ErrorCode::Invalid, reasons.join(u"\n  "_s)};
    }

    authoring::FolderImport import{.notes = project.omissions(), .leftOut = project.errors()};
    for (const ExportedFile &exported : project.exports())
        import.files.push_back({QDir(folder).filePath(exported.path), exported.xml});
    if (!hasOneConfiguration)
        return import;

    import.files.push_back({folder, project.toServerConfiguration()});
    const auto hasMore = [](const FoundItem &found) {
        return !found.item->tests.isEmpty() || found.key.kind == FolderItemKind::DocumentTypes
            || found.key.kind == FolderItemKind::As4;
    };
    if (std::ranges::any_of(project.items(), hasMore)) {
        import.notes << u"tests, document types and AS4 profiles are not imported; use \"millrace "
                        "folder --link\" for them"_s;
    }
    return import;
}

void ProjectFolder::addExport(const QString &file, const QString &shownPath)
{
    const Result<QByteArray> xml = authoring::readExportFile(file);
    const Result<ImportFile> content = xml ? readChannels(*xml) : xml.error();
    if (!content) {
        m_errors.push_back(
            {content.error().code, u"%1: %2"_s.arg(shownPath, content.error().message)});
        return;
    }

    if (content->skipped > 0) {
        m_errors.push_back(
            {ErrorCode::Invalid,
             u"%1: only a part can be read. %2"_s.arg(shownPath, content->warnings.join(u"; "_s))});
    }

    m_exports.push_back({shownPath, *xml, !content->channels.empty()});
    FoundItem found{
        .key = {}, .files = {{shownPath, *xml}}, .mainFile = shownPath, .path = shownPath};
    for (const ChannelConfig &channel : content->channels) {
        found.key.id = channel.id;
        found.item = FolderItem{channel.document};
        m_items.push_back(found);
    }

    if (content->globalScripts) {
        found.key = {FolderItemKind::GlobalScripts};
        found.item = FolderItem{globalScriptsDocument(*content->globalScripts)};
        m_items.push_back(found);
    }
}

const FoundItem *ProjectFolder::item(const FolderKey &key) const
{
    const auto found = std::ranges::find(m_items, key, &FoundItem::key);
    return found == m_items.end() ? nullptr : &*found;
}

ChannelId ProjectFolder::channelAt(const QString &path) const
{
    if (!m_exports.empty())
        return {};
    const QString relative =
        QDir(QDir(m_root).canonicalPath()).relativeFilePath(QDir(path).canonicalPath()) + u'/';
    for (const FoundItem &found : m_items) {
        if (found.key.kind == FolderItemKind::Channel
            && (relative.startsWith(found.folder + found.scriptsFolder)
                || relative.startsWith(found.folder + found.testsFolder)))
            return found.key.id;
    }
    return {};
}

std::optional<FilePlace> ProjectFolder::placeOf(const ChannelId &channel,
                                                const ProblemLocation &location) const
{
    const FoundItem *found = item(
        {channel.isEmpty() ? FolderItemKind::GlobalScripts : FolderItemKind::Channel, channel});
    if (!found)
        return std::nullopt;
    const QString xmlPath = xmlFilesOf(*found).value(0);
    const ParsedFile &file = m_parsed->get(*found, xmlPath);
    if (!file.root())
        return std::nullopt;
    const PropertyTree *definition = file.definition("channel", channel);
    PropertyTree document = definition ? *definition : withScriptElements(*file.root());
    // Locations have the numbers of steps, which Millrace's layout leaves out.
    if (withStepNumbers(found->item->document) == found->item->document)
        document = withStepNumbers(std::move(document));

    FilePlace place = placeOfElement(*found, xmlPath, document, 0);
    if (const PropertyTree *setting = settingElement(document, location))
        return placeOfElement(*found, xmlPath, *setting, location.line);
    if (const PropertyTree *step = oldStepElement(document, location)) {
        const bool isInScript = location.line > 0 && location.field.isEmpty();
        const PropertyTree *script = isInScript ? oldScriptElement(*step) : nullptr;
        return placeOfElement(*found, xmlPath, script ? *script : *step,
                              script ? location.line : 0);
    }
    int best = 0;
    for (const authoring::DocumentField &field : authoring::documentFields(document)) {
        const PropertyTree *element = &document;
        for (const size_t index : field.path)
            element = &element->children[index];
        const int fit = field.path.empty() ? 0 : closeness(field, *element, location);
        if (fit <= best)
            continue;
        best = fit;
        const bool isScript = fit == 4 && field.kind == authoring::DocumentField::Kind::Script;
        place = placeOfElement(*found, xmlPath, *element, isScript ? location.line : 0);
    }
    return place;
}

std::optional<FilePlace> ProjectFolder::placeOfTemplate(const QString &id, int line) const
{
    for (auto each = m_items.rbegin(); each != m_items.rend(); ++each) {
        const FoundItem &found = *each;
        if (found.key.kind != FolderItemKind::CodeTemplates
            || (!found.key.id.isEmpty() && found.key.id != id))
            continue;
        for (const QString &xmlPath : xmlFilesOf(found)) {
            const ParsedFile &file = m_parsed->get(found, xmlPath);
            if (const PropertyTree *code = file.definition("codeTemplate", id)) {
                const PropertyTree *script = code->find("properties/code");
                script = script ? script : code->child("code"); // Before version 3.3.
                return placeOfElement(found, xmlPath, script ? *script : *code, script ? line : 0);
            }
        }
    }
    return std::nullopt;
}

QByteArray ProjectFolder::toServerConfiguration() const
{
    PropertyTree root{
        "serverConfiguration", {{"version", writtenVersion}}, {}, m_settings.children};
    for (const FoundItem &found : m_items) {
        PropertyTree document = found.item->document;
        switch (found.key.kind) {
        case FolderItemKind::Channel:
            appendList(root, "channels", {withFirstRevision(std::move(document))});
            for (ChannelTag tag : found.item->tags.value_or(std::vector<ChannelTag>())) {
                tag.channels = {found.key.id};
                appendList(root, "channelTags", {writeChannelTag(tag)});
            }
            break;
        case FolderItemKind::GlobalScripts:
            if (const Result<ChannelScripts> scripts = readGlobalScriptsDocument(document))
                appendList(root, "globalScripts", withGlobalScripts({}, *scripts).children);
            break;
        case FolderItemKind::CodeTemplates:
            appendList(root, "codeTemplateLibraries", document.children);
            break;
        case FolderItemKind::Alerts: appendList(root, "alerts", document.children); break;
        case FolderItemKind::Groups: appendList(root, "channelGroups", document.children); break;
        case FolderItemKind::Tags: appendList(root, "channelTags", document.children); break;
        case FolderItemKind::LookupTables:
            if (const Result<LookupTables> tables = lookupTablesIn(document))
                appendList(root, "pluginProperties", {writeLookupTables(*tables)});
            break;
        case FolderItemKind::DocumentTypes:
        case FolderItemKind::As4: break;
        }
    }
    return writeProperties(root);
}

Result<QString> ProjectFolder::saveTest(const ChannelId &channel, const ChannelTest &test)
{
    if (!m_exports.empty()) {
        return Error{ErrorCode::Invalid,
                     u"exported files have no place for tests. Import them, and link the workspace "
                     "to a folder with \"millrace folder --link DIR\""_s};
    }

    const auto found = std::ranges::find(m_items, FolderKey{FolderItemKind::Channel, channel},
                                         &FoundItem::key);
    if (found == m_items.end())
        return Error{ErrorCode::NotFound, u"The folder has no channel with the id "_s + channel};

    FileSet &present = found->item->tests;
    FileSet wanted = present;
    ASSIGN_OR_RETURN(const QString name, writeTest(wanted, test));
    const FolderTree tree(m_root);
    const QString folder = found->folder + found->testsFolder;
    for (auto file = wanted.cbegin(); file != wanted.cend(); ++file) {
        if (!present.contains(file.key()) || present.value(file.key()) != file.value())
            RETURN_IF_ERROR(tree.write(folder + file.key(), file.value()));
    }

    for (const QString &path : present.keys()) {
        if (!wanted.contains(path))
            RETURN_IF_ERROR(tree.remove(folder + path));
    }

    present = wanted;
    return QString(folder + name);
}

} // namespace millrace
