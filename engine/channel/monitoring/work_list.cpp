// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/monitoring/work_list.h"

#include "engine/base/thread_name.h"

#include <map>
#include <set>

namespace millrace {

WorkList::Scope::Scope(WorkList &list, const ChannelWork &work) : m_list(list)
{
    if (work.kind == ChannelWork::Kind::Sending)
        m_sending.emplace(&m_progress);
    enter({.work = work});
}

WorkList::Scope::Scope(WorkList &list, ThreadActivity::State state, MessageId messageId,
                       MetaDataId metaDataId, QString sender)
    : m_list(list)
{
    enter({state, {.messageId = messageId, .metaDataId = metaDataId}, std::move(sender)});
}

void WorkList::Scope::enter(ThreadActivity activity)
{
    activity.thread = ThreadName::current();
    Entry entry{std::move(activity), std::this_thread::get_id(), std::chrono::steady_clock::now(),
                &m_progress};
    const std::lock_guard lock(m_list.m_mutex);
    m_entry = m_list.m_entries.insert(m_list.m_entries.end(), std::move(entry));
}

WorkList::Scope::~Scope()
{
    const std::lock_guard lock(m_list.m_mutex);
    m_list.m_entries.erase(m_entry);
}

std::vector<ChannelWork> WorkList::runningFor(std::chrono::milliseconds duration) const
{
    const auto latest = std::chrono::steady_clock::now() - duration;
    std::vector<ChannelWork> running;
    const std::lock_guard lock(m_mutex);
    for (const Entry &entry : m_entries) {
        if (entry.began <= latest && entry.activity.state == ThreadActivity::State::InStage)
            running.push_back(entry.activity.work);
    }
    return running;
}

std::vector<MetaDataId> WorkList::stalledDestinations(ProgressClock::Clock::time_point now) const
{
    std::set<MetaDataId> stalled;
    const std::lock_guard lock(m_mutex);
    for (const Entry &entry : m_entries) {
        if (entry.progress->isStalled(now))
            stalled.insert(entry.activity.work.metaDataId);
    }
    return {stalled.begin(), stalled.end()};
}

std::vector<ThreadActivity> WorkList::activities() const
{
    std::vector<ThreadActivity> activities;
    std::map<std::thread::id, size_t> places;
    const std::lock_guard lock(m_mutex);
    const auto now = std::chrono::steady_clock::now();
    for (const Entry &entry : m_entries) {
        const auto [place, isOutermost] = places.emplace(entry.thread, activities.size());
        if (isOutermost) {
            activities.push_back(entry.activity);
            activities.back().milliseconds = (now - entry.began) / std::chrono::milliseconds(1);
        } else {
            activities[place->second].state = entry.activity.state;
            activities[place->second].work = entry.activity.work;
        }
    }
    return activities;
}

} // namespace millrace
