// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/compiled_channel.h"
#include "engine/channel/queue/destination_queue.h"

namespace millrace {

class CrashCount;

/// Makes one attempt to send a queued message, with DestinationProcessor::retry(), and commits the
/// result as Tq. That also removes the content if it completes the message. After a crash before
/// Tq, the message is still QUEUED and is sent again, or it is PENDING and is not.
///
/// Called by queue threads. For `crashCount`, see runWithCrashLimit().
DestinationQueue::Outcome attemptQueued(const CompiledChannel &compiled, Destination &destination,
                                        ConnectorMessage &message, std::stop_token halted,
                                        std::shared_ptr<CrashCount> crashCount);

} // namespace millrace
