// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/base/worker_pool.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/monitoring/channel_state.h"
#include "engine/model/monitoring/engine_state.h"
#include "engine/model/monitoring/thread_activity.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>

namespace millrace {

class Channel;
class ChannelCompiler;
class ChannelRepository;
class ChannelTransitions;
class ConnectionLog;
class DeploymentChecks;
class DeploymentRecord;
class DeploymentRegistry;
class EventBus;
class GlobalScripts;
class MessageStore;
class SharedMap;
struct DeployedVersion;

/// Who has asked for a deployment, and what they have agreed to.
struct DeploymentRequest
{
    enum class Requester { User, Script };
    Requester requester = Requester::User;
    QStringList acceptedQueues = {}; ///< Of DeploymentReview::endangeredQueues.
    /// If set, it is told that a disabled channel was skipped, and the task then succeeds.
    std::function<void(const Error &)> onSkipped = {};
};

/// Runs the lifecycle tasks of individual channels, from deployment to removal.
///
/// The tasks of one channel run in order on its own thread; different channels proceed in
/// parallel. Each outcome is written to the event log, and an error also becomes the channel's
/// problem in the DeploymentRegistry. Thread-safe.
class ChannelDeployer
{
public:
    enum class Task {
        Deploy,
        Restore, ///< Deploys the version and state that the DeploymentRecord has.
        Undeploy,
        Start,
        Drain, ///< The first step in stopping a set; see Channel::drain(). Is not logged.
        Stop,
        Pause,
        Halt,
        StartConnector,
        StopConnector,
        Remove
    };
    /// Whether the task runs the global deploy and undeploy scripts (Alone) or its caller does.
    enum class Scope { Alone, PartOfSet };
    using Done = std::function<void(Result<void>)>;
    /// Receives the channel if it is deployed, and null otherwise.
    using Job = std::function<Result<void>(Channel *)>;

    /// The arguments must outlive this object. See EngineOptions for `haltTimeout`.
    ChannelDeployer(ChannelRepository &repository, DeploymentRegistry &deployments,
                    DeploymentRecord &record, const ChannelCompiler &compiler,
                    const DeploymentChecks &checks, GlobalScripts &globalScripts,
                    ConnectionLog &connections, MessageStore &store, EventBus &events,
                    ChannelTransitions &transitions, std::chrono::milliseconds haltTimeout);
    /// Rejects new tasks, waits for the queued ones and undeploys all channels.
    ~ChannelDeployer();

    static Task taskFor(ChannelAction action);

    /// Queues a task and calls `done` on the channel's thread afterward. For an unknown channel
    /// (NotFound) or during shutdown (Stopped), `done` is called at once. Halt interrupts the
    /// channel before it is queued. `connector` applies to StartConnector and StopConnector, and
    /// `request` to Deploy and Start. A saved version is deployed only if it passes the
    /// DeploymentChecks. Otherwise the version that was deployed keeps running, or is restored.
    void post(const ChannelId &id, Task task, Scope scope, const Done &done,
              MetaDataId connector = sourceMetaDataId, const DeploymentRequest &request = {});
    /// Runs `job` between the channel's tasks, so that its state cannot change, and waits for the
    /// result. Is rejected like post(). Must not be called from a task.
    Result<void> runJob(const ChannelId &id, const QString &name, const Job &job);
    /// Interrupts message processing and running scripts in those channels that are deployed.
    void interrupt(const std::vector<ChannelId> &ids);
    /// Interrupts message processing and running scripts in all channels.
    void interruptAll();
    /// Implements DeploymentService::retryQueue(), without waiting for the channel's tasks.
    Result<void> retryQueue(const ChannelId &id, MetaDataId destination) const;
    /// Implements DeploymentService::continueQueue(), without waiting for the channel's tasks.
    Result<void> continueQueue(const ChannelId &id, MetaDataId destination) const;

