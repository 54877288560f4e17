// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/reserved_files.h"

#include "engine/base/literals.h"
#include "engine/store/journal/log_damage.h"
#include "engine/store/keys/key_location.h"
#include "engine/store/keys/key_rotation.h"
#include "engine/store/spool/spool.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <filesystem>

#include <sys/stat.h>

namespace millrace {

namespace {

// Follows the symbolic links in the part of `path` that exists.
QByteArray resolvedAsFolder(const QByteArray &path)
{
    std::error_code error;
    const auto absolute = std::filesystem::absolute(path.toStdString(), error);
    return QByteArray::fromStdString(std::filesystem::weakly_canonical(absolute, error).native())
        + '/';
}

} // namespace

ReservedFiles::ReservedFiles(const QString &dataDir, const QString &keyFile)
{
    m_sandbox.deny(AccessKind::Files);
    const QDir folder(dataDir);
    for (const QString &name : workspaceFileNames())
        add(folder.filePath(name));
    add(folder.filePath(KeyLocation::defaultFileName));
    add(folder.filePath(KeyLocation::keyringMarkerName));
    if (!keyFile.isEmpty())
        add(keyFile);
    for (const QString &path : savedKeyFiles({dataDir, keyFile}))
        add(path);
    const QString spool = QDir(folder.absolutePath()).filePath(QLatin1String(Spool::folderName));
    m_spool = resolvedAsFolder(QFile::encodeName(spool));
    m_sandbox.protect(spool);
    m_sandbox.protect(damagedLogsFolder(folder.absoluteFilePath(u"millrace.db"_s)));
    m_writes = resolvedAsFolder(QFile::encodeName(folder.filePath(u"millrace.writes"_s)));
}

Result<void> ReservedFiles::check(const QByteArray &path) const
{
    const QByteArray resolved = resolvedAsFolder(path);
    if (!contains(path) && !resolved.startsWith(m_spool) && !resolved.startsWith(m_writes))
        return {};
    return Error{ErrorCode::Invalid,
                 u"%1 is one of the workspace's own files"_s.arg(QFile::decodeName(path))};
}

Result<void> ReservedFiles::checkTarget(const QString &path, ExistingFile existing) const
{
    RETURN_IF_ERROR(check(QFile::encodeName(path)));
    return checkTargetFile(path, existing);
}

void ReservedFiles::add(const QString &path)
{
    const QFileInfo file(path);
    m_sandbox.protect(path);
    m_paths += QFile::encodeName(path);
    m_names += QFile::encodeName(file.fileName());
    if (file.isSymLink())
        m_names += QFile::encodeName(QFileInfo(file.canonicalFilePath()).fileName());
}

bool ReservedFiles::contains(const QByteArray &path) const
{
    struct stat file = {};
    // A writer creates missing folders, after which "missing/.." leads somewhere.
    const bool mayBeAlias = ::lstat(path.constData(), &file) == 0
        ? S_ISLNK(file.st_mode) || file.st_nlink > 1
        : path.contains("/../");
    if (!mayBeAlias && !m_names.contains(path.mid(path.lastIndexOf('/') + 1)))
        return false;
    if (::stat(path.constData(), &file) != 0)
        return m_sandbox.isProtected(path);
    return std::ranges::any_of(m_paths, [&file](const QByteArray &reserved) {
        struct stat own = {};
        return ::stat(reserved.constData(), &own) == 0 && own.st_dev == file.st_dev
            && own.st_ino == file.st_ino;
    });
}

} // namespace millrace
