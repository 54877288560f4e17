// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/local_file.h"

#include "engine/base/durable_file.h"
#include "engine/base/folder_access.h"
#include "engine/base/literals.h"
#include "engine/net/files/temporary_file.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <cerrno>
#include <climits>
#include <cstdio>
#include <vector>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

namespace millrace {

namespace {

constexpr mode_t newFileMode = 0666; // Reduced by the umask.

Result<void> createFolderOf(const QByteArray &path)
{
    if (looksLikeUrl(path))
        return Error{ErrorCode::Invalid, u"the directory is a URL, but it must be a path"_s};
    return createFolders(QFile::decodeName(parentPath(path)), FileAccess::Default);
}

bool isSameName(const QByteArray &one, const QByteArray &other)
{
    struct stat a = {}, b = {};
    return lastPathSegment(one) == lastPathSegment(other)
        && ::stat(parentPath(one).constData(), &a) == 0
        && ::stat(parentPath(other).constData(), &b) == 0 && a.st_dev == b.st_dev
        && a.st_ino == b.st_ino;
}

Result<void> copyContent(const File &from, const QByteArray &fromPath, const File &to,
                         const QByteArray &toPath)
{
    std::vector<char> buffer(1 << 20);
    for (;;) {
        const qsizetype length = from.read(buffer.data(), qsizetype(buffer.size()));
        if (length == 0)
            return {};
        if (length < 0)
            return fileError("cannot read", fromPath);
        if (to.write(QByteArrayView(buffer.data(), length)) != length)
            return fileError("cannot write to", toPath);
    }
}

// Works like rename(2), but fails with EEXIST for a file to Keep.
int renameLocalFile(const QByteArray &from, const QByteArray &to, ExistingFile existing)
{
    if (existing == ExistingFile::Replace)
        return ::rename(from.constData(), to.constData());
    const int result = ::renameat2(AT_FDCWD, from.constData(), AT_FDCWD, to.constData(),
                                   RENAME_NOREPLACE);
    if (result == 0 || (errno != EINVAL && errno != ENOSYS))
        return result;

    // NFS lacks that flag. A link would be exclusive, but would show the file under both names.
    struct stat status = {};
    if (::lstat(to.constData(), &status) != 0)
        return ::rename(from.constData(), to.constData());
    errno = EEXIST;
    return -1;
}

// Moves across file systems. The copy is renamed only after it is synced, so a crash leaves the old
// file, the new one, or both.
Result<void> moveByCopy(const QByteArray &from, const QByteArray &to, ExistingFile existing)
{
    QByteArray stem = lastPathSegment(to);
    if (stem.size() + qsizetype(qstrlen("..part")) > NAME_MAX)
        stem = QCryptographicHash::hash(stem, QCryptographicHash::Sha256).toHex();
    const QByteArray part = parentPath(to) + "/." + stem + ".part";
    ASSIGN_OR_RETURN(const File source, File::openForReading(from));
    ASSIGN_OR_RETURN(const File target, File::openForWriting(part, O_TRUNC));
    const auto failed = [&part](const Error &error) {
        ::unlink(part.constData());
        return error;
    };
    struct stat status = {};
    if (fstat(source.fd(), &status) != 0)
        return failed(fileError("cannot examine", from));
    if (const auto copied = copyContent(source, from, target, part); !copied)
        return failed(copied.error());

    // Preserve times and permissions where possible.
    const struct timespec times[2] = {status.st_atim, status.st_mtim};
    futimens(target.fd(), times);
    [[maybe_unused]] const int mode = fchmod(target.fd(), status.st_mode & 07777);

    if (const auto synced = syncDescriptor(target.fd(), QFile::decodeName(part)); !synced)
        return failed(synced.error());
    struct stat after = {};
    if (::stat(from.constData(), &after) == 0 && fileStateOf(after) != fileStateOf(status))
        return failed({ErrorCode::Busy, u"it was changed while it was copied"_s});
    if (renameLocalFile(part, to, existing) != 0)
        return failed(errno == EEXIST ? existingFileError(to) : fileError("cannot rename to", to));
    RETURN_IF_ERROR(syncFolderOf(QFile::decodeName(to)));
    return deleteFile(from);
}

// Fails for a FIFO without a reader, where open() would block indefinitely.
int openWithoutWaiting(const QByteArray &path, int flags)
{
    const int fd = ::open(path.constData(), flags | O_NONBLOCK, newFileMode);
    if (fd >= 0)
        ::fcntl(fd, F_SETFL, flags);
    else if (errno == EWOULDBLOCK) // A file server holds a lease, which the kernel will break.
        return ::open(path.constData(), flags, newFileMode);
    return fd;
}

} // namespace

Error fileError(const char *what, const QByteArray &path)
{
    return {ErrorCode::Io,
            u"%1 %2: %3"_s.arg(QLatin1String(what), QFile::decodeName(path), errnoText(errno))};
}

QString systemReasonIn(const QString &message)
{
    for (int code = 1; code <= EHWPOISON; ++code) {
        const QString text = errnoText(code);
        if (message.endsWith(text))
            return text;
    }
    return {};
}

bool looksLikeUrl(const QByteArray &path)
{
    static const QRegularExpression scheme(u"^(file:/|[a-z][a-z0-9]+:/{2})"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return QString::fromUtf8(path).contains(scheme);
}

File::~File()
{
    if (m_fd >= 0)
        ::close(m_fd);
}

Result<File> File::openForWriting(const QByteArray &path, int flags)
{
    int fd = openWithoutWaiting(path, flags | O_WRONLY | O_CREAT | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) {
        RETURN_IF_ERROR(createFolderOf(path));
        fd = openWithoutWaiting(path, flags | O_WRONLY | O_CREAT | O_CLOEXEC);
    }
    if (fd < 0)
        return fileError("cannot open", path);
    return File(fd);
}

Result<File> File::openPrivate(const QString &path)
{
    RETURN_IF_ERROR(createFolders(QFileInfo(path).path(), FileAccess::OwnerOnly));
    const QByteArray name = QFile::encodeName(path);
    const int fd = ::open(name.constData(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd < 0)
        return fileError("cannot open", name);
    return File(fd);
}

Result<File> File::openForReading(const QByteArray &path)
{
    // O_NONBLOCK keeps a FIFO without a writer from blocking.
    const int fd = ::open(path.constData(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    if (fd < 0) {
        Error error = fileError("cannot open", path);
        if (errno == ENOENT)
            error.code = ErrorCode::NotFound;
        return error;
    }
    return File(fd);
}

qsizetype File::write(QByteArrayView content) const
{
    qsizetype written = 0;
    while (written < content.size()) {
        const ssize_t count = ::write(m_fd, content.data() + written,
                                      size_t(content.size() - written));
        if (count >= 0)
            written += count;
        else if (errno != EINTR)
            break;
    }
    return written;
}

bool File::writeAt(qint64 offset, QByteArrayView content) const
{
    return ::pwrite(m_fd, content.data(), size_t(content.size()), offset) == content.size();
}

qsizetype File::read(char *buffer, qsizetype size) const
{
    for (;;) {
        const ssize_t count = ::read(m_fd, buffer, size_t(size));
        if (count >= 0 || errno != EINTR)
            return count;
    }
}

Result<void> moveFile(const QByteArray &from, const QByteArray &to, ExistingFile existing)
{
    if (isSameName(from, to))
        return {};
    int result = renameLocalFile(from, to, existing);
    if (result != 0 && errno == ENOENT) {
        RETURN_IF_ERROR(createFolderOf(to));
        result = renameLocalFile(from, to, existing);
    }
    if (result == 0)
        return syncFolderOf(QFile::decodeName(to));
    if (errno == EXDEV)
        return moveByCopy(from, to, existing);
    return errno == EEXIST ? existingFileError(to) : fileError("cannot move it to", to);
}

Result<void> renameTemporaryFile(const QByteArray &from, const QByteArray &to,
                                 ExistingFile existing, QStringView otherWay)
{
    if (renameLocalFile(from, to, existing) == 0)
        return {};
    const Error error = errno == EEXIST ? existingFileError(to) : fileError("cannot rename to", to);
    const bool wasStillThere = ::unlink(from.constData()) == 0;
    const bool isNameTaken = error.code == ErrorCode::Conflict
        || ::access(to.constData(), F_OK) == 0;
    return wasStillThere && isNameTaken ? error : unrenamedFileError(error.message, otherWay);
}

Error existingFileError(const QByteArray &path)
{
    return {ErrorCode::Conflict,
            u"cannot write %1: %2"_s.arg(QFile::decodeName(path), errnoText(EEXIST))};
}

FileState fileStateOf(const struct stat &status)
{
    return {status.st_size, status.st_mtim.tv_sec * 1'000'000'000LL + status.st_mtim.tv_nsec,
            QByteArray::number(quint64(status.st_dev)) + ':'
                + QByteArray::number(quint64(status.st_ino))};
}

Result<void> deleteFile(const QByteArray &path)
{
    if (::unlink(path.constData()) != 0)
        return fileError("cannot delete", path);
    return syncFolderOf(QFile::decodeName(path));
}

} // namespace millrace