    /// Returns whether `task` would deploy the saved version of a disabled channel. post() does not
    /// run such a task.
    bool wouldDeployDisabled(const ChannelId &id, Task task) const;
    /// Logs and returns the reason for that. It does not become the channel's problem.
    Error skipDisabled(const ChannelId &id) const;
    /// Records and returns the error for a task that is skipped because the channel `cause` failed.
    Error skip(const ChannelId &id, Task task, const ChannelId &cause);
    /// Records and returns the error for a channel that is skipped because `owner`, which has the
    /// better claim to their port, has not finished starting.
    Error skipForPort(const ChannelId &id, const ChannelId &owner);
    /// Records and returns the error for a channel that is skipped because of the `clash` with
    /// another one, which has an equal claim to their port.
    Error skipForClash(const ChannelId &id, const QString &clash);
    /// Records and returns an error if the channel is deployed and its saved version could not
    /// replace it. See ChannelCompiler::checkRedeploy() for the first three arguments.
    std::optional<Error> checkRedeploy(const ChannelId &id,
                                       const std::vector<ChannelId> &undeployed,
                                       const std::vector<ChannelId> &deployed,
                                       const QStringList &acceptedQueues);
    /// Logs the scripts that route to a name that one of these channels is about to lose.
    void warnOfLostRoutes(const std::vector<ChannelId> &ids) const;
    /// Runs the saved global deploy script, or for Restore the one that ran last. `ids` are the
    /// channels that follow it.
    void runGlobalDeployScript(Task task, const std::vector<ChannelId> &ids);
    /// Warns, in the log and as the channel's problem, of undeployed channels with waiting
    /// messages.
    void reportStrandedMessages();
    /// Updates Deployment::changedCode of all channels. Slow after a save, and cheap otherwise.
    void compareSharedCode();

    bool isDeployed(const ChannelId &id) const;
    /// Returns what is deployed of a channel, or nothing if it is not deployed or that is not
    /// recorded. Blocks, and fails like DeployedVersions.
    Result<std::optional<DeployedVersion>> deployedVersion(const ChannelId &id) const;
    /// Returns the channels that are deployed or have unfinished tasks.
    std::vector<ChannelId> activeIds() const;
    /// Returns the non-empty global channel maps of deployed channels.
    std::vector<SharedMapState> globalChannelMaps() const;
    /// Returns Timings::totals() for all deployed channels.
    std::vector<ChannelTiming> timings() const;
    /// Returns WorkList::activities() for all deployed channels.
    std::vector<ThreadActivity> threadActivities() const;
    /// Returns the map of a deployed channel, which lives as long as this object, or else null.
    SharedMap *globalChannelMap(const ChannelId &id) const;
    /// Returns whether the deployment at startup is in progress.
    bool isInitialDeploy() const { return m_isInitialDeploy; }
    void setInitialDeploy(bool isInProgress) { m_isInitialDeploy = isInProgress; }

private:
    struct Worker;
    using Work = std::function<Result<void>(const ChannelConfig &)>;

    Worker &workerFor(const ChannelId &id) const;
    void enqueue(const ChannelId &id, const QString &name, const Work &work, const Done &done);
    Result<void> run(const ChannelConfig &config, Task task, Scope scope, MetaDataId connector,
                     const DeploymentRequest &request);
    bool deploysSaved(const ChannelId &id, Task task) const;
    Result<void> deploySaved(const ChannelId &id, Task task, Scope scope,
                             const DeploymentRequest &request);
    Result<void> deploy(const DeployedVersion &version, Task task, Scope scope,
                        const std::function<Result<void>()> &onceStopped = {});
    Result<void> restore(const ChannelId &id, Scope scope);
    void recordRequest(const ChannelId &id, Task task, Scope scope, MetaDataId connector);
    Result<void> startConnector(Channel &channel, MetaDataId connector);
    Result<void> stopConnector(Channel &channel, MetaDataId connector,
                               DeploymentRequest::Requester requester);
    void setStoppedDestinations(Channel &channel, const std::set<MetaDataId> &stopped);
    void applyStoppedDestinations(Channel &channel);
    QString nameOf(const ChannelId &id) const;
    void recordOutcome(const ChannelId &id, Task task, MetaDataId connector,
                       const Result<void> &outcome);
    void undeploy(const ChannelId &id, Scope scope);
    Done withHaltTimeout(const ChannelId &id, const Done &done);
    Error reportBlockedThreads(const ChannelId &id);
    Result<void> remove(const ChannelId &id);
    void report(const ChannelConfig &config, Task task, const Result<void> &outcome,
                MetaDataId connector = sourceMetaDataId);
    void publishState(const ChannelConfig &config, ChannelState state);

    ChannelRepository &m_repository;
    DeploymentRegistry &m_deployments;
    DeploymentRecord &m_record;
    const ChannelCompiler &m_compiler;
    const DeploymentChecks &m_checks;
    GlobalScripts &m_globalScripts;
    ConnectionLog &m_connections;
    MessageStore &m_store;
    EventBus &m_events;
    ChannelTransitions &m_transitions;
    const std::chrono::milliseconds m_haltTimeout;
    std::atomic<bool> m_isInitialDeploy = false;
    WorkerPool m_haltTimers;

    mutable std::mutex m_mutex; ///< Guards the members below.
    std::condition_variable m_taskFinished;
    bool m_closing = false;
    /// Never erased, because a channel is removed on its own worker's thread.
    std::map<ChannelId, std::unique_ptr<Worker>> m_workers;
};

} // namespace millrace
