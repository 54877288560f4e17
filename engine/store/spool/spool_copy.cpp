// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/spool/spool_copy.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/store/spool/spool.h"

#include <QDirIterator>
#include <QHash>

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <map>
#include <system_error>
#include <thread>

namespace millrace {

namespace {

Error spoolLockError(const QString &path)
{
    const QString reason = QString::fromStdString(std::generic_category().message(errno));
    return {ErrorCode::Io, u"cannot lock %1: %2"_s.arg(path, reason)};
}

Result<void> copyOpenFile(QFile &source, const QString &path, const CancellationCheck &proceed)
{
    AtomicFile target(path, FileAccess::OwnerOnly);
    QByteArray buffer(1 << 20, Qt::Uninitialized);
    Result<void> state = target.open();
    while (state) {
        const qint64 length = source.read(buffer.data(), buffer.size());
        if (length < 0)
            return Error{ErrorCode::Io, u"%1: %2"_s.arg(source.fileName(), source.errorString())};
        if (length == 0)
            return target.commit();
        state = target.write(QByteArrayView(buffer).first(length));
        if (state)
            state = proceed();
    }
    return state;
}

} // namespace

Result<std::shared_ptr<void>> lockSpool(const QDir &workspace, const CancellationCheck &proceed)
{
    const QString path = workspace.filePath(QLatin1String(Spool::folderName));
    const QByteArray native = QFile::encodeName(path);
    if (::mkdir(native.constData(), 0700) == 0) {
        // The engine must be able to use a folder that a backup by root has created.
        const QFileInfo parent(workspace.path());
        if (::geteuid() == 0
            && ::chown(native.constData(), parent.ownerId(), parent.groupId()) != 0)
            return spoolLockError(path);
        RETURN_IF_ERROR(syncFolderOf(path));
    } else if (errno == EROFS && !QFileInfo::exists(path)) {
        return std::shared_ptr<void>(); // No engine can be running there.
    } else if (!QFileInfo::exists(path)) {
        return Error{ErrorCode::Io, u"cannot create %1"_s.arg(path)};
    }

    const int folder = ::open(native.constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0)
        return spoolLockError(path);

    const std::shared_ptr<void> lock(nullptr, [folder](void *) { ::close(folder); });
    while (::flock(folder, LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK)
            return spoolLockError(path);
        RETURN_IF_ERROR(proceed());
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return lock;
}

Result<void> checkSpoolFolders(const QDir &folder)
{
    // A running engine may remove a folder meanwhile.
    const auto checkReadable = [](const QString &path) -> Result<void> {
        if (::access(QFile::encodeName(path).constData(), R_OK | X_OK) == 0 || errno == ENOENT)
            return {};
        return Error{ErrorCode::Io, u"cannot read the folder %1"_s.arg(path)};
    };

    const QString root = folder.filePath(QLatin1String(Spool::folderName));
    RETURN_IF_ERROR(checkReadable(root));
    for (QDirIterator entries(root, QDir::Dirs | QDir::System | QDir::NoDotAndDotDot,
                              QDirIterator::Subdirectories);
         entries.hasNext();) {
        const QString path = entries.next();
        const QFileInfo entry = entries.fileInfo();
        // The spool may have its own disk, and temporary files are neither copied nor converted.
        if (entry.isFile() || entry.fileName() == u"lost+found" || path == root + u"/temporary"_s)
            continue;
        if (entry.isSymLink())
            return Error{ErrorCode::Io, u"%1 is a link; replace it with its folder"_s.arg(path)};
        RETURN_IF_ERROR(checkReadable(path));
    }
    return {};
}

QStringList spoolFiles(const QDir &folder)
{
    const QString name = QLatin1String(Spool::folderName);
    const QString root = folder.filePath(name);
    const QString temporary = name + u"/temporary/"_s;
    QStringList paths;
    for (QDirIterator file(root, QDir::Files, QDirIterator::Subdirectories); file.hasNext();) {
        if (const QString path = name + file.next().mid(root.size()); !path.startsWith(temporary))
            paths << path;
    }
    paths.sort();
    return paths;
}

// The size and the time guard against an inode that has been used again.
QByteArray fileIdentity(const QString &path)
{
    struct stat status = {};
    if (::stat(QFile::encodeName(path).constData(), &status) != 0)
        return {};
    QByteArray identity;
    for (const qint64 number :
         {qint64(status.st_dev), qint64(status.st_ino), qint64(status.st_size),
          qint64(status.st_mtim.tv_sec), qint64(status.st_mtim.tv_nsec)})
        identity += QByteArray::number(number) + ' ';
    return identity;
}

Result<void> copySpool(const QDir &from, const QDir &to, const CancellationCheck &proceed)
{
    RETURN_IF_ERROR(checkSpoolFolders(from));
    QHash<QByteArray, QString> copies; // By the identity of the original.
    std::map<QString, QString> linkByFolder;
    for (const QString &name : spoolFiles(from)) {
        QFile source(from.filePath(name));
        if (!source.open(QIODevice::ReadOnly | QIODevice::Unbuffered)) {
            if (!source.exists())
                continue;
            return Error{ErrorCode::Io, u"%1: %2"_s.arg(source.fileName(), source.errorString())};
        }
        const QString path = to.filePath(name);
        const QString folder = QFileInfo(path).path();
        RETURN_IF_ERROR(createFolders(folder, FileAccess::OwnerOnly));
        const QByteArray identity = fileIdentity(source.fileName());
        if (!identity.isEmpty() && copies.contains(identity)
            && ::link(QFile::encodeName(copies.value(identity)).constData(),
                      QFile::encodeName(path).constData())
                == 0) {
            linkByFolder[folder] = path;
            continue;
        }
        RETURN_IF_ERROR(copyOpenFile(source, path, proceed));
        copies.insert(identity, path);
    }

    for (const auto &[folder, link] : linkByFolder)
        RETURN_IF_ERROR(syncFolderOf(link));
    return {};
}

} // namespace millrace
