// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/channel/message_trail.h"
#include "engine/model/message.h"
#include "engine/store/message_store.h"

#include <stop_token>
#include <vector>

namespace millrace {

/// Tracks submitted commits that have not been awaited yet. Processing overlaps with commits, but
/// waitForAll() must succeed before any effect outside the process, such as a send or a reply.
///
/// Not thread-safe; each chain has its own instance.
class PendingCommits
{
public:
    /// `store` must outlive this object.
    explicit PendingCommits(MessageStore &store)
        : m_store(store), m_series(std::make_shared<BatchSeries>())
    {}
    /// Returns an empty instance in the same BatchSeries, so that a chain's commits fail once one
    /// of the message's has failed.
    PendingCommits forChain() const
    {
        PendingCommits chain(m_store);
        chain.m_series = m_series;
        return chain;
    }

    /// Submits `batch` without waiting. A failure is reported by waitForAll().
    void submit(WriteBatch batch, Durability durability)
    {
        batch.setSeries(m_series);
        // In Disabled mode only the counters change, so there is nothing to wait for.
        const bool writes = batch.settings().enabled;
        CommitTicket ticket = m_store.submit(std::move(batch), durability);
        if (writes)
            m_tickets.push_back(std::move(ticket));
    }
    /// Blocks until all tracked commits have finished and returns the first error, if any.
    Result<void> waitForAll()
    {
        Result<void> outcome;
        for (const CommitTicket &ticket : m_tickets) {
            auto done = m_store.wait(ticket);
            if (!done && outcome.ok())
                outcome = done;
        }
        m_tickets.clear();
        return outcome;
    }
    const std::vector<CommitTicket> &tickets() const { return m_tickets; }
    /// Also tracks the commits of `other`.
    void add(const PendingCommits &other)
    {
        m_tickets.insert(m_tickets.end(), other.m_tickets.begin(), other.m_tickets.end());
    }

private:
    MessageStore &m_store;
    std::shared_ptr<BatchSeries> m_series;
    std::vector<CommitTicket> m_tickets;
};

/// State that accompanies one message through its channel.
struct ProcessingContext
{
    MessageId messageId = 0;
    std::shared_ptr<const MessageTrail> trail; ///< Ends in this channel.
    std::stop_token stop; ///< Requested when the channel is halted.
    Durability durability = Durability::Durable; ///< For all commits after the first.
    /// For the files that connectors and scripts write, here and in the channels routed to.
    Durability outputDurability = Durability::Durable;
};

} // namespace millrace
