// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/keys/file_reencryption.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"
#include "engine/store/spool/spool_copy.h"

#include <filesystem>

namespace millrace {

namespace {

constexpr QLatin1String recoveryFolderName{"recovery"};

// Each window after the first has a folder of its own.
QStringList recoveryFolders(const QDir &workspace)
{
    QStringList folders{workspace.filePath(recoveryFolderName)};
    const QDir windows(workspace.filePath(u"windows"_s));
    for (const QString &name : windows.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
        folders += QDir(windows.filePath(name)).filePath(recoveryFolderName);
    return folders;
}

QStringList encryptedFolders(const QDir &workspace)
{
    return recoveryFolders(workspace) << workspace.filePath(QLatin1String(Spool::folderName));
}

// It is within `folder`, which may be on a disk of its own, and shared with a standby. No name in
// the spool has a dot.
QString stagingRoot(const QString &folder)
{
    return folder + u"/rotation.staged"_s;
}

QString stagingFolder(const QString &folder, const SecretKey &key)
{
    return stagingRoot(folder) + u'/' + key.id();
}

Result<void> stageRecoveryCopy(const QFileInfo &copy, const SecretKey &from, const SecretKey &to)
{
    QFile file(copy.filePath());
    const QByteArray stored = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFileDevice::NoError)
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(file.fileName(), file.errorString())};
    const Result<QByteArray> plain = recoveryKeyOf(from).decryptText(stored);
    const Result<QByteArray> converted = plain ? recoveryKeyOf(to).encryptText(*plain) : plain;
    if (!converted)
        return Error{converted.error().code,
                     u"%1: %2"_s.arg(file.fileName(), converted.error().message)};
    const QDir target(stagingFolder(copy.path(), to));
    RETURN_IF_ERROR(createFolders(target.path(), FileAccess::OwnerOnly));
    return writeFileAtomically(target.filePath(copy.fileName()), *converted, FileAccess::OwnerOnly);
}

// QDirIterator would hide an error, and the files that it missed would then be discarded.
Result<QStringList> listStagedFiles(const QString &staging)
{
    QStringList paths;
    if (!QFileInfo::exists(staging))
        return paths;
    std::error_code error;
    std::filesystem::recursive_directory_iterator entry(QFile::encodeName(staging).toStdString(),
                                                        error);
    for (; !error && entry != end(entry); entry.increment(error)) {
        const QString path = QFile::decodeName(entry->path().c_str());
        if (!QFileInfo(path).isDir())
            paths += path;
    }
    if (error && error != std::errc::no_such_file_or_directory) // Another process has finished.
        return Error{ErrorCode::Io,
                     u"%1: %2"_s.arg(staging, QString::fromStdString(error.message()))};
    return paths;
}

Result<void> moveStagedFile(const QString &staged, const QString &original)
{
    std::error_code error;
    std::filesystem::rename(QFile::encodeName(staged).toStdString(),
                            QFile::encodeName(original).toStdString(), error);
    if (error && QFileInfo::exists(staged)) // Otherwise another process has moved it.
        return Error{ErrorCode::Io,
                     u"cannot move %1 to finish the key rotation: %2"_s.arg(
                         staged, QString::fromStdString(error.message()))};
    return syncFolderOf(original);
}

} // namespace

SecretKey recoveryKeyOf(const SecretKey &workspaceKey)
{
    return workspaceKey.derive("recovery");
}

Result<void> stageReencryptedFiles(const QDir &workspace, const SecretKey &from,
                                   const SecretKey &to)
{
    RETURN_IF_ERROR(checkSpoolFolders(workspace));
    QFileInfoList copies;
    for (const QString &folder : recoveryFolders(workspace))
        copies += QDir(folder).entryInfoList(QDir::Files);
    for (const QFileInfo &copy : std::as_const(copies))
        RETURN_IF_ERROR(stageRecoveryCopy(copy, from, to));
    const QString spool = workspace.filePath(QLatin1String(Spool::folderName));
    return Spool(spool, from).reencryptTo(stagingFolder(spool, to), to);
}

Result<void> adoptStagedFiles(const QDir &workspace, const SecretKey &key)
{
    for (const QString &folder : encryptedFolders(workspace)) {
        const QString staging = stagingFolder(folder, key);
        ASSIGN_OR_RETURN(const QStringList paths, listStagedFiles(staging));
        for (const QString &path : paths)
            RETURN_IF_ERROR(moveStagedFile(path, folder + path.mid(staging.size())));
    }
    return {};
}

void discardStagedFiles(const QDir &workspace)
{
    for (const QString &folder : encryptedFolders(workspace))
        QDir(stagingRoot(folder)).removeRecursively();
}

} // namespace millrace
