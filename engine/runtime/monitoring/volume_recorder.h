// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/shared_promise.h"
#include "engine/model/monitoring/attention.h"
#include "engine/model/monitoring/statistics.h"
#include "engine/store/statistics/volume_history.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace millrace {

class ChannelRepository;
class DeploymentRecord;
class DeploymentRegistry;
class SqlMessageStore;

/// Updates the VolumeHistory once a minute, and reads it on request, on a thread and connection of
/// its own. It writes nothing while nothing happens. Failed updates are repeated.
///
/// Call start() and stop() from one thread. The other methods are thread-safe and do not block.
class VolumeRecorder
{
public:
    /// The arguments must outlive this object.
    VolumeRecorder(SqlMessageStore &store, const ChannelRepository &repository,
                   const DeploymentRegistry &deployments, DeploymentRecord &record)
        : m_store(store), m_repository(repository), m_deployments(deployments), m_record(record)
    {}

    /// Begins to record. Call it before any channel is deployed.
    void start();
    /// Saves what is only in memory, and ends the thread. Later reads fail with Stopped.
    void stop();
    /// Records the backlogs and outages among `incidents`, the result of findIncidents().
    void note(const std::vector<AttentionItem> &incidents, Timestamp now);
    /// See MonitorService::volume().
    QFuture<Result<std::vector<VolumeSeries>>> read(const VolumeRequest &request);

private:
    using Figures = std::map<ChannelId, VolumeBuckets>;
    using Read = std::pair<VolumeRequest, SharedPromise<Result<std::vector<VolumeSeries>>>>;

    void run(const std::stop_token &stop);
    void collect(Timestamp now);
    Result<void> save(VolumeHistory &history, Timestamp now);

    SqlMessageStore &m_store;
    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    DeploymentRecord &m_record;

    // Used only by m_thread, once that runs.
    bool m_isRecording = false;
    std::map<ChannelId, ChannelStatistics> m_statistics; ///< As of the last collect().
    bool m_hasNewStatistics = false; ///< They have changed since the last save().
    std::set<ChannelId> m_unstored; ///< The channels that then ran with storage disabled.
    Figures m_unsaved;

    std::mutex m_mutex; ///< Guards the members up to m_thread.
    std::condition_variable_any m_changed;
    std::deque<Read> m_reads;
    Figures m_noted; ///< Since the last collect().
    Figures m_peaks; ///< All that was noted in the current bucket.
    Timestamp m_currentBucket = 0;
    bool m_isStopped = false;
    std::jthread m_thread; ///< Started by start() or the first read.
};

} // namespace millrace
