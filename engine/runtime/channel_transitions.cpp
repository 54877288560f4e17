// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/channel_transitions.h"

namespace millrace {

ChannelTransitions::Guard ChannelTransitions::begin(Kind kind, const std::vector<ChannelId> &ids)
{
    std::unique_lock adding(m_mutex);
    const auto entry = m_transitions.insert(
        m_transitions.end(), Transition{kind, std::set<ChannelId>(ids.begin(), ids.end())});
    adding.unlock();
    return Guard(&*entry, [this, entry](const void *) {
        const std::lock_guard lock(m_mutex);
        m_transitions.erase(entry);
    });
}

std::set<ChannelId> ChannelTransitions::group(Kind kind, const ChannelId &id) const
{
    std::set<ChannelId> ids;
    const std::lock_guard lock(m_mutex);
    for (const Transition &transition : m_transitions) {
        if (transition.kind == kind && transition.ids.contains(id))
            ids.insert(transition.ids.begin(), transition.ids.end());
    }
    return ids;
}

} // namespace millrace
