// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/work_list.h"

namespace millrace {

WorkList::Scope::Scope(WorkList &list, const ChannelWork &work) : m_list(list)
{
    const Entry entry{work, std::chrono::steady_clock::now()};
    const std::lock_guard lock(list.m_mutex);
    m_entry = list.m_entries.insert(list.m_entries.end(), entry);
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
        if (entry.began <= latest)
            running.push_back(entry.work);
    }
    return running;
}

} // namespace millrace
