// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <memory>
#include <stop_token>

namespace millrace {

class Attempt;

/// A message's stay in one channel, linked to the stay in the channel that routed it there and is
/// waiting for the response. Immutable once shared. Its address identifies the stay.
struct MessageTrail
{
    ChannelId channelId;
    /// The channel's Max Processing Threads if the message holds one of those permits, else 0.
    int permitLimit = 0;
    std::stop_token halted = {}; ///< Requested when the channel is halted.
    std::shared_ptr<Attempt> attempt = {}; ///< Null unless the attempt is counted.
    std::shared_ptr<const MessageTrail> previous = {};
    /// Set for a deploy or undeploy script, which any start or stop may be waiting for. A global
    /// script has no channel ID.
    bool isLifecycleScript = false;
    /// Set if the message will sync the store before its next outside effect. A channel that it
    /// routes to can then respond without a sync, but must sync before effects of its own.
    bool defersSync = false;

    /// Returns whether such a script is waiting for the message.
    bool holdsUpLifecycleScript() const
    {
        return isLifecycleScript || (previous && previous->holdsUpLifecycleScript());
    }
};

} // namespace millrace
