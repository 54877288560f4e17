// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Takes messages out of destination queues; see docs/reference/queues.md. The functions block, and
/// fail with the errors of the store.

#include "engine/runtime/jobs/message_jobs.h"

namespace millrace {

class Channel;

/// Returns those of the ascending `ids` that are in each of the `queues` that `request` names.
QueuedIds selectQueued(const QueuedIds &queues, const TakeOutRequest &request,
                       const std::vector<MessageId> &ids);

/// Fails the messages `ids` at `destination`, and returns those that were still queued. `channel`
/// is null if it is not deployed. Call on the channel's task thread. Also fails with Stopped.
Result<std::vector<MessageId>> failQueuedMessages(MessageStore &store, const ChannelConfig &config,
                                                  Channel *channel, MetaDataId destination,
                                                  std::span<const MessageId> ids,
                                                  const JobControl &control);

/// Counts the messages that stay in `queue` behind the first of `taken`, which is a part of it.
qint64 countOvertaking(const std::vector<MessageId> &queue, const std::vector<MessageId> &taken);

} // namespace millrace
