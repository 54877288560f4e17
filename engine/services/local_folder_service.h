// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/folder_service.h"
#include "engine/runtime/deployment_checks.h"
#include "engine/workspace_files/folder_sync.h"

#include <atomic>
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
class LocalFolderService final : public FolderService, public FolderLink
{
public:
    /// The objects referred to must outlive this one.
    LocalFolderService(RequestRunner &runner, const FolderItems::Sources &sources, EventBus &events,
                       const QString &dataDir);

    /// Resumes the stored link, if any. A zero `pollInterval` turns polling off.
    void start(std::chrono::milliseconds pollInterval);
    /// Makes status() name the linked folder, for a workspace that is read-only.
    void startReadOnly();
    /// Stops polling, and writes the changes that the files do not have yet.
    void stop();

    FolderStatus status() const override;
    QFuture<Result<void>> link(const QString &folder) override;
    QFuture<Result<void>> unlink() override;
    QFuture<Result<void>> synchronize() override;
    QFuture<Result<QStringList>> differences(const std::vector<ChannelId> &ids) override;
    QFuture<Result<void>> setTrust(FolderTrust trust) override;
    QFuture<Result<void>> resolve(const QString &item, const QByteArray &version, FolderSide side,
                                  UndeliveredMessages undelivered) override;
    QFuture<Result<void>> setAside(const QString &item) override;
    QFuture<Result<QStringList>> load(const QString &folder) override;

    bool isLinked() const override { return !status().folder.isEmpty(); }
    QStringList readForScript(const ChannelId &id) override;

    /// Like differences(), but blocks.
    QStringList readDifferences(const std::vector<ChannelId> &ids);
    /// Like differences(), as of the last synchronization.
    QStringList knownDifferences(const std::vector<ChannelId> &ids) const;
    /// Like knownDifferences(), for those that concern no channel.
    QStringList differencesOutsideChannels() const;
    /// Returns a counter that increases whenever knownDifferences() may have changed.
    int differencesVersion() const { return m_differencesVersion; }

private:
    using Decision = std::function<Result<void>(FolderIssue)>;
    Result<void> decide(const QString &item, const Decision &decision);

    // These methods require m_syncMutex.
    QStringList readUntilStable(const std::vector<ChannelId> &ids);
    Result<void> saveLink(const QString &folder);
    void useFolder(const QString &folder);
    void synchronizeNow();
    void poll();
    void setStatus(FolderStatus status);

    RequestRunner &m_runner;
    ConfigurationStore &m_store;
    EventBus &m_events;
    FolderItems m_items;
    const QString m_dataDir;
    std::atomic<int> m_differencesVersion = 0;

    /// Held while synchronizing, and guards the members up to m_mutex. Locked before the mutexes of
    /// the repositories.
    std::timed_mutex m_syncMutex;
    std::unique_ptr<FolderSync> m_sync; ///< Null unless a folder is linked.
    std::chrono::milliseconds m_pollInterval{0};
    QByteArray m_polledFingerprint;
    QByteArray m_syncedFingerprint;
    size_t m_syncedVersion = 0;
    FolderTrust m_trust = FolderTrust::Untrusted;
    mutable std::mutex m_mutex;
    FolderStatus m_status; ///< Guarded by m_mutex.
    std::jthread m_thread; ///< Declared last because it uses the other members.
};

} // namespace millrace
