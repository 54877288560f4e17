// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads this server's unfinished messages for queues and recovery, in ascending order of ID.
/// Partial indexes keep the cost independent of the number of completed messages.
///
/// Call these functions on the thread of the connection. They can all fail with Io, Busy or
/// Corrupt.

#include "engine/store/channel_rows.h"
#include "engine/store/message_store.h"

namespace millrace::QueueQueries {

/// Returns one page of a queue, with content, maps and custom metadata.
Result<std::vector<ConnectorMessage>> connectorMessages(const ChannelRows &channel,
                                                        const ConnectorMessageQuery &query);
/// Returns the size and ID range of a queue.
Result<QueueExtent> queueExtent(const ChannelRows &channel, MetaDataId metaDataId,
                                MessageStatus status);
/// Returns the distinct connector names of the messages in a queue, sorted.
Result<QStringList> namesInQueue(const ChannelRows &channel, MetaDataId metaDataId);
/// Implements MessageReader::queuedIds().
Result<QueuedIds> queuedIds(const ChannelRows &channel);
/// Returns the unprocessed messages in (`after`, `upTo`] whose source is past RECEIVED. The result
/// is the first `limit` IDs in ascending order.
Result<std::vector<MessageId>> unfinishedIds(const ChannelRows &channel, MessageId after,
                                             MessageId upTo, int limit);
/// Returns the messages in (`after`, `upTo`] that have a PENDING destination. The result is the
/// first `limit` IDs in ascending order.
Result<std::vector<MessageId>> pendingIds(const ChannelRows &channel, MessageId after,
                                          MessageId upTo, int limit);

} // namespace millrace::QueueQueries
