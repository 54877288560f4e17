// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/as4/inbound.h"

namespace millrace::as4 {

/// Knows the running AS4 Listeners, and gives them each profile's messages in the order in which
/// they were complete. A message that its channel keeps refusing fails, and keeps its payload.
class Deliverer
{
public:
    /// The arguments must outlive this object.
    Deliverer(const MshOptions &options, TransferTable &table, Inbound &inbound)
        : m_options(options), m_table(table), m_inbound(inbound)
    {}

    /// See the methods of Msh. They take the lock.
    void attach(Consumer consumer);
    void detach(const ChannelId &channelId);

    /// The other methods need the lock.
    const std::map<ChannelId, Consumer> &consumers() const { return m_consumers; }
    /// Returns null if the profile's channel is not running.
    const Consumer *consumerOf(const Agreement &agreement) const;
    void plan(Jobs &jobs);

private:
    Result<void> deliver(const Record &record, const Agreement &agreement,
                         const std::stop_token &stop);
    void finish(Change &change, TransferState state, const Agreement &agreement) const;
    void setAside(Change &change, const Agreement &agreement, const Consumer &consumer) const;

    const MshOptions &m_options;
    TransferTable &m_table;
    Inbound &m_inbound;
    std::map<ChannelId, Consumer> m_consumers;
    std::multiset<ChannelId> m_delivering;
    std::condition_variable m_delivered;
};

} // namespace millrace::as4
