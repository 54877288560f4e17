// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Edits of a Table that concern its loops. Anything else is a change of the value, followed by
/// writeTable(). Thread-safe.

#include "engine/authoring/mapping/template_items.h"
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
/// current item of a loop that it leaves becomes all items, or in a target the loop's template
/// item. Fails, and changes nothing, if there is no such place, if the row cannot run there, or if
/// its JavaScript uses variables of loops that would mean something else there.
Result<RowPath> moveRow(Table &table, const RowPath &from, const RowPath &to);

/// Returns whether the row at `path` would be the same after entering and leaving `loop`, which
/// must be a loop beside it.
bool passesUnchanged(const Table &table, const RowPath &path, const RowPath &loop);

/// Fails with Invalid if an edit would make a step fill another item of the template than it did.
/// For example, `tmp['OBX'][1]` in a script becomes the third OBX once a loop takes the first.
/// `before` is a result of readTable(), and `edited` has Numbering::Template.
Result<void> checkItems(const Table &before, const Table &edited, const TemplateItems &items);

/// Returns whether writing `edited`, a changed copy of `table`, replaces a step from OIE that may
/// store a number or an object by a generated one, which stores text.
bool turnsValueIntoText(const Table &table, const Table &edited);

} // namespace millrace::authoring::mapping
