// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Interprets the source and target of a link (AMQP 1.0, section 3.5), with the conventions of
/// Apache Qpid JMS. See docs/reference/broker_protocol.md.

#include "engine/broker/links.h"

#include <proton/link.h>

namespace millrace::broker::wire {

/// Returns the kind that the capabilities of `terminus` ask for.
std::optional<DestinationKind> requestedKind(pn_terminus_t *terminus);
/// Returns nothing if `terminus` has no address.
std::optional<Address> addressOf(pn_terminus_t *terminus);

/// Returns what the peer's source asks for, and sets the link's own source to the part of that
/// which applies. `address` replaces the peer's.
ConsumerOptions negotiateSource(pn_link_t *link, const Address &address);
/// Returns the durable subscriptions that a link without a source can mean, the likeliest first.
std::vector<ConsumerOptions> subscriptionsNamedBy(pn_link_t *link);
/// Sets the link's own source to a durable subscription that was found by its name.
void describeSubscription(pn_link_t *link, const ConsumerOptions &subscription);

} // namespace millrace::broker::wire
