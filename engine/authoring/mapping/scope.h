// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Relates the paths of a row to the loops around it. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// Selects the message that a path leads into.
enum class Side { Source, Target };

/// The forms that the step of a row can have.
enum class Style {
    Functions, ///< It calls those of the first step.
    Plain, ///< See plain_steps.h.
};

/// The surroundings of a row.
struct Scope
{
    struct Level
    {
        Loop loop;
        QString indexVariable = {}; ///< Set only for an Iterator from OIE's editor.
    };

    const Table &table;
    std::vector<Level> levels = {}; ///< Outermost first.
    Style style = Style::Functions;
    Path matchedList = {}; ///< Set inside a row that runs for each matching item of this list.
    bool isForEverySegment = false; ///< Set inside such a row. `matchedList` has its segments.

    /// Returns the scope of the rows in `loop`.
    Scope inside(const Loop &loop, const QString &indexVariable = {}) const;
    const Format &format(Side side) const;
    /// Returns `path` as the table shows it.
    QString text(const Path &path, Side side) const;
    /// Returns "msg" or "tmp".
    QString root(Side side) const;
    /// Returns the innermost level whose current item is `item`. In place, the item that a loop
    /// reads can be a target too.
    std::optional<size_t> levelOf(const Path &item, Side side) const;
};

/// Returns the scope of the rows in the loop at `path`, which must exist or be empty.
Scope scopeInside(const Table &table, const RowPath &path);

/// Returns the number of parts up to the last current item.
size_t boundLength(const Path &path);

/// Adapts the paths in `row` to a new place. The current item of a loop that is not in `scope`
/// loses its index or, in a target, becomes the template item of that loop in the `earlier` scope.
/// Any item of a loop from level `firstEntered` on becomes the current one.
void bindToLoops(Row &row, const Scope &scope, size_t firstEntered, const Scope *earlier = nullptr);

} // namespace millrace::authoring::mapping
