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

    /// Returns whether the previous holder ended without releasing the lock, as in a crash.
    bool wasAbandoned() const { return m_wasAbandoned; }
    /// Lets the next holder see the same wasAbandoned(). For holders that do not run the engine.
    void passOnAbandonment() { m_isLeftAbandoned = m_wasAbandoned; }

    /// Tells other processes where to reach the holder, which must be this process. Fails with Io.
    static Result<void> publishAddress(const QString &folder, const QString &address);
    /// Returns the published address, or an empty string if there is none or its process is gone.
    static QString publishedAddress(const QString &folder);
    /// Returns whether the lock is held by a process that has published an address. Unlike
    /// publishedAddress(), this also sees a process in another container.
    static bool isServed(const QString &folder);

private:
    explicit FolderLock(int descriptor) : m_descriptor(descriptor) {}
    const int m_descriptor;
    bool m_wasAbandoned = false;
    bool m_isLeftAbandoned = false;
};

} // namespace millrace
