// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/server/delivery_state.h"
#include "engine/broker/server/endpoint.h"

#include <unordered_map>
#include <unordered_set>

namespace millrace::broker::wire {

/// A link on which the peer sends. It assembles messages from frames, enforces the limits on their
/// size and number, and grants credit as they are answered.
class IncomingEndpoint : public Endpoint
{
public:
    using Endpoint::Endpoint;
    ~IncomingEndpoint() override { takeMessage(); }

    void handleDelivery(pn_delivery_t *delivery) final;

protected:
    /// Identifies a message until it is answered.
    using Ticket = qint64;

    /// Receives a complete message, which must be answered, now or later.
    virtual void handleMessage(Ticket ticket, const QByteArray &encoded,
                               std::optional<TransactionId> transaction) = 0;
    /// Reports a message that was refused without a call to handleMessage().
    virtual void handleRefusal() {}
    virtual bool acceptsMore() { return true; }

    /// Attaches the link.
    void open(qint64 maxMessageBytes);
    /// Settles a message, or with the settle mode `second` lets the peer do so first. If the peer
    /// has already done so, a refusal closes the link instead.
    void answer(Ticket ticket, const DeliveryState &state);
    /// Returns the delivery of a message, which the caller must settle.
    pn_delivery_t *takeDelivery(Ticket ticket);

private:
    void updateCredit() final;
    void readFrames(pn_delivery_t *delivery);
    QByteArray takeMessage();

    qint64 m_maxMessageBytes = 0;
    QByteArray m_message; ///< What has arrived of the current message.
    std::optional<Condition> m_refusal; ///< If set, the rest of the current message is skipped.
    std::unordered_map<Ticket, pn_delivery_t *> m_unanswered;
    std::unordered_set<pn_delivery_t *> m_unsettled; ///< Answered, and waiting for the peer.
    Ticket m_lastTicket = 0;
};

} // namespace millrace::broker::wire
