// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel_xml/mirth_sync_files.h"
#include "engine/workspace_files/folder_layout.h"

#include <map>
#include <set>

namespace millrace::mirth_sync {

/// Works out the files of one item in mirthSync's layout, and changes as little of the present ones
/// as it can. Internal to MirthSyncLayout. It reads the folder, but does not change it.
///
/// Call one of the add methods, which take FolderItem's documents, and then files(). Not
/// thread-safe.
class Writer
{
public:
    /// `present` has the item's files. `earlierPaths` may be replaced too. `tree` must outlive this
    /// object.
    Writer(const FolderTree &tree, FileSet present, QStringList earlierPaths);

    /// Returns the path of the channel's file, which was `earlierPath`, or is new if that is empty.
    /// Fails with Invalid if a placeholder would be written for a secret, or with Io.
    Result<QString> addChannel(const FolderItem &item, const QString &earlierPath);
    /// Replaces a channel that is inside the group's file at `path`, or removes it if `item` is
    /// null. Fails like addChannel().
    Result<void> changeGroupMember(const QString &path, const ChannelId &id,
                                   const FolderItem *item);
    /// Fails with Invalid if a channel that is inside a group's file would leave that group.
    Result<void> addGroups(const PropertyTree &list);
    void addLibraries(const PropertyTree &list);
    void addAlerts(const PropertyTree &list);
    /// Fails with Invalid for any other document.
    Result<void> addGlobalScripts(const PropertyTree &document);

    const FileSet &files() const { return m_files; }

private:
    /// An XML file that the item has now.
    struct Present
    {
        QString path;
        PropertyTree root;
    };
    using Edit = std::function<PropertyTree(const PropertyTree &earlier)>;

    const Present *find(const PropertyTree &document) const;
    void keepFilesOf(const std::vector<PropertyTree> &documents);
    bool isTaken(const QString &path) const;
    QString newPath(const QString &folder, const PropertyTree &document,
                    const QString &suffix) const;
    QString pathFor(const QString &folder, const PropertyTree &document,
                    const QString &suffix) const;
    ScriptStorage usualStorage() const;
    void add(const QString &path, const QString &earlierPath, const Edit &edit);
    void add(const QString &path, const PropertyTree &document, const Edit &edit);
    void addLibrary(const PropertyTree &library, const std::map<QString, QString> &earlierFolders);

    const FolderTree &m_tree;
    const FileSet m_present;
    const QStringList m_earlierPaths;
    std::vector<Present> m_documents;
    std::set<QString> m_keptPaths; ///< The XML files of the documents that still exist.
    FileSet m_files;
};

/// Returns the folder that a channel belongs in, given the files of the groups.
QString groupFolderOf(const FolderTree &tree, const FileSet &groups, const ChannelId &id);

} // namespace millrace::mirth_sync
