// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The checks of content before and after a send. Thread-safe; they cannot fail.

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"

namespace millrace {

/// Returns what has come from outside for `message`, beginning with the source's Raw content. This
/// reads the store if the message is from a queue or has attachments.
OutputSources sourcesAtDestination(const CompiledChannel &compiled,
                                   const ProcessingContext &processing,
                                   const ConnectorMessage &message);

/// Returns what the channel has damaged in the rendered `properties`, whichever of its stages did
/// it. If they look damaged, and the message is from a queue, this reads the store.
Diagnostics checkOutgoing(const CompiledChannel &compiled, const ProcessingContext &processing,
                          const Destination &destination, const ConnectorMessage &message,
                          const PropertyTree &properties);

/// Returns the lines and the syntax that attachments have broken in the payload of `properties`.
Diagnostics checkReattached(const CompiledChannel &compiled, const ProcessingContext &processing,
                            const Destination &destination, const ConnectorMessage &message,
                            const PropertyTree &properties);

/// If `response` is a NACK that has passed as SENT because nothing has validated it, returns what
/// it says about `message`.
std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response);

} // namespace millrace
