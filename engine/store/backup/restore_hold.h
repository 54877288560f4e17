// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <atomic>

namespace millrace {

class SqlConnection;
class WriterPool;

/// Says whether a workspace was restored from a backup and has not been released yet. Nothing may
/// run in it until then, because its queues and inputs may also be those of the original.
///
/// The mark is in the database, so that it also holds a standby. It is an empty table, since a
/// restore has no key with which to write a setting. Thread-safe.
class RestoreHold
{
public:
    /// `writers` must outlive this object.
    explicit RestoreHold(WriterPool &writers) : m_writers(writers) {}

    /// Marks a database that is being restored. Fails with its error.
    static Result<void> mark(SqlConnection &connection);

    /// Reads the mark. Blocks, and fails with the database's error.
    Result<void> load();
    bool isHeld() const { return m_isHeld; }
    /// Fails with Stopped, and says what to do, while the workspace is held.
    Result<void> check() const;
    /// Removes the mark. Blocks, and fails with the database's error.
    Result<void> release();

private:
    WriterPool &m_writers;
    std::atomic<bool> m_isHeld = false;
};

} // namespace millrace
