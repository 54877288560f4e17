// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides which item a row changes in place if its source has a qualifier. For example,
/// "PID-3.1 ← PID-3.1 where PID-3.5 is MR" changes each repetition that matches, whereas the target
/// "PID-3[1].1" is always in the first. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// The items for which a row runs.
struct MatchedItems
{
    Path list; ///< The start of both the source and the target.
    Source source; ///< The one whose qualifier selects them.

    /// Returns whether `other` has the same condition as `source`.
    bool hasConditionOf(const Source &other) const;
};

/// Returns the items that `assignment` reads and writes one by one, or nothing if it runs once.
std::optional<MatchedItems> matchedItems(const Assignment &assignment, const Table &table);

/// Moves the target into the matching item, if it is in any item of the same list.
Assignment withMatchedTarget(Assignment assignment, const Table &table);

/// In place, returns the target with the index of the first item wherever no index means that.
Path explicitTarget(const Assignment &assignment, const Table &table);

} // namespace millrace::authoring::mapping
