// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Moves the failures of earlier runs to the run that replaces them. A failure that is taken over
/// is closed, so each destination that the new run does not serve gets a new one. See
/// docs/internals/repairs.md. In a message's first run, there is nothing to do.

#include "engine/channel/compiled_channel.h"
#include "engine/model/message/run_record.h"

namespace millrace {

/// Completes the record of a new `source` that copies or overwrites a stored message.
void recordReprocessing(const CompiledChannel &compiled, const Reprocessing &reprocessing,
                        ConnectorMessage &source);
/// Completes the record of a new `source` whose sender is running again, with the messages that it
/// succeeds. Reads the store. If that fails, their failures stay open.
void recordPredecessors(const CompiledChannel &compiled, EarlierRoutes &routes,
                        const MessageOrigin &origin, const std::vector<Attachment> &attachments,
                        ConnectorMessage &source);
/// Removes the attachments that the scripts of `run` are going to add again.
void removeReplacedAttachments(const RunRecord &run, std::vector<Attachment> &attachments);

/// Closes the earlier failures. `batch` must be the one that stores `source`, so that after any
/// crash exactly one message is responsible for a delivery.
void takeOverFailures(const CompiledChannel &compiled, const ConnectorMessage &source,
                      const std::optional<Reprocessing> &reprocessing, WriteBatch &batch);

/// Turns FILTERED into ERROR if `row` has taken over a failure.
void keepFailureIfFiltered(ConnectorMessage &row);
/// Stores and returns a new failure for each one that was taken over, unless its destination is
/// among `running`.
std::vector<ConnectorMessage> keepFailuresOpen(const CompiledChannel &compiled,
                                               const ConnectorMessage &source,
                                               const std::vector<MetaDataId> &running,
                                               WriteBatch &batch);
/// Does the same once the chains have ended, for those that were neither `reached` nor `deleted`.
///
/// Suppose that destinations 1 and 2 of a chain had both failed, and the repair ends the chain at
/// 1. Without a new failure at 2, a user who resolves the first would unknowingly close both.
std::vector<ConnectorMessage> failBehindEndedChains(
    const CompiledChannel &compiled, const ConnectorMessage &source,
    const std::vector<const ConnectorMessage *> &reached, const std::vector<MetaDataId> &deleted,
    WriteBatch &batch);

} // namespace millrace
