// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// File operations whose result survives a power failure. They block, can be called from any
/// thread, and fail with an Io error that names the path.

#include "engine/base/result.h"

#include <QByteArrayView>
#include <QSaveFile>
#include <QString>

namespace millrace {

/// The permissions of a new file or folder.
enum class FileAccess {
    Default, ///< Those that the umask allows. A replaced file keeps its own.
    OwnerOnly, ///< 0600 for a file and 0700 for a folder.
};

/// Flushes an open file or folder to the disk. Succeeds for devices, pipes and file systems that
/// have nothing to flush. `path` is for the error message.
Result<void> syncDescriptor(int descriptor, const QString &path);
/// Flushes the folder that contains `path`, which makes its creation, renaming or removal durable.
Result<void> syncFolderOf(const QString &path);
/// Flushes an existing file and its name.
Result<void> syncFile(const QString &path);
/// Creates a folder and its missing parents durably. Existing folders keep their permissions.
Result<void> createFolders(const QString &path, FileAccess access);

/// Writes a file that appears completely or not at all. An existing file is replaced only by a
/// successful commit(). Not thread-safe.
class AtomicFile
{
public:
    AtomicFile(const QString &path, FileAccess access) : m_file(path), m_access(access) {}

    /// Begins writing. The folder must exist.
    Result<void> open();
    Result<void> write(QByteArrayView content);
    /// Flushes the content, gives the file its name and flushes the folder.
    Result<void> commit();

private:
    Error lastError() const;

    QSaveFile m_file;
    const FileAccess m_access;
};

/// Writes `content` through an AtomicFile.
Result<void> writeFileAtomically(const QString &path, QByteArrayView content, FileAccess access);

} // namespace millrace
