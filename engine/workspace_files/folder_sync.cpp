// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_sync.h"

#include "engine/base/literals.h"
#include "engine/channel_xml/secrets.h"
#include "engine/events/event_bus.h"
#include "engine/workspace/event_log.h"
#include "engine/workspace_files/script_secrets.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

const QString agreedItemsCategory = u"folderItems"_s;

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

FileSet filesOf(const FolderKey &key, const std::optional<FolderItem> &item)
{
    return item ? filesOf(key.kind, *item) : FileSet();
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
    ASSIGN_OR_RETURN(const QStringList names, store.settingNames(agreedItemsCategory));
    StoredSettings removals;
    for (const QString &name : names)
        removals.push_back({agreedItemsCategory, name, std::nullopt});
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
        changes.push_back({agreedItemsCategory,
                           QString::fromLatin1(contentDigest(key.toString().toUtf8())),
                           std::nullopt});
        if (agreed != Agreed())
            changes.back().value = QString::fromUtf8(QJsonDocument(object).toJson());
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
    const FileSet ours = filesOf(key, pair.workspace);
    const FileSet theirs = filesOf(pair.found);
    const bool isWorkspaceChanged = fileSetDigest(ours) != pair.agreed.workspace;
    const bool areFilesChanged = fileDigests(theirs) != pair.agreed.files;
    const auto differsOnlyInLayout = [&pair] {
        return pair.workspace && pair.found
            && *pair.found->item
            == FolderItem{withoutSecrets(pair.workspace->document), pair.workspace->tests};
    };
    if (ours == theirs || (!isWorkspaceChanged && !areFilesChanged) || differsOnlyInLayout()) {
        markAgreed(key, pair);
        return std::nullopt;
    }
    if (isWorkspaceChanged) {
        if (areFilesChanged || (!pair.workspace && !m_seen.contains(key)))
            return describe(key, pair, Kind::Conflict);
        const Result<void> written = writeFiles(key, pair, Overwrite::Unchanged);
        return written ? std::nullopt
                       : std::optional(describe(key, pair, Kind::Error, written.error().message));
    }
    if (!pair.found)
        return describe(key, pair, Kind::Deleted);
    if (direction == Direction::WriteOnly)
        return std::nullopt;
    const auto outcome = takeFiles(key, pair, FolderItems::Consent::None);
    if (!outcome)
        return describe(key, pair, Kind::Error, outcome.error().message);
    return *outcome == FolderItems::Outcome::Stored
        ? std::nullopt
        : std::optional(describe(key, pair, Kind::NeedsReview));
}

void FolderSync::markAgreed(const FolderKey &key, Pair &pair)
{
    pair.agreed = {pair.found ? pair.found->folder : QString(),
                   pair.workspace ? pair.workspace->name() : QString(),
                   fileSetDigest(filesOf(key, pair.workspace)), fileDigests(filesOf(pair.found))};
}

// Leaves the files as they are, even if Millrace would format them differently, so that a checkout
// stays clean.
Result<FolderItems::Outcome> FolderSync::takeFiles(const FolderKey &key, Pair &pair,
                                                   FolderItems::Consent consent)
{
    const FolderItem proposed = *pair.found->item;
    const std::optional<FolderItem> before = pair.workspace;
    const auto outcome = m_items.store(key, proposed, consent, pair.workspace);
    if (pair.workspace != before) {
        pair.agreed.workspace = fileSetDigest(filesOf(key, pair.workspace));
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
    const FileSet wanted = filesOf(key, pair.workspace);
    const FileSet seen = filesOf(pair.found);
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
                                 const QString &error)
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
    issue.version = fileSetDigest(filesOf(key, pair.workspace)) + '/'
        + fileSetDigest(filesOf(pair.found));
    if (ours)
        issue.workspace = std::make_shared<PropertyTree>(withoutSecrets(ours->document));
    if (theirs)
        issue.files = std::make_shared<PropertyTree>(withoutSecrets(theirs->document));
    if (ours && theirs) {
        issue.changedTests = ours->tests.keys() + theirs->tests.keys();
        issue.changedTests.removeDuplicates();
        issue.changedTests.removeIf([&](const QString &path) {
            return ours->tests.contains(path) == theirs->tests.contains(path)
                && ours->tests.value(path) == theirs->tests.value(path);
        });
    }
    issue.canKeepWorkspace = ours || !pair.agreed.files.isEmpty();
    issue.canTakeFiles = kind != FolderIssue::Kind::Error;
    return issue;
}

Result<void> FolderSync::resolve(const FolderIssue &issue, FolderSide side)
{
    if (!(side == FolderSide::Files ? issue.canTakeFiles : issue.canKeepWorkspace)) {
        return Error{ErrorCode::Invalid,
                     issue.error.isEmpty() ? u"The workspace has no version of it"_s : issue.error};
    }
    std::vector<FolderIssue> strays;
    ASSIGN_OR_RETURN(Pairs pairs, readPairs(strays));
    for (auto &[key, pair] : pairs) {
        if (key.toString() != issue.item
            || describe(key, pair, issue.kind).version != issue.version)
            continue;
        Result<void> state;
        if (side == FolderSide::Workspace) {
            state = writeFiles(key, pair, Overwrite::Changed);
        } else if (!pair.found) {
            state = m_items.remove(key);
        } else if (!pair.found->item) {
            state = pair.found->item.error();
        } else if (const auto taken = takeFiles(key, pair, FolderItems::Consent::Given); !taken) {
            state = taken.error();
        }
        const Result<void> saved = saveAgreed(pairs);
        return state ? saved : state;
    }
    return Error{ErrorCode::Busy, u"It has changed again. Review the new differences."_s};
}

} // namespace millrace
