// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// "Remove content on completion" for channels with a destination queue. Either the processing
/// thread or a queue thread may finish a message, so each requests the removal after its own
/// commit, and the store checks in the same transaction that the message is complete. Thread-safe.

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"

namespace millrace {

/// Returns whether content is removed by submitRemoval() instead of in the message's final commit.
bool defersContentRemoval(const CompiledChannel &compiled);
/// Submits the removal if the channel is configured for it. Store errors surface through `pending`.
void submitRemoval(const CompiledChannel &compiled, const ProcessingContext &processing,
                   PendingCommits &pending);

} // namespace millrace
