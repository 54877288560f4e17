// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "engine/base/keyring.h"
#include "engine/base/result.h"
#include "engine/store/keys/key_rotation.h"

#include <chrono>
#include <functional>
#include <memory>

namespace millrace {

/// Tells Engine::open() which workspace to open, and how.
struct EngineOptions
{
    /// ReadOnly takes no lock and sends no notifications, so it can inspect a workspace that
    /// another engine is running. It writes nothing but audit events.
    enum class Access { Run, ReadOnly };
    /// How long the engine will run. OneCommand omits the background work of a Session: AS4
    /// transfers, periodic checks that the database is writable, indexing and scheduled pruning.
    /// Maintenance also sends no alerts, and keeps the publisher from connecting to its broker.
    enum class Lifetime { Session, OneCommand, Maintenance };
    /// Takeover means that a standby replaces another engine. That engine used another folder, so
    /// the local lock file does not show whether it crashed.
    enum class Start { Normal, Takeover };
    /// With Restoring::Always, DeploymentService::deployAtStartup() ignores the setting
    /// deployAtStart.
    enum class Restoring { AsConfigured, Always };

    QString dataDir;
    Access access = Access::Run;
    /// A postgresql:// URL for a new workspace. If empty, an existing workspace uses its own
    /// database and a new one uses SQLite.
    QString database = {};
    /// The file with the workspace key; created for a new workspace if it does not exist. If empty,
    /// the key is in the workspace folder or in `keyring`.
    QString keyFile = {};
    std::shared_ptr<Keyring> keyring = {}; ///< Optional.
    int maxFrameBytes = 128 << 20; ///< The size limit of a TCP frame or HTTP response.
    /// ChannelService::findFreePort() suggests no port below this one.
    int lowestSuggestedPort = 0;
    /// How long Halt waits for a channel's threads before it reports that they are still running.
    std::chrono::milliseconds haltTimeout = std::chrono::minutes(1);
    /// How often a linked folder is checked for changes. If zero, that happens only on request.
    std::chrono::milliseconds folderPollInterval = std::chrono::seconds(1);
    /// With ReadOnly, passes an audit event to the running engine, whose writes could otherwise
    /// keep the database locked. If it is unset or fails, the event is written
    /// directly. Called on a background thread.
    std::function<Result<void>(const ServerEvent &)> forwardEvent = {};
    Lifetime lifetime = Lifetime::Session;
    Start start = Start::Normal;
    Restoring restoring = Restoring::AsConfigured;
    /// On PostgreSQL, called once on a background thread when another engine has taken over the
    /// database or is about to. It should end the process. If it is unset, the error is logged.
    std::function<void(const Error &)> onFenced = {};
    /// With Isolation::Isolated, a new workspace uses simulated receivers, and opening an existing
    /// ordinary workspace fails with Invalid. An existing isolated workspace ignores this option.
    Isolation isolation = Isolation::Ordinary;
    /// If the workspace is held, the port on which the embedded broker listens after the release.
    std::optional<int> brokerPortAtRelease = {};
};

/// The composition root of the engine: opens a workspace and owns its store, channels and services.
/// Only app/ and tests use this class; the UI sees the interfaces in engine/api.
///
/// Create and destroy it on one thread, where the services emit their signals. The accessors are
/// thread-safe, and their results are valid as long as the engine.
class Engine
{
public:
    /// Opens or creates a workspace, without deploying anything. Fails with Busy if another engine
    /// is running it, Newer if a later version wrote it, Invalid if its key is wrong or missing,
    /// Corrupt, or Io. An older workspace is upgraded first, even for ReadOnly.
    static Result<std::unique_ptr<Engine>> open(const EngineOptions &options);
    /// Blocks until no engine is alive on the workspace's PostgreSQL database, and closes the
    /// previous engine's remaining sessions. It first checks the folder, database and key, which
    /// can fail as in open(). It then calls `onWaiting`, and no longer fails. Usable from any
    /// thread if there is no keyring.
    static Result<void> awaitTakeover(const EngineOptions &options,
                                      const std::function<void()> &onWaiting);
    /// Creates the workspace that `options` describes from a backup, and blocks until it is done.
    /// It is held until DeploymentService::release().
    /// Fails with Invalid unless its folder and database are empty, and with Corrupt, Newer or Io.
    static Result<BackupReport> restore(const QString &backup, const EngineOptions &options);
    /// Re-encrypts a workspace with a new key. Its engine must be stopped. Blocks, and fails like
    /// millrace::rotateKey().
    static Result<RotatedKey> rotateKey(const EngineOptions &options);
    /// Releases the unused space of a workspace's database, and returns its size in bytes. Blocks.
    /// The errors are those of open(), including Busy while an engine is running.
    static Result<qint64> compact(EngineOptions options);
    /// Returns a test sender and listener that need no workspace, and so record no events.
    static std::shared_ptr<TestPeerService> createTestPeer();
    /// Cancels jobs, undeploys all channels and closes the store. To avoid blocking here, wait for
    /// beginShutdown() first.
    ~Engine();

    /// Calls DeploymentService::undeployAll(). If alerts are waiting, it first blocks for up to
    /// five seconds, because their recipients may be channels.
    QFuture<Result<void>> beginShutdown();

    const EngineServices &services() const;
    ChannelService &channels() const { return services().channels; }
    DeploymentService &deployment() const { return services().deployment; }
    MessageService &messages() const { return services().messages; }
    ConfigurationService &configuration() const { return services().configuration; }
    HistoryService &history() const { return services().history; }
    FolderService &folder() const { return services().folder; }
    MonitorService &monitor() const { return services().monitor; }
    StorageService &storage() const { return services().storage; }
    PreviewService &preview() const { return services().preview; }
    const SecretKey &recoveryKey() const { return services().recoveryKey; }
    QString dataDir() const { return services().dataDir; }

    /// Emits the signals for all changes made so far, instead of waiting for the next batch. Call
    /// it on the engine's thread. Needs no event loop.
    void flushNotifications();
    /// Blocks until the events published so far are in the event log and their alerts are sent.
    void flushEvents();

    /// Returns the version of the SQLite library.
    static QString databaseVersion();

private:
    struct Components;

    explicit Engine(std::unique_ptr<Components> components);

    const std::unique_ptr<Components> d;
};

} // namespace millrace
