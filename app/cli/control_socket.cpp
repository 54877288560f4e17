// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/control_socket.h"

#include "app/cli/workspace_folder.h"
#include "engine/base/folder_lock.h"
#include "engine/base/literals.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <thread>
#include <unistd.h>

namespace millrace {

namespace {

// Returns true for a real directory that only the current user can access.
bool isPrivateFolder(const QByteArray &path)
{
    struct stat info = {};
    return ::lstat(path.constData(), &info) == 0 && S_ISDIR(info.st_mode)
        && info.st_uid == ::getuid() && (info.st_mode & 077) == 0;
}

std::shared_ptr<DIR> openFolderToLock(const QString &path)
{
    DIR *folder = ::opendir(QFile::encodeName(path).constData());
    return folder ? std::shared_ptr<DIR>(folder, ::closedir) : nullptr;
}

struct flock lockOfType(short type)
{
    struct flock lock = {};
    lock.l_type = type;
    return lock;
}

bool hasStandby(const QString &dataDir)
{
    const std::shared_ptr<DIR> folder = openFolderToLock(dataDir);
    struct flock lock = lockOfType(F_WRLCK);
    return folder && ::fcntl(::dirfd(folder.get()), F_OFD_GETLK, &lock) == 0
        && lock.l_type != F_UNLCK;
}

} // namespace

// A lock on the folder itself leaves nothing behind after a crash, and keeps nobody out.
std::shared_ptr<void> markStandby(const QString &dataDir)
{
    std::shared_ptr<DIR> folder = openFolderToLock(dataDir);
    struct flock lock = lockOfType(F_RDLCK);
    if (folder)
        ::fcntl(::dirfd(folder.get()), F_OFD_SETLK, &lock);
    return folder;
}

QString controlSocketFolder()
{
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    if (!runtime.isEmpty() && isPrivateFolder(QFile::encodeName(runtime)))
        return runtime;
    const QString own = QDir::tempPath() + u"/millrace-%1"_s.arg(::getuid());
    ::mkdir(QFile::encodeName(own).constData(), 0700);
    return isPrivateFolder(QFile::encodeName(own)) ? own : QString();
}

QString controlSocketPath(const QString &folder, const QString &dataDir)
{
    QString canonical = QFileInfo(dataDir).canonicalFilePath();
    if (canonical.isEmpty())
        canonical = dataDir;
    const QByteArray hash = QCryptographicHash::hash(canonical.toUtf8(),
                                                     QCryptographicHash::Sha256);
    return u"%1/millrace-%2.sock"_s.arg(folder, QString::fromLatin1(hash.toHex().left(16)));
}

// The lock file names only the folder, so a copy of a workspace never reaches the original's
// engine.
Result<std::unique_ptr<rpc::Transport>> connectToEngine(const QString &dataDir)
{
    const QDeadlineTimer deadline(3 * controlSocketCheckInterval);
    for (;;) {
        const QString published = FolderLock::publishedAddress(dataDir);
        const QString folder = published.isEmpty() ? controlSocketFolder() : published;
        if (isPrivateFolder(QFile::encodeName(folder))) {
            if (auto transport = rpc::Transport::toSocket(controlSocketPath(folder, dataDir)))
                return transport;
        }
        if (published.isEmpty() || deadline.hasExpired())
            break;
        std::this_thread::sleep_for(std::chrono::milliseconds(50)); // The socket may come back.
    }

    const bool isServed = FolderLock::isServed(dataDir);
    // The user of a container usually has no name on the host.
    if (!isServed || !QFileInfo(dataDir).owner().isEmpty())
        RETURN_IF_ERROR(checkFolderOwner(dataDir));
    if (isServed) {
        return Error{
            ErrorCode::Stopped,
            u"an engine is running on %1, but cannot be reached from here. If it is in "
            "another container, run the command there, as with \"docker exec\""_s.arg(dataDir)};
    }

    if (hasStandby(dataDir)) {
        return Error{ErrorCode::Stopped,
                     u"a standby is waiting on %1. Run the command on the machine of the active "
                     "engine, or with --ssh HOST"_s.arg(dataDir)};
    }
    return Error{ErrorCode::Stopped, u"no engine is running on %1"_s.arg(dataDir)};
}

} // namespace millrace
