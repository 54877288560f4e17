// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/channel.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/base/thread_name.h"
#include "engine/channel/batch.h"
#include "engine/channel/channel_builder.h"
#include "engine/channel/crash_counts.h"
#include "engine/channel/destination.h"
#include "engine/channel/error_events.h"
#include "engine/channel/message_processor.h"
#include "engine/channel/message_warnings.h"
#include "engine/channel/queue/destination_queue.h"
#include "engine/channel/queue/queue_addresses.h"
#include "engine/channel/queue/queue_correction.h"
#include "engine/channel/recovery.h"
#include "engine/channel/reprocessing/stored_content_sender.h"
#include "engine/channel/response_selector.h"
#include "engine/channel/script_contexts.h"
#include "engine/channel/unfinished_message.h"

#include <QDateTime>
#include <QScopeGuard>

#include <algorithm>
#include <iterator>

namespace millrace {

namespace {

// Keeps the destination queues from sending a message while reprocessing overwrites it.
class Withdrawal
{
public:
    // Blocks until no queue thread of the `chosen` destinations holds the message, if it has an ID.
    Withdrawal(const CompiledChannel &compiled, MessageId messageId,
               const std::optional<std::vector<MetaDataId>> &chosen, const std::stop_token &halted)
        : m_messageId(messageId)
    {
        if (messageId == 0)
            return;
        for (const auto &destination : compiled.destinations) {
            const MetaDataId md = destination->position().metaDataId;
            if (!destination->queue()
                || (chosen && std::find(chosen->begin(), chosen->end(), md) == chosen->end()))
                continue;
            m_queues.push_back(destination->queue());
            m_isComplete = destination->queue()->buffer().withdraw(m_messageId, halted)
                && m_isComplete;
        }
    }
    Withdrawal(const Withdrawal &) = delete;
    Withdrawal &operator=(const Withdrawal &) = delete;
    ~Withdrawal()
    {
        for (const auto &queue : m_queues) {
            queue->buffer().readmit(m_messageId);
            if (!m_isOverwritten)
                queue->buffer().invalidate(); // Reload the withdrawn row.
        }
    }

