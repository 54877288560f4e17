// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/server/endpoint.h"

#include <deque>
#include <unordered_map>

namespace millrace::broker::wire {

/// A link on which the broker sends to a consumer.
///
/// Messages wait in a short queue, from which Proton gets them piece by piece as the peer reads.
/// Proton would copy them twice and keep the memory until the connection ends.
class ConsumerEndpoint final : public Endpoint, private ConsumerLink
{
public:
    using Endpoint::Endpoint;
    ~ConsumerEndpoint() override { connection().unsentBytes -= m_unsentBytes; }

    void attach() override;
    void handleDelivery(pn_delivery_t *delivery) override;
    bool produceOutput() override;

private:
    struct Unsent
    {
        qint64 tag = 0;
        QByteArray encoded;
        qsizetype written = 0;
    };

    /// A delivery that this end has not settled.
    struct Unsettled
    {
        pn_delivery_t *delivery = nullptr;
        bool hasOutcome = false;
    };

    Result<ConsumerOptions> negotiate();
    void updateCredit() override;
    void leaveBroker(Ending ending, const Completion &done) override;
    void deliver(qint64 tag, const QByteArray &encoded) override;
    bool isFull() override;
    void drained() override;
    void closed(const Error &reason) override;
    void finishTransfer();
    void addUnsentBytes(qint64 count);

    ConsumerId m_consumer = 0; ///< 0 while the broker does not know the link.
    bool m_isDurable = false;
    bool m_presettles = false;
    bool m_isDraining = false;
    /// The credit that the broker has. If unset, the broker must be told even if it is unchanged.
    std::optional<qint64> m_credit = 0;
    std::deque<Unsent> m_unsent;
    qint64 m_unsentBytes = 0;
    std::unordered_map<qint64, Unsettled> m_unsettled;
};

} // namespace millrace::broker::wire
