// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/rules/condition_alerts.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <thread>

namespace millrace {

class AlertManager;
class CertificateStore;
class ConfigurationStore;
class DeploymentRecord;
class RestoreHold;
class StatusReporter;
class UndeliveredMonitor;
class VolumeRecorder;

/// Observes the workspace every ten seconds and on request. It applies the rules of attention,
/// fires the alerts on conditions, and passes backlogs and outages on to the history. What it must
/// remember across a restart is stored whenever it changes.
///
/// Call start() and stop() from one thread. check() is thread-safe.
class AttentionMonitor
{
public:
    /// What the monitor looks at. All of it must outlive the monitor.
    struct Sources
    {
        const StatusReporter &status;
        const DeploymentRecord &record;
        UndeliveredMonitor &undelivered;
        const CertificateStore &certificates;
        std::function<Result<QStringList>()> findDamaged; ///< Reads all stored configuration.
        const RestoreHold &hold;
        std::function<std::vector<PausedJob>()> pausedJobs; ///< Must not block.
    };

    /// The other arguments must outlive this object too.
    AttentionMonitor(const Sources &sources, ConfigurationStore &store, AlertManager &alerts,
                     VolumeRecorder &history)
        : m_sources(sources), m_store(store), m_alerts(alerts), m_history(history)
    {}

    /// Reads what the last run remembered, and begins to observe. Until then, check() has no
    /// effects. Requires AlertManager::start(). `damaged` names the items that were found damaged
    /// at the start. They are checked again for as long as there are any.
    void start(const QStringList &damaged);
    /// Stores what has changed, and ends the thread.
    void stop();
    /// Observes the workspace now. Blocks for at most the time of UndeliveredMonitor::read().
    Attention check();

private:
    struct State
    {
        IncidentStarts starts = {};
        std::vector<ActiveCondition> conditions = {};

        QString toJson() const;
        static State fromJson(const QString &json);
        bool operator==(const State &) const = default;
    };

    void run(const std::stop_token &stop, State saved);

    const Sources m_sources;
    ConfigurationStore &m_store;
    AlertManager &m_alerts;
    VolumeRecorder &m_history;

    /// Guards the members up to m_thread. It is held while observing, so that an older observation
    /// is never applied after a newer one.
    std::mutex m_mutex;
    std::condition_variable_any m_changed;
    State m_state;
    QStringList m_damaged;
    bool m_isStarted = false;
    std::jthread m_thread;
};

} // namespace millrace
