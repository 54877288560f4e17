// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/stop_source.h"
#include "engine/channel/monitoring/work_list.h"
#include "engine/channel/queue/give_up_limit.h"
#include "engine/channel/queue/queue_buffer.h"
#include "engine/channel/queue/thread_assignment.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/retry_settings.h"

#include <atomic>
#include <functional>
#include <map>
#include <stop_token>
#include <thread>
#include <vector>

namespace millrace {

/// A destination's queue and the threads that drain it. Decides which message is attempted when and
/// on which thread; the attempt itself is a callback. See docs/reference/queues.md.
///
/// Call load(), start() and stop() from the channel's lifecycle thread. The other methods are
/// thread-safe.
class DestinationQueue
{
public:
    /// Identifies and configures the queue.
    struct Options
    {
        ChannelId channelId;
        MetaDataId metaDataId = 0;
        DestinationSettings settings;
        QString
            threadSuffix; ///< "<channel> (<id>), <destination> (<metadata id>)", for thread names.
        ThreadAssignment::Lookup sharedValue;
        RetrySettings retrySettings = {};
        std::shared_ptr<WorkList> work = std::make_shared<WorkList>(); ///< That of the channel.
    };
    explicit DestinationQueue(Options options);
    ~DestinationQueue() { stop(); }
    DestinationQueue(const DestinationQueue &) = delete;
    DestinationQueue &operator=(const DestinationQueue &) = delete;

    /// Reads the queue's state from `store`, or fails with its error. Call before the first add().
    Result<void> load(MessageStore &store);

    /// The result of one attempt.
    enum class Outcome {
        Queued, ///< Still queued. The message matches its stored row.
        Ended, ///< No longer QUEUED.
        Gone, ///< Deleted in the meantime.
        Failed, ///< The result can never be stored. The queue goes on without the message.
        Halted,
    };
    /// Attempts a QUEUED message. Called concurrently.
    using Attempt = std::function<Outcome(ConnectorMessage &message)>;
    /// Starts the queue threads, which run until stop() or `halted`. Fails with Busy if no thread
    /// can be created.
    Result<void> start(MessageStore &store, Attempt attempt, std::stop_token halted);
    /// Waits for attempts in progress and joins the threads. Queued messages stay in the store.
    void stop();

    /// Whether the chain already tried to send a message before queueing it.
    enum class Origin { NotTried, Tried };
    /// Adds a message whose QUEUED status is committed. Call from WriteBatch::whenCommitted() to
    /// preserve commit order.
    void add(ConnectorMessage message, Origin origin);
    bool isEmpty() const { return m_buffer.isEmpty(); }
    /// Ends the retry interval of each message that has failed, or whose attempt is in progress and
    /// then fails. Only the queue's threads send, so the order is kept and nothing is sent twice.
    void retryNow();
    /// What the queue's threads are doing about failed messages.
    struct Retries
    {
        bool isRetrying = false; ///< The last attempt at some message failed.
        Timestamp next = 0; ///< When the first retry interval ends, or zero if no thread waits.
    };
    Retries retries() const;
    const RetrySettings &retrySettings() const { return m_options.retrySettings; }
    /// An attempt must ask this before it gives up a message, and reset it after a success.
    GiveUpLimit &giveUpLimit() { return m_giveUpLimit; }
    /// Gives access to the buffer for code that deletes or overwrites queued rows.
    QueueBuffer &buffer() { return m_buffer; }

private:
    /// A pause that a receiver has asked for.
    struct Pause
    {
        Timestamp attempted = 0; ///< When the attempt began that it answers.
        Timestamp end = 0;

        static Pause after(const ConnectorMessage &message);
    };
    /// The message that a thread attempted last.
    struct Last
    {
        QueuePlace place = 0;
        int round = 0;
        /// The retry token from before the first failure since the thread last waited.
        std::optional<std::stop_token> retry = {};
        Pause pause = {};
    };
    /// What a thread reports for retries().
    struct ThreadState
    {
        MessageId failed = 0; ///< The latest message that failed and is still queued.
        Timestamp nextAttempt = 0;
    };
    void work(int number, MessageStore &store, std::stop_token stop);
    std::optional<QueueBuffer::Taken> next(int bucket, const QueueBuffer::ReadPage &read,
                                           std::stop_token stop);
    std::optional<std::stop_token> retryTokenToWaitFor(const QueueBuffer::Taken &taken,
                                                       const Last &last);
    std::chrono::milliseconds restOf(const Pause &pause) const;
    void waitForRetry(int number, MessageId id, std::chrono::milliseconds interval,
                      const std::stop_token &stop, const std::stop_token &retry);
    std::stop_token retryToken() const;
    void setFailed(int number, MessageId id);
    void clearFailed(int number, MessageId id);
    bool isDeleted(MessageId id, MessageReader &reader) const;
    bool hasToKeep(Outcome outcome, ConnectorMessage &message);

    const Options m_options;
    ThreadAssignment m_assignment;
    QueueBuffer m_buffer;
    GiveUpLimit m_giveUpLimit;
    Attempt m_attempt; ///< Set only while no thread runs.
    std::stop_source m_stop;
    std::optional<std::stop_callback<std::function<void()>>> m_whenHalted;
    std::vector<std::jthread> m_threads;

    mutable std::mutex m_mutex; ///< Guards the members below.
    bool m_isFresh = true; ///< Nothing has been added since load().
    /// Triggered and replaced by retryNow(). Its tokens tell whether that happened since a failure.
    std::stop_source m_retry = newStopSource();
    Timestamp m_lastRetryNow = 0;
    /// The messages that failed in the chain and were not yet retried, with their retry tokens.
    std::map<MessageId, std::stop_token> m_tried;
    std::map<int, ThreadState> m_threadStates; ///< By thread number.
};

} // namespace millrace
