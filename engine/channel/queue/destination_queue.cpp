// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/destination_queue.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/stoppable_sleep.h"
#include "engine/base/thread_name.h"
#include "engine/channel/queue/retry_interval.h"
#include "engine/model/message/run_record.h"

#include <QDateTime>

#include <system_error>
#include <utility>

namespace millrace {

namespace {

// add() wakes waiting threads, so there is no need to poll.
constexpr auto idleTime = std::chrono::hours(1);
constexpr auto readErrorPause = std::chrono::seconds(1);

QueueBuffer::Options bufferOptions(const DestinationQueue::Options &options,
                                   const ThreadAssignment &assignment)
{
    QueueBuffer::Options buffer;
    buffer.channelId = options.channelId;
    buffer.metaDataId = options.metaDataId;
    buffer.status = MessageStatus::Queued;
    buffer.capacity = options.settings.queueBufferSize;
    buffer.order = options.settings.rotate ? QueueBuffer::Order::Rotating
                                           : QueueBuffer::Order::Strict;
    buffer.buckets = assignment.threads();
    buffer.bucketOf = [&assignment](const ConnectorMessage &message) {
        return assignment.threadOf(message);
    };
    return buffer;
}

} // namespace

DestinationQueue::DestinationQueue(Options options)
    : m_options(std::move(options)), m_assignment(m_options.settings, m_options.sharedValue),
      m_buffer(bufferOptions(m_options, m_assignment)),
      m_giveUpLimit(m_options.channelId, m_options.metaDataId)
{}

Result<void> DestinationQueue::load(MessageStore &store)
{
    const auto reader = store.openReader();
    const Result<void> loaded = m_giveUpLimit.load(*reader);
    if (retrySettings().giveUpAfter > 0 && !loaded)
        return loaded;
    if (retrySettings().giveUpAfter == 0) // The queue must not hold when the setting comes back.
        (void)m_giveUpLimit.reset(store);

    ASSIGN_OR_RETURN(
        const auto extent,
        reader->queueExtent(m_options.channelId, m_options.metaDataId, MessageStatus::Queued));
    return m_buffer.start(extent, QueueBuffer::pagesOf(*reader));
}

Result<void> DestinationQueue::start(MessageStore &store, Attempt attempt, std::stop_token halted)
{
    m_attempt = std::move(attempt);
    m_stop = newStopSource();
    m_whenHalted.emplace(std::move(halted), [stop = m_stop]() mutable { stop.request_stop(); });
    try {
        for (int number = 0; number < m_options.settings.threadCount; ++number)
            m_threads.emplace_back(
                [this, number, &store, stop = m_stop.get_token()] { work(number, store, stop); });
    } catch (const std::system_error &error) { // Thread limit reached.
        stop();
        return Error{ErrorCode::Busy,
                     u"The queue threads on %1 could not be started: %2"_s.arg(
                         m_options.threadSuffix, QString::fromLocal8Bit(error.what()))};
    }
    return {};
}

void DestinationQueue::stop()
{
    m_stop.request_stop();
    m_threads.clear(); // Joins the threads.
    m_whenHalted.reset();
    m_buffer.invalidate();
    const std::lock_guard lock(m_mutex);
    m_isFresh = true;
    m_tried.clear();
    m_threadStates.clear();
}

void DestinationQueue::add(ConnectorMessage message, Origin origin)
{
    {
        // As in OIE, the first message is retried immediately: OIE reloads it from the database,
        // which does not record the attempt (golden case resp_d2, message 10).
        const std::lock_guard lock(m_mutex);
        if (!std::exchange(m_isFresh, false) && origin == Origin::Tried)
            m_tried[message.messageId] = m_retry.get_token();
    }
    m_buffer.add(std::move(message));
}

void DestinationQueue::retryNow()
{
    std::stop_source retry = newStopSource();
    {
        const std::lock_guard lock(m_mutex);
        m_retry.swap(retry);
        m_lastRetryNow = QDateTime::currentMSecsSinceEpoch();
    }
    retry.request_stop(); // Runs callbacks, so it must be outside the lock.
}

DestinationQueue::Retries DestinationQueue::retries() const
{
    Retries retries;
    if (isEmpty()) // The failed messages may have been deleted.
        return retries;
    const std::lock_guard lock(m_mutex);
    for (const auto &[number, state] : m_threadStates) {
        retries.isRetrying |= state.failed != 0;
        if (state.nextAttempt != 0 && (retries.next == 0 || state.nextAttempt < retries.next))
            retries.next = state.nextAttempt;
    }
    return retries;
}

void DestinationQueue::work(int number, MessageStore &store, std::stop_token stop)
{
    const ThreadName name(
        u"Destination Queue Thread %1 on %2"_s.arg(number + 1).arg(m_options.threadSuffix));
    const auto reader = store.openReader();
    const auto read = QueueBuffer::pagesOf(*reader);
    const int bucket = m_assignment.threads() > 1 ? number : 0;
    std::optional<QueueBuffer::Taken> taken; // Held across attempts unless the queue rotates.
    Last last;
    RetryInterval interval(std::chrono::milliseconds(m_options.settings.retryIntervalMillis),
                           std::chrono::milliseconds(retrySettings().longestIntervalMillis));
    while (!stop.stop_requested()) {
        if (!taken)
            taken = next(bucket, read, stop);
        if (!taken)
            continue;
        ConnectorMessage &message = taken->message;
        const MessageId id = message.messageId;

        // The messages that have made the interval grow may have been deleted, or sent by another
        // thread.
        const bool isOtherMessage = message.placeInQueue() != last.place;
        if (isOtherMessage && (!m_options.settings.rotate || m_buffer.size() == 1))
            interval.reset();

        // A rotating queue has gone on to another message, which the receiver's pause is meant for
        // too.
        const std::stop_token pauseToken = retryToken();
        const auto pause = std::max(restOf(Pause::after(message)), restOf(last.pause));
        const std::optional<std::stop_token> waits = retryTokenToWaitFor(*taken, last);
        if (waits) {
            waitForRetry(number, id, std::max(interval.next(), pause), stop, *waits);
            last.retry.reset();
        } else if (pause.count() > 0) {
            waitForRetry(number, id, pause, stop, pauseToken);
        }
        if (stop.stop_requested())
            break;
        // Deleting a message does not reach the copy that a thread holds between attempts.
        const bool wasHeld = waits || pause.count() > 0 || message.sendAttempts > 0;
        const bool isWithdrawn = m_buffer.isWithdrawn(id);
        if (isWithdrawn || (wasHeld && isDeleted(id, *reader))) {
            if (isWithdrawn) // The buffer keeps it if the withdrawal has just been canceled.
                m_buffer.requeue(std::move(message));
            else
                m_buffer.finish(id);
            clearFailed(number, id);
            taken.reset();
            last = {.pause = last.pause}; // A correction in its place need not wait for a retry.
            continue;
        }
        last = {message.placeInQueue(), taken->round, last.retry};
        const std::stop_token retry = retryToken();
        const auto outcome = unlessOutOfMemory([&] { return Result<Outcome>(m_attempt(message)); });
        if (!outcome) { // Only the stored row can tell whether the message is still queued.
            sleepUnlessStopped(readErrorPause, stop);
            Log::error("channel", u"A queued message was interrupted"_s,
                       {{"queue", m_options.threadSuffix}, Log::reason(outcome.error())});
            m_buffer.finish(id);
            m_buffer.invalidate();
        }
        const bool hasFailed = !outcome || *outcome == Outcome::Queued;
        if (hasFailed) {
            last.retry = last.retry.value_or(retry);
            last.pause = Pause::after(message);
            setFailed(number, id);
            if (message.response && message.response->retry == SendRetry::WithBackoff)
                interval.backOff();
        } else {
            interval.reset();
        }
        if (!outcome || !hasToKeep(*outcome, message))
            taken.reset();
        if (!hasFailed)
            clearFailed(number, id);
    }
    if (taken)
        m_buffer.requeue(std::move(taken->message));
}

std::optional<QueueBuffer::Taken> DestinationQueue::next(int bucket,
                                                         const QueueBuffer::ReadPage &read,
                                                         std::stop_token stop)
{
    auto taken = m_buffer.acquire(bucket, read, stop, idleTime);
    if (taken)
        return std::move(*taken);
    Log::error("channel", u"A queue can't be read; retrying in one second"_s,
               {{"queue", m_options.threadSuffix}, Log::reason(taken.error())});
    sleepUnlessStopped(readErrorPause, stop);
    return std::nullopt;
}

// Returns nothing if the message can be attempted without waiting for the retry interval.
std::optional<std::stop_token> DestinationQueue::retryTokenToWaitFor(
    const QueueBuffer::Taken &taken, const Last &last)
{
    const QueuePlace place = taken.message.placeInQueue();
    const bool roundIsOver = taken.round != last.round && place < last.place;
    const std::lock_guard lock(m_mutex);
    if (const auto tried = m_tried.extract(taken.message.messageId))
        return tried.mapped();
    if (place == last.place || roundIsOver)
        return last.retry.value_or(m_retry.get_token());
    return std::nullopt;
}

DestinationQueue::Pause DestinationQueue::Pause::after(const ConnectorMessage &message)
{
    const int millis = runOf(message).retryAfterMillis;
    return millis > 0 ? Pause{message.sendDate, message.responseDate + millis} : Pause();
}

std::chrono::milliseconds DestinationQueue::restOf(const Pause &pause) const
{
    if (pause.end == 0)
        return {};
    if (const std::lock_guard lock(m_mutex); pause.attempted < m_lastRetryNow)
        return {};
    // The setting may have been lowered since, or the clock set back.
    return std::chrono::milliseconds(std::clamp<qint64>(
        pause.end - QDateTime::currentMSecsSinceEpoch(), 0, retrySettings().longestIntervalMillis));
}

void DestinationQueue::waitForRetry(int number, MessageId id, std::chrono::milliseconds interval,
                                    const std::stop_token &stop, const std::stop_token &retry)
{
    const auto report = [&](Timestamp nextAttempt) {
        const std::lock_guard lock(m_mutex);
        m_threadStates[number] = {id, nextAttempt};
    };
    std::stop_source either = newStopSource();
    const auto endWait = [&either] { either.request_stop(); };
    const std::stop_callback onStop(stop, endWait);
    const std::stop_callback onRetry(retry, endWait);
    report(QDateTime::currentMSecsSinceEpoch() + interval.count());
    const WorkList::Scope waiting(*m_options.work, ThreadActivity::State::WaitingForRetry, id,
                                  m_options.metaDataId);
    m_buffer.waitHolding(id, either.get_token(), interval);
    report(0);
}

std::stop_token DestinationQueue::retryToken() const
{
    const std::lock_guard lock(m_mutex);
    return m_retry.get_token();
}

void DestinationQueue::setFailed(int number, MessageId id)
{
    const std::lock_guard lock(m_mutex);
    m_threadStates[number].failed = id;
}

// Call after a message has left the queue.
void DestinationQueue::clearFailed(int number, MessageId id)
{
    const bool isDrained = isEmpty();
    const std::lock_guard lock(m_mutex);
    for (auto &[thread, state] : m_threadStates) {
        if (state.failed == id || (isDrained && thread == number))
            state.failed = 0;
    }
}

// Returns false if the store cannot be read.
bool DestinationQueue::isDeleted(MessageId id, MessageReader &reader) const
{
    const auto row = unlessOutOfMemory(
        [&] { return m_buffer.readRow(id, QueueBuffer::pagesOf(reader)); });
    if (!row || row->has_value())
        return false;
    // The row stays PENDING if the result of the last attempt could not be stored.
    const auto pending = reader.pendingIds(m_options.channelId, id - 1, id, 1);
    return pending && pending->empty();
}

// Reports the outcome to the buffer. Returns whether the thread keeps the message for a retry.
bool DestinationQueue::hasToKeep(Outcome outcome, ConnectorMessage &message)
{
    switch (outcome) {
    case Outcome::Queued:
        if (!m_options.settings.rotate)
            return true;
        m_buffer.requeue(std::move(message));
        return false;
    case Outcome::Ended:
    case Outcome::Gone: m_buffer.finish(message.messageId); return false;
    case Outcome::Failed: m_buffer.setAside(message.messageId); return false;
    case Outcome::Halted: m_buffer.requeue(std::move(message)); return false;
    }
    return false;
}

} // namespace millrace
