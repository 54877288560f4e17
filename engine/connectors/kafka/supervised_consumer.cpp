// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/kafka/supervised_consumer.h"

namespace millrace::kafka {

template<typename Work>
std::invoke_result_t<Work, Consumer &> SupervisedConsumer::call(Work work)
{
    auto result = m_thread.call([work, shared = m_shared] { return work(*shared->consumer); },
                                [this] { return isOverdue(); });
    if (!m_thread.isInterrupted())
        m_subscription.start = m_shared->subscription.start;
    return result;
}

SupervisedConsumer::SupervisedConsumer(Subscription &subscription, std::stop_token halted)
    : m_subscription(subscription), m_halted(std::move(halted)),
      m_shared(std::make_shared<Shared>()), m_thread(u"Kafka Client"_s)
{
    m_shared->subscription = subscription;
    m_shared->consumer.emplace(m_shared->subscription);
}

SupervisedConsumer::~SupervisedConsumer()
{
    m_thread.close([shared = m_shared] { shared->consumer.reset(); },
                   [this] { return isOverdue(); });
}

Result<void> SupervisedConsumer::open(const ClientSettings &settings)
{
    return call([settings](Consumer &consumer) { return consumer.open(settings); });
}

Result<Consumer::Events> SupervisedConsumer::poll(std::chrono::milliseconds timeout)
{
    return call([timeout](Consumer &consumer) { return consumer.poll(timeout); });
}

Result<void> SupervisedConsumer::handOver()
{
    return call([](Consumer &consumer) { return consumer.handOver(); });
}

Result<void> SupervisedConsumer::pauseOnly(const std::set<Partition> &partitions)
{
    return call([partitions](Consumer &consumer) { return consumer.pauseOnly(partitions); });
}

Result<bool> SupervisedConsumer::has(const Position &position)
{
    return call([position](Consumer &consumer) { return consumer.has(position); });
}

Result<void> SupervisedConsumer::commit(const Positions &next)
{
    return call([next](Consumer &consumer) { return consumer.commit(next); });
}

// A member that does not leave holds its partitions until its session has timed out. So a cluster
// that answers gets the time for that.
bool SupervisedConsumer::isOverdue()
{
    const auto now = std::chrono::steady_clock::now();
    if (!m_deadline && m_halted.stop_requested())
        m_deadline = now + std::chrono::seconds(2);
    return m_deadline && now >= *m_deadline;
}

} // namespace millrace::kafka
