// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QByteArray>

#include <map>
#include <set>

namespace millrace {

/// Collects the files and folders that a script run changes, so that each is synced once and not
/// after every write. Paths are in the file system's encoding. Not thread-safe.
class ChangedFiles
{
public:
    void add(const QByteArray &path) { m_unsynced.insert(path); }
    /// Forgets a file that is about to be deleted.
    void remove(const QByteArray &path) { m_unsynced.erase(path); }
    /// Adds a file that was opened for writing as the RunResources handle `handle`.
    void opened(int handle, const QByteArray &path);
    /// Adds the file behind `handle` again. Ignores handles that are not files.
    void written(int handle);
    void closed(int handle) { m_open.erase(handle); }

    /// Syncs the collected paths that still exist, and their folders. Fails with Io.
    Result<void> sync();

private:
    std::map<int, QByteArray> m_open;
    std::set<QByteArray> m_unsynced;
};

} // namespace millrace
