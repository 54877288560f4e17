// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Where the items of a workspace are in its folder of plain files; see docs/reference/history.md.
/// The functions are thread-safe, and block if they take a FolderTree.

#include "engine/base/ids.h"
#include "engine/channel_xml/plain_files.h"
#include "engine/model/folder_status.h"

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

/// The content of an item.
struct FolderItem
{
    PropertyTree document; ///< Without revisions.
    FileSet tests = {}; ///< A channel's saved tests.

    QString name() const { return document.trimmed("name"); }
    bool operator==(const FolderItem &) const = default;
};

/// An item as it was found in the folder.
struct FoundItem
{
    FolderKey key; ///< Has no ID if the channel cannot be read.
    QString folder; ///< Empty, or a path that ends with "/".
    FileSet files; ///< Those that were read, relative to `folder`.
    Result<FolderItem> item;
};

/// Returns the name of the XML file that refers to the other files of an item.
QString mainFileOf(FolderItemKind kind);
/// Returns the folder of an item or, for channels, the one that has a subfolder for each.
QString folderOf(FolderItemKind kind);
/// Returns the top-level files and folders that Millrace uses.
QStringList folderEntries();
/// Returns the files of an item, relative to its folder and without secrets. They keep the names
/// that they have in `present`.
FileSet filesOf(FolderItemKind kind, const FolderItem &item, const FileSet &present = {});
/// Like filesOf(), in the layout of Millrace 1.0. Workspaces store digests of this form.
FileSet numberedFilesOf(FolderItemKind kind, const FolderItem &item);
/// Returns the scripts that a readable item has in files of their own.
std::vector<ScriptFile> scriptFilesOf(const FoundItem &found);

/// Creates the marker file unless there is one. Fails with Io.
Result<void> markFolder(const FolderTree &tree);
/// Writes the files that give editors completion, but replaces none of the user's. Fails with Io.
Result<void> addEditorSupport(const FolderTree &tree);
/// Keeps git from converting the line endings of this kind of item, unless the user has a
/// .gitattributes file in that place. Fails with Io.
Result<void> protectLineEndings(const FolderTree &tree, FolderItemKind kind);
/// Reads all items, channels first. Fails with Invalid or Newer because of the marker file, or Io.
Result<std::vector<FoundItem>> readFolder(const FolderTree &tree);

} // namespace millrace
