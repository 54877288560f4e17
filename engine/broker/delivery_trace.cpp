// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/delivery_trace.h"

#include <algorithm>

namespace millrace::broker {

namespace {

constexpr size_t maxTraces = 1000;
constexpr size_t maxEventsPerTrace = 100;

} // namespace

void DeliveryTrace::begin(MessageTrace trace)
{
    if (m_items.size() >= maxTraces)
        m_items.pop_front();
    trace.events.reserve(size_t(Step::ConfirmedToConsumer));
    m_items.push_back({std::move(trace), std::chrono::steady_clock::now()});
}

void DeliveryTrace::record(Sequence sequence, Step step, ConsumerId consumer)
{
    if (Item *item = find(sequence); item && item->trace.events.size() < maxEventsPerTrace) {
        const auto elapsed = std::chrono::steady_clock::now() - item->start;
        item->trace.events.push_back({step, elapsed / std::chrono::microseconds(1), consumer});
    }
    if (m_afterStep)
        m_afterStep(step);
}

void DeliveryTrace::recordDeath(Sequence sequence, const QString &reason)
{
    if (Item *item = find(sequence))
        item->trace.deathReason = reason;
}

std::vector<MessageTrace> DeliveryTrace::traces() const
{
    std::vector<MessageTrace> all;
    for (auto item = m_items.rbegin(); item != m_items.rend(); ++item)
        all.push_back(item->trace);
    return all;
}

DeliveryTrace::Item *DeliveryTrace::find(Sequence sequence)
{
    const auto item = std::ranges::lower_bound(
        m_items, sequence, {}, [](const Item &each) { return each.trace.sequence; });
    return item != m_items.end() && item->trace.sequence == sequence ? &*item : nullptr;
}

} // namespace millrace::broker
