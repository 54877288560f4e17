// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

#include <memory>

struct sqlite3_file;

namespace millrace {

/// A file that belongs to a SQLite database and is written the way SQLite writes its own. Its path
/// is that of the database, a hyphen and a word, which gives it the database's permissions.
///
/// Methods block and fail with Io. Use it from one thread at a time.
class VfsFile
{
public:
    /// Opens the file for writing, and creates it if it is missing.
    static Result<std::unique_ptr<VfsFile>> open(const QString &path);
    /// Deletes a file durably. Succeeds if there is none.
    static Result<void> remove(const QString &path);
    ~VfsFile();
    Q_DISABLE_COPY_MOVE(VfsFile)

    Result<void> write(qint64 offset, QByteArrayView bytes);
    /// Makes the content and the name durable. Another thread may call write() meanwhile.
    Result<void> sync();

private:
    VfsFile(const QString &path, size_t fileBytes);
    sqlite3_file *file() const { return reinterpret_cast<sqlite3_file *>(m_file.get()); }

    const QString m_path;
    const QByteArray m_nativePath; // SQLite keeps a pointer to it.
    const std::unique_ptr<std::byte[]> m_file;
};

} // namespace millrace
