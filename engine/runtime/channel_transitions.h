// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <list>
#include <memory>
#include <mutex>
#include <set>
#include <vector>

namespace millrace {

/// Records the lifecycle operations in progress, so that MessageRouter can tell a channel that is
/// down from one that is only earlier or later than its sender. Thread-safe; cannot fail.
class ChannelTransitions
{
public:
    /// What is happening to a set of channels, and the effect on messages routed to them.
    enum class Kind {
        Starting, ///< Messages wait.
        Stopping, ///< Messages from within the set are still admitted.
        Pausing, ///< Messages are admitted until the whole set is paused.
        Halting, ///< Failures are held back until the whole set is interrupted.
        Abandoned, ///< A shutdown canceled the start. Senders are halted and recover later.
    };
    /// Ends the transition when its last copy is destroyed. Must not outlive this object.
    using Guard = std::shared_ptr<const void>;

    [[nodiscard]] Guard begin(Kind kind, const std::vector<ChannelId> &ids);
    /// Returns the channels that are in a transition of this kind with `id`, including `id`, or an
    /// empty set.
    std::set<ChannelId> group(Kind kind, const ChannelId &id) const;
    bool contains(Kind kind, const ChannelId &id) const { return !group(kind, id).empty(); }

private:
    struct Transition
    {
        Kind kind;
        std::set<ChannelId> ids;
    };

    mutable std::mutex m_mutex;
    std::list<Transition> m_transitions; ///< Guarded by m_mutex.
};

} // namespace millrace
