// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/queue/queue_buffer.h"

#include <span>

namespace millrace {

/// Keeps a queue from going on to another message while some of its stored rows are changed. When
/// this object is destroyed, the queue continues with the rows as they are then. Not thread-safe.
class QueuePause
{
public:
    /// `buffer` must outlive this object.
    explicit QueuePause(QueueBuffer &buffer) : m_buffer(buffer) {}
    ~QueuePause();
    Q_DISABLE_COPY_MOVE(QueuePause)

    /// Pauses the queue, and blocks until none of the messages `ids` is being sent. Call it once.
    /// Fails with Stopped if `stop` ends a wait.
    Result<void> begin(std::span<const MessageId> ids, const std::stop_token &stop);
    /// Like begin(), but waits for all messages in progress, and allows no changes to their rows.
    Result<void> beginWhenIdle(const std::stop_token &stop);

private:
    QueueBuffer &m_buffer;
    std::vector<MessageId> m_withdrawn;
    bool m_hasBegun = false;
};

} // namespace millrace
