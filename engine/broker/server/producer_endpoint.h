// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/server/incoming_endpoint.h"

namespace millrace::broker::wire {

/// A link on which a producer sends to the broker.
class ProducerEndpoint final : public IncomingEndpoint, private ProducerLink
{
public:
    using IncomingEndpoint::IncomingEndpoint;

    void attach() override;

private:
    void handleMessage(Ticket ticket, const QByteArray &encoded,
                       std::optional<TransactionId> transaction) override;
    void handleRefusal() override;
    bool acceptsMore() override;
    void leaveBroker(Ending ending, const Completion &done) override;
    void resumed() override;
    void closed(const Error &reason) override;

    ProducerId m_producer = 0; ///< 0 while the broker does not know the link.
    bool m_isOrdered = false;
};

} // namespace millrace::broker::wire
