// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Writes and reads the ZIP and tar archives of message exports. All calls block.

#include "engine/base/durable_file.h"
#include "engine/model/queries/message_jobs.h"

#include <functional>
#include <memory>

class QFile;
struct archive;

namespace millrace {

/// Writes an archive to an AtomicFile. Methods fail with Io. Not thread-safe.
class ArchiveWriter
{
public:
    /// `file` must be open and outlive this object.
    explicit ArchiveWriter(AtomicFile &file);

    /// Begins the archive. A `password` encrypts the content of a ZIP file's entries with AES-256.
    Result<void> open(ExportRequest::Archive format, const QString &password);
    /// Begins a file of `size` bytes that only its owner may read.
    Result<void> beginFile(const QString &name, qint64 size);
    /// Appends to that file.
    Result<void> write(QByteArrayView bytes);
    /// Ends the archive. The caller then commits the file.
    Result<void> close();

private:
    Result<void> resultOf(bool isDone) const;

    AtomicFile &m_file;
    std::optional<Error> m_fileError;
    std::unique_ptr<archive, int (*)(archive *)> m_archive; ///< Last, because freeing it writes.
};

/// Returns whether `file`, which must be at its start, is an archive or is compressed.
bool isArchive(QIODevice &file);

/// Receives a file of an archive, and returns whether to read the next one.
using ArchiveVisitor = std::function<bool(const QString &name, QByteArray content)>;
/// Calls `visit` for each regular file in the archive `file`, whose position shows the progress.
/// Nothing is written to the disk. Fails with Invalid if the archive is damaged, the password is
/// missing or wrong, or a file exceeds 1 GiB.
Result<void> readArchive(QFile &file, const QString &password, const ArchiveVisitor &visit);

} // namespace millrace
