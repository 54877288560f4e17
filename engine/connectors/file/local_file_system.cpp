// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/local_file_system.h"

#include "engine/base/literals.h"
#include "engine/connectors/file/partial_write.h"
#include "engine/connectors/local_file.h"

#include <QCryptographicHash>
#include <QFile>

#include <cerrno>

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

namespace millrace {

namespace {

bool isFileOrFolder(const struct stat &status)
{
    return S_ISREG(status.st_mode) || S_ISDIR(status.st_mode);
}

Error changedWhileRead(const QByteArray &path)
{
    return {ErrorCode::Busy, QFile::decodeName(path) + u" was changed while it was read"_s};
}

class FileSource final : public ByteSource
{
public:
    FileSource(File file, QByteArray path, FileState state)
        : m_file(std::move(file)), m_path(std::move(path)), m_state(std::move(state))
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        const qsizetype length = m_file.read(buffer, size);
        struct stat status = {};
        if (length < 0 || fstat(m_file.fd(), &status) != 0)
            return fileError("cannot read", m_path);
        // A log that keeps growing can be read up to its last message, which may be unfinished.
        const bool isBeforeNewEnd = status.st_size > m_state.size && length > 0;
        if (fileStateOf(status) != m_state && !isBeforeNewEnd)
            return changedWhileRead(m_path);
        return length;
    }

private:
    const File m_file;
    const QByteArray m_path;
    const FileState m_state;
};

} // namespace

// Special files and broken links are skipped.
Result<std::vector<FileEntry>> LocalFileSystem::list(const QByteArray &folder)
{
    const std::unique_ptr<DIR, int (*)(DIR *)> directory(opendir(folder.constData()), closedir);
    if (!directory)
        return fileError("cannot list", folder);

    std::vector<FileEntry> entries;
    errno = 0;
    while (const struct dirent *found = readdir(directory.get())) {
        if (stopToken().stop_requested())
            return Error{ErrorCode::Stopped, u"the channel is stopping"_s};
        const QByteArray name = found->d_name;
        struct stat status = {};
        const auto examine = [&](int flags) {
            return fstatat(dirfd(directory.get()), found->d_name, &status, flags) == 0;
        };
        if (name == "." || name == "..")
            continue;
        if (examine(0) && isFileOrFolder(status))
            entries.push_back({name, S_ISDIR(status.st_mode), fileStateOf(status)});
        else if (!examine(AT_SYMLINK_NOFOLLOW))
            entries.push_back(
                {.name = name, .isFolder = found->d_type == DT_DIR, .hasState = false});
        errno = 0;
    }

    if (errno != 0)
        return fileError("cannot list", folder);
    return entries;
}

QByteArray LocalFileSystem::folderIdentity(const QByteArray &folder)
{
    const Result<FileEntry> entry = entryAt(folder);
    return entry ? entry->state.identity : folder;
}

Result<FileEntry> LocalFileSystem::entryAt(const QByteArray &path)
{
    struct stat status = {};
    if (::stat(path.constData(), &status) != 0 || !isFileOrFolder(status))
        return Error{ErrorCode::NotFound, u"there is no file "_s + QFile::decodeName(path)};
    return FileEntry{.isFolder = S_ISDIR(status.st_mode), .state = fileStateOf(status)};
}

bool LocalFileSystem::isOpenForWriting(const QByteArray &path)
{
    return millrace::isOpenForWriting(path);
}

// The device number is left out because it can change at a reboot.
QString LocalFileSystem::fingerprint(const QByteArray &path, const FileState &) const
{
    struct stat status = {};
    if (::stat(path.constData(), &status) != 0)
        return {};
    QByteArray identity = path;
    for (const qint64 number :
         {qint64(status.st_ino), qint64(status.st_size), fileStateOf(status).modified,
          qint64(status.st_ctim.tv_sec), qint64(status.st_ctim.tv_nsec)})
        identity += ' ' + QByteArray::number(number);
    return QString::fromLatin1(
        QCryptographicHash::hash(identity, QCryptographicHash::Sha256).toHex());
}

Result<QByteArray> LocalFileSystem::read(const QByteArray &path, const FileState &state)
{
    ASSIGN_OR_RETURN(const File opened, File::openForReading(path));
    QByteArray content(state.size + 1, Qt::Uninitialized); // One extra byte detects growth.
    qsizetype length = 0;
    while (length < content.size()) {
        const qsizetype count = opened.read(content.data() + length, content.size() - length);
        if (count < 0)
            return fileError("cannot read", path);
        if (count == 0)
            break;
        length += count;
    }
    struct stat status = {};
    if (length != state.size || fstat(opened.fd(), &status) != 0 || fileStateOf(status) != state)
        return changedWhileRead(path);
    content.truncate(length);
    return content;
}

Result<std::unique_ptr<ByteSource>> LocalFileSystem::open(const QByteArray &path,
                                                          const FileState &state)
{
    Result<File> opened = File::openForReading(path);
    if (!opened)
        return opened.error();
    return std::unique_ptr<ByteSource>(
        std::make_unique<FileSource>(std::move(opened).value(), path, state));
}

Result<void> LocalFileSystem::move(const QByteArray &from, const QByteArray &to,
                                   ExistingFile existing)
{
    return moveFile(from, to, existing);
}

Result<void> LocalFileSystem::remove(const QByteArray &path)
{
    return deleteFile(path);
}

} // namespace millrace
