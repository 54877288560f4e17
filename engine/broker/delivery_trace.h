// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/broker.h"

#include <chrono>
#include <deque>
#include <functional>

namespace millrace::broker {

/// Records the delivery steps of the most recent messages. Use it on the broker's thread.
class DeliveryTrace
{
public:
    /// `afterStep` may be null.
    explicit DeliveryTrace(std::function<void(Step)> afterStep) : m_afterStep(std::move(afterStep))
    {}

    /// Starts a trace, whose number must be the highest so far.
    void begin(MessageTrace trace);
    void record(Sequence sequence, Step step, ConsumerId consumer = 0);
    void recordDeath(Sequence sequence, const QString &reason);
    /// Returns the traces, newest first.
    std::vector<MessageTrace> traces() const;

private:
    struct Item
    {
        MessageTrace trace;
        std::chrono::steady_clock::time_point start;
    };

    Item *find(Sequence sequence);

    const std::function<void(Step)> m_afterStep;
    std::deque<Item> m_items;
};

} // namespace millrace::broker
