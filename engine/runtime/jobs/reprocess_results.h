// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads what has become of the messages that a reprocessing job has sent. The functions are
/// reentrant. Those that take a reader block, and fail with the errors of the store.

#include "engine/model/queries/message_query.h"
#include "engine/runtime/jobs/reprocess_job_store.h"

#include <stop_token>

namespace millrace {

class MessageReader;

/// Returns those of the messages `ids` that are still stored.
Result<std::map<MessageId, MessageSummary>> loadResults(MessageReader &reader,
                                                        const ChannelId &channel,
                                                        std::vector<MessageId> ids);
/// Reduces `message` to what `job` has run for `item`. A message that was sent again in place also
/// has the old results of what did not run.
void keepPartOf(const ReprocessItem &item, const StoredJob &job, MessageSummary &message);
/// Returns how a message from keepPartOf() has ended. A failure counts even if it has been resolved
/// since.
ReprocessResult reprocessResultOf(const MessageSummary &message);

/// Returns StoredJob::results, completed from the messages `made` as they are now. Fails with
/// Stopped if `stop` is requested.
Result<std::map<qint64, ReprocessResult>> currentResults(const StoredJob &job,
                                                         const ItemResults &made,
                                                         const ReprocessJobStore &jobs,
                                                         MessageReader &reader,
                                                         const std::stop_token &stop);
/// Returns the job as clients see it. `results` are from currentResults().
ReprocessJob describeJob(const StoredJob &stored, const ItemResults &made,
                         const std::map<qint64, ReprocessResult> &results);

} // namespace millrace
