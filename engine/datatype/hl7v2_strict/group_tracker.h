// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/datatype/hl7v2_strict/structures.h"

namespace millrace {

/// Assigns the segments of a message to the groups of its structure, as OIE does: each segment
/// takes the next place that fits, and one that fits nowhere stays in the current group. Not
/// thread-safe.
class GroupTracker
{
public:
    /// The groups that end before a segment, innermost first, and then those that begin.
    struct Transition
    {
        std::vector<const Hl7Structure *> closed;
        std::vector<const Hl7Structure *> opened;
        /// The group in which the segment is a second alternative of a choice, or null.
        const Hl7Structure *violatedChoice = nullptr;
        /// Whether the group of the segment has a place for it, but elsewhere.
        bool isMisplaced = false;
        bool hasPlace = true; ///< False if the segment fits nowhere from here on.
    };

    /// `message` must outlive the tracker.
    explicit GroupTracker(const Hl7Structure &message) : m_path{{&message}} {}

    /// Moves to the place of the next segment.
    Transition place(QByteArrayView segment);
    /// Closes the groups that are open at the end of the message.
    Transition finish();

private:
    struct Level
    {
        const Hl7Structure &child() const { return group->children[index]; }
        bool isAtLastChild() const { return index + 1 == group->children.size(); }

        const Hl7Structure *group;
        size_t index = 0;
        bool isUsed = false; // Whether child() has occurred.
        QByteArray unexpected = {}; // The last segment after child() that had no place.
        const Hl7Structure *choice = nullptr;
    };

    bool canFollow(QByteArrayView segment) const;
    bool advance(QByteArrayView segment, Transition &transition);
    void closeTo(size_t depth, Transition &transition);

    std::vector<Level> m_path;
};

} // namespace millrace
