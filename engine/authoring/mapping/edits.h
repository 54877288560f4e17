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
/// current item of a loop that it leaves becomes the first, or in a target the loop's template
/// item. Fails, and changes nothing, if there is no such place, if the row cannot run there, or if
/// its JavaScript uses variables of loops that would mean something else there.
Result<RowPath> moveRow(Table &table, const RowPath &from, const RowPath &to);

/// Returns whether the row at `path` would be the same after entering and leaving `loop`, which
/// must be a loop beside it.
bool passesUnchanged(const Table &table, const RowPath &path, const RowPath &loop);

/// Fails with Invalid if an edit would make a script or a step from OIE fill another item of the
/// template. For example, `tmp['OBX'][1]` becomes the third OBX once a loop takes the first. Both
/// tables are results of readTable().
Result<void> checkFixedIndexes(const Table &before, const Table &after);

/// Returns whether writing `edited`, a changed copy of `table`, replaces a step from OIE that may
/// store a number or an object by a generated one, which stores text.
bool turnsValueIntoText(const Table &table, const Table &edited);

/// One reading of a drag.
struct DropChoice
{
    Table table; ///< The result.
    RowPath row; ///< The assignment in it.
    std::vector<Loop> newLoops = {}; ///< Outermost first.
    bool overwrites = false; ///< Another row sets the target or a part of it, or did so.
    /// The source is a particular item, but other values of the target's item come from another.
    bool mixesRepetitions = false;
    std::vector<Conversion> earlierConversions = {}; ///< Those of the row that is replaced.
};

/// Returns the plausible readings of dropping a source on a target, or of typing a value. The paths
/// in `dropped` have the index of the item at each level that can repeat. A row for the same target
/// is replaced. It keeps its conversions if `dropped` is the text of a field and has none. Fails
/// like writeTable() if there is no reading.
Result<std::vector<DropChoice>> planDrop(const Table &table, const Assignment &dropped);

/// Returns the readings of "one `target` for each `source`", with DropChoice::row as the innermost
/// new loop. The paths are as for planDrop(), and `target` may be empty. Fails like planDrop().
Result<std::vector<DropChoice>> planLoop(const Table &table, const Path &source,
                                         const Path &target);

/// Returns whether the user has to choose or confirm.
bool mustAsk(const std::vector<DropChoice> &choices);

} // namespace millrace::authoring::mapping
