// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/files/remote_file_system.h"

#include "engine/base/literals.h"
#include "engine/net/files/temporary_file.h"

#include <QCryptographicHash>
#include <QDir>
#include <QUuid>

#include <algorithm>
#include <limits>

#include <fcntl.h>

namespace millrace {

class RemoteFileSystem::RangeSource final : public ByteSource
{
public:
    RangeSource(RemoteFileSystem &files, QByteArray path, FileState state)
        : m_files(files), m_path(std::move(path)), m_state(std::move(state))
    {}

    // For a file that has been fetched completely.
    RangeSource(RemoteFileSystem &files, QByteArray content)
        : m_files(files), m_state{}, m_range(std::move(content))
    {}

    Result<qsizetype> read(char *buffer, qsizetype size) override
    {
        constexpr qint64 rangeBytes = 16 << 20;
        if (m_consumed == m_range.size() && m_fetched < m_state.size) {
            m_range.clear();
            m_consumed = 0;
            const qint64 left = m_state.size - m_fetched;
            ASSIGN_OR_RETURN(
                QByteArray next,
                m_files.readRange(m_path, m_state,
                                  {m_fetched, std::min(left, rangeBytes), left <= rangeBytes}));
            m_range = std::move(next);
            m_fetched += m_range.size();
        }
        const qsizetype length = std::min(size, m_range.size() - m_consumed);
        std::copy_n(m_range.constData() + m_consumed, length, buffer);
        m_consumed += length;
        return length;
    }

private:
    RemoteFileSystem &m_files;
    const QByteArray m_path;
    const FileState m_state;
    QByteArray m_range;
    qsizetype m_consumed = 0; // Of m_range.
    qint64 m_fetched = 0;
};

Error existingFileError()
{
    return {ErrorCode::Conflict, u"the file already exists"_s};
}

QByteArray FileRange::text() const
{
    if (offset == 0 && reachesEnd)
        return {};
    return QByteArray::number(offset) + '-'
        + (reachesEnd ? QByteArray() : QByteArray::number(offset + length - 1));
}

std::unique_ptr<RemoteFileSystem> RemoteFileSystem::create(const FileServer &server)
{
    return std::visit([&server](const auto &options) { return fileSystemFor(server, options); },
                      server.protocol);
}

bool RemoteFileSystem::isOutage(const Error &error) const
{
    return error.code == ErrorCode::Io || error.code == ErrorCode::Timeout
        || error.code == ErrorCode::Stopped;
}

Result<std::vector<FileEntry>> RemoteFileSystem::list(const QByteArray &folder)
{
    Result<std::vector<FileEntry>> entries = fetchEntries(folder);
    if (!entries && isOutage(entries.error()))
        return entries;
    if (!entries)
        return Error{entries.error().code,
                     u"cannot list the directory: "_s + entries.error().message};
    if (entries->size() > maxEntries)
        return Error{ErrorCode::Exhausted,
                     u"the directory has more than %1 entries"_s.arg(maxEntries)};
    // A name becomes originalFilename, so the server must not be able to make it a path.
    std::erase_if(*entries, [](const FileEntry &entry) {
        return entry.name.isEmpty() || entry.name == "." || entry.name == ".."
            || entry.name.contains('/') || entry.name.contains('\0');
    });
    return entries;
}

QString RemoteFileSystem::fingerprint(const QByteArray &path, const FileState &state) const
{
    const QByteArrayList parts = {m_server.authority(),
                                  m_server.userName,
                                  path,
                                  QByteArray::number(state.size),
                                  QByteArray::number(state.modified),
                                  state.identity};
    return QString::fromLatin1(
        QCryptographicHash::hash(parts.join('\n'), QCryptographicHash::Sha256).toHex());
}

Result<QByteArray> RemoteFileSystem::read(const QByteArray &path, const FileState &state)
{
    return readRange(path, state, {0, state.size, true});
}

Result<std::unique_ptr<ByteSource>> RemoteFileSystem::open(const QByteArray &path,
                                                           const FileState &state)
{
    if (state.size == 0) { // The real size may be unknown, which rules out ranges.
        ASSIGN_OR_RETURN(const QByteArray content, read(path, state));
        return std::unique_ptr<ByteSource>(std::make_unique<RangeSource>(*this, content));
    }
    return std::unique_ptr<ByteSource>(std::make_unique<RangeSource>(*this, path, state));
}

Result<QByteArray> RemoteFileSystem::readRange(const QByteArray &path, const FileState &state,
                                               FileRange range)
{
    // Some gateways report a size of 0 for files that have content.
    constexpr qint64 largestUnknownSize = 128 << 20;
    if (state.size == 0)
        range.length = largestUnknownSize;
    Result<QByteArray> bytes = download(path, range);
    if (!bytes)
        return bytes;

    const Result<FileEntry> after = entryAt(path);
    // Mailbox servers delete a file as soon as it has been downloaded.
    if (!after && (after.error().code != ErrorCode::NotFound || !range.reachesEnd))
        return after.error();
    if (after && after->state != state)
        return Error{ErrorCode::Busy, u"the file was changed while it was read"_s};

    if (state.size == 0 && bytes->size() <= range.length) {
        bytes->squeeze();
    } else if (bytes->size() != range.length) { // The server still answers, so this is no outage.
        return Error{ErrorCode::Busy,
                     u"the server sent %1 than the %2 bytes that were expected"_s
                         .arg(bytes->size() < range.length ? u"fewer"_s : u"more"_s)
                         .arg(range.length)};
    }
    return bytes;
}

Result<void> RemoteFileSystem::move(const QByteArray &from, const QByteArray &to,
                                    ExistingFile existing)
{
    if (QDir::cleanPath(QString::fromLatin1(from)) == QDir::cleanPath(QString::fromLatin1(to)))
        return {};
    Result<void> moved = rename(from, to);
    if (moved || isOutage(moved.error()))
        return moved;
    const Result<FileEntry> target = entryAt(to);
    if (!target)
        return createFolders(parentPath(to)) ? rename(from, to) : moved;
    if (target->isFolder)
        return moved;
    if (existing == ExistingFile::Keep)
        return existingFileError();

    // Deleting the target first would lose it if the move still fails, or if it is `from` itself
    // under another name.
    const QByteArray backup = joinPath(parentPath(to),
                                       '.' + QUuid::createUuid().toByteArray(QUuid::Id128) + ".old"
                                           + temporarySuffix);
    RETURN_IF_ERROR(rename(to, backup));
    moved = rename(from, to);
    (void)(moved ? remove(backup) : rename(backup, to)); // At worst, the backup stays.
    return moved;
}

Result<qint64> RemoteFileSystem::sizeOf(const QByteArray &path)
{
    ASSIGN_OR_RETURN(const FileEntry entry, entryAt(path));
    return entry.state.size;
}

bool RemoteFileSystem::mayTidyUpAfter(const Error &error)
{
    return error.code != ErrorCode::Timeout && error.code != ErrorCode::Stopped;
}

Result<ValueMap> RemoteFileSystem::write(const QByteArray &path, FileUpload file)
{
    const ExistingFile existing = file.mode == UploadMode::Create ? ExistingFile::Keep
                                                                  : ExistingFile::Replace;
    const bool renames = file.usesTemporaryFile && !hasAtomicUploads();
    const QByteArray target = renames ? temporaryPathOf(path, file.temporaryTag) : path;
    if (renames)
        file.mode = UploadMode::Replace;
    Result<ValueMap> written = upload(target, file);
    const bool mayLackFolder = !written && *file.opening == FileOpening::None
        && !isOutage(written.error()) && written.error().code != ErrorCode::Corrupt
        && written.error().code != ErrorCode::Conflict;
    if (mayLackFolder) {
        // Another sender may just have created the folder. Without that, an append is repeated
        // only if it cannot have written anything.
        if (createFolders(parentPath(path)) || file.mode != UploadMode::Append
            || written.error().code == ErrorCode::NotFound)
            written = upload(target, file);
    }
    if (!written && renames && *file.opening != FileOpening::None
        && mayTidyUpAfter(written.error()))
        (void)remove(target); // At worst, it stays until the next attempt.
    if (written && renames)
        RETURN_IF_ERROR(renameTemporaryFile(target, path, existing));
    return written;
}

Result<void> RemoteFileSystem::renameTemporaryFile(const QByteArray &from, const QByteArray &to,
                                                   ExistingFile existing)
{
    Result<void> moved;
    if (existing == ExistingFile::Keep) { // FTP and SMB would replace one that has come meanwhile.
        const Result<FileEntry> other = entryAt(to);
        if (other || isOutage(other.error()))
            moved = other ? existingFileError() : other.error();
    }
    if (moved)
        moved = move(from, to, existing);
    if (moved || isOutage(moved.error()))
        return moved;

    const bool isNameTaken = entryAt(from) && entryAt(to);
    (void)remove(from); // At worst, it stays.
    return isNameTaken ? moved : unrenamedFileError(moved.error().message, withoutTemporaryFile);
}

// Returns whether `path` was created. Servers do not reliably tell why it could not be.
bool RemoteFileSystem::createFolders(const QByteArray &path)
{
    if (parentPath(path) == path)
        return false;
    const Result<void> created = createFolder(path);
    if (created || isOutage(created.error()))
        return created.ok();
    createFolders(parentPath(path));
    return createFolder(path).ok();
}

int RemoteFileSystem::openFlags(UploadMode mode)
{
    switch (mode) {
    case UploadMode::Append: return O_WRONLY | O_CREAT | O_APPEND;
    case UploadMode::Create: return O_WRONLY | O_CREAT | O_EXCL;
    case UploadMode::Replace: break;
    }
    return O_WRONLY | O_CREAT | O_TRUNC;
}

qint64 RemoteFileSystem::modifiedAt(Timestamp time)
{
    constexpr qint64 factor = 1'000'000;
    return std::clamp<qint64>(time, 0, std::numeric_limits<qint64>::max() / factor) * factor;
}

} // namespace millrace
