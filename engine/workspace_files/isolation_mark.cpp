// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/isolation_mark.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"

#include <QDir>

namespace millrace {

namespace {

QDir isolationMarkIn(const QString &folder)
{
    return QDir(folder + u"/.millrace-isolated"_s);
}

} // namespace

Result<void> writeIsolationMark(const QString &folder, const QString &workspace)
{
    removeIsolationMark(folder); // A clone may have brought links.
    const QDir mark = isolationMarkIn(folder);
    RETURN_IF_ERROR(createFolders(mark.path(), FileAccess::OwnerOnly));
    RETURN_IF_ERROR(
        writeFileAtomically(mark.filePath(u".gitignore"_s), "*\n", FileAccess::OwnerOnly));
    return writeFileAtomically(mark.filePath(u"workspace"_s), QFile::encodeName(workspace),
                               FileAccess::OwnerOnly);
}

void removeIsolationMark(const QString &folder)
{
    QDir mark = isolationMarkIn(folder);
    if (QFileInfo(mark.path()).isSymLink())
        QFile::remove(mark.path());
    else
        mark.removeRecursively();
}

QString readIsolationMark(const QString &folder)
{
    constexpr qint64 maxPathBytes = 4096;
    QFile file(isolationMarkIn(folder).filePath(u"workspace"_s));
    if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly))
        return {};
    return QFile::decodeName(file.read(maxPathBytes));
}

} // namespace millrace
