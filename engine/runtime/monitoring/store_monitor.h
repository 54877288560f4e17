// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/store/disk_reserve.h"

#include <QDeadlineTimer>

#include <mutex>
#include <thread>

namespace millrace {

class ChannelRepository;
class DeploymentRegistry;
class EventBus;
class SqlMessageStore;

/// Finds out whether the engine can store, by trying it every two seconds, and
/// reports the beginning and the end of each outage. See docs/reference/operations.md.
///
/// Call start() and stop() from one thread.
class StoreMonitor
{
public:
    /// The arguments must outlive this object.
    StoreMonitor(SqlMessageStore &store, const ChannelRepository &repository,
                 const DeploymentRegistry &deployments, EventBus &events)
        : m_store(store), m_repository(repository), m_deployments(deployments), m_events(events)
    {}

    /// Begins to watch, on threads of its own. `disk` is that of a SQLite database.
    void start(std::optional<DiskReserve> disk);
    /// Waits for the trial write in progress, and ends the threads.
    void stop();
    /// Returns why nothing can be stored, or an empty string. Thread-safe and does not block.
    QString problem() const;

private:
    bool probe();
    void watch(const std::stop_token &token);
    void report(const QString &reason) const;

    SqlMessageStore &m_store;
    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    EventBus &m_events;
    std::optional<DiskReserve> m_disk;
    QDeadlineTimer m_writeDue; ///< Used only by m_prober.

    mutable std::mutex m_mutex; ///< Guards the next three members.
    QDeadlineTimer m_successDue{QDeadlineTimer::Forever};
    qint64 m_failures = 0; ///< Since the last success.
    QString m_lastError;

    std::jthread m_prober;
    std::jthread m_watchdog; ///< Separate, because a write to a frozen database blocks.
};

} // namespace millrace
