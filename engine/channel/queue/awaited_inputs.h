// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/queue_buffer.h"
#include "engine/channel/spi/delivery_watch.h"

#include <list>

namespace millrace {

/// The DeliveryWatch of a channel; see there for errors and threading.
class AwaitedInputs final : public DeliveryWatch
{
public:
    /// Both arguments must outlive this object.
    AwaitedInputs(const CompiledChannel &compiled, QueueBuffer &sourceQueue)
        : m_compiled(compiled), m_sourceQueue(sourceQueue)
    {}

    /// If the source awaits deliveries, holds each stored input that is still to be delivered. Call
    /// it before recovery, while no queue runs. A failure is logged.
    void holdUndelivered();
    /// Says what has been waiting or held for ten seconds or more, or returns an empty string.
    QString problem() const;

    bool waitForDelivery(const AwaitedInput &input, const QString &waiter,
                         const std::stop_token &stop) override;
    Result<void> sync() override { return m_compiled.store->sync(); }
    bool hold(const AwaitedInput &input, const std::stop_token &halted) override;
    std::vector<AwaitedInput> held() const override;
    void release(const AwaitedInput &input) override;
    Result<void> disown(const AwaitedInput &input) override;
    Result<void> withdraw(const AwaitedInput &input, Handover handover, const QString &reason,
                          const std::stop_token &stop) override;

private:
    using Clock = std::chrono::steady_clock;
    struct Wait
    {
        QString waiter;
        MessageId message = 0;
        Clock::time_point since;
    };

    std::map<MetaDataId, QueueBuffer *> destinationQueues() const;
    bool waitUntilUnqueued(MessageId id, Clock::time_point deadline,
                           const std::stop_token &stop) const;
    bool isSettledInStore(MessageId id) const;
    Result<void> holdUnfinished(MessageReader &reader);
    Result<void> holdRows(MessageReader &reader, MetaDataId connector, MessageStatus status);
    Result<void> disownStranded(MessageReader &reader);
    Result<void> removeMarks(const std::vector<MessageId> &ids);
    void holdStored(const ConnectorMessage &row);

    const CompiledChannel &m_compiled;
    QueueBuffer &m_sourceQueue;

    mutable std::mutex m_mutex; ///< Guards the members below.
    std::map<QString, AwaitedInput> m_held; ///< By their keys.
    Clock::time_point m_heldSince;
    std::list<Wait> m_waits; ///< Only those that do not end at once.
};

} // namespace millrace
