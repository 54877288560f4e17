// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Where the items of a workspace are in its folder of plain files; see docs/reference/history.md.

#include "engine/base/ids.h"
#include "engine/channel_xml/plain_files.h"
#include "engine/model/workspace/folder_status.h"
#include "engine/model/workspace/workspace.h"

namespace millrace {

class FolderTree;

/// Identifies a channel, or all items of another kind. Ordered as they must be imported.
struct FolderKey
{
    FolderItemKind kind = FolderItemKind::Channel;
    ChannelId id = {}; ///< Empty for the other kinds.

    /// Returns the value of FolderIssue::item.
    QString toString() const;
    bool operator==(const FolderKey &) const = default;
    bool operator<(const FolderKey &other) const
    {
        return kind != other.kind ? kind < other.kind : id < other.id;
    }
};

/// The content of an item. It has the same form in all layouts.
struct FolderItem
{
    PropertyTree document; ///< Without revisions.
    FileSet tests = {}; ///< A channel's saved tests.
    /// A channel's tags. Unset if it comes from a layout in which the tags are an item of their
    /// own.
    std::optional<std::vector<ChannelTag>> tags = {};

    QString name() const { return document.trimmed("name"); }
    bool operator==(const FolderItem &) const = default;
};

/// An item and its files. Folders are empty or end with "/".
struct FoundItem
{
    FolderKey key; ///< Has no ID if the channel cannot be read.
    QString folder = {}; ///< Relative to the top. The next four members are relative to it.
    FileSet files = {}; ///< Those that were read.
    QString mainFile = {}; ///< The file that refers to the others, if there is one such file.
    QString scriptsFolder = {}; ///< Only for a channel.
    QString testsFolder = {}; ///< Only for a channel. It need not exist.
    QString path = {}; ///< The file or folder by which the user knows it, relative to the top.
    Result<FolderItem> item = FolderItem();

    /// Returns the path that an error about the whole item starts with.
    QString mainPath() const { return mainFile.isEmpty() ? path : QString(folder + mainFile); }
};

/// What an item's files were when they last agreed with the workspace. Empty for a new item.
struct EarlierFiles
{
    QString folder;
    QString name; ///< The name that a channel had.
    QStringList paths; ///< Relative to `folder`.
};

/// One way to arrange items in a folder. Methods block and are thread-safe. Only prepare() and
/// prepareWriting() change files.
class FolderLayout
{
public:
    virtual ~FolderLayout() = default;

    /// Reads all items, channels first. An item that cannot be used has an error that starts with
    /// the path of a file. Fails with Invalid or Newer if the folder cannot be used, or with Io.
    virtual Result<std::vector<FoundItem>> read() const = 0;
    /// Returns a `<serverConfiguration>` with the configuration map and resources in the folder,
    /// which are not synchronized. It has no children if there are none. Fails with Invalid or Io.
    virtual Result<PropertyTree> readSettings() const = 0;
    /// Returns a sentence for each thing that the files name, but that reading them leaves out.
    virtual QStringList omissions() const { return {}; }

    /// Returns whether this kind of item has files of its own.
    virtual bool holds(FolderItemKind kind) const = 0;
    /// Returns whether the files have the secrets in a channel's settings, instead of placeholders.
    virtual bool keepsSecrets() const = 0;
    /// Returns whether two channels with one ID are two versions of a channel, of which either may
    /// be the outdated one, rather than a channel and a user's copy of it.
    virtual bool leavesOldVersions() const = 0;
    /// Returns the item without what the files do not record, such as the order of libraries. Two
    /// items mean the same in this layout if these are equal.
    virtual FolderItem normalized(FolderItemKind kind, FolderItem item) const = 0;
    /// Returns bytes that change whenever the files of the item must. Workspaces store digests of
    /// them, so the form must not change.
    virtual FileSet digestedForm(FolderItemKind kind, const FolderItem &item) const = 0;

    /// Returns the files that `item` should have instead of `present`. Either is null if it does
    /// not exist. If the folder differs from that of `present`, the caller renames it. Fails with
    /// Invalid if the files cannot hold the item, or with Io.
    virtual Result<FoundItem> arrange(const FolderKey &key, const FolderItem *item,
                                      const FoundItem *present,
                                      const EarlierFiles &earlier) const = 0;
    /// Returns whether a file that a channel uses belongs to other items too. It then outlives the
    /// channel, and arrange() gives its new content also for a channel that is deleted.
    virtual bool isShared(const QString &path) const = 0;
    /// Returns the new path of each file of `channel` that has to move, because the files of the
    /// groups have changed from `before` to `after`.
    virtual QMap<QString, QString> movesBetweenGroups(const FoundItem &channel,
                                                      const FileSet &before,
                                                      const FileSet &after) const = 0;

    /// Adds the optional files that a linked folder gets. Fails with Io.
    virtual Result<void> prepare() const = 0;
    /// Adds the files that must exist before this kind of item is written. Fails with Io.
    virtual Result<void> prepareWriting(FolderItemKind kind) const = 0;
};

/// Returns whether the folder has the files that identify one of the layouts. Blocks.
bool hasLayout(const FolderTree &tree);
/// Returns the layout that the folder has now, or Millrace's own if it has none. Blocks.
std::unique_ptr<FolderLayout> layoutOf(const FolderTree &tree);
/// Returns a value that changes whenever a file of any layout does. Blocks.
QByteArray layoutFingerprint(const FolderTree &tree);

/// Reads the tests in `found.testsFolder`, and adds them to `found.files`. Blocks. Fails with Io,
/// or with Invalid and a path relative to `found.folder`.
Result<FileSet> readTestFiles(const FolderTree &tree, FoundItem &found);

} // namespace millrace
