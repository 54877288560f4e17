// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/db/vfs_file.h"

#include "engine/base/literals.h"

#include <QFileInfo>

#include <sqlite3.h>

namespace millrace {

namespace {

Result<void> vfsResult(int code, const QString &path)
{
    if (code == SQLITE_OK)
        return {};
    return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, QString::fromUtf8(sqlite3_errstr(code)))};
}

// SQLite expects an absolute path with two terminators.
QByteArray vfsPath(const QString &path)
{
    return QFileInfo(path).absoluteFilePath().toUtf8() + '\0';
}

} // namespace

VfsFile::VfsFile(const QString &path, size_t fileBytes)
    : m_path(path), m_nativePath(vfsPath(path)), m_file(std::make_unique<std::byte[]>(fileBytes))
{}

Result<std::unique_ptr<VfsFile>> VfsFile::open(const QString &path)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(nullptr);
    std::unique_ptr<VfsFile> self(new VfsFile(path, size_t(vfs->szOsFile)));
    int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_MAIN_JOURNAL;
    RETURN_IF_ERROR(vfsResult(
        vfs->xOpen(vfs, self->m_nativePath.constData(), self->file(), flags, &flags), path));
    return self;
}

Result<void> VfsFile::remove(const QString &path)
{
    sqlite3_vfs *vfs = sqlite3_vfs_find(nullptr);
    const int code = vfs->xDelete(vfs, vfsPath(path).constData(), 1);
    return vfsResult(code == SQLITE_IOERR_DELETE_NOENT ? SQLITE_OK : code, path);
}

VfsFile::~VfsFile()
{
    if (file()->pMethods)
        file()->pMethods->xClose(file());
}

Result<void> VfsFile::write(qint64 offset, QByteArrayView bytes)
{
    constexpr qsizetype largestPage = 64 << 10; // SQLite's layer is not made for larger writes.
    int code = SQLITE_OK;
    for (qsizetype done = 0; code == SQLITE_OK && done < bytes.size(); done += largestPage)
        code = file()->pMethods->xWrite(file(), bytes.data() + done,
                                        int(std::min(largestPage, bytes.size() - done)),
                                        offset + done);
    return vfsResult(code, m_path);
}

Result<void> VfsFile::sync()
{
    return vfsResult(file()->pMethods->xSync(file(), SQLITE_SYNC_NORMAL | SQLITE_SYNC_DATAONLY),
                     m_path);
}

} // namespace millrace
