// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/hl7v2_strict/group_tracker.h"

#include "engine/base/budget.h"

#include <algorithm>

namespace millrace {

GroupTracker::Transition GroupTracker::place(QByteArrayView segment)
{
    Transition transition;
    for (;;) {
        Budget::spend(4);
        Level &level = m_path.back();
        const Hl7Structure &child = level.child();
        const bool isBehindChild = !level.unexpected.isEmpty();
        if (level.unexpected == segment)
            break;
        if (!isBehindChild && (child.repeats || !level.isUsed) && child.canStartWith(segment)) {
            level.isUsed = true;
            if (child.isChoice) {
                if (level.choice && level.choice != &child)
                    transition.violatedChoice = level.group;
                level.choice = &child;
            }
            if (!child.isGroup())
                return transition;
            transition.opened.push_back(&child);
            m_path.push_back({&child});
        } else if (((isBehindChild || !child.isGroup()) && !canFollow(segment))
                   || !advance(segment, transition)) {
            break;
        }
    }

    Level &level = m_path.back();
    level.unexpected = segment.toByteArray();
    transition.hasPlace = false;
    transition.isMisplaced =
        std::ranges::count(level.group->children, level.unexpected, &Hl7Structure::name) > 0;
    return transition;
}

GroupTracker::Transition GroupTracker::finish()
{
    Transition transition;
    closeTo(1, transition);
    return transition;
}

// Whether the segment occurs later in the structure or can repeat an open group.
bool GroupTracker::canFollow(QByteArrayView segment) const
{
    for (auto level = m_path.rbegin(); level != m_path.rend(); ++level) {
        if (level->group->repeats && level->group->canStartWith(segment))
            return true;
        for (size_t later = level->index + 1; later < level->group->children.size(); ++later) {
            if (level->group->children[later].contains(segment))
                return true;
        }
    }
    return false;
}

// Moves to the next sibling or out of finished groups. Returns false at the end of the structure.
bool GroupTracker::advance(QByteArrayView segment, Transition &transition)
{
    if (Level &level = m_path.back(); !level.isAtLastChild()) {
        ++level.index;
        level.isUsed = false;
        level.unexpected.clear();
        return true;
    }
    for (size_t depth = m_path.size() - 1; depth > 0; --depth) {
        const Level &outer = m_path[depth - 1];
        if (!outer.isAtLastChild() || outer.child().canStartWith(segment)) {
            closeTo(depth, transition);
            return true;
        }
    }
    return false;
}

void GroupTracker::closeTo(size_t depth, Transition &transition)
{
    for (; m_path.size() > depth; m_path.pop_back())
        transition.closed.push_back(m_path.back().group);
}

} // namespace millrace
