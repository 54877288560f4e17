// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/item_pairing.h"

#include <array>

namespace millrace::authoring {

/// One difference between two ContentStructures.
struct PartChange
{
    enum class Kind {
        Changed, ///< A value. It may be missing on one side, which equals being empty.
        Added, ///< With all that it contains.
        Removed, ///< Likewise.
        Moved, ///< Within its list. Changes inside it are listed separately.
        Renumbered, ///< The set IDs of several segments with the same name.
    };

    Kind kind = Kind::Changed;
    int before = -1; ///< A part, or -1.
    int after = -1;
    IndexPairs setIds = {}; ///< All that were Renumbered, beginning with `before` and `after`.

    /// Returns all parts that the change is about.
    IndexPairs pairs() const { return setIds.empty() ? IndexPairs{{before, after}} : setIds; }
};

/// Says which parts of two contents correspond, and how they differ. Every comparison of messages
/// uses it. See docs/internals/comparison.md.
///
/// It takes about linear time, cannot fail and keeps no reference to the contents. Immutable, and
/// usable from any thread.
class ContentAlignment
{
public:
    ContentAlignment(const ContentStructure &before, const ContentStructure &after,
                     ReplacedItems replaced = ReplacedItems::Whole);

    /// Returns the changes in document order. Applied to the earlier content, they give the later.
    const std::vector<PartChange> &changes() const { return m_changes; }
    /// Returns what a part of the earlier content has become, or -1. The part may be -1.
    int later(int part) const { return part < 0 ? -1 : m_later[size_t(part)]; }
    /// Returns what a part of the later content was, or -1. The part may be -1.
    int earlier(int part) const { return part < 0 ? -1 : m_earlier[size_t(part)]; }
    /// Returns whether the search for the best pairs was given up somewhere. The changes are still
    /// complete then, but may be more than were made.
    bool isApproximate() const { return m_isApproximate; }

private:
    class Builder;

    std::vector<PartChange> m_changes;
    std::vector<int> m_later;
    std::vector<int> m_earlier;
    bool m_isApproximate = false;
};

/// Returns the name of what has changed, such as "PID-5.1", "OBX[2]" or, for set IDs, "OBX[*]-1".
/// Items are counted in `after`, unless they are only in `before`.
QString nameOfChange(const PartChange &change, const ContentStructure &before,
                     const ContentStructure &after);

/// Returns the earlier and the later set IDs of a Renumbered change, such as "3, 4" and "2, 3".
std::array<QString, 2> setIdsOf(const PartChange &change, const ContentStructure &before,
                                const ContentStructure &after);

} // namespace millrace::authoring
