// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/connectors/file/file_listing.h"

#include <QHash>

#include <chrono>

namespace millrace {

/// Decides when the files that a File Reader sees are old enough to be read. Does no I/O.
///
/// A file must have been seen unchanged for the file age, or for a minute if that is less. That
/// needs no clock but ours. Only the rest of a longer age is judged by the file's time, and a time
/// in the future holds nothing back. Use it from one thread at a time.
class FileReadiness
{
public:
    /// A span of time, or the reading of a steady clock.
    using Duration = std::chrono::milliseconds;
    /// The present, by a steady clock and by the one that files are compared with.
    struct Moment
    {
        Duration steady;
        Timestamp wall;
    };

    /// With a `fileAge` of zero, every file is ready at once.
    explicit FileReadiness(Duration fileAge) : m_fileAge(fileAge) {}

    /// Notes a listing that has just ended, and forgets the files that it lacks.
    void noteListing(const std::vector<FoundFile> &files, Moment now);
    /// Notes what examining a listed file has just shown.
    void noteState(const QByteArray &path, const FileState &state, Moment now);
    /// Forgets a file that was moved or deleted, so that another of its name starts anew.
    void forget(const QByteArray &path) { m_sightings.remove(path); }

    /// Returns for how long a file has been seen unchanged.
    Duration timeUnchanged(const QByteArray &path, Moment now) const;
    /// Returns how much longer a file must stay unchanged, or zero if it is ready.
    Duration timeLeft(const QByteArray &path, Moment now) const;
    /// Returns after how long a second look at `files` pays: the longest timeLeft() that only
    /// watching has to cover. It is at most a minute.
    Duration timeToNextLook(const std::vector<FoundFile> &files, Moment now) const;

private:
    /// A server may list a file differently than it describes it, so both views are kept.
    struct Sighting
    {
        FileState listed;
        FileState latest;
        Duration since = {};
    };

    Duration watchTime() const;

    const Duration m_fileAge;
    QHash<QByteArray, Sighting> m_sightings; ///< By path.
};

} // namespace millrace
