// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Changes one part of a row or loop, and adapts the others to it. The cells and the form share
/// these rules. A function that fails may leave its table half changed. Reentrant.

#include "engine/authoring/mapping/drop_planner.h"
#include "ui/editor/steps/mapping_table/row_text.h"

namespace millrace::ui {

/// The fields in the trees of a table.
struct TableFields
{
    std::vector<mapping::Path> sources = {};
    std::vector<mapping::Path> targets = {};

    /// Return what the paths of a row inside `loops` are looked up in.
    FieldLookup sourceLookup(const mapping::Table &table,
                             const std::vector<mapping::Loop> &loops) const;
    FieldLookup targetLookup(const mapping::Table &table,
                             const std::vector<mapping::Loop> &loops) const;
};

/// Returns the source if it is one field, or else an empty path.
mapping::Path onlyField(const mapping::Assignment &assignment);
/// Returns 0 for an HL7 segment, 1 for a field, 2 for a component and so on.
qsizetype hl7Depth(const mapping::Path &path);
bool hasParticularItem(const mapping::Path &path);
bool mayCopyWhole(const mapping::Table &table, const mapping::Path &source,
                  const mapping::Path &target);
/// Returns whether a target such as "OBX[2]-5" or "OBX/NTE-3" says which of the segments it means.
bool namesOneSegment(const QString &typed);
/// Returns whether notes can follow the segment `target`, by the standard or in the tree. An order
/// takes them along anyway.
bool mayHaveNotes(const mapping::Path &target, const FieldLookup &lookup);

/// Reads the target of a removal. Without an index, it stands for all items, in any group of
/// segments. Fails like readField().
Result<mapping::Path> readRemovedField(const QString &text, FieldLookup lookup);
/// Returns whether the target is in the item that a `where` selects, or in the first of that list.
bool mayMeanMatchedItem(const mapping::Assignment &assignment, const mapping::Table &table);
/// Removes the indexes that the editor has given a target, if a condition selects its item.
void targetMatches(mapping::Assignment &assignment, const mapping::Table &table);
/// Likewise, but keeps an index that is in the `typed` text of the target.
void followTypedTarget(mapping::Assignment &assignment, const QString &typed,
                       const mapping::Table &table);
/// Adapts the target of the row at `path` to sources that read all items.
void keepRepetitions(mapping::Assignment &assignment, const mapping::Table &table,
                     const mapping::RowPath &path);

/// Sets the target of the assignment at `path` to `text`, as its cell has it. Fails like
/// readTarget().
Result<void> setTarget(mapping::Table &table, const mapping::RowPath &path, const QString &text,
                       const TableFields &fields);
/// Adapts the assignment at `path` to the sources that it has got since `before`.
void followSources(mapping::Table &table, const mapping::RowPath &path,
                   const mapping::Assignment &before, const TableFields &fields);

/// Sets the inbound list of the loop at `path`. Its rows follow. Fails like readList().
Result<void> setLoopSource(mapping::Table &table, const mapping::RowPath &path, const QString &text,
                           const TableFields &fields);
/// Likewise for the outbound list, which a blank `text` removes. Also fails with Invalid if the
/// loop would add segments in place.
Result<void> setLoopTarget(mapping::Table &table, const mapping::RowPath &path, const QString &text,
                           const TableFields &fields);
/// Returns the answers to "one `target` for each `source`". Fails like the last two functions.
Result<std::vector<mapping::DropChoice>> planTypedLoop(const mapping::Table &table,
                                                       const QString &target, const QString &source,
                                                       const TableFields &fields);

} // namespace millrace::ui
