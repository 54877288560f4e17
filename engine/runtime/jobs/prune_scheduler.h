// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/path_map.h"
#include "engine/base/result.h"
#include "engine/base/secret_key.h"
#include "engine/model/workspace/original.h"
#include "engine/model/workspace/pruner_settings.h"
#include "engine/store/backup/restore_hold.h"

#include <atomic>
#include <condition_variable>
#include <mutex>
#include <stop_token>
#include <thread>

namespace millrace {

class ChannelRepository;
class ConfigurationStore;
class DeploymentRegistry;
class EventBus;
class EventStore;
class MessageStore;
struct ChannelConfig;

/// Keeps the Data Pruner's settings and runs it over all channels, deployed or not, on schedule or
/// on request. The result for each channel is published as a server event. Thread-safe.
class PruneScheduler
{
public:
    /// The stores must outlive the scheduler.
    struct Stores
    {
        MessageStore &messages;
        ConfigurationStore &configuration;
        EventStore &events;
        SecretKey archiveKey; ///< For the archives of channels that use encryption.
        std::function<PathMap()> pathMap; ///< For the archive folder.
        const RestoreHold &hold;
    };
    /// The objects referred to must outlive this one.
    PruneScheduler(const ChannelRepository &channels, const DeploymentRegistry &deployments,
                   const Stores &stores, EventBus &bus);
    /// Calls close() and joins the scheduler thread.
    ~PruneScheduler();

    /// Starts the scheduler thread.
    void start();

    /// Reads the settings from the store. Fails with Io.
    Result<PrunerSettings> settings() const;
    /// Describes how `wanted` differs from the stored settings, for the event log.
    QStringList changesTo(const PrunerSettings &wanted) const;
    /// Saves the settings and reschedules. Fails with Invalid or Io.
    Result<void> setSettings(const PrunerSettings &settings,
                             const Original<PrunerSettings> &original = {});
    /// Returns a counter that increases whenever the settings are saved.
    int version() const { return m_settingsVersion; }

    /// Prunes on the calling thread, even if scheduling is disabled. Fails with Busy during another
    /// run, Stopped after close() or while the workspace is held, or Io. An error in one channel
    /// appears in its report and does not end the run.
    Result<std::vector<PruneReport>> run();
    /// Ends the current run after the block in progress.
    void halt();
    /// Like halt(), and also rejects further runs.
    void close();

private:
    void work(const std::stop_token &stop);
    void report(const PruneReport &report);
    void pruneEvents(int days);
    PruneReport pruneChannel(const ChannelConfig &channel, const PrunerSettings &settings,
                             const QString &archiveFolder, const std::stop_token &stop);

    const ChannelRepository &m_channels;
    const DeploymentRegistry &m_deployments;
    const Stores m_stores;
    EventBus &m_bus;

    std::mutex m_saveMutex; ///< Serializes saves. Locked before m_mutex.
    mutable std::mutex m_mutex;
    std::condition_variable_any m_changed;
    bool m_isRunning = false; ///< Guarded by m_mutex.
    bool m_isClosing = false; ///< Guarded by m_mutex.
    std::atomic<int> m_settingsVersion = 0; ///< Counts changes. Written under m_mutex.
    std::stop_source m_halt; ///< Replaced for each run. Guarded by m_mutex.
    std::jthread m_thread; ///< Declared last because it uses the other members.
};

} // namespace millrace
