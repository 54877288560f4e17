// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"

namespace millrace {

/// Adds to `batch` that `row`, which has finished, is a failure for `causes`, and reports that.
/// `stored` is its status in the database. It takes a copy, because the reply, the chain and the
/// scripts that follow go on with the status that the connector has reached. Thread-safe.
void storeAsFailed(const CompiledChannel &compiled, ConnectorMessage row, MessageStatus stored,
                   const Diagnostics &causes, WriteBatch &batch);

/// Implements ConnectorContext::reportLateRejection(). Thread-safe.
void recordLateRejection(const CompiledChannel &compiled, const ConnectorConfig &destination,
                         MessageId id, const Diagnostic &warning);

/// Removes the warnings with the reach Itself that an earlier send of `row` has left, given that
/// its ConnectorMessage::doubt is again what it was before that send.
void forgetFailuresOfSend(ConnectorMessage &row);

} // namespace millrace
