// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Relates the paths of a row to the loops around it. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// Selects the message that a path leads into.
enum class Side { Source, Target };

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

    /// Returns the scope of the rows in `loop`.
    Scope inside(const Loop &loop, const QString &indexVariable = {}) const;
    const Format &format(Side side) const;
    /// Returns "msg" or "tmp".
    QString root(Side side) const;
    /// Returns the innermost level whose current item is `item`. In place, the item that a loop
    /// reads can be a target too.
    std::optional<size_t> levelOf(const Path &item, Side side) const;
};

/// Returns the scope of the rows in the loop at `path`, which must exist or be empty.
Scope scopeInside(const Table &table, const RowPath &path);

/// Adapts the paths in `row` to a new place. The current item of a loop that is not in `scope`
/// becomes the first item or, in a target, the template item of that loop in the `earlier` scope.
/// Any item of a loop from level `firstEntered` on becomes the current one.
void bindToLoops(Row &row, const Scope &scope, size_t firstEntered, const Scope *earlier = nullptr);

} // namespace millrace::authoring::mapping
