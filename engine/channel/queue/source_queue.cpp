// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/source_queue.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stop_source.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/faults/crash_limit.h"
#include "engine/channel/faults/error_events.h"
#include "engine/channel/faults/store_outage.h"
#include "engine/channel/faults/unfinished_message.h"
#include "engine/channel/message_processor.h"

#include <system_error>

namespace millrace {

namespace {

constexpr std::chrono::milliseconds pollTime{1000}, pauseAfterError{1000};

QueueBuffer::Options sourceBufferOptions(const CompiledChannel &compiled)
{
    QueueBuffer::Options options;
    options.channelId = compiled.config.id;
    options.metaDataId = sourceMetaDataId;
    options.status = MessageStatus::Received;
    options.capacity = compiled.sourceSettings.queueBufferSize;
    return options;
}

} // namespace

SourceQueue::Bypass::Bypass(SourceQueue &queue, MessageId messageId)
    : m_buffer(queue.m_buffer), m_messageId(messageId)
{
    m_buffer.withdraw(messageId, {});
}

SourceQueue::SourceQueue(const CompiledChannel &compiled)
    : m_compiled(compiled), m_buffer(sourceBufferOptions(compiled))
{
    if (!isTurnedOn())
        clear();
}

// Starts the buffer as empty, without reading the store.
void SourceQueue::clear()
{
    (void)m_buffer.start({}, [](const ConnectorMessageQuery &) {
        return Result<std::vector<ConnectorMessage>>(std::vector<ConnectorMessage>());
    });
}

Result<void> SourceQueue::load(const std::stop_token &halted)
{
    const auto read = [this]() -> Result<void> {
        const auto reader = m_compiled.store->openReader();
        ASSIGN_OR_RETURN(
            const auto extent,
            reader->queueExtent(m_compiled.config.id, sourceMetaDataId, MessageStatus::Received));
        return m_buffer.start(extent, QueueBuffer::pagesOf(*reader));
    };
    if (isTurnedOn())
        return read();
    if (m_compiled.store->mayNeedRecovery(m_compiled.config.id)) {
        const Result<void> loaded = m_compiled.storeOutage->outlast(halted, read);
        if (loaded || halted.stop_requested())
            return loaded;
        // As in recovery, damage to old messages does not keep the channel from taking new ones.
        logFailure(u"The source queue could not be read"_s, loaded.error(), 0);
    }
    clear();
    return {};
}

Result<void> SourceQueue::start(WorkerPool &chains, std::stop_token halted)
{
    {
        const std::lock_guard lock(m_mutex);
        m_stopped = newStopSource();
    }

    // A message that has found a backlog may still be about to join it.
    const bool hadBacklog = !isEmpty();
    const Result<void> loaded = load(halted);
    if (!loaded) {
        stop();
        return loaded;
    }

    // Most channels never have anything in the queue, and are spared a thread.
    const bool isNeeded = m_compiled.batching || hadBacklog || !isEmpty();
    const int threads = isTurnedOn() ? m_compiled.sourceSettings.processingThreads : int(isNeeded);
    for (int number = 1; number <= threads; ++number) {
        try {
            m_threads.emplace_back([this, &chains, halted, number](std::stop_token stop) {
                const ThreadName name(
                    u"Source Queue Thread %1 on %2"_s.arg(number).arg(m_compiled.threadSuffix));
                work(chains, halted, std::move(stop));
            });
        } catch (const std::system_error &error) { // Thread limit reached.
            stop();
            return Error{ErrorCode::Busy,
                         u"Source queue thread %1 could not be started: %2"_s.arg(number).arg(
                             QString::fromLocal8Bit(error.what()))};
        }
    }
    return {};
}

void SourceQueue::stop()
{
    for (std::jthread &thread : m_threads)
        thread.request_stop();
    m_threads.clear(); // Joins the threads.
    invalidate(); // Frees the buffered content.
    std::unique_lock lock(m_mutex);
    std::stop_source stopped = m_stopped;
    lock.unlock();
    stopped.request_stop();
}

bool SourceQueue::waitUntilEmpty(std::chrono::steady_clock::time_point deadline,
                                 const std::stop_token &stop)
{
    std::unique_lock lock(m_mutex);
    const std::stop_token stopped = m_stopped.get_token();
    lock.unlock();
    std::stop_source either = newStopSource();
    const auto giveUp = [&either] { either.request_stop(); };
    const std::stop_callback onStop(stop, giveUp);
    const std::stop_callback onStopped(stopped, giveUp);
    return m_buffer.waitUntilEmpty(deadline, either.get_token());
}

// Deleting rows adds nothing to an empty queue, which may have no thread to read them again.
void SourceQueue::invalidate()
{
    if (isTurnedOn() || !m_buffer.isEmpty())
        m_buffer.invalidate();
}

void SourceQueue::work(WorkerPool &chains, std::stop_token halted, std::stop_token stop)
{
    const auto reader = m_compiled.store->openReader();
    while (!stop.stop_requested() && !halted.stop_requested()) {
        auto taken = m_buffer.acquire(0, QueueBuffer::pagesOf(*reader), stop, pollTime);
        if (!taken) {
            logFailure(u"The source queue could not be read"_s, taken.error(), 0);
            sleepUnlessStopped(pauseAfterError, stop);
            continue;
        }
        if (!taken->has_value())
            continue;
        const MessageId id = (*taken)->message.messageId;
        ConnectorMessage &received = (*taken)->message;
        const auto process = [&](std::shared_ptr<CrashCount> crashCount) {
            return MessageProcessor(m_compiled, chains, halted, std::move(crashCount))
                .process(std::move(received));
        };
        auto processed = unlessOutOfMemory(
            [&] { return runWithCrashLimit(m_compiled, received, halted, process); });
        if (processed) {
            m_buffer.finish(id);
        } else if (halted.stop_requested()) {
            putBack(id, *reader);
        } else if (processed.error().code == ErrorCode::Io) { // The message is not at fault.
            sleepUnlessStopped(pauseAfterError, stop);
            logFailure(u"A message in the source queue was interrupted"_s, processed.error(), id);
            const auto row = m_buffer.readRow(id, QueueBuffer::pagesOf(*reader));
            const bool keepsItsPlace = row && row->has_value();
            if (!keepsItsPlace)
                warnIfLeftUnfinished(m_compiled, id);
            m_buffer.invalidate(); // The queue must not look empty for a moment.
            m_buffer.finish(id);
            m_buffer.invalidate(); // It is loaded first if it is still RECEIVED.
        } else {
            logFailure(u"A message in the source queue is left for the next start"_s,
                       processed.error(), id);
            warnIfLeftUnfinished(m_compiled, id);
            m_buffer.setAside(id);
        }
    }
}

// Requeues an interrupted message if it is still RECEIVED. Otherwise recovery finishes it at the
// next start.
void SourceQueue::putBack(MessageId id, MessageReader &reader)
{
    auto row = m_buffer.readRow(id, QueueBuffer::pagesOf(reader));
    if (row && *row) {
        m_buffer.requeue(std::move(**row));
        return;
    }
    m_buffer.finish(id);
    if (!row)
        m_buffer.invalidate();
}

void SourceQueue::logFailure(const QString &text, const Error &error, MessageId id) const
{
    Log::error("channel", text,
               {{"channel", m_compiled.config.name},
                {"message", QString::number(id)},
                Log::reason(error)});
    publishSourceError(m_compiled, text + u": "_s + error.message);
}

} // namespace millrace
