// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The checks of content before and after a send. Thread-safe; they cannot fail.

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"

namespace millrace {

/// Returns the texts from which a destination makes its output, except for the result of its own
/// transformer. This reads the store if the message is from a queue or has attachments.
OutputSources sourcesAtDestination(const CompiledChannel &compiled,
                                   const ProcessingContext &processing,
                                   const ConnectorMessage &message);

/// Returns what templates and attachments have damaged in `properties`, which are about to be sent.
Diagnostics checkOutgoing(const CompiledChannel &compiled, const ProcessingContext &processing,
                          const Destination &destination, const ConnectorMessage &message,
                          const PropertyTree &properties);

/// If `response` is a NACK that has passed as SENT because nothing has validated it, returns what
/// it says about `message`.
std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response);

} // namespace millrace
