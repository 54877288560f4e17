// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <optional>

namespace millrace {

/// The state of the disk that holds a workspace. Sizes are in bytes.
struct DiskSpace
{
    qint64 free = 0;
    qint64 margin = 0; ///< Should stay free for the messages in progress.
    qint64 reserve = 0; ///< The size of a complete reserve.
    bool hasReserve = false;

    /// Returns what would be free with the reserve in place. May be negative.
    qint64 usable() const { return hasReserve ? free : free - reserve; }
};

/// A file that occupies space in a workspace, because even deleting messages and starting the
/// engine need some. It has no state in memory, so any thread can use any instance.
class DiskReserve
{
public:
    explicit DiskReserve(const QString &folder);

    /// Returns nothing if the file system does not report its size.
    std::optional<DiskSpace> measure() const;
    /// Creates the file if it is missing and there is ample space. A failure leaves it missing.
    void restore() const;
    /// Deletes the file if less than the margin is free, and returns whether that was so.
    bool releaseIfLow() const;
    /// Returns false if the reserve is missing, or the file system refuses writes, as it does after
    /// a fault has made it read-only. Writes no data.
    bool isWritable() const;

private:
    const QString m_folder;
    const QString m_path;
};

} // namespace millrace