    bool isComplete() const { return m_isComplete; } // False if interrupted by a halt.
    void setOverwritten() { m_isOverwritten = true; }

private:
    MessageId m_messageId = 0;
    std::vector<std::shared_ptr<DestinationQueue>> m_queues;
    bool m_isComplete = true;
    bool m_isOverwritten = false;
};

using DeliveryCommits = std::vector<std::pair<MessageId, PendingCommits>>;

void awaitDeliveries(const CompiledChannel &compiled, DeliveryCommits deliveries)
{
    for (auto &[messageId, commits] : deliveries) {
        if (auto settled = commits.waitUntilWritten(); !settled) {
            Log::error("channel", u"A delivered response could not be stored"_s,
                       {{"channel", compiled.config.name},
                        {"message", QString::number(messageId)},
                        Log::reason(settled.error())});
        }
    }
}

void applyWarningPolicy(const CompiledChannel &compiled, RawMessage &raw)
{
    if (!raw.error.isEmpty())
        return;
    const Result<void> allowed = compiled.warningPolicy.check(
        inputWarnings(raw, compiled.mappedTitles));
    if (!allowed)
        raw.error = allowed.error().message;
}

void logNotStored(const MessageProcessor &processor, const CompiledChannel &compiled,
                  const Error &error)
{
    Log::error("channel", u"A message could not be stored completely"_s,
               {{"channel", compiled.config.name},
                {"message", QString::number(processor.source().messageId)},
                Log::reason(error)});
}

// Returns how long a message of a batch input waits for the source queue before it joins it.
std::optional<std::chrono::milliseconds> maxWaitOf(const SourceSettings &settings,
                                                   const StreamOptions &options,
                                                   const BatchPosition &place)
{
    if (!options.earlyReply.maxWait)
        return std::nullopt;
    if (responseKind(settings) == ResponseKind::Receipt)
        return std::chrono::milliseconds(0);
    // The sender of one message may rely on the status of its delivery. If it repeats the message
    // meanwhile, the queue does not grow, whereas each repeated batch would prolong the next wait.
    const bool isSingle = place.sequenceId == 1 && place.isLast;
    const bool awaitsDelivery = responseKind(settings) == ResponseKind::DeliveryStatus
        && (isSingle || !settings.firstResponse);
    return awaitsDelivery ? std::nullopt : options.earlyReply.maxWait;
}

QString senderAddressOf(const RawMessage &raw)
{
    const auto address = raw.sourceMap.constFind(u"remoteAddress"_s);
    const auto port = raw.sourceMap.constFind(u"remotePort"_s);
    if (address == raw.sourceMap.cend() || port == raw.sourceMap.cend())
        return {};
    return address.value().toText() + u':' + port.value().toText();
}

QString dispatchThreadName(const CompiledChannel &compiled)
{
    return u"Channel Dispatch Thread on %1 < %2"_s.arg(compiled.threadSuffix,
                                                       ThreadName::current());
}

} // namespace

// Keeps stop() waiting for a dispatch while it exists.
class Channel::ActiveDispatch
{
public:
    // The caller has already incremented m_activeDispatches.
    explicit ActiveDispatch(Channel &channel) : m_channel(channel) {}
    ActiveDispatch(const ActiveDispatch &) = delete;
    ActiveDispatch &operator=(const ActiveDispatch &) = delete;
    ~ActiveDispatch()
    {
        const std::lock_guard lock(m_channel.m_mutex);
        --m_channel.m_activeDispatches;
        m_channel.m_left.notify_all();
    }

private:
    Channel &m_channel;
};

// Counts a crash during the first input after the source has started, which is when unconfirmed
// input comes back. Recovery cannot count it if no message was stored, or too little to process it
// again. Other senders may be quicker, so a channel that cannot recover also counts the inputs that
// follow, each by its content.
class Channel::InputCrashCount
{
public:
    InputCrashCount(Channel &channel, const RawMessage &input, Admission admission)
    {
        CrashCounts *const counts = channel.m_compiled.crashCounts;
        const bool isFromSource = !input.trail
            && (admission == Admission::Source || admission == Admission::NextOfBatch);
        if (!counts || !isFromSource)
            return;

        constexpr qint64 maxCountedInputs = 10'000; // Each costs a few system calls.
        const qint64 earlier = channel.m_inputsSinceStart++;
        const bool mayHaveCrashed = counts->followsCrash() && earlier < maxCountedInputs
            && !input.content.isEmpty();
        const ChannelId &id = channel.config().id;
        if (earlier == 0)
            m_crashCount = std::make_shared<CrashCount>(*counts, id, channel.haltToken());
        else if (mayHaveCrashed && !channel.m_compiled.storage.storeRaw)
            m_crashCount = std::make_shared<CrashCount>(*counts, id, input.content,
                                                        channel.haltToken());
    }
    ~InputCrashCount() { end(); }
    Q_DISABLE_COPY_MOVE(InputCrashCount)

