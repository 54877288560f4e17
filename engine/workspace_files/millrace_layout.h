// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/workspace_files/folder_layout.h"
#include "engine/workspace_files/folder_tree.h"

namespace millrace {

/// The layout that Millrace gives an empty folder. It has no secrets, revisions or step numbers.
class MillraceLayout final : public FolderLayout
{
public:
    /// The items are in `prefix`, which is empty or ends with "/".
    explicit MillraceLayout(FolderTree tree, QString prefix = {})
        : m_tree(std::move(tree)), m_prefix(std::move(prefix))
    {}

    /// Returns whether the folder has the file that marks this layout.
    static bool isUsedBy(const FolderTree &tree);
    /// Creates that file unless there is one. Fails with Io.
    static Result<void> mark(const FolderTree &tree);
    /// Returns the top-level files and folders of this layout.
    static QStringList entries();

    /// Returns the item of a kind other than Channel, if it has files.
    std::optional<FoundItem> readShared(FolderItemKind kind) const;

    Result<std::vector<FoundItem>> read() const override;
    Result<PropertyTree> readSettings() const override { return PropertyTree(); }
    bool holds(FolderItemKind) const override { return true; }
    bool keepsSecrets() const override { return false; }
    bool leavesOldVersions() const override { return false; }
    FolderItem normalized(FolderItemKind kind, FolderItem item) const override;
    FileSet digestedForm(FolderItemKind kind, const FolderItem &item) const override;
    Result<FoundItem> arrange(const FolderKey &key, const FolderItem *item,
                              const FoundItem *present, const EarlierFiles &earlier) const override;
    bool isShared(const QString &) const override { return false; }
    QMap<QString, QString> movesBetweenGroups(const FoundItem &, const FileSet &,
                                              const FileSet &) const override
    {
        return {};
    }
    /// Writes the files that give editors completion, but replaces none of the user's.
    Result<void> prepare() const override;
    /// Keeps git from converting line endings, unless the user has a .gitattributes file there.
    Result<void> prepareWriting(FolderItemKind kind) const override;

private:
    QString folderOf(FolderItemKind kind) const;
    std::optional<FoundItem> readItem(FolderItemKind kind, const QString &folder) const;
    Result<QString> channelFolder(const FolderItem *item, const FoundItem *present,
                                  const EarlierFiles &earlier) const;

    const FolderTree m_tree;
    const QString m_prefix;
};

} // namespace millrace
