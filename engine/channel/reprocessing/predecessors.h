// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides which failed messages a routed message replaces, when its sender runs again. See
/// docs/internals/repairs.md. The functions block, and fail with the errors of `reader`.

#include "engine/model/message/run_record.h"
#include "engine/store/message_store.h"

namespace millrace {

/// Returns a digest of the Raw content of `message` with its attachments, whatever their IDs. It is
/// empty if they cannot be compared: content is missing or damaged, or an attachment is streamed.
Result<QByteArray> digestOfInput(MessageReader &reader, const Message &message);

/// Returns the messages that `routed` is the successor of, and removes them from `routes`.
///
/// The one message of a Channel Writer succeeds those of that writer's earlier runs, whatever their
/// content. Any other message is a part, and succeeds one earlier part with equal Raw content and
/// variables. So if a script had routed p1, p2 and p2, and now routes p2, one p2 is replaced.
///
/// `routed` is a source message that is not stored yet, and `attachments` are its own.
Result<std::vector<Message>> claimPredecessors(MessageReader &reader, EarlierRoutes &routes,
                                               const MessageOrigin &sender,
                                               const ConnectorMessage &routed,
                                               const std::vector<Attachment> &attachments);

/// Records in `run` that it replaces `predecessor`, and takes over its failures at the destinations
/// `chosen`. `enabled` are all destinations that the channel has now. Cannot fail.
void recordSuccession(RunRecord &run, const Message &predecessor,
                      const std::vector<MetaDataId> &chosen,
                      const std::vector<MetaDataId> &enabled);

} // namespace millrace
