// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/blob.h"
#include "engine/base/secret_key.h"
#include "engine/store/disk_reserve.h"

#include <QStringList>

#include <functional>

namespace millrace {

/// Holds content that is too large for the database, in encrypted and authenticated files. See
/// docs/reference/storage.md.
///
/// Content is first written as a temporary blob. keep() then gives any blob a name, and shares the
/// spool's own files by hard links where it can, so slices and concatenations cost no copy.
///
/// Thread-safe. Methods fail with Exhausted if the disk is nearly full or the quota is used up, and
/// otherwise with Io. Reading a blob fails with Corrupt if it is damaged or has been removed.
class Spool
{
public:
    /// The name of the folder within a workspace.
    static constexpr char folderName[] = "spool";

    /// What a temporary blob is for. Only the speed of keep() depends on it.
    enum class Use { Discard, Keep };

    /// Writes one temporary blob. Use it from one thread at a time.
    class Writer
    {
    public:
        virtual ~Writer() = default;
        virtual Result<void> write(QByteArrayView bytes) = 0;
        /// Call it once. The file is deleted with the last blob that refers to it. Small content
        /// stays in memory.
        virtual Result<Blob> finish() = 0;
    };

    /// Measures the spool's disk, like DiskReserve::measure(). Must be thread-safe.
    using DiskGauge = std::function<std::optional<DiskSpace>()>;

    /// Creates `folder` only when it is first needed. With a `gauge`, content is refused well
    /// before the disk is so full that the engine pauses its sources.
    Spool(const QString &folder, const SecretKey &key, DiskGauge gauge = {});
    ~Spool();

    /// Deletes the temporary files of an earlier run. Only the workspace's engine may call it, and
    /// only before it writes.
    void removeLeftovers();
    /// Limits the total size of the files. 0 means no limit.
    void setQuota(qint64 bytes);
    /// Returns how many more bytes the quota and the disk allow.
    qint64 freeBytes() const;

    std::unique_ptr<Writer> newWriter(Use use);
    /// Writes all of `source` to a temporary blob. Also fails with the error of `source`, and with
    /// Invalid if it has more than `maxBytes`.
    Result<Blob> write(ByteSource &source, qint64 maxBytes, Use use);

    /// Stores `content` durably as `name`, after removing anything of that name. A name is a
    /// relative path of ASCII letters, digits, hyphens and slashes; others fail with Invalid.
    Result<void> keep(const QString &name, const Blob &content);
    /// Fails with NotFound or Corrupt. The blob is valid until the name is removed or replaced.
    Result<Blob> open(const QString &name) const;
    /// Removes a name, or a folder with all that is in it. While a backup runs, it may do nothing;
    /// so owners also compare list() with their records from time to time.
    void remove(const QString &name);
    /// Returns the names and folders directly in `folder`, without their path.
    QStringList list(const QString &folder) const;

    /// Durably writes a spool with the same files and hard links to `folder`, encrypted for `key`.
    /// Deletes the files that belong to no name. Nothing else may use the spool meanwhile. Also
    /// fails with Corrupt.
    Result<void> reencryptTo(const QString &folder, const SecretKey &key);

private:
    struct Data;
    const std::shared_ptr<Data> d;
};

} // namespace millrace
