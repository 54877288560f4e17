// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QString>

#include <memory>

namespace millrace {

/// An exclusive lock on a folder, held with flock() on its `millrace.lock` file. It is released on
/// destruction or when the process exits, even after a crash. Usable from any thread.
class FolderLock
{
public:
    /// Creates `folder` if necessary and locks it without blocking. Fails with ErrorCode::Busy,
    /// naming the holder's process ID, or with ErrorCode::Io if the folder is not writable.
    static Result<std::unique_ptr<FolderLock>> take(const QString &folder);
    ~FolderLock();
    FolderLock(const FolderLock &) = delete;
    FolderLock &operator=(const FolderLock &) = delete;

private:
    explicit FolderLock(int descriptor) : m_descriptor(descriptor) {}
    const int m_descriptor;
};

} // namespace millrace
