// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/check.h"
#include "engine/base/ids.h"

#include <memory>
#include <stop_token>

namespace millrace {

class CrashCount;

/// One link in a chain of routed messages. Each message that a channel is processing has a link.
///
/// **Example.** Channel A routes a message to B and waits for the response, and B routes it on to
/// C. C's link points to B's through `previous`, and B's points to A's. If C now routes to A, which
/// has only one processing thread, WaitGraph follows the links, sees that this very message holds
/// A's only permit, and reports the deadlock. A queue ends the chain, because nobody waits for it.
///
/// A link is immutable once it is shared. Links are compared by address: the parallel destination
/// chains of one message share a link, and therefore count as one holder of a permit.
struct MessageTrail
{
    ChannelId channelId;
    /// The channel's Max Processing Threads if the message holds one of those permits, else 0.
    int permitLimit = 0;
    std::stop_token halted = {}; ///< Requested when the channel is halted.
    std::shared_ptr<CrashCount> crashCount = {}; ///< Null unless the attempt is counted.
    /// The link of the sender that is waiting for this message, or null.
    std::shared_ptr<const MessageTrail> previous = {};
    /// Set for a deploy or undeploy script, which any start or stop may be waiting for. A global
    /// script has no channel ID.
    bool isLifecycleScript = false;
    /// Set if the message will sync the store before its next external side effect. A channel that
    /// it routes to can then respond without a sync, but must sync before effects of its own.
    bool defersSync = false;
    /// Set if the message has been waiting in the store, so newer ones may be waiting behind it.
    bool isFromSourceQueue = false;

    /// Checks this link and all earlier ones.
    void checkInvariants() const
    {
        // A deploy or undeploy script is no message, so it begins a chain and needs no permit.
        MILLRACE_CHECK(!isLifecycleScript || (!previous && permitLimit == 0 && !defersSync));
        if (previous)
            previous->checkInvariants();
    }

    /// Returns whether a deploy or undeploy script is waiting for the message.
    bool holdsUpLifecycleScript() const
    {
        return isLifecycleScript || (previous && previous->holdsUpLifecycleScript());
    }
};

} // namespace millrace
