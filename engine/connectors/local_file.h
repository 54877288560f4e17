// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// POSIX file operations for the file connectors. Paths are in the file system's encoding. The
/// functions can be called from any thread.

#include "engine/base/result.h"
#include "engine/net/files/file_system.h"

#include <QByteArray>

#include <utility>

#include <sys/stat.h>

namespace millrace {

/// Builds an Io error from errno, such as "cannot open /data/in/a.hl7: Permission denied".
Error fileError(const char *what, const QByteArray &path);
/// Returns the system's error text that `message` ends with, if any. It never includes a path.
QString systemReasonIn(const QString &message);
/// Returns whether `path` is a URL, which the system would take for a relative path.
bool looksLikeUrl(const QByteArray &path);

/// Returns the state of a file, with its device and inode as the identity.
FileState fileStateOf(const struct stat &status);

/// Owns an open file descriptor.
class File
{
public:
    explicit File(int fd) : m_fd(fd) {}
    File(File &&other) noexcept : m_fd(std::exchange(other.m_fd, -1)) {}
    File &operator=(File &&) = delete;
    ~File();
    int fd() const { return m_fd; }

    /// Opens or creates a file and any missing folders. `flags` are added to those for open(2).
    /// Fails with Io.
    static Result<File> openForWriting(const QByteArray &path, int flags);
    /// Opens or creates a private file and its folder, for reading and writing. Fails with Io.
    static Result<File> openPrivate(const QString &path);
    /// Opens an existing file. Fails with NotFound or Io.
    static Result<File> openForReading(const QByteArray &path);

    /// Returns the number of bytes written. If that is not all of them, errno is set.
    qsizetype write(QByteArrayView content) const;
    /// Writes at `offset` and returns whether all was written.
    bool writeAt(qint64 offset, QByteArrayView content) const;
    /// Returns the number of bytes read, 0 at the end, or -1 with errno set.
    qsizetype read(char *buffer, qsizetype size) const;

private:
    int m_fd;
};

/// Moves a file durably, creating missing folders. Across file systems, the copy is synced before
/// the original is deleted. Moving a file onto itself does nothing. Fails with Conflict for a file
/// to Keep, with Busy if the file changes while it is copied, or with Io or NotFound.
Result<void> moveFile(const QByteArray &from, const QByteArray &to, ExistingFile existing);
/// Gives a complete temporary file its name, or else removes it. Does not sync the folder. Fails
/// with Conflict for a file to Keep, and with Io for one that cannot be replaced. In other cases,
/// it fails with the unrenamedFileError() for `otherWay`.
Result<void> renameTemporaryFile(const QByteArray &from, const QByteArray &to,
                                 ExistingFile existing, QStringView otherWay);
/// Returns the Conflict error for a local file that must not be replaced.
Error existingFileError(const QByteArray &path);
/// Deletes a file durably. Fails with Io.
Result<void> deleteFile(const QByteArray &path);

} // namespace millrace
