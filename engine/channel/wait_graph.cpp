// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/wait_graph.h"

#include <algorithm>

namespace millrace {

WaitGraph::Wait::Wait(WaitGraph &graph, const MessageTrail *trail, For kind,
                      std::set<ChannelId> channels, std::set<ChannelId> scriptChannels)
    : m_graph(graph), m_trail(trail), m_kind(kind), m_channels(std::move(channels)),
      m_scriptChannels(std::move(scriptChannels))
{
    if (m_trail)
        m_trail->checkInvariants();
    const std::lock_guard lock(m_graph.m_mutex);
    m_graph.m_waits.push_back(this);
    m_closesCycle = m_graph.isInCycle(*this);
    if (m_closesCycle)
        m_graph.m_waits.pop_back();
}

WaitGraph::Wait::~Wait()
{
    const std::lock_guard lock(m_graph.m_mutex);
    m_graph.m_waits.remove(this);
}

// A script's own message never waits for a transition, so it counts as blocking itself.
bool WaitGraph::Wait::awaitsScriptOf(const Wait &other) const
{
    const MessageTrail *script = other.m_trail;
    while (script && !script->isLifecycleScript)
        script = script->previous.get();
    return script
        && (&other == this || script->channelId.isEmpty()
            || m_scriptChannels.contains(script->channelId));
}

// Returns those of `waits` that hold this one up, or none if it can end while they all go on.
std::vector<const WaitGraph::Wait *> WaitGraph::Wait::blockersAmong(
    const std::list<const Wait *> &waits) const
{
    std::vector<const Wait *> blockers;
    std::set<const MessageTrail *> links; // The parallel chains of a message share one permit.
    for (const Wait *other : waits) {
        if (m_kind == For::Transition && awaitsScriptOf(*other))
            blockers.push_back(other);
        for (const MessageTrail *link = other->m_trail; link; link = link->previous.get()) {
            const bool holdsUp = m_kind == For::Transition
                || (m_kind == For::Permit ? link->permitLimit > 0 : link->isFromSourceQueue);
            if (holdsUp && m_channels.contains(link->channelId)) {
                blockers.push_back(other);
                links.insert(link);
            }
        }
    }
    if (m_kind == For::Permit && !links.empty()
        && int(links.size()) < (*links.begin())->permitLimit)
        blockers.clear();
    return blockers;
}

bool WaitGraph::isInCycle(const Wait &wait) const
{
    std::list<const Wait *> stuck = m_waits;
    if (wait.m_kind != Wait::For::Transition)
        stuck.remove_if([](const Wait *other) { return other->m_kind == Wait::For::Transition; });

    // A wait that can end releases what its message holds, which may let others end.
    for (size_t before = 0; before != stuck.size();) {
        if (wait.blockersAmong(stuck).empty())
            return false;
        before = stuck.size();
        for (auto it = stuck.begin(); it != stuck.end();)
            it = (*it)->blockersAmong(stuck).empty() ? stuck.erase(it) : std::next(it);
    }

    // Being stuck behind a cycle is not the same as being part of it.
    std::set<const Wait *> reached;
    for (std::vector<const Wait *> open{&wait}; !open.empty();) {
        const Wait *current = open.back();
        open.pop_back();
        for (const Wait *blocker : current->blockersAmong(stuck)) {
            if (reached.insert(blocker).second)
                open.push_back(blocker);
        }
    }
    return reached.contains(&wait);
}

bool WaitGraph::waitsForTransition(const ChannelId &id) const
{
    const std::lock_guard lock(m_mutex);
    return std::ranges::any_of(m_waits, [&id](const Wait *wait) {
        const MessageTrail *link = wait->m_trail;
        while (link && link->channelId != id)
            link = link->previous.get();
        return link && wait->m_kind == Wait::For::Transition;
    });
}

} // namespace millrace
