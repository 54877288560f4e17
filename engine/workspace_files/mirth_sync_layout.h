// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/workspace_files/millrace_layout.h"

namespace millrace {

/// The layout of mirthSync 2 and 3, in which OIE teams keep their channels. Its files are edited in
/// place, so that `mirthsync push` still works. What OIE does not have, such as tests, is in the
/// folder "Millrace", which mirthSync ignores. See docs/reference/history.md.
class MirthSyncLayout final : public FolderLayout
{
public:
    explicit MirthSyncLayout(const FolderTree &tree);

    /// Returns whether the folder has a file or folder that only mirthSync would write.
    static bool isUsedBy(const FolderTree &tree);
    /// Returns the top-level files and folders of this layout.
    static QStringList entries();

    Result<std::vector<FoundItem>> read() const override;
    Result<PropertyTree> readSettings() const override;
    QStringList omissions() const override;
    /// Each channel's file has its own tags.
    bool holds(FolderItemKind kind) const override { return kind != FolderItemKind::Tags; }
    bool keepsSecrets() const override { return true; }
    bool leavesOldVersions() const override { return true; }
    FolderItem normalized(FolderItemKind kind, FolderItem item) const override;
    FileSet digestedForm(FolderItemKind kind, const FolderItem &item) const override;
    Result<FoundItem> arrange(const FolderKey &key, const FolderItem *item,
                              const FoundItem *present, const EarlierFiles &earlier) const override;
    /// In the disk mode "groups", a group's file contains its channels.
    bool isShared(const QString &path) const override;
    QMap<QString, QString> movesBetweenGroups(const FoundItem &channel, const FileSet &before,
                                              const FileSet &after) const override;
    /// Adds nothing, so that linking leaves a checkout clean.
    Result<void> prepare() const override { return {}; }
    Result<void> prepareWriting(FolderItemKind kind) const override;

private:
    Result<FoundItem> arrangeChannel(const FolderKey &key, const FolderItem *item,
                                     const FoundItem *present, const EarlierFiles &earlier) const;

    const FolderTree m_tree;
    const MillraceLayout m_own; ///< For document types and AS4.
};

} // namespace millrace
