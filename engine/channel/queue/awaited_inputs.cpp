// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/awaited_inputs.h"

#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/channel/destination.h"
#include "engine/channel/queue/destination_queue.h"
#include "engine/channel/queue/queue_pause.h"
#include "engine/channel/queue/queued_rows.h"
#include "engine/model/message/run_record.h"

#include <QScopeGuard>

#include <algorithm>
#include <ranges>

namespace millrace {

namespace {

constexpr std::chrono::seconds awaitedPatience{10};

// Repairs and routed messages can have a copy of the source map, but no source would get them
// again.
bool isFirstRunOfAwaitedInput(const ConnectorMessage &row)
{
    const RunRecord &run = runOf(row);
    const bool isRepair = !run.replaces.empty() || !run.takenOver.empty()
        || !run.storedSends.empty() || row.sourceMap.contains(MapKey::reprocessed);
    return row.sourceMap.contains(MapKey::awaitedInput) && !isRepair
        && !row.sourceMap.contains(MapKey::sourceMessageId);
}

bool isStillToBeSent(const ConnectorMessage &row)
{
    return row.status == MessageStatus::Queued || row.status == MessageStatus::Pending;
}

} // namespace

void AwaitedInputs::holdUndelivered()
{
    const std::vector<AwaitedInput> heldAtStop = held();
    for (const AwaitedInput &earlier : heldAtStop)
        release(earlier);
    if (!m_compiled.storage.messageRecovery || !m_compiled.source->awaitsDelivery())
        return;

    const auto holdAll = [this]() -> Result<void> {
        const std::unique_ptr<MessageReader> reader = m_compiled.store->openReader();
        RETURN_IF_ERROR(disownStranded(*reader));
        RETURN_IF_ERROR(holdRows(*reader, sourceMetaDataId, MessageStatus::Received));
        RETURN_IF_ERROR(holdUnfinished(*reader));
        for (const MetaDataId destination : destinationQueues() | std::views::keys) {
            RETURN_IF_ERROR(holdRows(*reader, destination, MessageStatus::Queued));
            RETURN_IF_ERROR(holdRows(*reader, destination, MessageStatus::Pending));
        }
        return {};
    };
    if (const Result<void> done = holdAll(); !done) {
        Log::warning("channel", u"Messages that another engine has taken over may be repeated"_s,
                     {{"channel", m_compiled.config.name}, Log::reason(done.error())});
        return;
    }

    // A user has taken these out of the queues meanwhile, so the source must not read them anew.
    const std::lock_guard lock(m_mutex);
    for (const AwaitedInput &earlier : heldAtStop)
        m_held.try_emplace(earlier.key(), AwaitedInput{earlier.sourceMap});
}

// The source cannot wait for a destination that is disabled or has lost its queue.
Result<void> AwaitedInputs::disownStranded(MessageReader &reader)
{
    const auto queues = destinationQueues();
    ASSIGN_OR_RETURN(const QueuedIds queued, reader.queuedIds(m_compiled.config.id));
    for (const auto &[destination, ids] : queued) {
        if (!queues.contains(destination))
            RETURN_IF_ERROR(removeMarks(ids));
    }
    return {};
}

Result<void> AwaitedInputs::removeMarks(const std::vector<MessageId> &ids)
{
    const std::unique_ptr<MessageReader> reader = m_compiled.store->openReader();
    WriteBatch batch(m_compiled.config.id, m_compiled.storage);
    for (const MessageId id : ids) {
        Result<Message> stored = reader->load(m_compiled.config.id, id);
        if (!stored && stored.error().code != ErrorCode::NotFound)
            return stored.error();
        if (!stored || stored->connectorMessages.empty())
            continue;
        ConnectorMessage &source = stored->connectorMessages.front();
        if (source.isSource() && source.sourceMap.remove(MapKey::awaitedInput) > 0)
            batch.storeSourceMap(source);
    }
    return batch.isEmpty() ? Result<void>()
                           : m_compiled.store->commit(std::move(batch), Durability::Durable);
}

Result<void> AwaitedInputs::holdUnfinished(MessageReader &reader)
{
    constexpr int all = std::numeric_limits<int>::max();
    const ChannelId &channel = m_compiled.config.id;
    ASSIGN_OR_RETURN(const std::vector<MessageId> ids,
                     reader.unfinishedIds(channel, 0, std::numeric_limits<MessageId>::max(), all));
    for (const MessageId id : ids) {
        ASSIGN_OR_RETURN(const Message message, reader.load(channel, id));
        if (!message.connectorMessages.empty()
            && std::ranges::all_of(message.connectorMessages, isFirstRunOfAwaitedInput))
            holdStored(message.connectorMessages.front());
    }
    return {};
}

Result<void> AwaitedInputs::holdRows(MessageReader &reader, MetaDataId connector,
                                     MessageStatus status)
{
    ConnectorMessageQuery query{m_compiled.config.id, connector, status};
    for (;;) {
        ASSIGN_OR_RETURN(const std::vector<ConnectorMessage> page, reader.connectorMessages(query));
        if (page.empty())
            return {};
        for (const ConnectorMessage &row : page | std::views::filter(isFirstRunOfAwaitedInput))
            holdStored(row);
        query.after = page.back().messageId;
    }
}

// Recovery can still bring the row of a source to any queue.
void AwaitedInputs::holdStored(const ConnectorMessage &row)
{
    for (const auto &[destination, queue] : destinationQueues()) {
        if (row.isSource() || row.metaDataId == destination)
            queue->hold({&row.messageId, 1}, {});
    }

    const std::lock_guard lock(m_mutex);
    m_heldSince = Clock::now();
    AwaitedInput &input = m_held[row.sourceMap.value(MapKey::awaitedInput).toText()];
    input.mayBeUnfinished = true;
    const auto place = std::ranges::lower_bound(input.messages, row.messageId);
    if (place == input.messages.end())
        input.sourceMap = row.sourceMap;
    if (place == input.messages.end() || *place != row.messageId)
        input.messages.insert(place, row.messageId);
}

QString AwaitedInputs::problem() const
{
    const Clock::time_point longAgo = Clock::now() - awaitedPatience;
    const std::lock_guard lock(m_mutex);
    const auto first = std::ranges::find_if(
        m_held, [](const auto &entry) { return !entry.second.messages.empty(); });
    if (first != m_held.end() && m_heldSince < longAgo) {
        return u"Message %1 is not sent until the source runs and is connected, because another "
               "engine may have taken it over."_s.arg(first->second.messages.front());
    }

    const auto count = std::ranges::count_if(
        m_waits, [longAgo](const Wait &wait) { return wait.since < longAgo; });
    if (count == 0)
        return {};
    const Wait &oldest = *std::ranges::min_element(m_waits, {}, &Wait::since);
    const QString text = u"%1 waits for the delivery of message %2."_s.arg(
        oldest.waiter, QString::number(oldest.message));
    return count == 1 ? text : u"%1 %2 more are waiting."_s.arg(text, QString::number(count - 1));
}

// The queues know the answer at once, unless one is stopped or longer than its buffer.
bool AwaitedInputs::waitForDelivery(const AwaitedInput &input, const QString &waiter,
                                    const std::stop_token &stop)
{
    using namespace std::chrono_literals;
    if (!m_compiled.storage.enabled)
        return true;

    for (const MessageId id : input.messages) {
        const Clock::time_point start = Clock::now();
        if (waitUntilUnqueued(id, start + 100ms, stop) && !input.mayBeUnfinished)
            continue;

        std::unique_lock lock(m_mutex);
        const auto listed = m_waits.insert(m_waits.end(), {waiter, id, start});
        lock.unlock();
        const auto unlist = qScopeGuard([&] {
            lock.lock();
            m_waits.erase(listed);
        });
        for (auto pause = 100ms; !isSettledInStore(id); pause = std::min(2 * pause, 2000ms)) {
            const bool isUnqueued = waitUntilUnqueued(id, Clock::now() + pause, stop);
            if (isUnqueued && !input.mayBeUnfinished)
                break;
            if (isUnqueued && !isSettledInStore(id))
                sleepUnlessStopped(pause, stop);
            if (stop.stop_requested())
                return false;
        }
    }
    return true;
}

// The source queue comes first, because its messages go on to the others.
bool AwaitedInputs::waitUntilUnqueued(MessageId id, Clock::time_point deadline,
                                      const std::stop_token &stop) const
{
    const auto hasLeft = [&](const std::unique_ptr<Destination> &destination) {
        return !destination->queue()
            || destination->queue()->buffer().waitUntilAbsent(id, deadline, stop);
    };
    return m_sourceQueue.waitUntilAbsent(id, deadline, stop)
        && std::ranges::all_of(m_compiled.destinations, hasLeft);
}

bool AwaitedInputs::isSettledInStore(MessageId id) const
{
    const Result<Message> stored = m_compiled.store->openReader()->load(m_compiled.config.id, id);
    if (!stored)
        return stored.error().code == ErrorCode::NotFound; // A user has deleted it.
    return stored->processed && std::ranges::none_of(stored->connectorMessages, isStillToBeSent);
}

bool AwaitedInputs::hold(const AwaitedInput &input, const std::stop_token &halted)
{
    const auto queues = destinationQueues();
    for (QueueBuffer *queue : queues | std::views::values)
        queue->hold(input.messages, halted);

    bool holdsAny = false;
    const std::unique_ptr<MessageReader> reader = m_compiled.store->openReader();
    for (const MessageId id : input.messages) {
        const Result<Message> stored = reader->load(m_compiled.config.id, id);
        if (!stored) {
            holdsAny |= stored.error().code != ErrorCode::NotFound;
            continue;
        }
        for (const ConnectorMessage &row : stored->connectorMessages) {
            const bool isAwaited = isFirstRunOfAwaitedInput(row) || !row.damage.isEmpty();
            holdsAny |= isAwaited && (!stored->processed || isStillToBeSent(row));
            if (!isAwaited && queues.contains(row.metaDataId))
                queues.at(row.metaDataId)->release({&id, 1});
        }
        // Without a stored source map, an unfinished message does not show whose it is.
        holdsAny |= !stored->processed && !m_compiled.storage.messageRecovery;
    }

    if (!holdsAny) {
        release(input);
        return false;
    }
    const std::lock_guard lock(m_mutex);
    if (m_held.empty())
        m_heldSince = Clock::now();
    m_held[input.key()] = input;
    return true;
}

std::vector<AwaitedInput> AwaitedInputs::held() const
{
    const std::lock_guard lock(m_mutex);
    return m_held | std::views::values | std::ranges::to<std::vector>();
}

void AwaitedInputs::release(const AwaitedInput &input)
{
    for (QueueBuffer *queue : destinationQueues() | std::views::values)
        queue->release(input.messages);
    const std::lock_guard lock(m_mutex);
    m_held.erase(input.key());
}

Result<void> AwaitedInputs::disown(const AwaitedInput &input)
{
    RETURN_IF_ERROR(removeMarks(input.messages));
    release(input);
    return {};
}

Result<void> AwaitedInputs::withdraw(const AwaitedInput &input, Handover handover,
                                     const QString &reason, const std::stop_token &stop)
{
    // Recovery may have left a message to the source queue, which is about to pass it on.
    const Clock::time_point deadline = Clock::now() + awaitedPatience;
    for (const MessageId id : input.messages)
        m_sourceQueue.waitUntilAbsent(id, deadline, stop);

    const ChannelId &channel = m_compiled.config.id;
    const std::unique_ptr<MessageReader> reader = m_compiled.store->openReader();
    for (const auto &[destination, queue] : destinationQueues()) {
        QueuePause pause(*queue); // Keeps a user's change of the same rows apart.
        RETURN_IF_ERROR(pause.begin({}, stop));
        WriteBatch batch(channel, m_compiled.storage);
        UserResolution resolution{channel, {}, {destination}, reason, false};
        for (const MessageId id : input.messages) {
            ASSIGN_OR_RETURN(auto row, readQueuedRow(*reader, channel, destination, id));
            if (!row || !isFirstRunOfAwaitedInput(*row))
                continue;
            row->processingError = reason;
            failQueuedRow(*row, batch);
            resolution.ids.push_back(id);
        }
        if (resolution.ids.empty())
            continue;
        RETURN_IF_ERROR(m_compiled.store->commit(std::move(batch), Durability::Durable));
        if (handover == Handover::Certain)
            RETURN_IF_ERROR(m_compiled.store->resolveFailures(resolution));
    }
    release(input);
    return {};
}

std::map<MetaDataId, QueueBuffer *> AwaitedInputs::destinationQueues() const
{
    std::map<MetaDataId, QueueBuffer *> queues;
    for (const auto &destination : m_compiled.destinations) {
        if (destination->queue())
            queues[destination->position().metaDataId] = &destination->queue()->buffer();
    }
    return queues;
}

} // namespace millrace
