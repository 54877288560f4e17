// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/broker/links.h"
#include "engine/broker/server/fields.h"

#include <proton/delivery.h>

namespace millrace::broker::wire {

/// The state of a delivery (AMQP 1.0, sections 3.4 and 4.5.5).
struct DeliveryState
{
    std::optional<Outcome> outcome = {};
    std::optional<TransactionId> transaction = {};
    const char *condition = nullptr; ///< The name of the error to send with Rejected.
};

/// Returns what the peer last said about `delivery`.
DeliveryState remoteState(pn_delivery_t *delivery);
/// Sends `state` without settling. The default outcome is Released.
void sendState(pn_delivery_t *delivery, const DeliveryState &state);
/// Like sendState(), but also settles `delivery`, which invalidates it.
void settleAs(pn_delivery_t *delivery, const DeliveryState &state);
/// Answers a request for a transaction and settles `delivery`, which invalidates it.
void settleAsDeclared(pn_delivery_t *delivery, TransactionId transaction);

DeliveryState rejection(const Condition &condition);
/// Returns the answer to a message for which the Broker has reported `result`.
DeliveryState stateFor(const Result<void> &result);

} // namespace millrace::broker::wire
