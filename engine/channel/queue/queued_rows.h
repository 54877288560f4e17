// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and ends the stored rows of a destination queue from outside its threads. If the queue can
/// be running, the caller needs a QueuePause for the message.

#include "engine/store/message_store.h"

namespace millrace {

/// Returns the connector message of `id` at `destination`, or nothing unless it is QUEUED. Fails
/// with the error of `reader`.
Result<std::optional<ConnectorMessage>> readQueuedRow(MessageReader &reader,
                                                      const ChannelId &channelId,
                                                      MetaDataId destination, MessageId id);

/// Turns the QUEUED `row` into an ERROR, and adds that change to `batch`. It keeps its send result
/// and the reason why its last attempt has failed.
void failQueuedRow(ConnectorMessage &row, WriteBatch &batch);

} // namespace millrace
