// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/processing_context.h"
#include "engine/model/message/message.h"

#include <vector>

namespace millrace {

/// The progress of one message through one chain.
struct ChainRun
{
    std::vector<Destination *> destinations; ///< Those in the message's destination set.
    std::vector<ConnectorMessage> messages; ///< One per destination reached so far.
    bool complete = true; ///< False if a halt or a failed commit left the message unfinished.
};

/// Returns the destination `id`, or null if it is disabled or does not exist.
Destination *enabledDestination(const CompiledChannel &compiled, MetaDataId id);
/// Returns those of `wanted` that are enabled, or all enabled ones, in their order.
std::vector<MetaDataId> enabledDestinationIds(
    const CompiledChannel &compiled, const std::optional<std::vector<MetaDataId>> &wanted = {});

/// Stores a destination's new connector message, with the maps that it has inherited.
void storeAsReceived(WriteBatch &batch, const ConnectorMessage &row);
/// Stores the results of a filter and transformer, as far as `row` has them.
void storeTransformed(WriteBatch &batch, const ConnectorMessage &row);
/// Stores and returns a failed connector message for a destination that has not run.
ConnectorMessage failUnreached(const ConnectorMessage &source, const Destination &destination,
                               const QString &reason, WriteBatch &batch);

/// Creates the connector message for `destination`, with copies of the maps of `before` and of the
/// destinations between the two that reprocessing skips.
ConnectorMessage nextConnectorMessage(const ConnectorMessage &before,
                                      const ConnectorMessage &source,
                                      const Destination &destination);

/// Processes the one message that `run` has, and then the remaining destinations in order on the
/// calling thread. On entry `pending` holds the commits that the first send depends on; on return,
/// those not yet awaited. Send and script failures are recorded in the messages; interruptions
/// clear `run.complete`.
void runChain(const CompiledChannel &compiled, const ConnectorMessage &source, ChainRun &run,
              const ProcessingContext &processing, PendingCommits &pending);

} // namespace millrace
