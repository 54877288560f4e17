// SPDX-License-Identifier: GPL-3.0-or-later
// How a Channel starts and stops. The path of a message begins in channel_dispatch.cpp.
#include "engine/channel/channel.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/base/thread_name.h"
#include "engine/channel/channel_builder.h"
#include "engine/channel/destination.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/faults/recovery.h"
#include "engine/channel/queue/destination_queue.h"
#include "engine/channel/queue/queue_addresses.h"
#include "engine/channel/scripts/script_contexts.h"

#include <QDateTime>
#include <QScopeGuard>

#include <algorithm>

namespace millrace {

Channel::Channel(CompiledChannel compiled)
    : m_compiled(std::move(compiled)),
      m_state(m_compiled.events, m_compiled.config.id, m_compiled.config.name)
{
    m_compiled.storeOutage = &m_storeOutage;
    for (const auto &context : m_compiled.connectorContexts)
        context->attach(*this);
}

Channel::~Channel()
{
    if (m_state != ChannelState::Stopped)
        stop();
    waitForDeliveryCommits();
}

Result<std::unique_ptr<Channel>> Channel::build(const ChannelConfig &config,
                                                const ChannelServices &services,
                                                SharedMap &globalChannelMap)
{
    return open(buildChannel(config, services, globalChannelMap));
}

Result<std::unique_ptr<Channel>> Channel::open(ChannelBuild build)
{
    if (const ChannelProblem *error = firstError(build.problems))
        return Error{ErrorCode::Invalid, error->sentenceWithCode()};
    const ChannelConfig &config = build.compiled.config;
    for (const ChannelProblem &warning : build.problems)
        Log::warning("channel", warning.sentenceWithCode(), {{"channel", config.name}});
    RETURN_IF_ERROR(build.compiled.store->openChannel(config.id, config.metaDataColumns));
    return std::unique_ptr<Channel>(new Channel(std::move(build.compiled)));
}

Result<void> Channel::runDeployScript()
{
    if (m_compiled.config.clearGlobalChannelMap)
        m_compiled.globalChannelMap->clear();
    if (!m_compiled.deployScript.valid())
        return {};
    const WorkList::Scope running(*m_compiled.work, {ChannelWork::Kind::DeployScript});
    ScriptContext context = lifecycleScriptContext(m_compiled, haltToken());
    if (auto outcome = m_compiled.scripts->runLifecycle(m_compiled.deployScript, context);
        outcome.failure) {
        const QString text = outcome.failure->text(u"Deploy script"_s);
        publishError(m_compiled, ErrorEventType::DeployScript, text);
        return Error{ErrorCode::Script, text};
    }
    return {};
}

void Channel::runUndeployScript()
{
    if (!m_compiled.undeployScript.valid())
        return;
    const WorkList::Scope running(*m_compiled.work, {ChannelWork::Kind::UndeployScript});
    ScriptContext context = lifecycleScriptContext(m_compiled, haltToken());
    context.loggerName = "undeploy";
    if (auto outcome = m_compiled.scripts->runLifecycle(m_compiled.undeployScript, context);
        outcome.failure) {
        const QString text = outcome.failure->text(u"Undeploy script"_s);
        publishError(m_compiled, ErrorEventType::UndeployScript, text);
        Log::error("channel", text, {{"channel", m_compiled.config.name}});
    }
}

// Starts everything but the source. Unfinished messages are recovered first to preserve order.
Result<void> Channel::startPipeline()
{
    m_state = ChannelState::Starting;
    {
        const std::lock_guard lock(m_mutex);
        m_permits = std::make_shared<FairSemaphore>(m_compiled.sourceSettings.processingThreads);
        m_draining = newStopSource();
    }

    m_pool = std::make_unique<WorkerPool>();
    for (const auto &destination : m_compiled.destinations) {
        // The queue of a stopped destination still takes messages.
        const bool staysStopped = destination->queue()
            && m_keptStopped.contains(destination->position().metaDataId);
        const Result<void> started = staysStopped ? destination->queue()->load(*m_compiled.store)
                                                  : destination->start(m_compiled);
        if (!started)
            return abandonStart({started.error().code,
                                 u"Destination \"%1\": %2"_s.arg(destination->config().name,
                                                                 started.error().message)});
    }

    if (m_compiled.execution == Execution::Preview)
        return {};
    warnOfBacklog();
    warnOfRedirectedQueues(*this);
    if (m_compiled.crashCounts)
        m_compiled.crashCounts->coverUpTo(QDateTime::currentMSecsSinceEpoch());

    m_awaitedInputs.holdUndelivered();

    // Recover before starting the queues, so that queued messages cannot overtake older ones.
    if (auto recovered = recover(); !recovered)
        return abandonStart(recovered.error());
    checkForCrashLoop();

    m_admitsAwaited = true;
    for (const auto &destination : m_compiled.destinations) {
        if (!destination->isStarted())
            continue;
        if (auto started = destination->startQueue(m_compiled, haltToken()); !started)
            return abandonStart(started.error());
    }

    if (auto started = m_sourceQueue.start(*m_pool, haltToken()); !started)
        return abandonStart({started.error().code, u"Source queue: "_s + started.error().message});
    if (haltToken().stop_requested())
        return abandonStart(
            {ErrorCode::Stopped,
             u"Channel \"%1\" was halted while starting"_s.arg(m_compiled.config.name)});
    return {};
}

void Channel::checkForCrashLoop()
{
    m_isPausedByCrashes = m_compiled.crashCounts
        && m_compiled.crashCounts->isSourceExhausted(m_compiled.config.id);
    if (!m_isPausedByCrashes)
        return;
    Log::error("channel", u"The source is paused, because its input keeps crashing the engine"_s,
               {{"channel", m_compiled.config.name}});
    publishError(m_compiled, ErrorEventType::SourceConnector, crashProblem());
    publishWarningEvent(m_compiled, u"Source paused after crashes"_s, u"details"_s, crashProblem());
}

QString Channel::crashProblem() const
{
    if (!m_isPausedByCrashes)
        return {};
    return u"The source is paused, because the engine ended or had to be halted at least %1 "
           "times while processing input that may be offered again. Remove that input or correct "
           "the "
           "channel, then start the channel."_s.arg(CrashCounts::limit);
}

// Such messages stay QUEUED until the queue is enabled again or the user removes them.
void Channel::warnOfBacklog() const
{
    for (const auto &[connector, counters] :
         m_compiled.store->statistics(m_compiled.config.id).connectors) {
        const bool isDrained = std::any_of(
            m_compiled.destinations.begin(), m_compiled.destinations.end(),
            [id = connector](const auto &destination) {
                return destination->position().metaDataId == id && destination->queue();
            });
        if (connector != sourceMetaDataId && counters.lifetime.queued > 0 && !isDrained) {
            Log::warning(
                "channel",
                u"Messages are queued for a destination whose queue is off; they are not sent"_s,
                {{"channel", m_compiled.config.name},
                 {"connector", QString::number(connector)},
                 {"messages", QString::number(counters.lifetime.queued)}});
        }
    }
}

Error Channel::abandonStart(Error error)
{
    m_admitsAwaited = false;
    waitUntilEmpty();
    stopPipeline();
    m_state = ChannelState::Stopped;
    return error;
}

// A store error is only logged, so that the channel still starts.
Result<void> Channel::recover()
{
    Result<void> recovered;
    auto task = m_pool->run([&] {
        const ThreadName name(u"Recovery Task Thread on "_s + m_compiled.threadSuffix);
        recovered = recoverMessages(m_compiled, *m_pool, haltToken(), [this] {
            m_admitsAwaited = true; // Recovery has chosen its messages and ignores new ones.
            const std::lock_guard lock(m_mutex);
            m_recoveringSince = std::chrono::steady_clock::now();
        });
        const std::lock_guard lock(m_mutex);
        m_recoveringSince.reset();
    });
    if (!task.valid())
        return Error{ErrorCode::Busy, u"No thread could be started for recovery"_s};
    task.wait();
    if (recovered || recovered.error().code == ErrorCode::Stopped)
        return recovered;
    Log::error("channel", u"Messages could not be recovered"_s,
               {{"channel", m_compiled.config.name}, Log::reason(recovered.error())});
    return {};
}

std::optional<std::chrono::steady_clock::time_point> Channel::recoveringSince() const
{
    const std::lock_guard lock(m_mutex);
    return m_recoveringSince;
}

Result<void> Channel::start()
{
    if (m_state != ChannelState::Stopped)
        return Error{ErrorCode::Invalid,
                     u"Channel \"%1\" is not stopped"_s.arg(m_compiled.config.name)};
    RETURN_IF_ERROR(startPipeline());
    if (m_isPausedByCrashes) {
        m_state = ChannelState::Paused;
        return {};
    }

    // The source may dispatch before its start() returns.
    m_state = ChannelState::Started;
    if (auto started = startSource(); !started) {
        stop();
        return Error{started.error().code,
                     u"Source (%1): %2"_s.arg(m_compiled.config.source.transportName,
                                              started.error().message)};
    }
    return {};
}

Result<void> Channel::startPaused()
{
    RETURN_IF_ERROR(startPipeline());
    m_state = ChannelState::Paused;
    return {};
}

Result<void> Channel::startSource()
{
    const WorkList::Scope running(*m_compiled.work, {ChannelWork::Kind::SourceConnector});
    m_inputsSinceStart = 0;
    return m_source.start();
}

void Channel::stopSource()
{
    const WorkList::Scope running(*m_compiled.work, {ChannelWork::Kind::SourceConnector});
    m_source.stop();
}

void Channel::drain()
{
    if (m_state == ChannelState::Stopped || m_state == ChannelState::Stopping)
        return;
    m_admitsAwaited = m_state == ChannelState::Started;
    m_state = ChannelState::Stopping;
    std::unique_lock lock(m_mutex);
    std::stop_source draining = m_draining;
    lock.unlock();
    draining.request_stop(); // Runs callbacks, so it must be outside the lock.
    stopSource();
    waitUntilEmpty();
    m_sourceQueue.stop();
    for (const auto &destination : m_compiled.destinations) {
        if (destination->queue())
            destination->stop();
    }
}

void Channel::stop()
{
    if (m_state == ChannelState::Stopped)
        return;
    drain();
    m_admitsAwaited = false;
    waitUntilEmpty();
    stopPipeline();
    waitForDeliveryCommits();
    m_state = ChannelState::Stopped;
    endHalt();
}

void Channel::interrupt()
{
    std::stop_source halt = newStopSource();
    {
        const std::lock_guard lock(m_mutex);
        halt = m_halt;
    }
    halt.request_stop(); // Runs callbacks, so it must be outside the lock.
    m_compiled.scripts->requestStop();
    m_compiled.source->interrupt();
}

// A stop, and thus the exit of the process, must not depend on the database coming back.
void Channel::interruptIfStopping()
{
    if (m_state == ChannelState::Stopping)
        interrupt();
}

void Channel::halt()
{
    if (m_state == ChannelState::Stopped) {
        endHalt();
        return;
    }
    m_state = ChannelState::Stopping;
    interrupt();
    m_admitsAwaited = false;
    m_source.halt();
    for (const auto &destination : m_compiled.destinations)
        destination->halt();
    waitUntilEmpty();
    stopPipeline();
    waitForDeliveryCommits();
    m_state = ChannelState::Stopped;
    endHalt();
}

// Clears the halt request. This is not done in start(), which would lose a halt that arrives while
// the start is pending.
void Channel::endHalt()
{
    {
        const std::lock_guard lock(m_mutex);
        m_halt = newStopSource();
    }
    m_compiled.scripts->reset();
}

Result<void> Channel::pause()
{
    if (m_state != ChannelState::Started)
        return Error{ErrorCode::Invalid,
                     u"Channel \"%1\" is not started"_s.arg(m_compiled.config.name)};
    m_state = ChannelState::Pausing;
    stopSource();
    m_state = ChannelState::Paused;
    return {};
}

Result<void> Channel::resume()
{
    if (m_state != ChannelState::Paused)
        return Error{ErrorCode::Invalid,
                     u"Channel \"%1\" is not paused"_s.arg(m_compiled.config.name)};
    if (m_isPausedByCrashes.exchange(false))
        m_compiled.crashCounts->resetSource(m_compiled.config.id);
    m_state = ChannelState::Started;
    auto started = startSource();
    if (!started)
        m_state = ChannelState::Paused;
    return started;
}

Result<Destination *> Channel::destinationToSwitch(MetaDataId metaDataId) const
{
    if (m_state != ChannelState::Started && m_state != ChannelState::Paused)
        return Error{ErrorCode::Invalid,
                     u"Channel \"%1\" is not started"_s.arg(m_compiled.config.name)};
    for (const auto &destination : m_compiled.destinations) {
        if (destination->position().metaDataId == metaDataId)
            return destination.get();
    }
    return Error{ErrorCode::NotFound,
                 u"Channel \"%1\" has no enabled destination %2"_s.arg(m_compiled.config.name)
                     .arg(metaDataId)};
}

Result<void> Channel::startConnector(MetaDataId metaDataId)
{
    if (metaDataId == sourceMetaDataId)
        return resume();
    ASSIGN_OR_RETURN(const auto destination, destinationToSwitch(metaDataId));
    if (destination->isStarted())
        return {};
    RETURN_IF_ERROR(destination->start(m_compiled));
    auto sending = destination->startQueue(m_compiled, haltToken());
    if (!sending)
        destination->stop();
    return sending;
}

Result<void> Channel::stopConnector(MetaDataId metaDataId)
{
    if (metaDataId == sourceMetaDataId)
        return pause();
    ASSIGN_OR_RETURN(const auto destination, destinationToSwitch(metaDataId));
    if (!destination->queue()) {
        return Error{ErrorCode::Invalid,
                     u"Destination \"%1\" has no queue, so it can't be stopped separately"_s.arg(
                         destination->config().name)};
    }
    destination->stop();
    return {};
}

Result<void> Channel::retryQueue(MetaDataId metaDataId) const
{
    ASSIGN_OR_RETURN(const auto destination, destinationToSwitch(metaDataId));
    const QString &name = destination->config().name;
    if (!destination->queue())
        return Error{ErrorCode::Invalid, u"Destination \"%1\" has no queue"_s.arg(name)};
    if (!destination->isStarted())
        return Error{ErrorCode::Invalid, u"Destination \"%1\" is stopped"_s.arg(name)};
    destination->connector().discardToken();
    destination->queue()->retryNow();
    return {};
}

Result<void> Channel::continueQueue(MetaDataId metaDataId) const
{
    ASSIGN_OR_RETURN(const auto destination, destinationToSwitch(metaDataId));
    if (destination->queue() && destination->isStarted())
        RETURN_IF_ERROR(destination->queue()->giveUpLimit().reset(*compiled().store));
    return retryQueue(metaDataId);
}

// The source queue stops first, so that its last messages still reach running destinations.
void Channel::stopPipeline()
{
    m_sourceQueue.stop();
    for (const auto &destination : m_compiled.destinations)
        destination->stop();
    if (m_pool)
        m_pool->shutDown();
}

std::stop_token Channel::haltToken()
{
    const std::lock_guard lock(m_mutex);
    return m_halt.get_token();
}

void Channel::waitUntilEmpty()
{
    std::unique_lock lock(m_mutex);
    m_left.wait(lock, [this] { return m_activeDispatches == 0; });
}

void Channel::invalidateQueues()
{
    m_sourceQueue.invalidate();
    for (const auto &destination : m_compiled.destinations) {
        if (destination->queue())
            destination->queue()->buffer().invalidate();
    }
}

} // namespace millrace
