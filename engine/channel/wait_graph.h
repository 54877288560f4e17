// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/message_trail.h"

#include <list>
#include <mutex>
#include <set>
#include <vector>

namespace millrace {

/// Records which routed messages are waiting to enter which channels, and detects deadlocks among
/// them. Messages that enter at once do not touch it. Thread-safe; nothing here blocks or fails.
class WaitGraph
{
public:
    /// Registers one waiting message while it exists. The graph and the trail must outlive it.
    class Wait
    {
    public:
        enum class For {
            Permit, ///< A processing permit of one channel.
            SourceQueue, ///< The end of the backlog in one channel's source queue.
            Transition, ///< A start or stop, which in turn waits for the channels' messages.
        };
        /// `trail` is null if the message does not come from a channel. A transition also waits
        /// for the global deploy and undeploy scripts, and for those of `scriptChannels`.
        Wait(WaitGraph &graph, const MessageTrail *trail, For kind, std::set<ChannelId> channels,
             std::set<ChannelId> scriptChannels = {});
        ~Wait();
        Wait(const Wait &) = delete;
        Wait &operator=(const Wait &) = delete;

        /// Returns whether the wait could never end, in which case it is not registered. A cycle
        /// that includes a transition is reported only to the message that waits for that.
        bool closesCycle() const { return m_closesCycle; }

    private:
        friend class WaitGraph;
        std::vector<const Wait *> blockersAmong(const std::list<const Wait *> &waits) const;
        bool awaitsScriptOf(const Wait &other) const;

        WaitGraph &m_graph;
        const MessageTrail *const m_trail;
        const For m_kind;
        const std::set<ChannelId> m_channels;
        const std::set<ChannelId> m_scriptChannels;
        bool m_closesCycle = false;
    };

    /// Returns whether a message in channel `id` is waiting for a channel to start.
    bool waitsForTransition(const ChannelId &id) const;

private:
    bool isInCycle(const Wait &wait) const; ///< Requires m_mutex.

    mutable std::mutex m_mutex;
    std::list<const Wait *> m_waits; ///< Guarded by m_mutex.
};

} // namespace millrace
