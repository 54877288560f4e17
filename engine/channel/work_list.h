// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_state.h"

#include <chrono>
#include <list>
#include <mutex>

namespace millrace {

/// Records the scripts and sends that a channel is running, so that a start or stop can say what it
/// waits for. Thread-safe; cannot fail.
class WorkList
{
    struct Entry
    {
        ChannelWork work;
        std::chrono::steady_clock::time_point began;
    };

public:
    /// Keeps one piece of work in the list while it exists.
    class Scope
    {
    public:
        /// `list` must outlive this object.
        Scope(WorkList &list, const ChannelWork &work);
        ~Scope();
        Scope(const Scope &) = delete;
        Scope &operator=(const Scope &) = delete;

    private:
        WorkList &m_list;
        std::list<Entry>::iterator m_entry;
    };

    /// Returns the work that has been running for at least `duration`, oldest first.
    std::vector<ChannelWork> runningFor(std::chrono::milliseconds duration) const;

private:
    mutable std::mutex m_mutex;
    std::list<Entry> m_entries; ///< Guarded by m_mutex.
};

} // namespace millrace
