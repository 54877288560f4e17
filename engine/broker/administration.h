// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/links.h"

namespace millrace::broker {

struct Components;

/// Inspects and changes a Broker for an administrator. BrokerService documents the methods. A
/// callback is called once the change is on disk. Use it on the broker's thread.
///
/// Moving messages to the dead message queue fails with Exhausted if they do not all fit there.
class Administration
{
public:
    using CountCompletion = std::function<void(const Result<qint64> &)>;

    /// `parts` must outlive this object.
    explicit Administration(Components &parts) : m_parts(parts) {}

    /// Leaves the state and the URL to the caller.
    Status status();
    std::vector<MessageTrace> traces() const;
    void setLimits(const Limits &limits);

    void saveDestination(const DestinationName &name, const DestinationSettings &settings,
                         Completion done);
    void pause(const DestinationName &name, Pause pause, Completion done);
    void purge(const DestinationName &name, Disposal disposal, CountCompletion done);
    void removeDestination(const DestinationName &name, Disposal disposal, Completion done);
    void purgeSubscription(SubscriptionId id, Disposal disposal, CountCompletion done);
    void removeSubscription(SubscriptionId id, Disposal disposal, Completion done);
    Result<void> rollBack(TransactionId id);

    Result<BrowsePage> browse(const BrowseRequest &request);
    Result<QueuedMessage> message(SubscriptionId id, Sequence sequence);
    void send(const DestinationName &name, const AmqpMessage &message, Completion done);
    void removeMessages(SubscriptionId id, const std::vector<Sequence> &sequences,
                        Disposal disposal, CountCompletion done);
    void resend(const std::vector<Sequence> &sequences, Completion done);

private:
    Components &m_parts;
};

} // namespace millrace::broker
