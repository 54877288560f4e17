// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds and updates queued messages that were prepared for a destination's former address. Call
/// the functions from the channel's lifecycle thread. They can fail with the store's error.

#include "engine/base/result.h"
#include "engine/model/queries/message_jobs.h"

#include <stop_token>

namespace millrace {

class Channel;

/// Returns the outdated queues of `channel`, judging each by its oldest messages.
Result<std::vector<OutdatedQueue>> findOutdatedQueues(const Channel &channel);

/// Logs each queue with Regenerate Template whose oldest message was prepared for another address.
/// That may be a correction, or a version of the channel that is meant for another receiver. Call
/// this before the queues start. A queue that cannot be read is left to report that itself.
void warnOfRedirectedQueues(const Channel &channel);

/// Gives the queued messages of a destination its current address, keeping their content and order.
/// The queue does not send meanwhile. Fails with NotFound if the destination has no queue, or with
/// Stopped if `stop` is requested; completed work is not undone.
Result<JobOutcome> readdressQueuedMessages(Channel &channel, MetaDataId metaDataId,
                                           std::stop_token stop);

} // namespace millrace
