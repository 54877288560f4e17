// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/workspace_files/folder_items.h"
#include "engine/workspace_files/folder_tree.h"

#include <set>

namespace millrace {

class EventBus;

/// Synchronizes a workspace with one folder. It remembers the digests of both sides of each item
/// when they last agreed, and copies a side only over one that has not changed since. If both
/// have, edits to different scripts are combined.
///
/// Methods block. Not thread-safe.
class FolderSync
{
public:
    /// WriteOnly leaves changes in the files for later.
    enum class Direction { Both, WriteOnly };

    /// The objects referred to must outlive this one.
    FolderSync(const QString &folder, FolderItems &items, ConfigurationStore &store,
               EventBus &events);

    /// Returns the changes that make a workspace forget the last agreed state. Fails with Io.
    static Result<StoredSettings> resetChanges(ConfigurationStore &store);

    const FolderTree &tree() const { return m_tree; }
    void setTrust(FolderTrust trust) { m_trust = trust; }
    /// Keeps the workspace's configuration map and resources, whatever the files now have.
    Result<void> keepSettings();
    /// Copies the changes of each side and returns what is left.
    FolderStatus synchronize(Direction direction);
    /// Replaces the other side of an issue's item with `side`. Fails with Busy if either side has
    /// changed since, and otherwise as FolderService::resolve() documents.
    Result<void> resolve(const FolderIssue &issue, FolderSide side,
                         UndeliveredMessages undelivered);
    /// Implements FolderService::setAside(), and fails like resolve().
    Result<void> setAside(const FolderIssue &issue);

private:
    /// An item when both sides last agreed. A side that did not exist has an empty digest.
    struct Agreed
    {
        QString folder;
        QString path; ///< As in FoundItem.
        QString name;
        QByteArray workspace;
        /// Only these files are ever deleted. A channel that is set aside has none.
        QMap<QString, QByteArray> files;
        /// The digests of the secrets that Millrace has added to the files.
        QStringList secrets;

        bool operator==(const Agreed &) const = default;
    };
    /// Both sides of an item as they are now.
    struct Pair
    {
        std::optional<FolderItem> workspace;
        std::optional<FoundItem> found;
        Agreed agreed;
        Agreed stored; ///< `agreed` as it is in the database.
        std::optional<FileSet> replaced = {}; ///< The files before they were written, if they were.
        FileSet written = {}; ///< What they were replaced with.
    };
    using Pairs = std::map<FolderKey, Pair>;
    /// Whether the user has chosen to overwrite changed files.
    enum class Overwrite { Unchanged, Changed };

    Result<Pairs> readPairs(std::vector<FolderIssue> &strays);
    Result<void> compareSettings(QStringList &omissions);
    Result<void> saveAgreed(const Pairs &pairs);
    std::optional<FolderIssue> reconcile(const FolderKey &key, Pair &pair, Direction direction);
    /// Whether a crash has interrupted writing scripts that had changed places.
    enum class HalfWritten { No, Only, AmongOtherEdits };
    HalfWritten findHalfWritten(const FolderKey &key, const Pair &pair) const;
    std::optional<FolderIssue> combine(const FolderKey &key, Pair &pair);
    std::optional<FolderItem> combined(const FolderKey &key, const Pair &pair) const;
    FolderItems::Consent standingConsent(const FolderKey &key) const;
    Result<void> decide(const FolderIssue &issue,
                        const std::function<Result<void>(const FolderKey &, Pair &)> &action);
    Result<FolderItems::Outcome> takeFiles(const FolderKey &key, Pair &pair,
                                           FolderItems::Consent consent);
    Result<void> writeFiles(const FolderKey &key, Pair &pair, Overwrite overwrite);
    Result<FoundItem> arrange(const FolderKey &key, const Pair &pair, const FolderItem *item) const;
    void passOnSharedFiles(const Pair &writer, Pairs &pairs) const;
    Result<void> followGroups(Pairs &pairs) const;
    void markAgreed(const FolderKey &key, Pair &pair) const;
    QByteArray digestOf(const FolderKey &key, const std::optional<FolderItem> &item) const;
    FolderItem asInFiles(const FolderKey &key, FolderItem item) const;
    FolderIssue describe(const FolderKey &key, const Pair &pair, FolderIssue::Kind kind,
                         const QString &error = {}) const;

    const FolderTree m_tree;
    std::unique_ptr<FolderLayout> m_layout; ///< As of the latest readPairs().
    FolderItems &m_items;
    ConfigurationStore &m_store;
    EventBus &m_events;
    FolderTrust m_trust = FolderTrust::Untrusted;
    /// The items that the workspace has had in this run. Any other may be damaged, not deleted.
    std::set<FolderKey> m_seen;
};

} // namespace millrace
