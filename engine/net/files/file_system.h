// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/byte_source.h"
#include "engine/base/ids.h"
#include "engine/base/target_file.h"
#include "engine/model/values/value.h"

#include <memory>
#include <stop_token>
#include <vector>

namespace millrace {

/// What is compared to detect that a file has changed.
struct FileState
{
    qint64 size = 0; ///< Bytes.
    qint64 modified = 0; ///< Nanoseconds since the epoch.
    QByteArray identity = {}; ///< Such as an inode or an ETag. Empty if there is none.

    Timestamp modifiedMillis() const { return modified / 1'000'000; }
    bool operator==(const FileState &) const = default;
};

/// A regular file or a folder.
struct FileEntry
{
    QByteArray name = {}; ///< Set only in listings.
    bool isFolder = false;
    FileState state = {};
    ValueMap variables = {}; ///< What the protocol adds to the source map.
    bool hasState = true; ///< False if a listing has the name, but the file cannot be examined.
};

/// The files of this computer or of a server. Paths are separated by slashes. Calls block. Use an
/// object from one thread at a time.
class FileSystem
{
public:
    FileSystem() = default;
    virtual ~FileSystem() = default;
    FileSystem(const FileSystem &) = delete;
    FileSystem &operator=(const FileSystem &) = delete;

    /// Makes the following calls fail with Stopped, instead of waiting, once `stop` is requested.
    void setStopToken(std::stop_token stop) { m_stop = std::move(stop); }
    /// Returns whether a call failed for a reason that says nothing about its file, such as a lost
    /// connection.
    virtual bool isOutage(const Error &error) const = 0;

    /// Returns the entries of `folder` in any order.
    virtual Result<std::vector<FileEntry>> list(const QByteArray &folder) = 0;
    /// Returns a value that is the same for all links to `folder`, as far as they can be detected.
    virtual QByteArray folderIdentity(const QByteArray &folder) { return folder; }
    /// Examines `path`. Fails with NotFound if nothing is there.
    virtual Result<FileEntry> entryAt(const QByteArray &path) = 0;
    /// Returns whether a program has the file open for writing, as far as the system tells.
    virtual bool isOpenForWriting(const QByteArray &) { return false; }
    /// Returns 64 characters that identify this version of a file across restarts.
    virtual QString fingerprint(const QByteArray &path, const FileState &state) const = 0;

    /// Reads a file. Fails with NotFound if it is gone, and with Busy if it is locked or no longer
    /// has the `state` that entryAt() returned.
    virtual Result<QByteArray> read(const QByteArray &path, const FileState &state) = 0;
    /// Opens a file to be read in constant memory. The result must not outlive this object.
    virtual Result<std::unique_ptr<ByteSource>> open(const QByteArray &path,
                                                     const FileState &state) = 0;
    /// Moves a file, creating missing folders. Moving a file onto itself leaves it in place. Fails
    /// with Conflict for a file to Keep. Not every server notices one, so look for it first.
    virtual Result<void> move(const QByteArray &from, const QByteArray &to,
                              ExistingFile existing) = 0;
    /// Deletes a file.
    virtual Result<void> remove(const QByteArray &path) = 0;

protected:
    const std::stop_token &stopToken() const { return m_stop; }

private:
    std::stop_token m_stop;
};

/// Returns the path of `name` in `folder`.
inline QByteArray joinPath(const QByteArray &folder, const QByteArray &name)
{
    return folder.endsWith('/') ? folder + name : folder + '/' + name;
}

/// Returns the folder that contains `path`. "/" and "." are their own parents.
inline QByteArray parentPath(const QByteArray &path)
{
    const qsizetype slash = path.lastIndexOf('/');
    return slash < 0 ? QByteArray(".") : slash == 0 ? QByteArray("/") : path.left(slash);
}

/// Returns what follows the last slash of `path`.
inline QByteArray lastPathSegment(const QByteArray &path)
{
    return path.mid(path.lastIndexOf('/') + 1);
}

} // namespace millrace
