// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/message/message.h"
#include "engine/store/message_store.h"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <limits>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <stop_token>
#include <vector>

namespace millrace {

/// The in-memory part of a message queue. The queue itself is the set of stored rows of one
/// connector with one status: RECEIVED for the source, QUEUED for a destination. The buffer holds
/// those with the lowest places (see QueuePlace) and counts the rest. See docs/reference/queues.md.
///
/// A message is never lost, handed out twice at once, or overtaken within its bucket. A queue with
/// thread assignment has one bucket per thread, so a blocked bucket does not delay the others.
///
/// Each bucket covers a range of places without gaps: every row in it is waiting in memory or
/// acquired. Only messages in that range are handed out, so none can overtake a row that is only on
/// disk. A full bucket shortens its range, and one that has nothing left extends it by reading a
/// page. Rows that change during that read are noted, so that their stale copies in the page are
/// ignored.
///
/// Thread-safe. Pages are read without the lock, so the store's writer never waits for a read.
class QueueBuffer
{
public:
    /// Strict retries a requeued message first. Rotating tries the others first, in rounds: a round
    /// ends at the highest place that was queued at its first requeue.
    enum class Order { Strict, Rotating };

    /// Selects the rows and limits the memory used.
    struct Options
    {
        ChannelId channelId;
        MetaDataId metaDataId = sourceMetaDataId;
        MessageStatus status = MessageStatus::Received;
        int capacity = 0; ///< In messages; 0 selects the default of 1000.
        qint64 maxBytes = 32 << 20; ///< Total content size.
        Order order = Order::Strict;
        int buckets = 1;
        /// Returns a message's bucket. Must be fast and thread-safe. Unused with a single bucket.
        std::function<int(const ConnectorMessage &)> bucketOf = {};
    };
    /// Reads a page of rows on the calling thread's connection.
    using ReadPage =
        std::function<Result<std::vector<ConnectorMessage>>(const ConnectorMessageQuery &)>;
    static ReadPage pagesOf(MessageReader &reader)
    {
        return [&reader](const ConnectorMessageQuery &query) {
            return reader.connectorMessages(query);
        };
    }

    /// Creates an empty buffer. Rows are read by start() or the first acquire().
    explicit QueueBuffer(Options options);

    /// Reads the first page so that isEmpty() is accurate, or fails with the error of `read`. Call
    /// before starting consumers.
    Result<void> start(const QueueExtent &extent, const ReadPage &read);

    /// Returns the ConnectorMessage::queuePlace that puts a message behind all that have been in
    /// the queue, or nothing if its ID does that.
    std::optional<QueuePlace> reservePlaceAtEnd(MessageId messageId);
    /// Adds a committed message. Call from WriteBatch::whenCommitted() to preserve commit order.
    void add(ConnectorMessage message);

    /// An acquired message.
    struct Taken
    {
        ConnectorMessage message;
        int round = 0; ///< Counts rotations.
    };
    /// Reserves the next message of `bucket` until finish() or requeue(). Returns nothing after
    /// `timeout` or when `stop` is requested. Fails with the error of `read`.
    Result<std::optional<Taken>> acquire(int bucket, const ReadPage &read, std::stop_token stop,
                                         std::chrono::milliseconds timeout);
    /// Releases an acquired message whose new status has been committed.
    void finish(MessageId messageId);
    /// Releases an acquired message whose row cannot be updated. It is not handed out again until
    /// the next start().
    void setAside(MessageId messageId);
    /// Returns an acquired message to the queue.
    void requeue(ConnectorMessage message);

    /// Sleeps before retrying an acquired message. Returns false if `stop` is requested or the
    /// message is withdrawn.
    bool waitHolding(MessageId messageId, std::stop_token stop, std::chrono::milliseconds duration);

    /// Reads the stored row of an acquired message. Returns nothing if it has been deleted or has
    /// left the queue. Fails with the error of `read`.
    Result<std::optional<ConnectorMessage>> readRow(MessageId messageId,
                                                    const ReadPage &read) const;

    /// Discards the buffered messages after an external change to the rows. Acquired messages stay
    /// reserved, and withdrawn ones stay withdrawn.
    void invalidate();

    /// Stops handing out a message that is about to be overwritten, and blocks until no thread
    /// holds it. Returns false if `stop` is requested first.
    bool withdraw(MessageId messageId, std::stop_token stop);
    /// Returns whether the holder of a message should release it for withdraw() or hold().
    bool isWithdrawn(MessageId messageId) const;
    /// Ends a withdrawal. Adding the message again also ends it.
    void readmit(MessageId messageId);

