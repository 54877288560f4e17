// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The checks of HL7 v2 around a send. They go by the content and not by the DataType, because
/// channels often pass HL7 through as Raw. Thread-safe; they cannot fail.

#include "engine/channel/compiled_channel.h"

namespace millrace {

/// Returns a warning if a template or an attachment has put a line into the content that is no
/// segment, or else an empty string. `properties` are those that are about to be sent. Only if
/// there is such a line does this read the store, to see whether the message came with it.
QString checkOutgoingSegments(const CompiledChannel &compiled, const StorageSettings &storage,
                              const Destination &destination, const ConnectorMessage &message,
                              const PropertyTree &properties);

/// If `response` is a NACK that has passed as SENT because nothing has validated it, returns what
/// it says about `message`.
std::optional<SendResult> resultOfIgnoredNack(const Destination &destination,
                                              const ConnectorMessage &message,
                                              const Response &response);
/// Returns the warning for a message that ends as SENT after such a response.
QString ignoredNackWarning();

} // namespace millrace
