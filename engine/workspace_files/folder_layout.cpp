// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/folder_layout.h"

#include "engine/base/literals.h"
#include "engine/workspace_files/mirth_sync_layout.h"

namespace millrace {

QString FolderKey::toString() const
{
    // In the order of FolderItemKind.
    constexpr const char *names[] = {"channel:",     "global-scripts", "code-templates", "alerts",
                                     "groups",       "tags",           "document-types", "as4",
                                     "lookup-tables"};
    return QLatin1String(names[int(kind)]) + id;
}

bool hasLayout(const FolderTree &tree)
{
    return MillraceLayout::isUsedBy(tree) || MirthSyncLayout::isUsedBy(tree);
}

std::unique_ptr<FolderLayout> layoutOf(const FolderTree &tree)
{
    if (!MillraceLayout::isUsedBy(tree) && MirthSyncLayout::isUsedBy(tree))
        return std::make_unique<MirthSyncLayout>(tree);
    return std::make_unique<MillraceLayout>(tree);
}

QByteArray layoutFingerprint(const FolderTree &tree)
{
    return tree.fingerprint(MillraceLayout::entries() + MirthSyncLayout::entries());
}

Result<FileSet> readTestFiles(const FolderTree &tree, FoundItem &found)
{
    const QString folder = found.folder + found.testsFolder;
    ASSIGN_OR_RETURN(const QStringList paths, tree.filesBelow(folder.chopped(1)));
    FileSet tests;
    for (const QString &path : paths) {
        if (path.endsWith(u'~') || path.endsWith(u".orig")) // Left by editors and merge tools.
            continue;
        ASSIGN_OR_RETURN(const QByteArray content, tree.read(folder + path));
        found.files.insert(found.testsFolder + path, content);
        RETURN_IF_ERROR(checkForConflictMarkers(found.testsFolder + path, content));
        tests.insert(path, content);
    }
    return tests;
}

} // namespace millrace