    /// Like withdraw(), but lasts until release(), also for messages that are added later. Only a
    /// repair ends it earlier. The queue does not count as empty meanwhile.
    bool hold(std::span<const MessageId> messageIds, std::stop_token stop);
    /// Hands out held messages again, in their order.
    void release(std::span<const MessageId> messageIds);

    /// Stops handing out messages until resume(). The queue does not count as empty meanwhile. If
    /// it is paused already, this first waits for that to end. Returns false, without pausing, if
    /// `stop` is requested during that wait.
    bool pause(std::stop_token stop);
    /// Ends a successful pause().
    void resume();
    /// Blocks until no message is acquired. Returns false if `stop` is requested first.
    bool waitUntilIdle(std::stop_token stop);

    /// Returns the queue length, including acquired messages. If the queue exceeds the buffer, rows
    /// committed during a page read may count twice until it has drained.
    qint64 size() const;
    /// Returns whether the queue is empty. Rows that are not in memory are assumed to still exist.
    bool isEmpty() const;
    /// Blocks until isEmpty() is true. Returns false if `deadline` passes or `stop` is requested
    /// first.
    bool waitUntilEmpty(std::chrono::steady_clock::time_point deadline, std::stop_token stop = {});
    /// Blocks until a message is known not to be in the queue. That is not known while rows are
    /// only in the database. Returns false if `deadline` passes or `stop` is requested first.
    bool waitUntilAbsent(MessageId messageId, std::chrono::steady_clock::time_point deadline,
                         std::stop_token stop);

private:
    /// Greater than any place; means that no row is missing.
    static constexpr QueuePlace nowhere = std::numeric_limits<QueuePlace>::max();

    using Waiting = std::map<QueuePlace, ConnectorMessage>;
    struct Bucket
    {
        Waiting waiting;
        qint64 bytes = 0;
        /// All rows strictly between these places are in `waiting` or acquired.
        QueuePlace missingUpTo = 0;
        QueuePlace missingFrom = 1;
        /// Places up to `position` have had their turn in this round, which ends at `roundEnd` (0
        /// until the first requeue).
        QueuePlace position = 0;
        QueuePlace roundEnd = 0;
        int round = 0;

        bool covers(QueuePlace place) const { return place > missingUpTo && place < missingFrom; }
    };
    struct LateRow
    {
        MessageId id = 0;
        QueuePlace place = 0;
        int bucket = 0;
    };
    struct Row
    {
        ConnectorMessage message;
        int bucket = 0;
    };

    int bucketOf(const ConnectorMessage &message) const;
    // These require m_mutex.
    bool isInMemory(MessageId id, QueuePlace place) const;
    bool isKeptOut(MessageId id) const { return m_withdrawn.contains(id) || m_held.contains(id); }
    void unbuffer(MessageId id);
    void endWithdrawal(MessageId id);
    Waiting::iterator next(Bucket &bucket) const;
    bool hasUnreadRows(const Bucket &bucket) const;
    bool isRoundOver(Bucket &bucket) const;
    void startRound(Bucket &bucket);
    void put(Bucket &bucket, ConnectorMessage message);
    void erase(Bucket &bucket, Waiting::iterator which);
    void forgetFrom(Bucket &bucket, QueuePlace place);
    void forgetTurned(Bucket &bucket);
    void forgetAll();
    Result<void> readRows(std::unique_lock<std::mutex> &lock, Bucket &bucket, const ReadPage &read);
    void merge(std::vector<Row> rows, QueuePlace after);
    qint64 waitingCount() const;
    bool hasAllRows() const;
    bool isDrained() const;

    const Options m_options;
    const size_t m_share; ///< Maximum messages per bucket.
    const qint64 m_shareBytes; ///< Maximum bytes per bucket.

    mutable std::mutex m_mutex;
    std::condition_variable_any m_changed;
    // Guarded by m_mutex.
    std::vector<Bucket> m_buckets;
    std::set<MessageId> m_taken;
    std::set<MessageId> m_withdrawn;
    std::set<MessageId> m_held;
    std::set<MessageId> m_setAside;
    bool m_isPaused = false;
    qint64 m_unloadedCount = 0; ///< Rows that are only in the database.
    QueuePlace m_highest = 0; ///< The highest place seen or reserved.
    // The state of the page read; only one runs at a time.
    bool m_isReading = false;
    int m_generation = 0; ///< Detects an invalidate() during the read.
    std::set<MessageId> m_gone; ///< Messages whose rows in the page are stale.
    std::vector<LateRow> m_late; ///< Additions that were not buffered.
};

} // namespace millrace
