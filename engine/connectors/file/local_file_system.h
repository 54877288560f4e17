// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/net/files/file_system.h"

namespace millrace {

/// The files of this computer. Links are followed, changes are synced, and errors name the path.
class LocalFileSystem final : public FileSystem
{
public:
    bool isOutage(const Error &error) const override { return error.code == ErrorCode::Stopped; }
    Result<std::vector<FileEntry>> list(const QByteArray &folder) override;
    QByteArray folderIdentity(const QByteArray &folder) override;
    Result<FileEntry> entryAt(const QByteArray &path) override;
    /// Linux tells that only to the file's owner, or with CAP_LEASE, and not on NFS or SMB mounts.
    bool isOpenForWriting(const QByteArray &path) override;
    /// A copy gets another value, even with the same name and times.
    QString fingerprint(const QByteArray &path, const FileState &state) const override;
    Result<QByteArray> read(const QByteArray &path, const FileState &state) override;
    /// Reading fails with Busy once the file is overwritten, and at the end if it has grown.
    Result<std::unique_ptr<ByteSource>> open(const QByteArray &path,
                                             const FileState &state) override;
    Result<void> move(const QByteArray &from, const QByteArray &to, ExistingFile existing) override;
    Result<void> remove(const QByteArray &path) override;
};

} // namespace millrace
