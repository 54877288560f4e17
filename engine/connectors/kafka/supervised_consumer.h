// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/supervised_thread.h"
#include "engine/connectors/kafka/kafka_consumer.h"

namespace millrace::kafka {

/// A Consumer on a SupervisedThread, because librdkafka cannot be interrupted while it commits,
/// asks for offsets or leaves the group. The methods are those of Consumer, and also fail with
/// Stopped after a halt. Use it from one thread.
class SupervisedConsumer
{
public:
    /// `subscription` must outlive this object, and changes as it does for a Consumer.
    SupervisedConsumer(Subscription &subscription, std::stop_token halted);
    /// Leaves the group. After a halt, it waits only briefly for that.
    ~SupervisedConsumer();
    Q_DISABLE_COPY_MOVE(SupervisedConsumer)

    /// See Consumer::open().
    Result<void> open(const ClientSettings &settings);
    /// See Consumer::poll().
    Result<Consumer::Events> poll(std::chrono::milliseconds timeout);
    /// See Consumer::handOver().
    Result<void> handOver();
    /// See Consumer::pauseOnly().
    Result<void> pauseOnly(const std::set<Partition> &partitions);
    /// See Consumer::has().
    Result<bool> has(const Position &position);
    /// See Consumer::commit().
    Result<void> commit(const Positions &next);

private:
    struct Shared
    {
        Subscription subscription;
        std::optional<Consumer> consumer;
    };

    template<typename Work>
    std::invoke_result_t<Work, Consumer &> call(Work work);
    bool isOverdue();

    Subscription &m_subscription;
    const std::stop_token m_halted;
    std::optional<std::chrono::steady_clock::time_point> m_deadline; ///< Set after a halt.
    const std::shared_ptr<Shared> m_shared; ///< Used only during calls on m_thread.
    SupervisedThread m_thread;
};

} // namespace millrace::kafka
