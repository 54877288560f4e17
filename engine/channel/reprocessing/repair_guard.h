// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/queue_correction.h"

#include <functional>

namespace millrace {

/// Keeps a channel's queues away from a stored message while a repair replaces it. Otherwise a
/// queue could send the old content meanwhile, or a later message could overtake a corrected one.
/// For a new message, it does nothing.
///
/// It must exist until the run has ended, and is used on the thread of that run.
class RepairGuard
{
public:
    /// `compiled` must outlive this object.
    RepairGuard(const CompiledChannel &compiled, std::stop_token halted)
        : m_compiled(compiled), m_halted(std::move(halted))
    {}
    ~RepairGuard();
    Q_DISABLE_COPY_MOVE(RepairGuard)

    /// Called if a message replaces a queued one, and so cannot wait in the source queue. Returns
    /// that queue if the message was going there, and otherwise null.
    using OvertakeSourceQueue = std::function<QueueBuffer *()>;
    /// Blocks until no queue thread holds what `raw` replaces, and completes the record of `raw`.
    /// Fails with Stopped after a halt, or like QueueCorrection::begin().
    Result<void> begin(RawMessage &raw, const OvertakeSourceQueue &overtakeSourceQueue);
    /// Likewise, before the stored content of `message` is sent again. Fails with Stopped.
    Result<void> beginStoredSend(const Message &message);

    /// Returns the argument for MessageProcessor::setWhenReceived(), which may be null.
    std::function<void(ConnectorMessage &, WriteBatch &)> additionToFirstCommit();
    /// Records that the run is stored. Without this call, the queues reload the old message.
    void setStored() { m_isStored = true; }

private:
    Result<void> withdraw(MessageId id, const std::optional<std::vector<MetaDataId>> &destinations);

    const CompiledChannel &m_compiled;
    const std::stop_token m_halted;
    std::optional<QueueCorrection> m_correction;
    MessageId m_withdrawn = 0;
    std::vector<std::shared_ptr<DestinationQueue>> m_queues; ///< Those that it is withdrawn from.
    bool m_isStored = false;
};

} // namespace millrace
