// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/worker_pool.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/queue_buffer.h"

#include <mutex>
#include <stop_token>
#include <thread>
#include <vector>

namespace millrace {

/// The stored messages whose processing has not begun (RECEIVED), and the threads that work them
/// off. A message that the database rejects is logged and skipped. See docs/reference/queues.md.
///
/// Every channel has one. If the source queue is turned on, all messages pass through it, with as
/// many threads as Max Processing Threads. One thread processes messages in commit order; several
/// only start them in that order.
///
/// If it is turned off, it holds the rest of an answered batch, and what an earlier deployment has
/// left. One thread processes those. New messages call waitUntilEmpty(), and then bypass it.
///
/// Call start() and stop() from the channel's lifecycle thread. The other methods are thread-safe.
class SourceQueue
{
public:
    /// `compiled` must outlive this object.
    explicit SourceQueue(const CompiledChannel &compiled);
    ~SourceQueue() { stop(); }
    SourceQueue(const SourceQueue &) = delete;
    SourceQueue &operator=(const SourceQueue &) = delete;

    /// Keeps the queue from loading a message that its receiving thread is processing. That row is
    /// RECEIVED too, so the message would be sent twice.
    class Bypass
    {
    public:
        Bypass(SourceQueue &queue, MessageId messageId);
        ~Bypass() { m_buffer.readmit(m_messageId); }
        Q_DISABLE_COPY_MOVE(Bypass)

    private:
        QueueBuffer &m_buffer;
        const MessageId m_messageId;
    };

    /// Returns whether the channel's settings send all messages through the queue.
    bool isTurnedOn() const { return !m_compiled.sourceSettings.respondAfterProcessing; }

    /// Adds a committed message. Call from WriteBatch::whenCommitted() to preserve commit order.
    void add(ConnectorMessage received) { m_buffer.add(std::move(received)); }

    /// Loads the stored queue and starts the threads, which run destination chains on `chains`.
    /// Call after recovery. Fails if the store cannot be read or no thread can be created.
    Result<void> start(WorkerPool &chains, std::stop_token halted);
    /// Waits for the messages in progress. The others stay RECEIVED.
    void stop();

    /// Returns the queue length, including messages in progress.
    qint64 size() const { return m_buffer.size(); }
    /// Returns whether no message is waiting or in progress.
    bool isEmpty() const { return m_buffer.isEmpty(); }
    /// Blocks until isEmpty() is true. Returns false if `deadline` passes,
    /// `stop` is requested or the queue is stopped first.
    bool waitUntilEmpty(std::chrono::steady_clock::time_point deadline,
                        const std::stop_token &stop);
    /// Reloads the queue after an external change to its rows.
    void invalidate();
    /// Returns the in-memory part of the queue.
    QueueBuffer &buffer() { return m_buffer; }

private:
    Result<void> load(const std::stop_token &halted);
    void clear();
    void work(WorkerPool &chains, std::stop_token halted, std::stop_token stop);
    void putBack(MessageId id, MessageReader &reader);
    void logFailure(const QString &text, const Error &error, MessageId id) const;

    const CompiledChannel &m_compiled;
    QueueBuffer m_buffer;
    std::vector<std::jthread> m_threads;
    std::mutex m_mutex;
    std::stop_source m_stopped; ///< Replaced by start(). Guarded by m_mutex.
};

} // namespace millrace
