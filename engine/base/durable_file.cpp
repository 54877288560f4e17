// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/durable_file.h"

#include "engine/base/folder_access.h"
#include "engine/base/literals.h"

#include <QFile>
#include <QFileInfo>

#include <cerrno>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

namespace {

Error pathFailure(const char *action, const QString &path, int error)
{
    return {ErrorCode::Io,
            u"cannot %1 %2: %3"_s.arg(QLatin1String(action), path, errnoText(error))};
}

Result<void> syncByName(const QString &path)
{
    // O_NONBLOCK keeps a FIFO without a writer from blocking.
    const int descriptor = ::open(QFile::encodeName(path).constData(),
                                  O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (descriptor < 0 && errno == EACCES) {
        ::sync(); // A drop folder may be writable but not readable.
        return {};
    }
    if (descriptor < 0)
        return pathFailure("sync", path, errno);
    Result<void> synced = syncDescriptor(descriptor, path);
    ::close(descriptor);
    return synced;
}

} // namespace

Result<void> syncDescriptor(int descriptor, const QString &path)
{
    while (::fsync(descriptor) != 0) {
        if (errno == EINVAL || errno == ENOTSUP)
            break;
        if (errno != EINTR)
            return pathFailure("sync", path, errno);
    }
    return {};
}

Result<void> syncFolderOf(const QString &path)
{
    return syncByName(QFileInfo(path).path());
}

Result<void> syncFile(const QString &path)
{
    RETURN_IF_ERROR(syncByName(path));
    return syncFolderOf(path);
}

Result<void> createFolders(const QString &path, FileAccess access)
{
    const QFileInfo folder(path);
    if (folder.isDir())
        return {};
    if (path.endsWith(u'/'))
        return createFolders(path.chopped(1), access);
    if (folder.path() != path)
        RETURN_IF_ERROR(createFolders(folder.path(), access));
    const mode_t mode = access == FileAccess::OwnerOnly ? 0700 : 0777;
    if (::mkdir(QFile::encodeName(path).constData(), mode) != 0) {
        const int error = errno;
        if (!QFileInfo(path).isDir()) // Another thread may have been faster.
            return pathFailure("create the folder", path, error == EEXIST ? ENOTDIR : error);
    }
    return syncFolderOf(path);
}

Result<void> AtomicFile::open()
{
    if (!m_file.open(QIODevice::WriteOnly))
        return lastError();
    // File systems without permissions, such as FAT, refuse with EPERM or ENOTSUP.
    if (m_access == FileAccess::OwnerOnly && ::fchmod(m_file.handle(), 0600) != 0 && errno != EPERM
        && errno != ENOTSUP) {
        const int error = errno;
        return pathFailure("set the permissions of", m_file.fileName(), error);
    }
    return {};
}

Result<void> AtomicFile::write(QByteArrayView content)
{
    if (!content.isEmpty() && m_file.write(content.data(), content.size()) != content.size())
        return lastError();
    return {};
}

Result<void> AtomicFile::commit()
{
    if (!m_file.flush())
        return lastError();
    // QSaveFile syncs too, but ignores a failure.
    RETURN_IF_ERROR(syncDescriptor(m_file.handle(), m_file.fileName()));
    if (!m_file.commit())
        return lastError();
    return syncFolderOf(m_file.fileName());
}

Error AtomicFile::lastError() const
{
    if (m_file.errorString() == qt_error_string(EROFS)) // QSaveFile does not keep errno.
        return pathFailure("write", m_file.fileName(), EROFS);
    return {ErrorCode::Io, u"cannot write %1: %2"_s.arg(m_file.fileName(), m_file.errorString())};
}

Result<void> writeFileAtomically(const QString &path, QByteArrayView content, FileAccess access)
{
    AtomicFile file(path, access);
    RETURN_IF_ERROR(file.open());
    RETURN_IF_ERROR(file.write(content));
    return file.commit();
}

} // namespace millrace
