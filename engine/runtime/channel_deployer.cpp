// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/channel_deployer.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/thread_name.h"
#include "engine/channel/channel_tasks.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/channel_transitions.h"
#include "engine/runtime/connection_log.h"
#include "engine/runtime/deployment_checks.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/global_scripts.h"
#include "engine/store/message_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/event_log.h"

#include <QDateTime>

#include <atomic>
#include <future>

namespace millrace {

namespace {

struct TaskInfo
{
    QString name;
    std::optional<ChannelState> transition; // The channel's state while the task runs.
};

TaskInfo taskInfo(ChannelDeployer::Task task)
{
    using enum ChannelDeployer::Task;
    switch (task) {
    case Restore:
    case Deploy: return {u"Deploy"_s, ChannelState::Deploying};
    case Undeploy: return {u"Undeploy"_s, ChannelState::Undeploying};
    case Start: return {u"Start"_s, ChannelState::Starting};
    case Drain:
    case Stop: return {u"Stop"_s, ChannelState::Stopping};
    case Pause: return {u"Pause"_s, ChannelState::Pausing};
    case Halt: return {u"Halt"_s, ChannelState::Stopping};
    case StartConnector: return {u"Start"_s, std::nullopt};
    case StopConnector: return {u"Stop"_s, std::nullopt};
    case Remove: return {u"Remove"_s, ChannelState::Undeploying};
    }
    return {};
}

QString taskThreadName(const QString &task, const ChannelId &id)
{
    return u"Channel %1Task Thread on (%2)"_s.arg(task, id);
}

Error redeployError(const ChannelConfig &config, const ChannelProblem &problem)
{
    return {ErrorCode::Invalid,
            u"Channel \"%1\" was not deployed; the previous version keeps running. %2"_s.arg(
                config.name, problem.sentenceWithCode())};
}

// A started channel shows as paused while the engine holds its source, which Start cannot change.
Result<void> checkSourceRuns(const Channel &channel)
{
    const QString hold = channel.sourceHold();
    if (hold.isEmpty())
        return {};
    return Error{ErrorCode::Busy,
                 u"Channel \"%1\" will resume by itself when it can. %2"_s.arg(
                     channel.compiled().config.name, hold)};
}

} // namespace

struct ChannelDeployer::Worker
{
    SharedMap globalChannelMap; // Survives redeployment.
    int pendingTasks = 0; // Guarded by m_mutex.
    std::optional<int> lastDeployedRevision; // Survives undeployment. Used only by tasks.
    // Counts removals. Tasks queued behind one must not affect a new channel with the same ID.
    std::atomic<int> generation = 0;
    ChannelTasks tasks;
};

ChannelDeployer::ChannelDeployer(ChannelRepository &repository, DeploymentRegistry &deployments,
                                 DeploymentRecord &record, const ChannelCompiler &compiler,
                                 const DeploymentChecks &checks, GlobalScripts &globalScripts,
                                 ConnectionLog &connections, MessageStore &store, EventBus &events,
                                 ChannelTransitions &transitions,
                                 std::chrono::milliseconds haltTimeout)
    : m_repository(repository), m_deployments(deployments), m_record(record), m_compiler(compiler),
      m_checks(checks), m_globalScripts(globalScripts), m_connections(connections), m_store(store),
      m_events(events), m_transitions(transitions), m_haltTimeout(haltTimeout)
{}

ChannelDeployer::~ChannelDeployer()
{
    {
        std::unique_lock lock(m_mutex);
        m_closing = true; // From here on, m_workers is constant.
        for (const auto &entry : m_workers)
            m_taskFinished.wait(lock, [&entry] { return entry.second->pendingTasks == 0; });
    }
    for (const auto &[id, worker] : m_workers) {
        if (isDeployed(id))
            worker->tasks.post(taskThreadName(u"Undeploy"_s, id),
                               [this, channel = id] { undeploy(channel, Scope::PartOfSet); });
    }
    for (const auto &[id, worker] : m_workers)
        worker->tasks.finish();
}

ChannelDeployer::Task ChannelDeployer::taskFor(ChannelAction action)
{
    switch (action) {
    case ChannelAction::Deploy: return Task::Deploy;
    case ChannelAction::Undeploy: return Task::Undeploy;
    case ChannelAction::Start: return Task::Start;
    case ChannelAction::Stop: return Task::Stop;
    case ChannelAction::Pause: return Task::Pause;
    case ChannelAction::Halt: return Task::Halt;
    }
    return Task::Stop;
}

// The channel must have had a task.
ChannelDeployer::Worker &ChannelDeployer::workerFor(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    return *m_workers.at(id);
}

// `work` receives the version that is saved when its turn comes.
void ChannelDeployer::enqueue(const ChannelId &id, const QString &name, const Work &work,
                              const Done &done)
{
    if (!m_repository.find(id))
        return done(noSuchChannel(id));

    Worker *worker = nullptr;
    if (const std::lock_guard lock(m_mutex); !m_closing) {
        auto &entry = m_workers[id];
        if (!entry)
            entry = std::make_unique<Worker>();
        worker = entry.get();
        ++worker->pendingTasks;
    }

    if (!worker)
        return done(Error{ErrorCode::Stopped, u"The engine is closing"_s});
    const int generation = worker->generation;
    worker->tasks.post(taskThreadName(name, id), [this, worker, generation, id, work, done] {
        const auto config = generation == worker->generation ? m_repository.find(id) : nullptr;
        Result<void> outcome = config ? work(*config) : noSuchChannel(id);
        {
            const std::lock_guard lock(m_mutex);
            --worker->pendingTasks;
        }
        m_taskFinished.notify_all();
        done(std::move(outcome));
    });
}

void ChannelDeployer::post(const ChannelId &id, Task task, Scope scope, const Done &done,
                           MetaDataId connector, const DeploymentRequest &request)
{
    if (task == Task::Halt)
        interrupt({id});
    ChannelTransitions::Guard starting;
    if (task == Task::Deploy || task == Task::Restore || task == Task::Start)
        starting = m_transitions.begin(ChannelTransitions::Kind::Starting, {id});
    const auto work = [this, task, scope, connector, request, starting,
                       actor = Actor::current()](const ChannelConfig &config) -> Result<void> {
        const ActorScope requester(actor);
        const bool isByScript = request.requester == DeploymentRequest::Requester::Script;
        if (isByScript && deploysSaved(config.id, task))
            m_checks.readFolder(config); // The files may enable or disable the channel.
        if (wouldDeployDisabled(config.id, task)) {
            const Error reason = skipDisabled(config.id);
            if (!request.onSkipped)
                return reason;
            request.onSkipped(reason);
            return {};
        }

        m_deployments.beginTask(config.id, taskInfo(task).transition);
        recordRequest(config.id, task, scope, connector);
        Result<void> outcome = run(config, task, scope, connector, request);
        recordOutcome(config.id, task, connector, outcome);
        m_deployments.endTask(config.id, outcome ? QString() : outcome.error().message);
        if (task != Task::Drain)
            report(config, task, outcome, connector);
        return outcome;
    };
    enqueue(id, taskInfo(task).name, work, task == Task::Halt ? withHaltTimeout(id, done) : done);
}

// Returns a callback for the halt task. `done` is called when the task ends or its time is up. The
// task itself keeps waiting, so blocked threads never outlive their channel or meet a restart.
ChannelDeployer::Done ChannelDeployer::withHaltTimeout(const ChannelId &id, const Done &done)
{
    const auto promise = std::make_shared<std::promise<Result<void>>>();
    const auto timer = [this, id, done, halted = promise->get_future().share()] {
        if (halted.wait_for(m_haltTimeout) == std::future_status::ready)
            return done(halted.get());
        done(reportBlockedThreads(id));
    };
    if (!m_haltTimers.run(timer).valid())
        return done;
    return [promise](const Result<void> &outcome) { promise->set_value(outcome); };
}

Error ChannelDeployer::reportBlockedThreads(const ChannelId &id)
{
    QStringList threads;
    for (const QString &thread : ThreadName::all()) {
        if (thread.contains(u"(%1)"_s.arg(id)) && thread != taskThreadName(u"Halt"_s, id))
            threads << thread;
    }
    const QString name = nameOf(id);
    const Error error{
        ErrorCode::Timeout,
        u"Channel \"%1\" has not halted, and stops when these blocked threads return: %2"_s.arg(
            name, threads.isEmpty() ? taskThreadName(u"Halt"_s, id) : threads.join(u"; "_s))};
    m_deployments.setTaskProblem(id, error.message);
    Log::warning("engine", error.message, {{"channel", name}});
    m_events.publish(
        auditEvent(u"Threads left behind"_s, error, {{u"channel"_s, name}, {u"channelId"_s, id}}));
    return error;
}

Result<void> ChannelDeployer::runJob(const ChannelId &id, const QString &name, const Job &job)
{
    const auto promise = std::make_shared<std::promise<Result<void>>>();
    std::future<Result<void>> future = promise->get_future();
    const auto work = [this, &job](const ChannelConfig &config) {
        // The job may restart the channel.
        const auto starting = m_transitions.begin(ChannelTransitions::Kind::Starting, {config.id});
        return job(m_deployments.channel(config.id).get());
    };
    enqueue(id, name, work,
            [promise](const Result<void> &outcome) { promise->set_value(outcome); });
    return future.get();
}

Result<void> ChannelDeployer::run(const ChannelConfig &config, Task task, Scope scope,
                                  MetaDataId connector, const DeploymentRequest &request)
{
    const std::shared_ptr<Channel> channel = m_deployments.channel(config.id);

    // A script that restarts every paused channel would otherwise keep a crash loop going.
    const bool startsSource = task == Task::Start
        || (task == Task::StartConnector && connector == sourceMetaDataId);
    if (channel && startsSource && request.requester == DeploymentRequest::Requester::Script) {
        if (const QString problem = channel->crashProblem(); !problem.isEmpty())
            return Error{ErrorCode::Busy, problem};
    }

    // Nor may a watchdog or a deploy script send the queue that the user is holding back.
    const bool isScript = request.requester == DeploymentRequest::Requester::Script;
    if (task == Task::StartConnector && isScript
        && m_record.stoppedDestinations(config.id).contains(connector)) {
        return Error{
            ErrorCode::Busy,
            u"Destination %1 of \"%2\" was stopped by the user, so a script cannot start it."_s
                .arg(connector)
                .arg(config.name)};
    }

    switch (task) {
    case Task::Deploy: return deploySaved(config.id, task, scope, request);
    case Task::Restore: return restore(config.id, scope);
    case Task::Undeploy: undeploy(config.id, scope); return {};
    case Task::Remove: return remove(config.id);
    case Task::Start:
        if (!channel)
            return deploySaved(config.id, task, scope, request);
        if (channel->state() == ChannelState::Paused)
            RETURN_IF_ERROR(channel->resume());
        return channel->state() == ChannelState::Started ? checkSourceRuns(*channel)
                                                         : channel->start();
    case Task::Drain:
        if (channel)
            channel->drain();
        return {};
    case Task::Stop:
    case Task::Halt:
        if (!channel)
            return notDeployed(config.name);
        task == Task::Stop ? channel->stop() : channel->halt();
        return {};
    case Task::StartConnector:
        if (channel && connector == sourceMetaDataId && channel->state() == ChannelState::Started)
            RETURN_IF_ERROR(checkSourceRuns(*channel));
        return channel ? startConnector(*channel, connector) : notDeployed(config.name);
    case Task::StopConnector:
        return channel ? stopConnector(*channel, connector, request.requester)
                       : notDeployed(config.name);
    case Task::Pause: return channel ? channel->pause() : notDeployed(config.name);
    }
    return {};
}

Result<void> ChannelDeployer::startConnector(Channel &channel, MetaDataId connector)
{
    RETURN_IF_ERROR(channel.startConnector(connector));
    std::set<MetaDataId> stopped = m_record.stoppedDestinations(channel.config().id);
    stopped.erase(connector);
    setStoppedDestinations(channel, stopped);
    return {};
}

// As in OIE, what a script has stopped runs again when its channel starts.
Result<void> ChannelDeployer::stopConnector(Channel &channel, MetaDataId connector,
                                            DeploymentRequest::Requester requester)
{
    if (connector == sourceMetaDataId || requester == DeploymentRequest::Requester::Script)
        return channel.stopConnector(connector);

    // Recorded first, because the process may end while the destination finishes a send.
    const std::set<MetaDataId> before = m_record.stoppedDestinations(channel.config().id);
    std::set<MetaDataId> stopped = before;
    stopped.insert(connector);
    setStoppedDestinations(channel, stopped);
    const Result<void> outcome = channel.stopConnector(connector);
    if (!outcome)
        setStoppedDestinations(channel, before);
    return outcome;
}

void ChannelDeployer::setStoppedDestinations(Channel &channel, const std::set<MetaDataId> &stopped)
{
    m_record.setStoppedDestinations(channel.config().id, stopped);
    channel.keepStopped(stopped);
}

// A destination that is disabled or missing stays in the record, as a later version may bring it
// back. One that now sends without a queue does not: DeploymentChecks has asked for that.
void ChannelDeployer::applyStoppedDestinations(Channel &channel)
{
    std::set<MetaDataId> stopped = m_record.stoppedDestinations(channel.config().id);
    for (const auto &destination : channel.compiled().destinations) {
        if (!destination->queue())
            stopped.erase(destination->position().metaDataId);
    }
    setStoppedDestinations(channel, stopped);
}

// Runs before the task, so that the request holds even if the process ends while the task waits.
void ChannelDeployer::recordRequest(const ChannelId &id, Task task, Scope scope,
                                    MetaDataId connector)
{
    // Sets are also undeployed for shutdown and redeployment, so ChannelOperations decides there.
    if (task == Task::Remove || (task == Task::Undeploy && scope == Scope::Alone))
        return m_record.remove(id);
    const std::shared_ptr<Channel> channel = m_deployments.channel(id);
    if (!channel || connector != sourceMetaDataId)
        return;
    const ChannelState state = channel->state();
    if (task == Task::Stop || task == Task::Halt)
        m_record.update(id, InitialState::Stopped);
    else if (task == Task::Start || (task == Task::StartConnector && state == ChannelState::Paused))
        m_record.update(id, InitialState::Started);
    else if ((task == Task::Pause || task == Task::StopConnector) && state == ChannelState::Started)
        m_record.update(id, InitialState::Paused);
}

// Runs after the task, so that the next operation knows which channel has had a shared port.
void ChannelDeployer::recordOutcome(const ChannelId &id, Task task, MetaDataId connector,
                                    const Result<void> &outcome)
{
    const bool startsSource = task == Task::Deploy || task == Task::Restore || task == Task::Start
        || (task == Task::StartConnector && connector == sourceMetaDataId);
    if (!startsSource)
        return;

    // A refused deployment leaves the previous version running, and a source that the engine holds
    // resumes by itself. Neither is a failed start.
    const std::shared_ptr<Channel> channel = m_deployments.channel(id);
    const bool isRunning = channel
        && (channel->state() == ChannelState::Started || !channel->sourceHold().isEmpty());
    if (isRunning)
        m_record.noteStart(id);
    else if (!outcome)
        m_record.noteFailedStart(id);
}

Result<void> ChannelDeployer::restore(const ChannelId &id, Scope scope)
{
    const ChannelRepository::ConfigPtr trusted = m_repository.trusted(id);
    const std::optional<InitialState> state = m_record.state(id);
    if (!trusted || !state || isDeployed(id))
        return {}; // The user was faster.

    const auto recorded = m_record.versions().find(id);
    if (!recorded) {
        return Error{recorded.error().code,
                     u"Channel \"%1\" was not restored; deploy it again. %2"_s.arg(
                         trusted->name, recorded.error().message)};
    }

    DeployedVersion version = *recorded ? **recorded
                                        : DeployedVersion{*trusted, m_compiler.savedCode(id)};
    if (m_repository.needsReview(id)) {
        Log::warning("engine", u"The previous version runs until the imported one is deployed"_s,
                     {{"channel", trusted->name}});
    } else if (version.channel.revision != trusted->revision) {
        Log::warning("engine", u"The previous version runs until the saved one is deployed"_s,
                     {{"channel", trusted->name}});
    }

    version.channel.initialState = *state;
    return deploy(version, *recorded ? Task::Restore : Task::Deploy, scope);
}

void ChannelDeployer::runGlobalDeployScript(Task task, const std::vector<ChannelId> &ids)
{
    if (task == Task::Restore) {
        const auto recorded = m_record.versions().globalDeployCode();
        if (recorded && *recorded)
            return m_globalScripts.runDeploy(**recorded);
        if (!recorded) {
            Log::error("engine",
                       u"The saved global deploy script runs in place of the one that ran last. "_s
                           + recorded.error().message);
        }
    }
    const WorkspaceCode code = m_checks.withoutUnreviewedCode(m_globalScripts.savedDeployCode(),
                                                              ids);
    m_record.setGlobalDeployCode(code);
    m_globalScripts.runDeploy(code);
}

// `task` is Deploy or Start.
Result<void> ChannelDeployer::deploySaved(const ChannelId &id, Task task, Scope scope,
                                          const DeploymentRequest &request)
{
    const bool isByScript = request.requester == DeploymentRequest::Requester::Script;
    ASSIGN_OR_RETURN(const ChannelConfig config, m_repository.config(id));

    // Deploying approves an import, so it takes a user who has asked for just that.
    if (m_repository.needsReview(id) && (isByScript || task == Task::Start)) {
        return Error{ErrorCode::Invalid,
                     isByScript
                         ? u"A script can't deploy an imported channel before a user has"_s
                         : u"Channel \"%1\" was only imported; review it, then use deploy"_s.arg(
                               config.name)};
    }

    if (scope == Scope::Alone)
        m_checks.warnOfLostRoutes({id});
    // A script cannot accept anything, and must be able to bring back what it has just undeployed.
    if (isByScript && workerFor(id).lastDeployedRevision == config.revision)
        return deploy({config, m_compiler.savedCode(id)}, Task::Deploy, scope);

    // The first check spares a running channel. Only the second one sees all that it has queued.
    if (isDeployed(id))
        RETURN_IF_ERROR(m_checks.checkQueues(config, request.acceptedQueues));
    Result<void> checked;
    Result<void> outcome = deploy({config, m_compiler.savedCode(id)}, Task::Deploy, scope, [&] {
        checked = m_checks.checkQueues(config, request.acceptedQueues);
        return checked;
    });
    if (checked)
        return outcome;

    if (const auto recorded = m_record.versions().find(id); recorded && *recorded) {
        if (const Result<void> restored = restore(id, scope); !restored)
            return Error{restored.error().code,
                         u"%1 %2"_s.arg(checked.error().message, restored.error().message)};
    }
    return outcome;
}

// `task` is Restore if `version` is in the record already. `onceStopped` can refuse the deployment.
Result<void> ChannelDeployer::deploy(const DeployedVersion &version, Task task, Scope scope,
                                     const std::function<Result<void>()> &onceStopped)
{
    const ChannelConfig &config = version.channel;
    const auto fail = [this, &config](const Error &error) {
        publishState(config, ChannelState::Undeployed);
        return Error{error.code,
                     u"Channel \"%1\" was not deployed. %2"_s.arg(config.name, error.message)};
    };

    // Compile first, so that an invalid version does not take down the running one.
    auto output = m_compiler.compile(config, version.code, workerFor(config.id).globalChannelMap);
    if (const auto *problem = firstError(output.build.problems); problem && isDeployed(config.id))
        return redeployError(config, *problem);

    undeploy(config.id, scope);
    if (onceStopped)
        RETURN_IF_ERROR(onceStopped());
    if (scope == Scope::Alone)
        runGlobalDeployScript(task, {config.id});
    publishState(config, ChannelState::Deploying);
    const JavaChoice java = output.build.compiled.java;
    auto opened = Channel::open(std::move(output.build));
    if (!opened)
        return fail(opened.error());

    const std::shared_ptr<Channel> channel = std::move(*opened);
    // Register the channel before its deploy script runs, so that a halt can interrupt the script.
    m_deployments.setDeployment(config.id,
                                {channel, output.code, QDateTime::currentMSecsSinceEpoch(), {}});
    if (auto ran = channel->runDeployScript(); !ran) {
        m_deployments.setDeployment(config.id, {});
        return fail(ran.error());
    }

    if (const Result<void> approved = m_repository.approve(config); !approved) {
        Log::error("engine",
                   u"The imported version will not be restored after a restart. "_s
                       + approved.error().message,
                   {{"channel", config.name}});
    }

    if (task != Task::Restore)
        m_record.add(version);
    workerFor(config.id).lastDeployedRevision = config.revision;
    applyStoppedDestinations(*channel);

    // If only the start fails, the channel stays deployed and stopped.
    Result<void> started;
    if (config.initialState != InitialState::Stopped)
        m_deployments.beginTask(config.id, ChannelState::Starting);
    if (config.initialState == InitialState::Started)
        started = channel->start();
    else if (config.initialState == InitialState::Paused)
        started = channel->startPaused();
    else
        publishState(config, ChannelState::Stopped);
    if (!started)
        return Error{
            started.error().code,
            u"Channel \"%1\" was not started. %2"_s.arg(config.name, started.error().message)};

    Log::info("engine", u"Channel deployed"_s,
              {{"channel", config.name},
               {"revision", QString::number(config.revision)},
               {"java", java.text()}});
    return {};
}

void ChannelDeployer::undeploy(const ChannelId &id, Scope scope)
{
    const std::shared_ptr<Channel> channel = m_deployments.channel(id);
    if (!channel)
        return;
    channel->stop();
    publishState(channel->config(), ChannelState::Undeploying);
    channel->runUndeployScript();
    m_connections.clearStates(id);
    m_deployments.setDeployment(id, {});
    publishState(channel->config(), ChannelState::Undeployed);
    if (scope == Scope::Alone)
        m_globalScripts.runUndeploy();
}

Result<void> ChannelDeployer::remove(const ChannelId &id)
{
    undeploy(id, Scope::Alone);
    const Result<qint64> count = m_store.openReader()->count(id);
    // Delete the messages first, so that an interrupted removal can be repeated.
    if (auto removed = m_store.removeChannel(id);
        !removed && removed.error().code != ErrorCode::NotFound)
        return removed;
    if (count && *count > 0) {
        m_events.publish(auditEvent(u"Remove all messages"_s, {},
                                    {{u"channelId"_s, id}, {u"count"_s, QString::number(*count)}}));
    }
    RETURN_IF_ERROR(m_repository.remove(id));
    m_record.setStoppedDestinations(id, {});
    Worker &worker = workerFor(id);
    ++worker.generation;
    worker.lastDeployedRevision.reset();
    worker.globalChannelMap.clear();
    m_deployments.clearLastMessageDate(id);
    return {};
}

void ChannelDeployer::report(const ChannelConfig &config, Task task, const Result<void> &outcome,
                             MetaDataId connector)
{
    const QString name = taskInfo(task).name;
    if (!outcome)
        Log::error("engine", outcome.error().message, {{"channel", config.name}, {"task", name}});

    QMap<QString, QString> attributes{{u"channel"_s, config.name}, {u"channelId"_s, config.id}};
    if (task != Task::StartConnector && task != Task::StopConnector)
        return m_events.publish(auditEvent(name + u" channel"_s, outcome, attributes));

    const std::shared_ptr<Channel> deployed = m_deployments.channel(config.id);
    QString connectorName = QString::number(connector);
    if (const ConnectorConfig *found =
            (deployed ? deployed->config() : config).connector(connector))
        connectorName = found->isSource() ? u"Source"_s : found->name;
    attributes.insert(u"connector"_s, connectorName);
    m_events.publish(auditEvent(name + u" connector"_s, outcome, attributes));
}

void ChannelDeployer::publishState(const ChannelConfig &config, ChannelState state)
{
    m_events.publish(
        DeployedStateEvent{QDateTime::currentMSecsSinceEpoch(), config.id, config.name, state});
}

void ChannelDeployer::interrupt(const std::vector<ChannelId> &ids)
{
    const auto halting = m_transitions.begin(ChannelTransitions::Kind::Halting, ids);
    for (const ChannelId &id : ids) {
        if (const auto channel = m_deployments.channel(id))
            channel->interrupt();
    }
}

Result<void> ChannelDeployer::retryQueue(const ChannelId &id, MetaDataId destination) const
{
    if (const auto channel = m_deployments.channel(id))
        return channel->retryQueue(destination);
    const auto config = m_repository.find(id);
    return config ? notDeployed(config->name) : noSuchChannel(id);
}

Result<void> ChannelDeployer::continueQueue(const ChannelId &id, MetaDataId destination) const
{
    if (const auto channel = m_deployments.channel(id))
        return channel->continueQueue(destination);
    const auto config = m_repository.find(id);
    return config ? notDeployed(config->name) : noSuchChannel(id);
}

void ChannelDeployer::interruptAll()
{
    interrupt(m_repository.ids());
    m_globalScripts.interrupt();
}

bool ChannelDeployer::deploysSaved(const ChannelId &id, Task task) const
{
    return task == Task::Deploy || (task == Task::Start && !isDeployed(id));
}

bool ChannelDeployer::wouldDeployDisabled(const ChannelId &id, Task task) const
{
    const auto config = m_repository.find(id);
    return config && !config->enabled && deploysSaved(id, task);
}

Error ChannelDeployer::skipDisabled(const ChannelId &id) const
{
    QString text =
        u"Channel \"%1\" was skipped because it is disabled. Enable it to deploy it."_s.arg(
            nameOf(id));
    if (isDeployed(id))
        text += u" The previous version stays deployed."_s;
    Log::warning("engine", text);
    return {ErrorCode::Invalid, text};
}

Error ChannelDeployer::skipForPort(const ChannelId &id, const ChannelId &owner)
{
    const Error error{
        ErrorCode::Busy,
        u"Channel \"%1\" was skipped: \"%2\" has the same port, and is still starting"_s.arg(
            nameOf(id), nameOf(owner))};
    if (m_repository.find(id))
        m_deployments.setProblem(id, error.message);
    Log::warning("engine", error.message);
    return error;
}

Error ChannelDeployer::skipForClash(const ChannelId &id, const QString &clash)
{
    const Error error{ErrorCode::Busy, u"Channel \"%1\" was skipped: %2"_s.arg(nameOf(id), clash)};
    m_deployments.setProblem(id, error.message);
    Log::warning("engine", error.message);
    return error;
}

QString ChannelDeployer::nameOf(const ChannelId &id) const
{
    const auto config = m_repository.find(id);
    return config ? config->name : id;
}

Error ChannelDeployer::skip(const ChannelId &id, Task task, const ChannelId &cause)
{
    const bool isStarting = task == Task::Deploy || task == Task::Restore || task == Task::Start;
    const QString text = isStarting
        ? u"Channel \"%1\" was skipped: it depends on \"%2\", which did not start"_s
        : u"Channel \"%1\" keeps running: \"%2\", which depends on it, did not stop"_s;
    const Error error{ErrorCode::Stopped, text.arg(nameOf(id), nameOf(cause))};
    if (isStarting && m_repository.find(id))
        m_deployments.setProblem(id, error.message);
    Log::warning("engine", error.message);
    return error;
}

std::optional<Error> ChannelDeployer::checkRedeploy(const ChannelId &id,
                                                    const std::vector<ChannelId> &undeployed,
                                                    const std::vector<ChannelId> &deployed,
                                                    const QStringList &acceptedQueues)
{
    const auto config = m_repository.find(id);
    if (!config || !isDeployed(id))
        return std::nullopt;
    const auto problem = m_compiler.checkRedeploy(*config, undeployed, deployed);
    const Result<void> checked = problem ? Result<void>(redeployError(*config, *problem))
                                         : m_checks.checkQueues(*config, acceptedQueues);
    if (checked)
        return std::nullopt;
    const Error error = checked.error();
    m_deployments.setProblem(id, error.message);
    report(*config, Task::Deploy, error);
    return error;
}

void ChannelDeployer::warnOfLostRoutes(const std::vector<ChannelId> &ids) const
{
    m_checks.warnOfLostRoutes(ids);
}

void ChannelDeployer::reportStrandedMessages()
{
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    for (const auto &config : m_repository.all()) {
        if (isDeployed(config->id))
            continue;
        qint64 waiting = m_store.statistics(config->id).channel.current.queued;
        if (const auto source = reader->queueExtent(config->id, sourceMetaDataId,
                                                    MessageStatus::Received))
            waiting += source->count;
        if (waiting == 0)
            continue;
        const QString text = u"The channel is not deployed, but has queued messages (%1)"_s.arg(
            waiting);
        Log::warning("engine", text, {{"channel", config->name}});
        if (m_deployments.entry(config->id).problem.isEmpty())
            m_deployments.setProblem(config->id, text);
    }
}

void ChannelDeployer::compareSharedCode()
{
    const int version = m_compiler.sharedCodeVersion();
    for (const auto &config : m_repository.all()) {
        const Deployment deployment = m_deployments.entry(config->id).deployment;
        if (!deployment.code || deployment.comparedVersion >= version)
            continue;
        const QStringList changed = deployment.code->changesTo(m_compiler.sharedCode(*config));
        m_deployments.setChangedCode(config->id, *deployment.code, version, changed);
    }
}

Result<std::optional<DeployedVersion>> ChannelDeployer::deployedVersion(const ChannelId &id) const
{
    if (!isDeployed(id))
        return std::optional<DeployedVersion>();
    return m_record.versions().find(id);
}

bool ChannelDeployer::isDeployed(const ChannelId &id) const
{
    return m_deployments.channel(id) != nullptr;
}

std::vector<ChannelId> ChannelDeployer::activeIds() const
{
    const auto hasTasks = [this](const ChannelId &id) {
        const std::lock_guard lock(m_mutex);
        const auto found = m_workers.find(id);
        return found != m_workers.end() && found->second->pendingTasks > 0;
    };
    std::vector<ChannelId> ids = m_repository.ids();
    // In this order, a deployment that finishes between the two checks is not missed.
    std::erase_if(ids, [&](const ChannelId &id) { return !hasTasks(id) && !isDeployed(id); });
    return ids;
}

SharedMap *ChannelDeployer::globalChannelMap(const ChannelId &id) const
{
    return isDeployed(id) ? &workerFor(id).globalChannelMap : nullptr;
}

std::vector<SharedMapState> ChannelDeployer::globalChannelMaps() const
{
    std::vector<SharedMapState> maps;
    for (const ChannelId &id : m_repository.ids()) {
        if (!isDeployed(id))
            continue;
        if (ValueMap values = workerFor(id).globalChannelMap.snapshot(); !values.isEmpty())
            maps.push_back({id, std::move(values)});
    }
    return maps;
}

std::vector<ThreadActivity> ChannelDeployer::threadActivities() const
{
    std::vector<ThreadActivity> rows;
    for (const ChannelId &id : m_repository.ids()) {
        const auto deployed = m_deployments.channel(id);
        if (!deployed)
            continue;
        for (ThreadActivity &activity : deployed->compiled().work->activities())
            rows.emplace_back(std::move(activity)).channelId = id;
    }
    return rows;
}

std::vector<ChannelTiming> ChannelDeployer::timings() const
{
    std::vector<ChannelTiming> rows;
    for (const ChannelId &id : m_repository.ids()) {
        if (const auto deployed = m_deployments.channel(id))
            std::ranges::move(deployed->compiled().timings->totals(id), std::back_inserter(rows));
    }
    return rows;
}

} // namespace millrace
