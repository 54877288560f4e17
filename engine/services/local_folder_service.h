// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/folder_service.h"
#include "engine/workspace_files/folder_sync.h"

#include <chrono>
#include <memory>
#include <mutex>
#include <thread>

namespace millrace {

class RequestRunner;

/// Implements FolderService for the engine in this process. While a folder is linked, a thread
/// polls both sides for changes.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalFolderService final : public FolderService
{
public:
    /// The objects referred to must outlive this one.
    LocalFolderService(RequestRunner &runner, const FolderItems::Sources &sources, EventBus &events,
                       const QString &dataDir);

    /// Resumes the stored link, if any. A zero `pollInterval` turns polling off.
    void start(std::chrono::milliseconds pollInterval);
    /// Stops polling, and writes the changes that the files do not have yet.
    void stop();

    FolderStatus status() const override;
    QFuture<Result<void>> link(const QString &folder) override;
    QFuture<Result<void>> unlink() override;
    QFuture<Result<void>> synchronize() override;
    QFuture<Result<void>> resolve(const QString &item, const QByteArray &version,
                                  FolderSide side) override;
    QFuture<Result<void>> load(const QString &folder) override;

private:
    // These methods require m_syncMutex.
    Result<void> saveLink(const QString &folder);
    void useFolder(const QString &folder);
    void synchronizeNow();
    void poll();
    void setStatus(const FolderStatus &status);

    RequestRunner &m_runner;
    ConfigurationStore &m_store;
    EventBus &m_events;
    FolderItems m_items;
    const QString m_dataDir;

    /// Held while synchronizing, and guards the members up to m_mutex. Locked before the mutexes of
    /// the repositories.
    std::mutex m_syncMutex;
    std::unique_ptr<FolderSync> m_sync; ///< Null unless a folder is linked.
    std::chrono::milliseconds m_pollInterval{0};
    QByteArray m_polledFingerprint;
    QByteArray m_syncedFingerprint;
    int m_syncedVersion = 0;
    mutable std::mutex m_mutex;
    FolderStatus m_status; ///< Guarded by m_mutex.
    std::jthread m_thread; ///< Declared last because it uses the other members.
};

} // namespace millrace
