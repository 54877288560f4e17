// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Edits of a Table that concern its loops. Anything else is a change of the value, followed by
/// writeTable(). Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// What the index of a particular item in a target counts.
enum class Numbering {
    Steps, ///< The items that are left after the loops have taken theirs out of the template.
    Template, ///< All items of the template, so that a new or removed loop changes no other row.
};

/// Converts the targets of generated rows from the other numbering to `wanted`. The steps need one,
/// and an editor that shows the template needs the other.
Table withNumbering(Table table, Numbering wanted);

/// Removes the row at `path` with the rows in it. Fails with NotFound if there is none.
Result<void> removeRow(Table &table, const RowPath &path);

/// Moves a row before `to`, a position from before the move that may be one past the last row.
/// Returns its new path. In a loop that the row enters, any item becomes the current one; the
/// current item of a loop that it leaves becomes the first. Fails, and changes nothing, if there is
/// no such place or the row cannot run there.
Result<RowPath> moveRow(Table &table, const RowPath &from, const RowPath &to);

/// One reading of a drag.
struct DropChoice
{
    Table table; ///< The result.
    RowPath row; ///< The assignment in it.
    std::vector<Loop> newLoops = {}; ///< Outermost first.
    bool overwrites = false; ///< Another row sets the target or a part of it, or did so.
    /// The source is a particular item, but other values of the target's item come from another.
    bool mixesRepetitions = false;
};

/// Returns the plausible readings of dropping a source on a target, or of typing a value. The paths
/// in `dropped` have the index of the item at each level that can repeat. A row for the same target
/// is replaced, but keeps its conversions. Fails like writeTable() if there is no reading.
Result<std::vector<DropChoice>> planDrop(const Table &table, const Assignment &dropped);

/// Returns the readings of "one `target` for each `source`", with DropChoice::row as the innermost
/// new loop. The paths are as for planDrop(), and `target` may be empty. Fails like planDrop().
Result<std::vector<DropChoice>> planLoop(const Table &table, const Path &source,
                                         const Path &target);

/// Returns whether the user has to choose or confirm.
bool mustAsk(const std::vector<DropChoice> &choices);

} // namespace millrace::authoring::mapping
