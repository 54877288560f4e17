// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_sync.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/combined_edits.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/events/event_bus.h"
#include "engine/workspace/event_log.h"
#include "engine/workspace_files/script_secrets.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

const QString agreedItemsCategory = u"folderItems"_s;
// The documents that both sides last agreed on, under the same names. Read only to combine edits.
const QString agreedDocumentsCategory = u"folderDocuments"_s;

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

QByteArray digestOf(const FolderKey &key, const std::optional<FolderItem> &item)
{
    return item ? fileSetDigest(numberedFilesOf(key.kind, *item)) : QByteArray();
}

// Returns what the files can say about a document.
PropertyTree asInFiles(const PropertyTree &document)
{
    return withoutStepNumbers(withoutSecrets(document));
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

QString channelFolderStem(const QString &name)
{
    return safeFileName(name, u"channel"_s);
}

FolderIssue strayChannel(const FoundItem &found, const QString &error)
{
    FolderIssue issue;
    issue.path = found.folder.chopped(1);
    issue.item = issue.path;
    issue.error = error;
    return issue;
}

QStringList possibleSecretsIn(const FoundItem &found)
{
    QStringList places;
    for (auto file = found.files.begin(); file != found.files.end(); ++file) {
        if (!file.key().endsWith(u".js"))
            continue;
        for (const int line : linesWithSecrets(file.value()))
            places << found.folder + file.key() + u':' + QString::number(line);
    }
    return places;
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

} // namespace

FolderSync::FolderSync(const QString &folder, FolderItems &items, ConfigurationStore &store,
                       EventBus &events)
    : m_tree(folder), m_items(items), m_store(store), m_events(events)
{
    for (const FolderKey &key : m_items.keys())
        m_seen.insert(key);
}

Result<StoredSettings> FolderSync::resetChanges(ConfigurationStore &store)
{
    StoredSettings removals;
    for (const QString &category : {agreedItemsCategory, agreedDocumentsCategory}) {
        ASSIGN_OR_RETURN(const QStringList names, store.settingNames(category));
        for (const QString &name : names)
            removals.push_back({category, name, std::nullopt});
    }
    return removals;
}

// Adds an issue to `strays` for each channel folder that belongs to no item.
Result<FolderSync::Pairs> FolderSync::readPairs(std::vector<FolderIssue> &strays) const
{
    ASSIGN_OR_RETURN(const auto stored, m_store.settings(agreedItemsCategory));
    Pairs pairs;
    std::map<QString, ChannelId> idsByFolder;
    for (const auto &[name, text] : stored) {
        const QJsonObject object = QJsonDocument::fromJson(text.toUtf8()).object();
        const FolderKey key{FolderItemKind(object["kind"_L1].toInt()), object["id"_L1].toString()};
        Agreed agreed{object["folder"_L1].toString(),
                      object["name"_L1].toString(),
                      object["workspace"_L1].toString().toLatin1(),
                      {}};
        const QJsonObject files = object["files"_L1].toObject();
        for (const QString &path : files.keys())
            agreed.files.insert(path, files[path].toString().toLatin1());
        idsByFolder[agreed.folder] = key.id;
        pairs[key] = {{}, {}, agreed, agreed};
    }

    ASSIGN_OR_RETURN(std::vector<FoundItem> all, readFolder(m_tree));
    for (FoundItem &found : all) {
        if (found.key.kind == FolderItemKind::Channel && !found.item) {
            found.key.id = idsByFolder[found.folder];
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
        if (found.folder == pair.agreed.folder) // The other one is the copy.
            std::swap(found, *pair.found);
        strays.push_back(strayChannel(found,
                                      u"%1channel.xml: the <id> is also used in %2"_s.arg(
                                          found.folder, pair.found->folder.chopped(1))));
    }

    for (const FolderKey &key : m_items.keys()) {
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
                writeProperties(asInFiles(pair.workspace->document)));
    }
    return m_store.saveSettings(changes);
}

FolderStatus FolderSync::synchronize(Direction direction)
{
    FolderStatus status{m_tree.root(), {}, {}};
    Result<Pairs> pairs = readPairs(status.issues);
    if (!pairs)
        return {m_tree.root(), pairs.error().message, {}};
    for (auto &[key, pair] : *pairs) {
        if (std::optional<FolderIssue> issue = reconcile(key, pair, direction))
            status.issues.push_back(std::move(*issue));
        if (pair.workspace)
            m_seen.insert(key);
        if (pair.found)
            status.possibleSecrets += possibleSecretsIn(*pair.found);
    }
    explainNamesSetAside(status.issues);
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
    const auto differsOnlyInLayout = [&pair] {
        return pair.workspace && pair.found && pair.found->item->tests == pair.workspace->tests
            && withoutStepNumbers(pair.found->item->document)
            == asInFiles(pair.workspace->document);
    };
    if ((!isWorkspaceChanged && !areFilesChanged) || ours == fileSetDigest(theirs)
        || differsOnlyInLayout()) {
        markAgreed(key, pair);
        return std::nullopt;
    }
    if (isWorkspaceChanged) {
        if (areFilesChanged && direction == Direction::Both)
            return combine(key, pair);
        if (areFilesChanged || (!pair.workspace && !m_seen.contains(key)))
            return describe(key, pair, Kind::Conflict);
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
    // A new secret shows in neither version. Storing restores the workspace's.
    const std::optional<PropertyTree> document = base
        ? combineEdits(*base, asInFiles(ours.document), withoutStepNumbers(theirs.document))
        : std::nullopt;
    if (!document)
        return std::nullopt;
    const auto hasAgreedTests = [&pair](const FolderItem &side) {
        QMap<QString, QByteArray> agreed;
        for (auto file = pair.agreed.files.begin(); file != pair.agreed.files.end(); ++file) {
            if (file.key().startsWith(u"tests/"))
                agreed.insert(file.key().section(u'/', 1), file.value());
        }
        return fileDigests(side.tests) == agreed;
    };
    if (hasAgreedTests(ours) || ours.tests == theirs.tests)
        return FolderItem{withStepNumbers(*document), theirs.tests};
    if (hasAgreedTests(theirs))
        return FolderItem{withStepNumbers(*document), ours.tests};
    return std::nullopt;
}

std::optional<FolderIssue> FolderSync::combine(const FolderKey &key, Pair &pair)
{
    const std::optional<FolderItem> both = combined(key, pair);
    if (!both)
        return describe(key, pair, FolderIssue::Kind::Conflict);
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

void FolderSync::markAgreed(const FolderKey &key, Pair &pair)
{
    pair.agreed = {pair.found ? pair.found->folder : QString(),
                   pair.workspace ? pair.workspace->name() : QString(),
                   digestOf(key, pair.workspace), fileDigests(filesOf(pair.found))};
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
        m_events.publish(auditEvent(u"Import from files"_s,
                                    outcome ? Result<void>() : outcome.error(),
                                    {{u"item"_s, key.toString()}}));
    }
    if (!outcome) {
        return Error{
            outcome.error().code,
            u"%1%2: %3"_s.arg(pair.found->folder, mainFileOf(key.kind), outcome.error().message)};
    }
    if (*outcome != FolderItems::Outcome::Stored)
        return outcome;
    markAgreed(key, pair);
    // A secret that was typed into a file has now moved to the workspace.
    if (withoutSecrets(proposed.document) != proposed.document)
        RETURN_IF_ERROR(writeFiles(key, pair, Overwrite::Unchanged));
    return outcome;
}

// Returns the item's folder, after renaming it if the channel was renamed in the workspace.
Result<QString> FolderSync::prepareFolder(const FolderKey &key, Pair &pair) const
{
    const QString parent = folderOf(key.kind);
    if (key.kind != FolderItemKind::Channel)
        return parent;
    if (!pair.workspace)
        return pair.found ? pair.found->folder : pair.agreed.folder;
    const QString stem = channelFolderStem(pair.workspace->name());
    const bool keepsName = pair.agreed.name.isEmpty()
        || stem == channelFolderStem(pair.agreed.name);
    if (pair.found && (keepsName || pair.found->folder == parent + stem + u'/'))
        return pair.found->folder;
    if (const QString &old = pair.agreed.folder; !pair.found && !old.isEmpty() && keepsName) {
        if (const auto left = m_tree.names(old); left && !left->contains(mainFileOf(key.kind)))
            return old;
    }
    const Result<QStringList> taken = m_tree.names(parent);
    if (!taken)
        return taken.error();
    const QString folder = parent
        + unusedFileName(stem, {},
                         [&taken](const QString &name) {
                             return taken->contains(name, Qt::CaseInsensitive);
                         })
        + u'/';
    if (pair.found) {
        RETURN_IF_ERROR(m_tree.rename(pair.found->folder, folder));
        pair.found->folder = folder;
    }
    return folder;
}

Result<void> FolderSync::writeFiles(const FolderKey &key, Pair &pair, Overwrite overwrite)
{
    ASSIGN_OR_RETURN(const QString folder, prepareFolder(key, pair));
    const FileSet seen = filesOf(pair.found);
    const FileSet wanted = pair.workspace ? filesOf(key.kind, *pair.workspace, seen) : FileSet();
    const QMap<QString, QByteArray> &owned = pair.agreed.files;
    const QString mainFile = mainFileOf(key.kind);

    // Everything is checked before anything changes.
    QStringList writes;
    QStringList removals;
    QStringList paths = wanted.keys() + owned.keys();
    paths.removeDuplicates();
    for (const QString &path : std::as_const(paths)) {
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
    // This order keeps the XML from referring to a file that does not exist.
    if (writes.removeOne(mainFile))
        writes.append(mainFile);
    if (removals.removeOne(mainFile))
        removals.prepend(mainFile);

    Result<void> state = wanted.isEmpty() ? Result<void>() : protectLineEndings(m_tree, key.kind);
    for (const QString &path : std::as_const(writes))
        state = state ? m_tree.write(folder + path, wanted[path]) : state;
    for (const QString &path : std::as_const(removals))
        state = state ? m_tree.remove(folder + path) : state;
    if (!state)
        return state;
    pair.found.reset();
    if (pair.workspace)
        pair.found = FoundItem{key, folder, wanted, *pair.workspace};
    markAgreed(key, pair);
    return {};
}

FolderIssue FolderSync::describe(const FolderKey &key, const Pair &pair, FolderIssue::Kind kind,
                                 const QString &error) const
{
    const FolderItem *theirs = pair.found && pair.found->item ? &*pair.found->item : nullptr;
    const FolderItem *ours = pair.workspace ? &*pair.workspace : nullptr;
    const QString folder = pair.found ? pair.found->folder : pair.agreed.folder;
    FolderIssue issue;
    issue.kind = kind;
    issue.itemKind = key.kind;
    issue.item = key.toString();
    issue.name = ours ? ours->name() : theirs ? theirs->name() : pair.agreed.name;
    issue.path = folderOf(key.kind).isEmpty()
        ? mainFileOf(key.kind)
        : (folder.isEmpty() ? folderOf(key.kind) : folder).chopped(1);
    issue.error = error;
    issue.version = digestOf(key, pair.workspace) + '/' + fileSetDigest(filesOf(pair.found));
    if (ours)
        issue.workspace = std::make_shared<PropertyTree>(withoutSecrets(ours->document));
    if (theirs)
        issue.files = std::make_shared<PropertyTree>(withoutSecrets(theirs->document));
    if (ours && theirs) {
        issue.changedTests = differingPaths(ours->tests, theirs->tests);
        const FileSet &present = pair.found->files;
        for (const QString &path :
             differingPaths(filesOf(key.kind, *ours, present), filesOf(key.kind, *theirs, present)))
            issue.changedFiles << folder + path;
    }
    issue.channels = m_items.channelsAffectedBy(
        key, pair.found && !theirs ? pair.found->item.error() : Result<const FolderItem *>(theirs));
    issue.canKeepWorkspace = ours || !pair.agreed.files.isEmpty();
    issue.canTakeFiles = kind != FolderIssue::Kind::Error;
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
        if (!pair.found)
            return m_items.remove(key, undelivered);
        RETURN_IF_ERROR(pair.found->item);
        RETURN_IF_ERROR(takeFiles(key, pair, FolderItems::Consent::Given));
        return {};
    });
}

// Both sides then agree that there are no files, so files that return count as a change.
Result<void> FolderSync::setAside(const FolderIssue &issue)
{
    if (issue.itemKind != FolderItemKind::Channel || !issue.workspace || issue.files
        || issue.kind == FolderIssue::Kind::Error)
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
        const Result<void> state = action(key, pair);
        const Result<void> saved = saveAgreed(pairs);
        return state ? saved : state;
    }
    return Error{ErrorCode::Busy, u"It has changed again. Review the new differences."_s};
}

} // namespace millrace
