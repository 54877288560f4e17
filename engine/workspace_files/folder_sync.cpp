// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_sync.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel_xml/combined_edits.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/script_secrets.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/text_secrets.h"
#include "engine/channel_xml/xml_edits.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/event_bus/event_bus.h"
#include "engine/workspace/event_log.h"
#include "engine/workspace_files/lookup_items.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <ranges>

namespace millrace {

namespace {

const QString agreedItemsCategory = u"folderItems"_s;
// The documents that both sides last agreed on, under the same names. Read only to combine edits.
const QString agreedDocumentsCategory = u"folderDocuments"_s;
// The digests of the settings in the files that the user has last taken or declined.
const QString seenSettingsCategory = u"folderSettings"_s;
const QString seenSettingsName = u"seen"_s;

QByteArray contentDigest(const QByteArray &content)
{
    return QCryptographicHash::hash(content, QCryptographicHash::Sha256).toHex();
}

QMap<QString, QByteArray> fileDigests(FileSet files)
{
    for (QByteArray &content : files)
        content = contentDigest(content);
    return files;
}

QByteArray fileSetDigest(const FileSet &files)
{
    QByteArray list;
    for (auto file = files.begin(); file != files.end(); ++file)
        list += contentDigest(file.value()) + file.key().toUtf8() + '\0';
    return files.isEmpty() ? QByteArray() : contentDigest(list);
}

QString settingNameOf(const FolderKey &key)
{
    return QString::fromLatin1(contentDigest(key.toString().toUtf8()));
}

QStringList differingPaths(const FileSet &ours, const FileSet &theirs)
{
    QStringList paths = ours.keys() + theirs.keys();
    paths.removeDuplicates();
    paths.removeIf([&](const QString &path) {
        return ours.contains(path) == theirs.contains(path)
            && ours.value(path) == theirs.value(path);
    });
    return paths;
}

FileSet filesOf(const std::optional<FoundItem> &found)
{
    return found ? found->files : FileSet();
}

// Returns the lookup tables of an item, or its XML files that are not part of a test.
QStringList definitionsIn(const std::optional<FoundItem> &found)
{
    QStringList paths = filesOf(found).keys();
    if (found && found->key.kind == FolderItemKind::LookupTables)
        return paths;
    paths.removeIf([&found](const QString &path) {
        return !path.endsWith(u".xml")
            || (!found->testsFolder.isEmpty() && path.startsWith(found->testsFolder));
    });
    return paths;
}

// Returns a key for each table in the item of the lookup tables, and none for other items.
std::vector<FolderKey> tableKeysOf(const FolderKey &key, const std::optional<FolderItem> &item)
{
    std::vector<FolderKey> keys;
    if (key.kind == FolderItemKind::LookupTables && item) {
        for (const PropertyTree &table : item->document.children)
            keys.push_back({key.kind, table.string("name")});
    }
    return keys;
}

// Returns the event for an item that the files have changed from `before` to `after`.
ServerEvent filesAuditEvent(const FolderKey &key, const std::optional<FolderItem> &before,
                            const std::optional<FolderItem> &after, const Result<void> &outcome)
{
    QMap<QString, QString> attributes{{u"item"_s, key.toString()}};
    if (key.kind == FolderItemKind::LookupTables) {
        const auto from = lookupTablesIn(before ? before->document : PropertyTree());
        const auto to = lookupTablesIn(after ? after->document : PropertyTree());
        if (from && to)
            attributes.insert(u"changes"_s, describeLookupChanges(*from, *to).join(u", "_s));
    }
    return auditEvent(u"Import from files"_s, outcome, attributes);
}

FolderIssue strayChannel(const FoundItem &found, const QString &error)
{
    FolderIssue issue;
    issue.path = found.path;
    issue.item = issue.path;
    issue.error = error;
    return issue;
}

// Returns the line and the digest of each secret that a channel's file has in clear.
std::vector<std::pair<QString, QString>> clearSecretsIn(const FoundItem &found)
{
    std::vector<std::pair<QString, QString>> secrets;
    const Result<PropertyTree> document = readXmlWithLines(found.files.value(found.mainFile));
    if (!document)
        return secrets;
    const PropertyTree *channel = findDefinition(*document, "channel", found.key.id);
    if (!channel)
        return secrets;
    for (const ChannelSecret &secret : findSecrets(*channel)) {
        if (!secret.isMissing()) {
            secrets.emplace_back(QString::fromLatin1(secret.element->attribute(lineAttribute)),
                                 QString::fromLatin1(contentDigest(secret.element->text)));
        }
    }
    return secrets;
}

// Of the secrets in settings, only `added` ones are news. The others were committed by the user.
QStringList possibleSecretsIn(const FoundItem &found, const QStringList &added)
{
    QStringList places;
    if (!added.isEmpty()) {
        for (const auto &[line, digest] : clearSecretsIn(found)) {
            if (added.contains(digest))
                places << found.mainPath() + u':' + line;
        }
    }
    for (auto file = found.files.begin(); file != found.files.end(); ++file) {
        if (!file.key().endsWith(u".js"))
            continue;
        for (const int line : linesWithSecrets(file.value()))
            places << found.folder + file.key() + u':' + QString::number(line);
    }
    return places;
}

// Returns the digests of the secrets in `after` that are among `added`, or that `before` lacks.
QStringList addedSecrets(const std::optional<FoundItem> &before, const FoundItem &after,
                         const QStringList &added)
{
    const auto known = clearSecretsIn(before.value_or(FoundItem()));
    QStringList digests;
    for (const auto &[line, digest] : clearSecretsIn(after)) {
        const bool isNew = std::ranges::count(known, digest, &std::pair<QString, QString>::second)
            == 0;
        if (isNew) {
            Log::warning(
                "engine",
                u"A password or other secret was written to %1:%2"_s.arg(after.mainPath(), line));
        }
        if (isNew || added.contains(digest))
            digests << digest;
    }
    return digests;
}

// Returns the secrets that the files of `document` have in clear, each with the rest of its line.
QSet<QByteArray> secretsInFiles(const FolderLayout &layout, const PropertyTree &document)
{
    QSet<QByteArray> texts;
    for (const TextSecret &secret : findTextSecrets(document))
        texts << secret.text;
    for (const ChannelSecret &secret : findSecrets(document)) {
        if (layout.keepsSecrets() && !secret.isMissing())
            texts << secret.element->text;
    }
    return texts;
}

bool addsSecrets(const FolderLayout &layout, const std::optional<FoundItem> &present,
                 const FolderItem &item)
{
    const QSet<QByteArray> secrets = secretsInFiles(layout, item.document);
    if (secrets.isEmpty())
        return false;
    return !present || !secretsInFiles(layout, present->item->document).contains(secrets);
}

QString heldSecretsText(const FolderKey &key, const FolderItem &item)
{
    const QString subject = key.kind == FolderItemKind::Channel
        ? u"The channel \"%1\""_s.arg(item.name())
        : u"The shared code"_s;
    return subject
        + u" was not written, because its files would have new passwords in clear. Move them to "
          "the configuration map."_s;
}

// Sorts so that no file refers to one that comes later: scripts, their XML, and then any index.
void sortByReferences(QStringList &paths, const FoundItem &item)
{
    std::ranges::stable_sort(paths, {}, [&item](const QString &path) {
        return path == item.mainFile || path.endsWith(u"/index.xml") ? 2
                                                                     : int(path.endsWith(u".xml"));
    });
}

// The repository's error would not say that the other channel is one of another branch.
void explainNamesSetAside(std::vector<FolderIssue> &issues)
{
    for (FolderIssue &issue : issues) {
        if (issue.kind != FolderIssue::Kind::Error || issue.itemKind != FolderItemKind::Channel
            || !issue.files)
            continue;
        for (const FolderIssue &other : issues) {
            if (other.kind != FolderIssue::Kind::SetAside
                || other.name != issue.files->trimmed("name"))
                continue;
            issue.error =
                u"%1: the name \"%2\" belongs to a channel that is set aside (%3). Rename or delete that one."_s
                    .arg(issue.path, other.name, other.item);
            // A command that names the channel finds the one that is set aside.
            issue.channels.insert(issue.channels.end(), other.channels.begin(),
                                  other.channels.end());
        }
    }
}

// A variable that decides where a channel sends a stored secret.
struct AddressVariable
{
    QString name;
    ChannelId channelId;
    QString channelName;
};

// Returns how a change of an item may redirect a secret. restoreSecrets() covers a channel's own.
QString dangerToSecrets(const std::vector<AddressVariable> &variables, const FolderKey &key,
                        const FolderItem &before, const FolderItem &after)
{
    for (const AddressVariable &variable : variables) {
        if (variable.channelId != key.id
            && changeMaySet(before.document, after.document, variable.name)) {
            return u"The changed code may set ${%1}, and so decide where the channel \"%2\" sends "
                   "a stored secret."_s.arg(variable.name, variable.channelName);
        }
    }
    return {};
}

} // namespace

FolderSync::FolderSync(const QString &folder, FolderItems &items, ConfigurationStore &store,
                       EventBus &events)
    : m_tree(folder), m_items(items), m_store(store), m_events(events)
{
    for (const FolderKey &key : m_items.keys())
        m_seen.insert(key);
    const FolderKey lookups{FolderItemKind::LookupTables};
    if (const Result<std::optional<FolderItem>> item = m_items.find(lookups)) {
        for (const FolderKey &table : tableKeysOf(lookups, *item))
            m_seen.insert(table);
    }
}

Result<StoredSettings> FolderSync::resetChanges(ConfigurationStore &store)
{
    StoredSettings removals;
    for (const QString &category :
         {agreedItemsCategory, agreedDocumentsCategory, seenSettingsCategory}) {
        ASSIGN_OR_RETURN(const QStringList names, store.settingNames(category));
        for (const QString &name : names)
            removals.push_back({category, name, std::nullopt});
    }
    return removals;
}

// Adds an issue to `strays` for each channel folder that belongs to no item.
Result<FolderSync::Pairs> FolderSync::readPairs(std::vector<FolderIssue> &strays)
{
    m_layout = layoutOf(m_tree);
    ASSIGN_OR_RETURN(const auto stored, m_store.settings(agreedItemsCategory));
    Pairs pairs;
    std::map<QString, ChannelId> idsByPath;
    for (const auto &[name, text] : stored) {
        const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object();
        const FolderKey key{FolderItemKind(object["kind"_L1].toInt()), object["id"_L1].toString()};
        if (!m_layout->holds(key.kind))
            continue;
        const QString folder = object["folder"_L1].toString();
        Agreed agreed{folder,
                      object["path"_L1].toString(folder.left(folder.size() - 1)),
                      object["name"_L1].toString(),
                      object["workspace"_L1].toString().toLatin1(),
                      {},
                      object["secrets"_L1].toVariant().toStringList()};
        const QJsonObject files = object["files"_L1].toObject();
        for (const QString &path : files.keys())
            agreed.files.insert(path, files[path].toString().toLatin1());
        if (key.kind == FolderItemKind::Channel)
            idsByPath[agreed.path] = key.id;
        pairs[key] = {{}, {}, agreed, agreed};
    }

    ASSIGN_OR_RETURN(std::vector<FoundItem> all, m_layout->read());
    for (FoundItem &found : all) {
        if (found.key.kind == FolderItemKind::Channel && !found.item) {
            found.key.id = idsByPath[found.path];
            if (found.key.id.isEmpty()) {
                strays.push_back(strayChannel(found, found.item.error().message));
                continue;
            }
        }
        Pair &pair = pairs[found.key];
        if (!pair.found) {
            pair.found = std::move(found);
            continue;
        }
        if (found.path == pair.agreed.path) // The other one is the copy.
            std::swap(found, *pair.found);
        const QString error = u"%1: the <id> is also used in %2"_s.arg(found.mainPath(),
                                                                       pair.found->path);
        if (m_layout->leavesOldVersions()) // Neither may be deployed or get the next edit.
            pair.found->item = Error{ErrorCode::Invalid, error};
        else
            strays.push_back(strayChannel(found, error));
    }

    // While a group's file cannot be read, nothing says that the channels in it are gone.
    const auto groups = pairs.find(FolderKey{FolderItemKind::Groups});
    if (groups != pairs.end() && groups->second.found && !groups->second.found->item) {
        for (auto &[key, pair] : pairs) {
            const QString &path = pair.agreed.path;
            if (key.kind == FolderItemKind::Channel && !pair.found && m_layout->isShared(path)
                && m_tree.exists(path)) {
                pair.found = FoundItem{.key = key,
                                       .mainFile = path,
                                       .path = path,
                                       .item = groups->second.found->item.error()};
            }
        }
    }

    for (const FolderKey &key : m_items.keys()) {
        if (!m_layout->holds(key.kind))
            continue;
        ASSIGN_OR_RETURN(std::optional<FolderItem> item, m_items.find(key));
        pairs[key].workspace = std::move(item);
    }
    return pairs;
}

Result<void> FolderSync::saveAgreed(const Pairs &pairs)
{
    StoredSettings changes;
    for (const auto &[key, pair] : pairs) {
        const Agreed &agreed = pair.agreed;
        if (agreed == pair.stored)
            continue;
        QJsonObject files;
        for (auto file = agreed.files.begin(); file != agreed.files.end(); ++file)
            files.insert(file.key(), QLatin1String(file.value()));
        const QJsonObject object{{u"kind"_s, int(key.kind)},
                                 {u"id"_s, key.id},
                                 {u"folder"_s, agreed.folder},
                                 {u"path"_s, agreed.path},
                                 {u"secrets"_s, QJsonArray::fromStringList(agreed.secrets)},
                                 {u"name"_s, agreed.name},
                                 {u"workspace"_s, QLatin1String(agreed.workspace)},
                                 {u"files"_s, files}};
        changes.push_back({agreedItemsCategory, settingNameOf(key), std::nullopt});
        if (agreed != Agreed())
            changes.back().value = QString::fromUtf8(QJsonDocument(object).toJson());
        if (agreed.workspace == pair.stored.workspace)
            continue;
        changes.push_back({agreedDocumentsCategory, settingNameOf(key), std::nullopt});
        if (pair.workspace && agreed.workspace == digestOf(key, pair.workspace))
            changes.back().value = QString::fromUtf8(
                writeProperties(asInFiles(key, *pair.workspace).document));
    }
    return m_store.saveSettings(changes);
}

Result<void> FolderSync::keepSettings()
{
    return m_store.saveSettings({{seenSettingsCategory, seenSettingsName, std::nullopt}});
}

// Settings differ from server to server, so only a change to the files is reported, and it
// holds up no deployment.
Result<void> FolderSync::compareSettings(QStringList &omissions)
{
    const Result<PropertyTree> settings = m_layout->readSettings();
    if (!settings) {
        omissions << settings.error().message;
        return {};
    }

    ASSIGN_OR_RETURN(const std::optional<QString> stored,
                     m_store.setting(seenSettingsCategory, seenSettingsName));
    const QJsonObject before =
        QJsonDocument::fromJson(stored.value_or(QString()).toUtf8()).object();
    QJsonObject seen = before;
    for (const FolderItems::Setting &setting : m_items.settingsIn(*settings)) {
        const QString name = setting.path + u':' + setting.key;
        const QString digest = QString::fromLatin1(contentDigest(setting.value.toUtf8()));
        if (!stored || setting.isSameInWorkspace || before.value(name).toString() == digest) {
            seen.insert(name, digest);
            continue;
        }
        omissions << u"%1: \"%2\" has changed in the files, but not in the workspace. Import the "
                     "file to take the change, or link the folder again to ignore it."_s.arg(
                         setting.path, setting.key);
    }

    if (stored && seen == before)
        return {};
    return m_store.saveSetting(seenSettingsCategory, seenSettingsName,
                               QString::fromUtf8(QJsonDocument(seen).toJson()));
}

FolderStatus FolderSync::synchronize(Direction direction)
{
    FolderStatus status{m_tree.root(), {}, {}};
    Result<Pairs> pairs = readPairs(status.issues);
    if (!pairs)
        return {m_tree.root(), pairs.error().message, {}};

    std::vector<AddressVariable> variables;
    for (const auto &[key, pair] : *pairs) {
        if (!pair.workspace || direction == Direction::WriteOnly || m_layout->keepsSecrets())
            continue;
        for (const QString &name : variablesInSecretAddresses(pair.workspace->document))
            variables.push_back({name, key.id, pair.workspace->name()});
    }

    // Trust does not cover this, since a running channel can send its secret to the new address.
    const auto holdForSecrets = [&](const FolderKey &key,
                                    const Pair &pair) -> std::optional<FolderIssue> {
        if (variables.empty() || !pair.found || !pair.found->item
            || fileDigests(filesOf(pair.found)) == pair.agreed.files)
            return std::nullopt;
        const QString danger = dangerToSecrets(
            variables, key, pair.workspace ? asInFiles(key, *pair.workspace) : FolderItem(),
            asInFiles(key, *pair.found->item));
        if (danger.isEmpty())
            return std::nullopt;
        using enum FolderIssue::Kind;
        const bool hasOwnChanges = digestOf(key, pair.workspace) != pair.agreed.workspace;
        return describe(key, pair, hasOwnChanges ? Conflict : NeedsReview, danger);
    };

    for (auto &[key, pair] : *pairs) {
        std::optional<FolderIssue> issue = holdForSecrets(key, pair);
        if (!issue)
            issue = reconcile(key, pair, direction);
        if (issue)
            status.issues.push_back(std::move(*issue));
        if (pair.workspace)
            m_seen.insert(key);
        for (const FolderKey &table : tableKeysOf(key, pair.workspace))
            m_seen.insert(table);
        passOnSharedFiles(pair, *pairs);
    }

    if (const Result<void> moved = followGroups(*pairs); !moved)
        status.error = moved.error().message;
    for (const auto &[key, pair] : *pairs) {
        if (pair.found)
            status.possibleSecrets += possibleSecretsIn(*pair.found, pair.agreed.secrets);
    }

    explainNamesSetAside(status.issues);
    status.omissions = m_layout->omissions();
    if (const Result<void> compared = compareSettings(status.omissions); !compared)
        status.error = compared.error().message;
    if (const Result<void> saved = saveAgreed(*pairs); !saved)
        status.error = saved.error().message;
    return status;
}

std::optional<FolderIssue> FolderSync::reconcile(const FolderKey &key, Pair &pair,
                                                 Direction direction)
{
    using Kind = FolderIssue::Kind;
    if (pair.found && !pair.found->item)
        return describe(key, pair, Kind::Error, pair.found->item.error().message);
    if (key.kind == FolderItemKind::Channel && pair.workspace && !pair.found
        && pair.agreed.files.isEmpty() && !pair.agreed.workspace.isEmpty())
        return describe(key, pair, Kind::SetAside);

    const QByteArray ours = digestOf(key, pair.workspace);
    const FileSet theirs = filesOf(pair.found);
    const bool isWorkspaceChanged = ours != pair.agreed.workspace;
    const bool areFilesChanged = fileDigests(theirs) != pair.agreed.files;
    const auto differsOnlyInLayout = [&] {
        return pair.workspace && pair.found
            && m_layout->normalized(key.kind, *pair.found->item) == asInFiles(key, *pair.workspace);
    };
    if ((!isWorkspaceChanged && !areFilesChanged) || ours == fileSetDigest(theirs)
        || differsOnlyInLayout()) {
        markAgreed(key, pair);
        return std::nullopt;
    }

    if (isWorkspaceChanged) {
        // A table that the workspace has lacked since it was opened may be damaged, not deleted.
        if (key.kind == FolderItemKind::LookupTables && pair.found) {
            for (const FolderKey &table : tableKeysOf(key, *pair.found->item)) {
                if (!m_seen.contains(table))
                    return describe(key, pair, Kind::Conflict);
            }
        }
        if (areFilesChanged && direction == Direction::Both)
            return combine(key, pair);
        if (areFilesChanged || (!pair.workspace && !m_seen.contains(key)))
            return describe(key, pair, Kind::Conflict);
        if (pair.workspace && addsSecrets(*m_layout, pair.found, *pair.workspace))
            return describe(key, pair, Kind::HasSecrets, heldSecretsText(key, *pair.workspace));
        const Result<void> written = writeFiles(key, pair, Overwrite::Unchanged);
        return written ? std::nullopt
                       : std::optional(describe(key, pair, Kind::Error, written.error().message));
    }

    if (!pair.found && standingConsent(key) == FolderItems::Consent::None)
        return describe(key, pair, Kind::Deleted);
    if (direction == Direction::WriteOnly)
        return std::nullopt;

    if (!pair.found) {
        if (const auto removed = m_items.remove(key, UndeliveredMessages::Protect); !removed)
            return describe(key, pair, Kind::Error, removed.error().message);
        pair.workspace.reset();
        markAgreed(key, pair);
        return std::nullopt;
    }

    const auto outcome = takeFiles(key, pair, standingConsent(key));
    if (!outcome)
        return describe(key, pair, Kind::Error, outcome.error().message);

    return *outcome == FolderItems::Outcome::Stored
        ? std::nullopt
        : std::optional(describe(key, pair, Kind::NeedsReview));
}

// Trust covers only the code, because that waits for a deployment.
FolderItems::Consent FolderSync::standingConsent(const FolderKey &key) const
{
    const bool isCode = key.kind == FolderItemKind::CodeTemplates
        || key.kind == FolderItemKind::GlobalScripts;
    return isCode && m_trust == FolderTrust::Trusted ? FolderItems::Consent::Given
                                                     : FolderItems::Consent::None;
}

// Returns the item with the changes of both sides, unless they overlap.
std::optional<FolderItem> FolderSync::combined(const FolderKey &key, const Pair &pair) const
{
    const auto xml = m_store.setting(agreedDocumentsCategory, settingNameOf(key));
    if (!pair.workspace || !pair.found || !xml || !*xml)
        return std::nullopt;

    const FolderItem &ours = *pair.workspace;
    const FolderItem &theirs = *pair.found->item;
    const Result<PropertyTree> base = readXml((*xml)->toUtf8());

    // A new secret that the files leave out shows in neither version. Storing restores it.
    const FolderItem first = asInFiles(key, ours);
    const FolderItem second = m_layout->normalized(key.kind, theirs);
    std::optional<PropertyTree> document = base && first.tags == second.tags
        ? combineEdits(*base, first.document, second.document)
        : std::nullopt;
    if (!document)
        return std::nullopt;

    // Normalizing may have sorted the libraries, whose order decides between functions of one name.
    if (key.kind == FolderItemKind::CodeTemplates) {
        const std::vector<PropertyTree> &inFiles = theirs.document.children;
        const auto idOfLibrary = [](const PropertyTree &library) { return library.trimmed("id"); };
        std::ranges::stable_sort(document->children, {}, [&](const PropertyTree &library) {
            return std::ranges::find(inFiles, idOfLibrary(library), idOfLibrary) - inFiles.begin();
        });
    }

    const auto hasAgreedTests = [&pair](const FolderItem &side) {
        const QString &folder = pair.found->testsFolder;
        QMap<QString, QByteArray> agreed;
        for (auto file = pair.agreed.files.begin(); file != pair.agreed.files.end(); ++file) {
            if (!folder.isEmpty() && file.key().startsWith(folder))
                agreed.insert(file.key().sliced(folder.size()), file.value());
        }
        return fileDigests(side.tests) == agreed;
    };
    if (hasAgreedTests(ours) || ours.tests == theirs.tests)
        return FolderItem{withStepNumbers(*document), theirs.tests};
    if (hasAgreedTests(theirs))
        return FolderItem{withStepNumbers(*document), ours.tests};
    return std::nullopt;
}

// mirthSync names a script after its step's number. Swapping the steps A and B therefore rewrites
// two files, which hold B and B in between. That must not be taken for somebody's edit of A.
FolderSync::HalfWritten FolderSync::findHalfWritten(const FolderKey &key, const Pair &pair) const
{
    if (!pair.workspace || !pair.found)
        return HalfWritten::No;
    const Result<FoundItem> arranged = arrange(key, pair, &*pair.workspace);
    if (!arranged)
        return HalfWritten::No;

    const QMap<QString, QByteArray> &agreed = pair.agreed.files;
    const QMap<QString, QByteArray> wanted = fileDigests(arranged->files);
    const QMap<QString, QByteArray> present = fileDigests(pair.found->files);
    const auto hasChangedPlaces = [&](const QString &path) {
        return !agreed.key(present[path]).isEmpty() || !wanted.key(agreed[path]).isEmpty();
    };
    bool hasMovedScript = false;
    bool hasOtherEdits = false;
    for (const QString &path : differingPaths(agreed, present)) {
        if (present.value(path) != wanted.value(path))
            hasOtherEdits = true;
        else if (agreed.contains(path) && present.contains(path) && hasChangedPlaces(path))
            hasMovedScript = true;
    }
    if (!hasMovedScript)
        return HalfWritten::No;
    return hasOtherEdits ? HalfWritten::AmongOtherEdits : HalfWritten::Only;
}

std::optional<FolderIssue> FolderSync::combine(const FolderKey &key, Pair &pair)
{
    const HalfWritten halfWritten = findHalfWritten(key, pair);
    if (halfWritten == HalfWritten::Only) {
        if (const Result<void> finished = writeFiles(key, pair, Overwrite::Unchanged); !finished)
            return describe(key, pair, FolderIssue::Kind::Error, finished.error().message);
        return std::nullopt;
    }

    const std::optional<FolderItem> both = combined(key, pair);
    if (!both || halfWritten == HalfWritten::AmongOtherEdits)
        return describe(key, pair, FolderIssue::Kind::Conflict);
    if (addsSecrets(*m_layout, pair.found, *both))
        return describe(key, pair, FolderIssue::Kind::Conflict, heldSecretsText(key, *both));
    const Agreed before = pair.agreed;
    const FolderItem theirs = *pair.found->item;
    pair.found->item = *both;
    const auto outcome = takeFiles(key, pair, standingConsent(key));
    if (!outcome || *outcome != FolderItems::Outcome::Stored) {
        pair.agreed = before;
        pair.found->item = theirs;
        return describe(key, pair, FolderIssue::Kind::Conflict);
    }
    pair.agreed.name = theirs.name();
    pair.agreed.workspace = digestOf(key, theirs); // The files still lack our changes.
    const Result<void> written = writeFiles(key, pair, Overwrite::Unchanged);
    return written
        ? std::nullopt
        : std::optional(describe(key, pair, FolderIssue::Kind::Error, written.error().message));
}

void FolderSync::markAgreed(const FolderKey &key, Pair &pair) const
{
    pair.agreed = {pair.found ? pair.found->folder : QString(),
                   pair.found ? pair.found->path : QString(),
                   pair.workspace ? pair.workspace->name() : QString(),
                   digestOf(key, pair.workspace),
                   fileDigests(filesOf(pair.found)),
                   pair.found ? pair.agreed.secrets : QStringList()};
}

QByteArray FolderSync::digestOf(const FolderKey &key, const std::optional<FolderItem> &item) const
{
    return item ? fileSetDigest(m_layout->digestedForm(key.kind, *item)) : QByteArray();
}

// Returns what the files can say about an item of the workspace.
FolderItem FolderSync::asInFiles(const FolderKey &key, FolderItem item) const
{
    if (!m_layout->keepsSecrets())
        item.document = withoutSecrets(std::move(item.document));
    return m_layout->normalized(key.kind, std::move(item));
}

// Leaves the files as they are, even if Millrace would format them differently, so that a checkout
// stays clean.
Result<FolderItems::Outcome> FolderSync::takeFiles(const FolderKey &key, Pair &pair,
                                                   FolderItems::Consent consent)
{
    const FolderItem proposed = *pair.found->item;
    const std::optional<FolderItem> before = pair.workspace;
    const auto outcome = m_items.store(key, proposed, consent, m_trust, pair.workspace);
    if (pair.workspace != before) {
        pair.agreed.workspace = digestOf(key, pair.workspace);
        m_events.publish(filesAuditEvent(key, before, pair.workspace,
                                         outcome ? Result<void>() : outcome.error()));
    }
    if (!outcome) {
        return Error{outcome.error().code,
                     u"%1: %2"_s.arg(pair.found->mainPath(), outcome.error().message)};
    }
    if (*outcome != FolderItems::Outcome::Stored)
        return outcome;
    markAgreed(key, pair);
    // A secret that was typed into a file has now moved to the workspace.
    if (!m_layout->keepsSecrets() && withoutSecrets(proposed.document) != proposed.document)
        RETURN_IF_ERROR(writeFiles(key, pair, Overwrite::Unchanged));
    return outcome;
}

Result<FoundItem> FolderSync::arrange(const FolderKey &key, const Pair &pair,
                                      const FolderItem *item) const
{
    return m_layout->arrange(key, item, pair.found ? &*pair.found : nullptr,
                             {pair.agreed.folder, pair.agreed.name, pair.agreed.files.keys()});
}

// Keeps other items from taking what has just been written for an outside edit.
void FolderSync::passOnSharedFiles(const Pair &writer, Pairs &pairs) const
{
    for (auto file = writer.written.begin(); file != writer.written.end(); ++file) {
        const QString &path = file.key();
        if (!m_layout->isShared(path))
            continue;
        const QByteArray before = writer.replaced->value(path);
        for (auto &[key, other] : pairs) {
            if (!other.found || !other.found->files.contains(path)
                || other.found->files[path] != before)
                continue;
            other.found->files[path] = file.value();
            if (other.agreed.files.value(path) == contentDigest(before))
                other.agreed.files[path] = contentDigest(file.value());
        }
    }
}

// Moves the files of channels if the groups have just been written. Their content stays as it is,
// so this also suits a channel that has a conflict.
Result<void> FolderSync::followGroups(Pairs &pairs) const
{
    const auto groups = pairs.find({FolderItemKind::Groups});
    if (groups == pairs.end() || !groups->second.replaced)
        return {};

    for (auto &[key, pair] : pairs) {
        if (key.kind != FolderItemKind::Channel || !pair.found || !pair.found->item)
            continue;
        FoundItem &found = *pair.found;
        const QMap<QString, QString> moves = m_layout->movesBetweenGroups(
            found, *groups->second.replaced, filesOf(groups->second.found));
        QStringList paths = moves.keys();
        sortByReferences(paths, found);
        for (const QString &path : std::as_const(paths))
            RETURN_IF_ERROR(m_tree.write(found.folder + moves[path], found.files[path]));
        for (const QString &path : std::as_const(paths) | std::views::reverse) {
            RETURN_IF_ERROR(m_tree.remove(found.folder + path));
            found.files.insert(moves[path], found.files.take(path));
            if (pair.agreed.files.contains(path))
                pair.agreed.files.insert(moves[path], pair.agreed.files.take(path));
        }
        if (moves.contains(found.mainFile)) {
            found.mainFile = moves[found.mainFile];
            pair.agreed.path = found.path = found.mainPath();
        }
    }
    return {};
}

Result<void> FolderSync::writeFiles(const FolderKey &key, Pair &pair, Overwrite overwrite)
{
    ASSIGN_OR_RETURN(FoundItem arranged,
                     arrange(key, pair, pair.workspace ? &*pair.workspace : nullptr));
    const QString folder = arranged.folder;
    if (pair.found && pair.found->folder != folder) {
        RETURN_IF_ERROR(m_tree.rename(pair.found->folder, folder));
        pair.found->folder = folder;
        pair.found->path = arranged.path;
    }
    const FileSet seen = filesOf(pair.found);
    const FileSet wanted = arranged.files;
    const QMap<QString, QByteArray> &owned = pair.agreed.files;

    // Everything is checked before anything changes.
    QStringList writes;
    QStringList removals;
    QStringList paths = wanted.keys() + owned.keys();
    // Otherwise a channel or template that was renamed in the files would be there twice.
    if (overwrite == Overwrite::Changed)
        paths += definitionsIn(pair.found);
    paths.removeDuplicates();
    const bool isChannel = key.kind == FolderItemKind::Channel;
    for (const QString &path : std::as_const(paths)) {
        if (isChannel && !wanted.contains(path) && m_layout->isShared(path))
            continue;
        const Result<QByteArray> present = m_tree.read(folder + path);
        if (!present && present.error().code != ErrorCode::NotFound)
            return present.error();
        if (wanted.contains(path) ? present && *present == wanted[path] : !present)
            continue;
        const bool mayReplace = !present || contentDigest(*present) == owned.value(path)
            || (overwrite == Overwrite::Changed && (owned.contains(path) || seen.contains(path)));
        if (!mayReplace) {
            return Error{ErrorCode::Invalid,
                         u"%1%2: Millrace did not write this file and does not replace it. Move it "
                         "out of the way."_s.arg(folder, path)};
        }
        (wanted.contains(path) ? writes : removals) << path;
    }
    sortByReferences(writes, arranged);
    sortByReferences(removals, arranged);
    std::ranges::reverse(removals);

    Result<void> state = wanted.isEmpty() ? Result<void>() : m_layout->prepareWriting(key.kind);
    for (const QString &path : std::as_const(writes))
        state = state ? m_tree.write(folder + path, wanted[path]) : state;
    for (const QString &path : std::as_const(removals))
        state = state ? m_tree.remove(folder + path) : state;
    if (!state)
        return state;
    if (m_layout->keepsSecrets())
        pair.agreed.secrets = addedSecrets(pair.found, arranged, pair.agreed.secrets);
    arranged.item = pair.workspace.value_or(FolderItem());
    pair.replaced = seen;
    pair.written = wanted;
    pair.found = wanted.isEmpty() || (isChannel && !pair.workspace)
        ? std::nullopt
        : std::optional(std::move(arranged));
    markAgreed(key, pair);
    return {};
}

FolderIssue FolderSync::describe(const FolderKey &key, const Pair &pair, FolderIssue::Kind kind,
                                 const QString &error) const
{
    const FolderItem *theirs = pair.found && pair.found->item ? &*pair.found->item : nullptr;
    const FolderItem *ours = pair.workspace ? &*pair.workspace : nullptr;
    FolderIssue issue;
    issue.kind = kind;
    issue.itemKind = key.kind;
    issue.item = key.toString();
    issue.name = ours ? ours->name() : theirs ? theirs->name() : pair.agreed.name;
    issue.path = pair.found ? pair.found->path : pair.agreed.path;
    if (issue.path.isEmpty()) {
        if (const Result<FoundItem> place = arrange(key, pair, nullptr))
            issue.path = place->path;
    }

    issue.error = error;
    issue.version = digestOf(key, pair.workspace) + '/' + fileSetDigest(filesOf(pair.found));
    if (ours)
        issue.workspace = std::make_shared<PropertyTree>(withoutSecrets(ours->document));
    if (theirs)
        issue.files = std::make_shared<PropertyTree>(withoutSecrets(theirs->document));
    if (ours && theirs) {
        issue.changedTests = differingPaths(ours->tests, theirs->tests);
        const Result<FoundItem> first = arrange(key, pair, ours);
        const Result<FoundItem> second = arrange(key, pair, theirs);
        for (const QString &path :
             first &&second ? differingPaths(first->files, second->files) : QStringList())
            issue.changedFiles << pair.found->folder + path;
    }

    issue.channels = m_items.channelsAffectedBy(
        key, pair.found && !theirs ? pair.found->item.error() : Result<const FolderItem *>(theirs));
    issue.canKeepWorkspace = ours || !pair.agreed.files.isEmpty();
    issue.canTakeFiles = kind != FolderIssue::Kind::Error && kind != FolderIssue::Kind::HasSecrets;
    return issue;
}

Result<void> FolderSync::resolve(const FolderIssue &issue, FolderSide side,
                                 UndeliveredMessages undelivered)
{
    if (!(side == FolderSide::Files ? issue.canTakeFiles : issue.canKeepWorkspace)) {
        return Error{ErrorCode::Invalid,
                     issue.error.isEmpty() ? u"The workspace has no version of it"_s : issue.error};
    }
    return decide(issue, [&](const FolderKey &key, Pair &pair) -> Result<void> {
        if (side == FolderSide::Workspace)
            return writeFiles(key, pair, Overwrite::Changed);
        if (!pair.found) {
            RETURN_IF_ERROR(m_items.remove(key, undelivered));
            if (key.kind == FolderItemKind::LookupTables)
                m_events.publish(
                    filesAuditEvent(key, pair.workspace, std::nullopt, Result<void>()));
            return {};
        }
        RETURN_IF_ERROR(pair.found->item);
        RETURN_IF_ERROR(takeFiles(key, pair, FolderItems::Consent::Given));
        return {};
    });
}

// Both sides then agree that there are no files, so files that return count as a change.
Result<void> FolderSync::setAside(const FolderIssue &issue)
{
    if (issue.itemKind != FolderItemKind::Channel || !issue.workspace || issue.files
        || !issue.canTakeFiles)
        return Error{ErrorCode::Invalid, u"Only a channel whose files are gone can be set aside"_s};
    return decide(issue, [this](const FolderKey &key, Pair &pair) -> Result<void> {
        const bool hasOwnChanges = digestOf(key, pair.workspace) != pair.agreed.workspace;
        RETURN_IF_ERROR(m_items.setAside(key.id));
        ASSIGN_OR_RETURN(pair.workspace, m_items.find(key));
        pair.agreed.files.clear();
        if (!hasOwnChanges)
            pair.agreed.workspace = digestOf(key, pair.workspace);
        return {};
    });
}

// Runs `action` on the item of `issue`, unless either side has changed since.
Result<void> FolderSync::decide(
    const FolderIssue &issue, const std::function<Result<void>(const FolderKey &, Pair &)> &action)
{
    std::vector<FolderIssue> strays;
    ASSIGN_OR_RETURN(Pairs pairs, readPairs(strays));
    for (auto &[key, pair] : pairs) {
        if (key.toString() != issue.item
            || describe(key, pair, issue.kind).version != issue.version)
            continue;
        Result<void> state = action(key, pair);
        if (state)
            state = followGroups(pairs);
        const Result<void> saved = saveAgreed(pairs);
        return state ? saved : state;
    }
    return Error{ErrorCode::Busy, u"It has changed again. Review the new differences."_s};
}

} // namespace millrace
