// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <cstdint>
#include <functional>
#include <memory>

/// An SQLite VFS that simulates power loss and disk faults. It wraps the default VFS and records
/// what has been synced. Killing a process cannot test this, because the page cache survives.
///
/// Create it before opening the first database and destroy it after closing the last. Thread-safe.
class PowerLossVfs
{
public:
    /// Which unsynced writes are lost. Nothing corresponds to a killed process.
    enum class Lost { EverythingUnsynced, RandomPart, Nothing };
    enum class Fault { None, DiskFull, SyncFails, ReadOnly };

    PowerLossVfs();
    PowerLossVfs(const PowerLossVfs &) = delete;
    PowerLossVfs &operator=(const PowerLossVfs &) = delete;
    ~PowerLossVfs();

    /// Copies the SQLite files of `folder` to `target` as a power loss would leave them, even while
    /// they are in use. Returns false if writing fails.
    bool saveAfterPowerLoss(const QString &folder, const QString &target, Lost lost,
                            std::uint32_t seed = 0) const;
    void setFault(Fault fault);
    /// Calls `hook` at the beginning of the next sync, on the thread that syncs.
    void beforeNextSync(std::function<void()> hook);
    /// Returns the number of syncs so far.
    std::uint64_t syncs() const;

    struct Private;

private:
    std::unique_ptr<Private> d;
};
