// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/progress_clock.h"
#include "engine/model/monitoring/thread_activity.h"

#include <chrono>
#include <list>
#include <mutex>
#include <optional>
#include <thread>

namespace millrace {

/// Records the scripts and sends that a channel is running, so that a start or stop can say what it
/// waits for, and the user can see what its threads do. Thread-safe; cannot fail.
class WorkList
{
    struct Entry
    {
        ThreadActivity activity;
        std::thread::id thread;
        std::chrono::steady_clock::time_point began;
        const ProgressClock *progress = nullptr;
    };

public:
    /// Keeps one piece of work in the list while it exists.
    class Scope
    {
    public:
        /// `list` must outlive this object.
        Scope(WorkList &list, const ChannelWork &work);
        Scope(WorkList &list, ThreadActivity::State state, MessageId messageId,
              MetaDataId metaDataId = 0, QString sender = {});
        ~Scope();
        Scope(const Scope &) = delete;
        Scope &operator=(const Scope &) = delete;

    private:
        void enter(ThreadActivity activity);

        WorkList &m_list;
        std::list<Entry>::iterator m_entry;
        ProgressClock m_progress;
        std::optional<ProgressClock::Scope> m_sending;
    };

    /// Returns the stages that have been running for at least `duration`, oldest first.
    std::vector<ChannelWork> runningFor(std::chrono::milliseconds duration) const;
    /// Returns the destinations that have a send which makes no progress; see ProgressClock.
    std::vector<MetaDataId> stalledDestinations(ProgressClock::Clock::time_point now) const;
    /// Returns each thread's innermost activity, with the duration of its outermost one, oldest
    /// first. The channel ID is left empty.
    std::vector<ThreadActivity> activities() const;

private:
    mutable std::mutex m_mutex;
    std::list<Entry> m_entries; ///< Guarded by m_mutex.
};

} // namespace millrace
