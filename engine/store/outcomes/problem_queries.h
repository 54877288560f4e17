// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads what the stored messages say about problems, except for the errors of connectors.
///
/// Call these functions on the connection's thread. They can fail with Io, Busy or Corrupt.

#include "engine/db/sql_connection.h"
#include "engine/model/rules/attention_rules.h"

namespace millrace {

class ContentCodec;

/// Returns all but StoredProblems::queues. `counts` is the result of countAttention(). Failures
/// further along a path have the connector `wholeChannel`, and only a count. A FailureSample has
/// only IDs and times.
Result<StoredProblems> readStoredProblems(SqlConnection &connection,
                                          const std::vector<ChannelAttention> &counts);
/// Returns the oldest waiting message of `item`. Returns nothing if there is none any more, and for
/// the broker, whose messages wait until a consumer wants them.
Result<std::optional<QueueHead>> readQueueHead(SqlConnection &connection,
                                               const UndeliveredItem &item);
/// Returns the last error of an AS4 transfer. It is empty if the transfer is gone or damaged.
Result<QString> readTransferError(SqlConnection &connection, const ContentCodec &codec, qint64 id);

/// Returns the number of a channel's messages that have not been processed to the end, including
/// those in its source queue, but not those in a destination's queue.
Result<qint64> countUnfinished(SqlConnection &connection, const ChannelId &id);

} // namespace millrace
