// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/source_queue.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/counted_attempt.h"
#include "engine/channel/error_events.h"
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

SourceQueue::SourceQueue(const CompiledChannel &compiled)
    : m_compiled(compiled), m_buffer(sourceBufferOptions(compiled))
{}

Result<void> SourceQueue::start(WorkerPool &chains, std::stop_token halted)
{
    const auto reader = m_compiled.store->openReader();
    ASSIGN_OR_RETURN(
        const auto extent,
        reader->queueExtent(m_compiled.config.id, sourceMetaDataId, MessageStatus::Received));
    RETURN_IF_ERROR(m_buffer.start(extent, QueueBuffer::pagesOf(*reader)));
    for (int number = 1; number <= m_compiled.sourceSettings.processingThreads; ++number) {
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
    m_buffer.invalidate(); // Free the buffered content.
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
        const auto process = [&](std::shared_ptr<Attempt> attempt) {
            return MessageProcessor(m_compiled, chains, halted, std::move(attempt))
                .process(std::move(received));
        };
        auto processed = unlessOutOfMemory(
            [&] { return runCountedAttempt(m_compiled, received, halted, process); });
        if (processed) {
            m_buffer.finish(id);
        } else if (halted.stop_requested()) {
            putBack(id, *reader);
        } else if (processed.error().code == ErrorCode::Io) { // The message is not at fault.
            sleepUnlessStopped(pauseAfterError, stop);
            logFailure(u"A message in the source queue was interrupted"_s, processed.error(), id);
            m_buffer.finish(id);
            m_buffer.invalidate(); // It is loaded first if it is still RECEIVED.
        } else {
            logFailure(u"A message in the source queue is left for the next start"_s,
                       processed.error(), id);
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
