// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Finds and updates the rows that follow the shape of the sample which they were made with.
/// Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// The rows of a table that are right only for messages of one shape, as the table names them.
struct ShapeProblems
{
    QStringList missedSegments; ///< Loops reach these only inside one kind of group.
    QStringList otherItems; ///< Rows in an X12 loop read the segments of all its items.
};

ShapeProblems shapeProblemsOf(const Table &table);

/// Replaces the rows that shapeProblemsOf() names. A loop stays if no rows mean the same, for
/// example because it has a script.
void updateShapeProblems(Table &table);

} // namespace millrace::authoring::mapping
