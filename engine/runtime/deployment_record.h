// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/runtime/deployed_versions.h"

#include <atomic>
#include <map>
#include <mutex>
#include <set>

namespace millrace {

class ChannelRepository;
class MessageStore;

/// Decides which of two channels with the same port starts first. A later value takes precedence.
enum class PortClaim {
    None, ///< The channel has never run.
    Former, ///< It has run, but was stopped or paused, or has failed to start again.
    Current, ///< It is running, or was until a redeployment or shutdown.
};

/// Remembers across restarts which channels are deployed, with the version and the state requested
/// for each. A channel that failed to start is therefore started again.
///
/// Changes block until they are stored. A failure is only logged, because channels must remain
/// controllable while the database is in trouble. Thread-safe.
class DeploymentRecord
{
public:
    /// `store` must outlive this object.
    explicit DeploymentRecord(ConfigurationStore &store) : m_store(store), m_versions(store) {}

    /// Loads the record. If the workspace predates it, channels that have ever been deployed are
    /// added, and the others are marked for review. Fails with the stores' errors.
    Result<void> load(ChannelRepository &channels, MessageStore &messages);

    /// Returns the changes that leave no channel deployed, even if the record is damaged.
    static Result<StoredSettings> resetChanges(ConfigurationStore &store);

    /// Returns the state to restore, or nothing if the channel was not deployed.
    std::optional<InitialState> state(const ChannelId &id) const;
    /// Returns the channel's claim to its ports, from the starts since it entered the record.
    PortClaim portClaim(const ChannelId &id) const;
    const DeployedVersions &versions() const { return m_versions; }
    /// Records a deployment, in the channel's initial state.
    void add(const DeployedVersion &version);
    /// Returns the channels and times of the calls of add() since the last call of this method.
    std::vector<std::pair<ChannelId, Timestamp>> takeDeployments();
    /// Records the global deploy script that is about to run.
    void setGlobalDeployCode(const WorkspaceCode &code);
    /// Changes the state of a channel that is in the record.
    void update(const ChannelId &id, InitialState state);
    /// Records that the source of a channel in the record has started.
    void noteStart(const ChannelId &id);
    /// Records that it has failed to start.
    void noteFailedStart(const ChannelId &id);
    void remove(const ChannelId &id);

    /// Returns the destinations that a user has stopped. They outlast the channel's entry.
    std::set<MetaDataId> stoppedDestinations(const ChannelId &id) const;
    /// Replaces them. If that cannot be stored, it still holds until the engine ends.
    void setStoppedDestinations(const ChannelId &id, const std::set<MetaDataId> &stopped);

    /// Makes update() do nothing until thaw(), so that a shutdown leaves the states as they were.
    void freeze() { m_isFrozen = true; }
    void thaw() { m_isFrozen = false; }

private:
    enum class Starts { Succeeded, FailedLast, NeverSucceeded };
    struct Entry
    {
        InitialState state;
        Starts starts;

        bool operator==(const Entry &) const = default;
    };

    std::optional<Entry> entry(const ChannelId &id) const;
    Result<void> create(ChannelRepository &channels, MessageStore &messages);
    Result<void> write(const ChannelId &id, std::optional<Entry> wanted);
    void writeOrLog(const ChannelId &id, std::optional<Entry> wanted);

    ConfigurationStore &m_store;
    DeployedVersions m_versions;
    std::atomic<bool> m_isFrozen = false;
    std::mutex m_writeMutex; ///< Held while writing to the store; locked before m_mutex.
    mutable std::mutex m_mutex;
    std::map<ChannelId, Entry> m_entries; ///< As stored. Guarded by m_mutex.
    std::map<ChannelId, std::set<MetaDataId>> m_stoppedDestinations; ///< Guarded by m_mutex.
    std::vector<std::pair<ChannelId, Timestamp>> m_deployments; ///< Guarded by m_mutex.
};

} // namespace millrace
