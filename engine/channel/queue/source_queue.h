// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/worker_pool.h"
#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/queue_buffer.h"

#include <stop_token>
#include <thread>
#include <vector>

namespace millrace {

/// The queue of acknowledged but unprocessed (RECEIVED) messages, and the threads that drain it, as
/// many as Max Processing Threads. One thread processes messages in commit order; several only
/// start them in that order. A message that the database rejects is logged and skipped. See
/// docs/reference/queues.md.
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

    /// Adds a committed message. Call from WriteBatch::whenCommitted() to preserve commit order.
    void add(ConnectorMessage received) { m_buffer.add(std::move(received)); }

    /// Loads the stored queue and starts the threads, which run destination chains on `chains`.
    /// Call after recovery. Fails if the store cannot be read or no thread can be created.
    Result<void> start(WorkerPool &chains, std::stop_token halted);
    /// Waits for the messages in progress. The others stay RECEIVED.
    void stop();

    /// Returns the queue length, including messages in progress.
    qint64 size() const { return m_buffer.size(); }
    /// Reloads the queue after an external change to its rows.
    void invalidate() { m_buffer.invalidate(); }
    /// Returns the in-memory part of the queue.
    QueueBuffer &buffer() { return m_buffer; }

private:
    void work(WorkerPool &chains, std::stop_token halted, std::stop_token stop);
    void putBack(MessageId id, MessageReader &reader);
    void logFailure(const QString &text, const Error &error, MessageId id) const;

    const CompiledChannel &m_compiled;
    QueueBuffer m_buffer;
    std::vector<std::jthread> m_threads;
};

} // namespace millrace