    const std::shared_ptr<CrashCount> &get() const
    {
        return m_crashCount;
    } // Null if it is not counted.
    void end() const
    {
        if (m_crashCount)
            m_crashCount->end({});
    }

private:
    std::shared_ptr<CrashCount> m_crashCount;
};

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

Result<void> Channel::dispatchSeries(const ConnectorContext::Series &series)
{
    const auto visit = enterBatch(Admission::Normal);
    if (!visit)
        return visit.error();
    return series([this](RawMessage message) {
        message.outputDurability = Durability::Durable;
        message.duringOutage = DuringOutage::Wait;
        auto result = dispatchPayload(std::move(message), Admission::NextOfBatch);
        if (result && result->response)
            result->notDelivered();
        return result;
    });
}

Result<void> Channel::dispatchAll(const ConnectorContext::Fetch &fetch)
{
    return dispatchSeries([&fetch](const ConnectorContext::DispatchNext &next) -> Result<void> {
        ASSIGN_OR_RETURN(std::vector<RawMessage> messages, fetch());
        size_t lost = 0;
        Error why;
        for (RawMessage &message : messages) {
            if (const auto result = next(std::move(message)); !result) {
                ++lost;
                why = result.error();
            }
        }
        if (lost == 0)
            return {};
        // The code tells the log whether the text may quote a message. Stopped would not be
        // reported.
        return Error{why.code == ErrorCode::Stopped ? ErrorCode::Io : why.code,
                     u"%1 of %2 messages were not accepted and are lost: %3"_s.arg(lost)
                         .arg(messages.size())
                         .arg(why.message)};
    });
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

void Channel::waitForDeliveryCommits()
{
    std::unique_lock lock(m_mutex);
    DeliveryCommits late = std::exchange(m_deliveryCommits, {});
    lock.unlock();
    awaitDeliveries(m_compiled, std::move(late));
}

void Channel::invalidateQueues()
{
    m_sourceQueue.invalidate();
    for (const auto &destination : m_compiled.destinations) {
        if (destination->queue())
            destination->queue()->buffer().invalidate();
    }
}

int Channel::waitingCount() const
{
    std::shared_ptr<FairSemaphore> permits;
    {
        const std::lock_guard lock(m_mutex);
        permits = m_permits;
    }
    return (permits ? permits->waiterCount() : 0) + m_lineLength;
}

Error Channel::notOpen() const
{
    return Error{
        ErrorCode::Stopped,
        u"Channel \"%1\" is %2"_s.arg(m_compiled.config.name, channelStateName(m_state).toLower())};
}

bool Channel::isOpenFor(Admission admission) const
{
    switch (m_state) {
    case ChannelState::Started:
    case ChannelState::Pausing: // A receiving thread may finish its current message.
        return true;
    case ChannelState::Paused:
        return admission == Admission::Forced || admission == Admission::NextOfBatch;
    case ChannelState::Starting:
    case ChannelState::Stopping:
        return (admission == Admission::NextOfBatch
                || (admission == Admission::Source && m_state == ChannelState::Stopping)
                || (admission == Admission::Awaited && m_admitsAwaited))
            && !m_halt.stop_requested();
    default: return false;
    }
}

// A response with content cannot be given before the message is processed.
bool Channel::canJoinSourceQueue() const
{
    return m_compiled.storage.allowsSourceQueue()
        && responseKind(m_compiled.sourceSettings) != ResponseKind::Content;
}

// The caller is an active dispatch, so m_permits is not replaced meanwhile.
Result<Channel::Turn> Channel::waitForTurn(const MessageTrail *sender, Deadline deadline)
{
    const std::stop_token halted = haltToken();
    if (m_sourceQueue.isTurnedOn()) {
        ASSIGN_OR_RETURN(auto permit, waitForPermit(*m_permits, sender, halted));
        return Turn{std::move(permit), Route::Queue};
    }

    // Messages that wait for the backlog take turns through m_line. A routed message bypasses it to
    // avoid a deadlock: the first waiter may need the permit that the routing sender holds.
    const bool standsInLine = !sender && (deadline == Deadline::max() || !canJoinSourceQueue())
        && (m_lineLength > 0 || !m_sourceQueue.isEmpty());
    m_lineLength += standsInLine;
    const auto leave = qScopeGuard([&] { m_lineLength -= standsInLine; });
    const auto first = standsInLine ? m_line.acquire(halted) : std::nullopt;

    // The backlog is awaited without a permit, because its messages may be routed back here. So
    // the rest of a batch can get into the queue before this message has its permit.
    for (;;) {
        ASSIGN_OR_RETURN(const std::optional<Route> forced, waitForSourceQueue(sender, deadline));
        ASSIGN_OR_RETURN(auto permit, waitForPermit(*m_permits, sender, halted));
        if (m_sourceQueue.isEmpty())
            return Turn{std::move(permit), Route::Direct};
        if (forced || (canJoinSourceQueue() && Deadline::clock::now() >= deadline))
            return Turn{std::move(permit), forced.value_or(Route::Queue)};
    }
}

// Returns nothing once the queue is empty, or the route of a message that cannot wait for that.
Result<std::optional<Channel::Route>> Channel::waitForSourceQueue(const MessageTrail *sender,
                                                                  Deadline deadline)
{
    if (m_sourceQueue.isEmpty())
        return std::optional<Route>();

    std::optional<WaitGraph::Wait> wait;
    if (sender) {
        wait.emplace(*m_compiled.waits, sender, WaitGraph::Wait::For::SourceQueue,
                     std::set{m_compiled.config.id});
        if (wait->closesCycle()) // The first message in the queue is waiting for this one.
            return std::optional(Route::Direct);
    }

    const bool canJoin = canJoinSourceQueue();
    std::unique_lock lock(m_mutex);
    const std::stop_token halted = m_halt.get_token();
    const std::stop_token draining = canJoin ? m_draining.get_token() : std::stop_token();
    lock.unlock();
    const std::stop_token senderHalted = sender ? sender->halted : std::stop_token();
    std::stop_source any = newStopSource();
    const auto giveUp = [&any] { any.request_stop(); };
    const std::stop_callback onHalt(halted, giveUp);
    const std::stop_callback onSenderHalt(senderHalted, giveUp);
    const std::stop_callback onDrain(draining, giveUp);
    if (m_sourceQueue.waitUntilEmpty(canJoin ? deadline : Deadline::max(), any.get_token()))
        return std::optional<Route>();
    if (canJoin && !halted.stop_requested() && !senderHalted.stop_requested())
        return std::optional(Route::Queue);

    return Error{ErrorCode::Stopped,
                 u"Channel \"%1\" stopped before the earlier messages in its source queue were "
                 "processed"_s.arg(m_compiled.config.name)};
}

Result<FairSemaphore::Permit> Channel::waitForPermit(FairSemaphore &permits,
                                                     const MessageTrail *sender,
                                                     const std::stop_token &halted) const
{
    auto permit = sender ? permits.tryAcquire() : permits.acquire(halted);
    if (!permit && sender) {
        const WaitGraph::Wait wait(*m_compiled.waits, sender, WaitGraph::Wait::For::Permit,
                                   {m_compiled.config.id});
        if (wait.closesCycle()) {
            return Error{
                ErrorCode::Busy,
                u"Channel \"%1\" is waiting for this message: routing to it would "
                "deadlock. Turn on its source queue or the sending destination's queue."_s.arg(
                    m_compiled.config.name)};
        }
        std::stop_source either = newStopSource();
        const auto giveUp = [&either] { either.request_stop(); };
        const std::stop_callback onHalt(halted, giveUp);
        const std::stop_callback onSenderHalt(sender->halted, giveUp);
        permit = permits.acquire(either.get_token());
    }

    if (!permit || halted.stop_requested())
        return Error{ErrorCode::Stopped,
                     u"Channel \"%1\" was halted"_s.arg(m_compiled.config.name)};
    return std::move(*permit);
}

Result<std::shared_ptr<Channel::ActiveDispatch>> Channel::enterBatch(Admission admission)
{
    const std::lock_guard lock(m_mutex);
    if (!isOpenFor(admission))
        return notOpen();
    ++m_activeDispatches;
    return std::make_shared<ActiveDispatch>(*this);
}

Result<DispatchResult> Channel::dispatchPayload(RawMessage raw, Admission admission)
{
    // The other storage modes do not sync before their effects.
    if (raw.trail && raw.trail->defersSync && !m_compiled.storage.durable)
        RETURN_IF_ERROR(m_compiled.storeOutage->outlast(
            haltToken(), [this] { return m_compiled.store->sync(); }));
    if (!m_compiled.batching) {
        const InputCrashCount crashCount(*this, raw, admission);
        return dispatch(std::move(raw), admission, {}, crashCount.get());
    }
    MemorySource payload(std::exchange(raw.content, {}));
    return dispatchBatch(std::move(raw), payload, {},
                         admission == Admission::Forced || admission == Admission::Awaited
                             ? Admission::Normal
                             : admission);
}

Result<DispatchResult> Channel::dispatchStream(RawMessage envelope, ByteSource &payload,
                                               const StreamOptions &options)
{
    if (!m_compiled.batching) {
        ASSIGN_OR_RETURN(auto content, readAll(payload));
        envelope.content = std::move(content);
        return dispatchPayload(std::move(envelope), Admission::Source);
    }
    return dispatchBatch(std::move(envelope), payload, options, Admission::Source);
}

Result<DispatchResult> Channel::dispatchBatch(RawMessage envelope, ByteSource &payload,
                                              const StreamOptions &options, Admission admission)
{
    // The channel does not stop between the messages of a batch.
    const auto visit = enterBatch(admission);
    if (!visit)
        return visit.error();

    const InputCrashCount crashCount(*this, envelope, admission);
    return runBatch(
        m_compiled, std::move(envelope), payload, options, haltToken(),
        [&](RawMessage message) -> Result<DispatchResult> {
            // A large file could fill the disk, and it resumes later anyway.
            if (!message.batch->inputId.isEmpty() && !sourceHold().isEmpty())
                return Error{ErrorCode::Stopped, sourceHold()};
            const auto maxWait = maxWaitOf(m_compiled.sourceSettings, options, *message.batch);
            const bool resumesAfterIt = !message.batch->inputId.isEmpty()
                && m_compiled.storage.durable;
            const InputCrashCount ofMessage(*this, message, admission);
            auto result = dispatch(std::move(message), Admission::NextOfBatch, maxWait,
                                   crashCount.get() ? crashCount.get() : ofMessage.get());
            if (resumesAfterIt) // A long file that makes progress is not in a loop.
                crashCount.end();
            return result;
        },
        std::bind_front(&Channel::queueRest, this), crashCount.get());
}

// The messages share commits. After a failure, those that were stored are processed nevertheless.
Result<void> Channel::queueRest(std::deque<RawMessage> messages)
{
    const ThreadName name(dispatchThreadName(m_compiled));
    // The permit keeps other messages from getting between these. m_permits is not replaced while
    // the batch is active.
    ASSIGN_OR_RETURN(const auto permit, waitForPermit(*m_permits, nullptr, haltToken()));
    m_lastMessageDate = QDateTime::currentMSecsSinceEpoch();

    // As one sequence, so that no message overtakes one whose commit has to be repeated.
    PendingCommits commits(m_compiled, haltToken());
    commits.bypassJournal();
    Result<void> outcome;
    for (; outcome && !messages.empty(); messages.pop_front()) {
        outcome = unlessOutOfMemory([&]() -> Result<void> {
            RawMessage &raw = messages.front();
            raw.duringOutage = DuringOutage::Wait; // A refusal could leave a gap in the batch.
            applyWarningPolicy(m_compiled, raw);
            MessageProcessor processor(m_compiled, *m_pool, haltToken());
            RETURN_IF_ERROR(processor.create(std::move(raw)));
            if (processor.hasFailed())
                return processor.run();
            processor.submitToQueue(std::bind_front(&SourceQueue::add, &m_sourceQueue), commits);
            return {};
        });
    }

    RETURN_IF_ERROR(commits.waitUntilWritten());
    return outcome;
}

// Returns when the message has been processed, or is in the source queue.
Result<void> Channel::store(MessageProcessor &processor, Route route)
{
    if (m_compiled.execution == Execution::Preview)
        return runWithoutQueueThreads(processor, route);
    if (route == Route::Queue)
        return processor.enqueue(std::bind_front(&SourceQueue::add, &m_sourceQueue),
                                 &m_sourceQueue.buffer());
    std::optional<SourceQueue::Bypass> bypass;
    if (m_compiled.storage.enabled)
        bypass.emplace(m_sourceQueue, processor.source().messageId);
    const Result<void> processed = processor.run();
    const bool isStoreDown = !processed && isOutage(processed.error());
    if (!processed && !isStoreDown && !haltToken().stop_requested())
        warnIfLeftUnfinished(m_compiled, processor.source().messageId);
    return processed;
}

// The store of a preview commits on the calling thread.
Result<void> Channel::runWithoutQueueThreads(MessageProcessor &processor, Route route)
{
    std::optional<ConnectorMessage> queued;
    const auto keep = [&queued](ConnectorMessage received) { queued = std::move(received); };
    Result<void> done = route == Route::Queue ? processor.enqueue(keep) : processor.run();
    if (done && queued)
        done = MessageProcessor(m_compiled, *m_pool, haltToken()).process(std::move(*queued));
    for (const auto &destination : m_compiled.destinations)
        destination->attemptQueuedOnce(m_compiled, haltToken());
    return done;
}

Result<void> Channel::sendStoredContent(const Message &message, const QString &inputId)
{
    const ThreadName name(dispatchThreadName(m_compiled));
    ASSIGN_OR_RETURN(const auto visit, enterBatch(Admission::Forced));
    ASSIGN_OR_RETURN(const Turn turn, waitForTurn(nullptr, Deadline::max()));
    // The queue thread that has stored the failure may not have released the message yet.
    Withdrawal withdrawal(m_compiled, message.messageId,
                          runOf(message.connectorMessages.front()).storedSends, haltToken());
    if (!withdrawal.isComplete()) {
        return Error{ErrorCode::Stopped,
                     u"Channel \"%1\" was halted"_s.arg(m_compiled.config.name)};
    }
    RETURN_IF_ERROR(unlessOutOfMemory(
        [&] { return StoredContentSender(m_compiled, message, haltToken()).send(inputId); }));
    withdrawal.setOverwritten();
    return {};
}

Result<DispatchResult> Channel::dispatch(RawMessage raw, Admission admission,
                                         std::optional<std::chrono::milliseconds> maxWait,
                                         const std::shared_ptr<CrashCount> &crashCount)
{
    const ThreadName name(dispatchThreadName(m_compiled));
    const Budget::Suspension suspension; // The caller may be a script of another channel.
    ASSIGN_OR_RETURN(const auto visit, enterBatch(admission));

    std::optional<WorkList::Scope> waiting(std::in_place, *m_compiled.work,
                                           ThreadActivity::State::WaitingForTurn, 0,
                                           sourceMetaDataId, senderAddressOf(raw));
    // Declared after `visit`, whose end lets the semaphore be replaced.
    ASSIGN_OR_RETURN(Turn turn,
                     waitForTurn(raw.trail.get(),
                                 maxWait ? Deadline::clock::now() + *maxWait : Deadline::max()));
    waiting.reset();

    // A reprocessing job looks up its own progress, which saves a connection for each message.
    if (!raw.inputId.isEmpty() && !raw.reprocessing) {
        Result<DispatchResult> earlier = findEarlierDispatch(m_compiled, raw.inputId);
        if (!earlier || earlier->messageId != 0)
            return earlier;
    }

    std::optional<QueueCorrection> correction;
    if (QueueCorrection::isNeededFor(raw)) {
        correction.emplace(m_compiled, haltToken());
        if (std::exchange(turn.route, Route::Direct) == Route::Queue) {
            turn.permit.release(); // New messages can still join the source queue.
            RETURN_IF_ERROR(correction->passSourceQueue(m_sourceQueue.buffer()));
        }
        RETURN_IF_ERROR(correction->begin(raw));
    }

    const bool overwrites = raw.reprocessing
        && raw.reprocessing->target == Reprocessing::Target::Overwrite;
    Withdrawal withdrawal(m_compiled, overwrites ? raw.reprocessing->messageId : 0,
                          raw.destinationIds, haltToken());
    if (!withdrawal.isComplete()) {
        return Error{ErrorCode::Stopped,
                     u"Channel \"%1\" was halted"_s.arg(m_compiled.config.name)};
    }
    if (!raw.reprocessing) // That does not end the silence of the sender.
        m_lastMessageDate = QDateTime::currentMSecsSinceEpoch();
    applyWarningPolicy(m_compiled, raw);
    auto path = std::make_shared<MessageProcessor>(m_compiled, *m_pool, haltToken(), crashCount);
    if (correction)
        path->setWhenReceived(std::bind_front(&QueueCorrection::addToFirstCommit, &*correction));
    // Delivery commits overlap with the next message. Its own commits follow them, so that waiting
    // for these afterwards rarely blocks.
    std::unique_lock lock(m_mutex);
    DeliveryCommits earlierDeliveries = std::exchange(m_deliveryCommits, {});
    lock.unlock();
    const auto stored = unlessOutOfMemory([&]() -> Result<void> {
        {
            const CrashCount::Scope attachmentHandler(crashCount, CrashCount::Scope::Work);
            RETURN_IF_ERROR(path->create(std::move(raw)));
        }
        if (path->hasFailed())
            turn.route = Route::Direct;
        return store(*path, turn.route);
    });
    if (!stored) {
        logNotStored(*path, m_compiled, stored.error());
        lock.lock();
        std::ranges::move(earlierDeliveries, std::back_inserter(m_deliveryCommits));
        lock.unlock();
        return stored.error();
    }

    awaitDeliveries(m_compiled, std::move(earlierDeliveries));
    withdrawal.setOverwritten();

    DispatchResult result;
    result.messageId = path->source().messageId;
    result.sourceStatus = path->source().status;
    result.response = path->response();
    result.merged = [path] { return path->mergedMessage(); };
    if (turn.route == Route::Queue)
        turn.permit.release(); // With a source queue, the permit covers only storing.
    result.permit = std::move(turn.permit);
    result.warn = [path](const Diagnostic &warning) { path->storeReplyWarning(warning); };
    // Capturing `visit` keeps the dispatch active until the reply has been delivered.
    result.delivered = [this, path, visit](const QString &deliveryError) {
        PendingCommits commits = path->storeDelivery({.attempted = true, .error = deliveryError});
        const std::lock_guard guard(m_mutex);
        m_deliveryCommits.emplace_back(path->source().messageId, std::move(commits));
    };
    result.notDelivered = [this, path, visit] {
        PendingCommits commits = path->storeDelivery({});
        const std::lock_guard guard(m_mutex);
        m_deliveryCommits.emplace_back(path->source().messageId, std::move(commits));
    };
    return result;
}

} // namespace millrace
