// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/local_file.h"

#include <mutex>
#include <optional>

namespace millrace {

/// Returns whether the file is on an NFS or SMB share, where isOpenForWriting() is always false.
bool isOnNetworkShare(const QByteArray &path);
/// Returns whether a program has the file open for writing, as far as the system tells.
bool isOpenForWriting(const QByteArray &path);

/// Describes the local write that a File Writer has in progress, so that its fragment can be
/// removed if the process dies.
///
/// The system cuts a write short only where a page of the file ends. The record has a checksum for
/// each page, which proves whose bytes they are without keeping the content. It is never synced,
/// and if it cannot be written, the message is delivered without it. Thread-safe.
class PartialWriteRecord
{
public:
    /// What a write fills, and what is therefore removed.
    enum class Extent { WholeFile, EndOfFile };

    /// Records one write while it exists. Other writes with the same record wait.
    class Scope
    {
    public:
        /// Begins a write of `size` bytes at `offset` of the file `path`.
        Scope(PartialWriteRecord &record, const QByteArray &path, Extent extent, qint64 offset,
              qint64 size);
        ~Scope();

        /// Call this before writing the next `bytes`.
        void announce(QByteArrayView bytes);

    private:
        const std::lock_guard<std::mutex> m_lock;
        const File *const m_file; ///< Null if there is no record.
        QByteArray m_unwritten;
        qint64 m_recordSize = 0;
        qint64 m_offset;
    };

    /// `stem` is the record's path without a suffix. If it is empty, nothing is recorded.
    explicit PartialWriteRecord(QString stem) : m_stem(std::move(stem)) {}

    /// Returns whether a single write(2) of this range happens entirely or not at all.
    static bool isIndivisible(qint64 offset, qint64 size);
    /// Removes the fragments that the records in `folder` describe, unless others have written to
    /// the file, and logs each. Call this before any channel starts.
    static void undoAll(const QString &folder);

private:
    const File *file();

    const QString m_stem;
    std::mutex m_mutex;
    std::optional<File> m_file; ///< Opened on first use. Guarded by m_mutex.
};

} // namespace millrace
