// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/channel_state.h"

#include <map>
#include <mutex>
#include <tuple>

namespace millrace {

class ChannelRepository;
class ConnectionLog;
class ConnectorRegistry;
class DeploymentRecord;
class DeploymentRegistry;
class MessageStore;
class StoreMonitor;
struct ObservedChannel;
struct QueueState;

/// Combines the saved configuration, deployment state, connection states and statistics of
/// channels into snapshots. Reads only from memory and cannot fail. Thread-safe.
class StatusReporter
{
public:
    /// The arguments must outlive this object.
    StatusReporter(const ChannelRepository &repository, const DeploymentRegistry &deployments,
                   const ConnectionLog &connections, const ConnectorRegistry &connectors,
                   MessageStore &store, const StoreMonitor &storeMonitor)
        : m_repository(repository), m_deployments(deployments), m_connections(connections),
          m_connectors(connectors), m_store(store), m_storeMonitor(storeMonitor)
    {}

    /// Returns a snapshot of each channel, sorted by name.
    std::vector<ChannelSnapshot> snapshots() const;
    /// Like snapshots(), with what else the rules of attention need to know.
    std::vector<ObservedChannel> observe(const DeploymentRecord &record) const;
    /// Returns why the engine or one of its channels cannot store, or an empty string.
    QString storageProblem() const;
    /// Adds to `state` what its queue will do next. Its oldest message has had `refusals` so far.
    void addNextSteps(QueueState &state, int refusals) const;

private:
    ChannelSnapshot snapshot(const ChannelConfig &saved) const;
    bool hasSameContent(const ChannelConfig &saved, const ChannelConfig &deployed) const;

    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    const ConnectionLog &m_connections;
    const ConnectorRegistry &m_connectors;
    MessageStore &m_store;
    const StoreMonitor &m_storeMonitor;

    /// The last result of hasSameContent() for a channel, and the versions that it compared.
    struct Comparison
    {
        std::tuple<int, Timestamp, int, Timestamp> versions;
        bool isSame = false;
    };
    mutable std::mutex m_mutex; ///< No other lock is taken while it is held.
    mutable std::map<ChannelId, Comparison> m_comparisons; ///< Guarded by m_mutex.
};

} // namespace millrace
