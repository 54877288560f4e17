// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/server/incoming_endpoint.h"

#include <set>

namespace millrace::broker::wire {

/// A link on which a client declares and discharges local transactions (AMQP 1.0, part 4). Those
/// that are open when it ends are rolled back.
class Coordinator final : public IncomingEndpoint
{
public:
    using IncomingEndpoint::IncomingEndpoint;

    void attach() override;

private:
    void handleMessage(Ticket ticket, const QByteArray &encoded,
                       std::optional<TransactionId> transaction) override;
    void leaveBroker(Ending ending, const Completion &done) override;
    void declare(Ticket ticket, const std::vector<amqp::EncodedValue> &fields);
    void discharge(Ticket ticket, const std::vector<amqp::EncodedValue> &fields);

    std::set<TransactionId> m_transactions;
};

} // namespace millrace::broker::wire
