// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/durability.h"
#include "engine/model/diagnostics/diagnostic.h"
#include "engine/net/files/file_server.h"
#include "engine/net/files/file_system.h"

#include <atomic>
#include <functional>
#include <memory>
#include <optional>

namespace millrace {

/// What writing does to an existing file. Create expects none.
enum class UploadMode { Replace, Append, Create };

/// What a write has done to its file. Created is known only after an exclusive create.
enum class FileOpening { None, Opened, Created };

/// Content and how to write it.
struct FileUpload
{
    QByteArray content;
    UploadMode mode = UploadMode::Replace;
    bool usesTemporaryFile = false; ///< Writes under another name and renames. Never appends.
    QByteArray temporaryTag = {}; ///< See temporaryPathOf().
    Durability durability = Durability::Durable; ///< Honored if the protocol can request a sync.
    /// Receives a warning if the server has accepted the file, but that cannot be verified.
    std::function<void(const Diagnostic &)> warn = [](const Diagnostic &) {};
    /// Set by a failed write if it is certain that none of the content has left. It is shared,
    /// because a protocol's thread can outlive the call.
    std::shared_ptr<std::atomic<bool>> wasKeptOut = std::make_shared<std::atomic<bool>>(false);
    /// Set by protocols that write in place, and so can leave a fragment.
    std::shared_ptr<std::atomic<FileOpening>> opening = std::make_shared<std::atomic<FileOpening>>(
        FileOpening::None);
    /// For Append, the size in bytes that the file was seen to have, if any.
    std::optional<qint64> earlierSize = {};
    bool isNew = false; ///< The caller has looked, and found no file of anybody else.
};

/// A part of a file, in bytes.
struct FileRange
{
    qint64 offset = 0;
    qint64 length = 0;
    bool reachesEnd = true;

    /// Returns the range as HTTP writes it, or an empty text for a whole file.
    QByteArray text() const;
};

/// The files of a server. It connects on first use, and again after a connection was lost.
///
/// Io, Timeout and Stopped are outages. Any other error is the server's answer about a path:
/// NotFound, Conflict if a file is in the way, Invalid if it refuses, or Busy if that may pass.
/// Errors do not quote paths, which may identify a patient.
class RemoteFileSystem : public FileSystem
{
public:
    /// Returns the implementation for the protocol of `server`, without connecting.
    static std::unique_ptr<RemoteFileSystem> create(const FileServer &server);

    explicit RemoteFileSystem(FileServer fileServer) : m_server(std::move(fileServer)) {}
    const FileServer &server() const { return m_server; }

    bool isOutage(const Error &error) const final;
    Result<std::vector<FileEntry>> list(const QByteArray &folder) final;
    QString fingerprint(const QByteArray &path, const FileState &state) const final;
    Result<QByteArray> read(const QByteArray &path, const FileState &state) final;
    /// Fetches ranges, so that no transfer stays open while a slow channel works. Reading fails
    /// like read(), and never returns bytes of another version of the file.
    Result<std::unique_ptr<ByteSource>> open(const QByteArray &path, const FileState &state) final;
    Result<void> move(const QByteArray &from, const QByteArray &to, ExistingFile existing) final;

    /// Reads a part of a file. Fails like read().
    Result<QByteArray> readRange(const QByteArray &path, const FileState &state, FileRange range);
    /// Returns the size of a file in bytes, without listing its folder. Fails like entryAt(), or
    /// with Invalid if the server has no way to tell.
    virtual Result<qint64> sizeOf(const QByteArray &path);
    /// Returns whether the protocol has UploadMode::Append.
    virtual bool canAppend() const { return true; }
    /// Returns whether the server enforces UploadMode::Create.
    virtual bool createsExclusively() const { return true; }
    /// Returns whether the server is worth asking to tidy up after `error`. That could take a
    /// second timeout if it is silent.
    static bool mayTidyUpAfter(const Error &error);
    /// Writes a file, creating missing folders, and returns variables for the connector map. Not
    /// every protocol enforces Create, so the caller must check that there is no such file. Fails
    /// with Corrupt if the server has accepted the file, but shows another or does not rename it;
    /// do not repeat that.
    Result<ValueMap> write(const QByteArray &path, FileUpload file);
    /// Fails with Invalid if the protocol cannot express `path`.
    virtual Result<void> checkPath(const QByteArray &) const { return {}; }
    /// Returns the fingerprint of the host key that the last call failed for, if any.
    virtual QString rejectedHostKey() const { return {}; }

protected:
    /// Bounds the memory of a listing that arrives entry by entry.
    static constexpr size_t maxEntries = 1'000'000;

    /// Returns whether a file appears only when it is complete, and so needs no temporary name.
    virtual bool hasAtomicUploads() const { return false; }
    /// Like list(), but the names are not yet checked.
    virtual Result<std::vector<FileEntry>> fetchEntries(const QByteArray &folder) = 0;
    /// Returns `range`. If that should reach the end but does not, returns at least one more byte.
    virtual Result<QByteArray> download(const QByteArray &path, FileRange range) = 0;
    /// Writes to `path` in an existing folder.
    virtual Result<ValueMap> upload(const QByteArray &path, const FileUpload &file) = 0;
    /// Moves a file to an existing folder. May fail if `to` exists.
    virtual Result<void> rename(const QByteArray &from, const QByteArray &to) = 0;
    /// Creates a folder in an existing one. Fails if it exists.
    virtual Result<void> createFolder(const QByteArray &path) = 0;

    /// Returns the flags of open(2) for `mode`.
    static int openFlags(UploadMode mode);
    /// Converts a server's time in milliseconds to FileState::modified.
    static qint64 modifiedAt(Timestamp time);

private:
    class RangeSource;

    Result<void> renameTemporaryFile(const QByteArray &from, const QByteArray &to,
                                     ExistingFile existing);
    bool createFolders(const QByteArray &path);

    const FileServer m_server;
};

/// Returns the Conflict error for a remote file that must not be replaced.
Error existingFileError();

/// Fails with Invalid if the installed libcurl cannot combine `options` with TLS.
Result<void> checkFtpsSupport(const FtpOptions &options);

/// The implementations that RemoteFileSystem::create() chooses from.
std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const FtpOptions &options);
std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const SftpOptions &options);
std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server, const S3Options &options);
std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const SmbOptions &options);
std::unique_ptr<RemoteFileSystem> fileSystemFor(const FileServer &server,
                                                const WebDavOptions &options);

} // namespace millrace
