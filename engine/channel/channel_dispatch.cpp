// SPDX-License-Identifier: GPL-3.0-or-later
// How a Channel takes in messages. The steps are numbered as in ARCHITECTURE.md.
#include "engine/channel/channel.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/base/thread_name.h"
#include "engine/channel/batch.h"
#include "engine/channel/destination.h"
#include "engine/channel/faults/crash_counts.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/faults/unfinished_message.h"
#include "engine/channel/message_processor.h"
#include "engine/channel/reprocessing/repair_guard.h"
#include "engine/channel/reprocessing/stored_content_sender.h"
#include "engine/channel/response_selector.h"
#include "engine/channel/spi/size_limit.h"
#include "engine/channel/warnings/incomplete_input.h"
#include "engine/model/message/run_record.h"

#include <QDateTime>
#include <QScopeGuard>

#include <algorithm>
#include <iterator>

namespace millrace {

namespace {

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

// The content is stored with the error, because its source may have no other copy.
QString oversizeError(const CompiledChannel &compiled, const RawMessage &raw,
                      Channel::Admission admission)
{
    const QString error = u"The message "_s + exceededSizeText(raw.content.size(), compiled.budget);
    const bool isFromSource = !raw.trail && !raw.reprocessing
        && admission != Channel::Admission::Forced;
    const QString endpoint = isFromSource ? compiled.source->endpoint() : QString();
    if (endpoint.isEmpty())
        return error;
    return u"%1\nThe %2 has got it from %3."_s.arg(error, compiled.config.source.transportName,
                                                   endpoint);
}

// Stores input that cannot be fetched again. Returns false if that fails too.
bool keepAsFailure(const CompiledChannel &compiled, RawMessage input, const Error &refusal)
{
    if (!compiled.storage.storeRaw)
        return false;
    input.error = u"The source has read this input, but the channel has not processed it: "_s
        + refusal.message;
    if (compiled.batching && !input.isWhole)
        markAsUnsplit(input);
    if (input.destinationIds) // Otherwise a repair would send it to all destinations.
        input.sourceMap.insert(
            MapKey::destinationSet,
            connectorList(enabledDestinationIds(compiled, input.destinationIds)));
    const Result<ConnectorMessage> failed = storeFailedInput(compiled, input);
    if (failed)
        publishError(compiled, *failed, ErrorEventType::SourceConnector, input.error);
    return failed.ok();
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

// Receiving

// Step 1: each message of a batch takes the remaining steps in turn.
Result<DispatchResult> Channel::dispatchPayload(RawMessage raw, Admission admission)
{
    // The other storage modes do not sync before their effects.
    if (raw.trail && raw.trail->defersSync && !m_compiled.storage.durable)
        RETURN_IF_ERROR(m_compiled.storeOutage->outlast(
            haltToken(), [this] { return m_compiled.store->sync(); }));
    if (!m_compiled.batching || raw.isWhole) {
        const InputCrashCount crashCount(*this, raw, admission);
        const EnvelopeReport envelope = checksEnvelopes(m_compiled)
                && raw.content.size() <= m_compiled.budget.inputBytes
            ? EnvelopeScanner::scan(raw.content)
            : EnvelopeReport();
        if (!envelope.cutSegment.isEmpty())
            raw.warnings += cutOffWarning(envelope);
        const ValueMap sourceMap = envelope.wrongCounts.isEmpty() ? ValueMap() : raw.sourceMap;
        auto result = dispatch(std::move(raw), admission, {}, crashCount.get());
        if (result)
            recordWrongCounts(m_compiled, sourceMap, envelope);
        return result;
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

Result<void> Channel::dispatchSeries(const ConnectorContext::Series &series)
{
    const auto admitted = admit(Admission::Normal);
    if (!admitted)
        return admitted.error();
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
    return dispatchSeries([&](const ConnectorContext::DispatchNext &next) -> Result<void> {
        ASSIGN_OR_RETURN(std::vector<RawMessage> messages, fetch());
        size_t lost = 0;
        Error why;
        for (RawMessage &message : messages) {
            const Result<DispatchResult> result = next(message);
            if (!result && !keepAsFailure(m_compiled, std::move(message), result.error())) {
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

Result<DispatchResult> Channel::dispatchBatch(RawMessage envelope, ByteSource &payload,
                                              const StreamOptions &options, Admission admission)
{
    // The channel does not stop between the messages of a batch.
    const auto admitted = admit(admission);
    if (!admitted)
        return admitted.error();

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

// One message

// Steps 2 to 19 for one message.
Result<DispatchResult> Channel::dispatch(RawMessage raw, Admission admission,
                                         std::optional<std::chrono::milliseconds> maxWait,
                                         const std::shared_ptr<CrashCount> &crashCount)
{
    const ThreadName name(dispatchThreadName(m_compiled));
    const Budget::Suspension suspension; // The caller may be a script of another channel.
    const ProgressClock::Scope notTheCallers; // A poll or a send is not stalled by this channel.
    ASSIGN_OR_RETURN(const auto admitted, admit(admission));

    std::optional<WorkList::Scope> waiting(std::in_place, *m_compiled.work,
                                           ThreadActivity::State::WaitingForTurn, 0,
                                           sourceMetaDataId, senderAddressOf(raw));
    // Declared after `admitted`, whose end lets the semaphore be replaced.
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

    RepairGuard repair(m_compiled, haltToken());
    RETURN_IF_ERROR(repair.begin(raw, [&] { return overtakeSourceQueue(turn); }));
    if (!raw.reprocessing) // That does not end the silence of the sender.
        m_lastMessageDate = QDateTime::currentMSecsSinceEpoch();
    refuseUnsplitInput(raw);
    if (raw.content.size() > m_compiled.budget.inputBytes)
        raw.error = oversizeError(m_compiled, raw, admission);
    const auto processor = std::make_shared<MessageProcessor>(m_compiled, *m_pool, haltToken(),
                                                              crashCount);
    processor->setWhenReceived(repair.additionToFirstCommit());

    // Delivery commits overlap with the next message. Its own commits follow them, so that waiting
    // for these afterwards rarely blocks.
    std::unique_lock lock(m_mutex);
    DeliveryCommits earlierDeliveries = std::exchange(m_deliveryCommits, {});
    lock.unlock();
    const auto stored = unlessOutOfMemory([&]() -> Result<void> {
        {
            const CrashCount::Scope attachmentHandler(crashCount, CrashCount::Scope::Work);
            RETURN_IF_ERROR(processor->create(std::move(raw)));
        }
        if (processor->hasFailed())
            turn.route = Route::Direct;
        return processOrEnqueue(*processor, turn.route);
    });
    if (!stored) {
        logNotStored(*processor, m_compiled, stored.error());
        lock.lock();
        std::ranges::move(earlierDeliveries, std::back_inserter(m_deliveryCommits));
        lock.unlock();
        return stored.error();
    }

    awaitDeliveries(m_compiled, std::move(earlierDeliveries));
    repair.setStored();

    return resultForSource(processor, std::move(turn), admitted);
}

// Step 4. Returns when this thread has processed the message, or when it is in the source queue,
// whose threads continue with MessageProcessor::process().
Result<void> Channel::processOrEnqueue(MessageProcessor &processor, Route route)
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

// The end of step 19. The source connector delivers the response, and then reports here.
DispatchResult Channel::resultForSource(const std::shared_ptr<MessageProcessor> &processor,
                                        Turn turn, const std::shared_ptr<ActiveDispatch> &admitted)
{
    DispatchResult result;
    result.messageId = processor->source().messageId;
    result.sourceStatus = processor->source().status;
    result.isLeftUnfinished = turn.route == Route::Direct && !processor->checkFinished();
    result.response = processor->response();
    result.merged = [processor] { return processor->mergedMessage(); };
    if (turn.route == Route::Queue)
        turn.permit.release(); // With a source queue, the permit covers only storing.
    result.permit = std::move(turn.permit);
    result.warn = [processor](const Diagnostic &warning) { processor->storeReplyWarning(warning); };
    // Capturing `admitted` keeps the dispatch active until the reply has been delivered.
    result.delivered = [this, processor, admitted](const QString &deliveryError) {
        PendingCommits commits = processor->storeDelivery(
            {.attempted = true, .error = deliveryError});
        const std::lock_guard guard(m_mutex);
        m_deliveryCommits.emplace_back(processor->source().messageId, std::move(commits));
    };
    result.notDelivered = [this, processor, admitted] {
        PendingCommits commits = processor->storeDelivery({});
        const std::lock_guard guard(m_mutex);
        m_deliveryCommits.emplace_back(processor->source().messageId, std::move(commits));
    };
    return result;
}

void Channel::waitForDeliveryCommits()
{
    std::unique_lock lock(m_mutex);
    DeliveryCommits late = std::exchange(m_deliveryCommits, {});
    lock.unlock();
    awaitDeliveries(m_compiled, std::move(late));
}

Result<void> Channel::sendStoredContent(const Message &message, const QString &inputId)
{
    const ThreadName name(dispatchThreadName(m_compiled));
    ASSIGN_OR_RETURN(const auto admitted, admit(Admission::Forced));
    ASSIGN_OR_RETURN(const Turn turn, waitForTurn(nullptr, Deadline::max()));
    RepairGuard repair(m_compiled, haltToken());
    RETURN_IF_ERROR(repair.beginStoredSend(message));
    RETURN_IF_ERROR(unlessOutOfMemory(
        [&] { return StoredContentSender(m_compiled, message, haltToken()).send(inputId); }));
    repair.setStored();
    return {};
}

// Admission and order

Result<std::shared_ptr<Channel::ActiveDispatch>> Channel::admit(Admission admission)
{
    const std::lock_guard lock(m_mutex);
    if (!isOpenFor(admission))
        return notOpen();
    ++m_activeDispatches;
    return std::make_shared<ActiveDispatch>(*this);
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

Error Channel::notOpen() const
{
    return Error{
        ErrorCode::Stopped,
        u"Channel \"%1\" is %2"_s.arg(m_compiled.config.name, channelStateName(m_state).toLower())};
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

// A response with content cannot be given before the message is processed.
bool Channel::canJoinSourceQueue() const
{
    return m_compiled.storage.allowsSourceQueue()
        && responseKind(m_compiled.sourceSettings) != ResponseKind::Content;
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

// Takes a message out of line for the source queue. Returns that queue, or null if the message was
// not going there.
QueueBuffer *Channel::overtakeSourceQueue(Turn &turn)
{
    if (std::exchange(turn.route, Route::Direct) != Route::Queue)
        return nullptr;
    turn.permit.release(); // New messages can still join the source queue.
    return &m_sourceQueue.buffer();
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

} // namespace millrace
