// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/store/config/configuration_store.h"

#include <QMap>

#include <atomic>
#include <functional>
#include <mutex>

namespace millrace {

/// Keeps the saved tests of each channel in the workspace database, as the files that
/// docs/reference/testing.md describes. It does not interpret them.
///
/// Methods block, and fail like the ConfigurationStore. Thread-safe.
class TestRepository
{
public:
    /// File contents by relative path, with '/' between folders.
    using Files = QMap<QString, QByteArray>;

    /// `store` must outlive this object.
    explicit TestRepository(ConfigurationStore &store) : m_store(store) {}

    /// Returns a channel's files.
    Result<Files> read(const ChannelId &id) const;
    /// Reads, changes and replaces a channel's files without another change in between. Stores
    /// nothing if `change` fails. Fails with Invalid if a path is absolute or leads out of the
    /// folder.
    Result<void> modify(const ChannelId &id, const std::function<Result<void>(Files &)> &change);
    /// Returns a number that grows with each change.
    int version() const { return m_version; }

    /// Sets aside the files of a channel that is being removed, as part of its history.
    static Result<void> removeChannel(ConfigurationStore &store, const ChannelId &id);
    /// Brings back the files that removeChannel() has set aside, if any.
    Result<void> restoreChannel(const ChannelId &id);
    /// Deletes the files that removeChannel() has set aside, if any.
    Result<void> clearHistory(const ChannelId &id);

private:
    Result<void> write(const ChannelId &id, const Files &files);

    ConfigurationStore &m_store;
    std::mutex m_changeMutex;
    std::atomic<int> m_version = 0;
};

} // namespace millrace
