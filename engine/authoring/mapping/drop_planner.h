// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns a drag or a typed row into at most two answers, each a finished Table. The first is the
/// default. It loses no value, or the message gets a warning. Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// One answer to a drag.
struct DropChoice
{
    enum class Kind {
        Row, ///< With or without new loops.
        OneItem, ///< The source is only the item that was dragged.
        MessageForEachRow, ///< The caller also has to apply splitIntoRows().
    };

    Table table; ///< The result.
    RowPath row; ///< The assignment in it.
    Kind kind = Kind::Row;
    std::vector<Loop> newLoops = {}; ///< Outermost first.
    bool overwrites = false; ///< Another row sets the target or a part of it, or did so.
    /// The source is a particular item, but other values of the target's item come from another.
    bool mixesRepetitions = false;
    std::vector<Conversion> earlierConversions = {}; ///< Those of the row that is replaced.
};

/// What the editor knows about the source of a drag.
struct DropContext
{
    /// The positions in its path of the lists that have several items in the sample. The rows of
    /// CSV count only if they differ in its column.
    std::vector<size_t> repeatedLevels = {};
    bool maySplitRows = false; ///< Whether the channel can make a message of each row.
};

/// Returns `assignment`, whose source reads all items, with a target that keeps the repetitions of
/// HL7: one without the index of the first, unless one of its `siblings` fills a later one.
Assignment keepingRepetitions(Assignment assignment, const Table &table,
                              const std::vector<Row> &siblings);

/// Returns the answers to dropping a source on a target, or to typing a value. The paths in
/// `dropped` have the index of the item at each level that can repeat. A row for the same target is
/// replaced. It keeps its conversions if `dropped` is the text of a field and has none. Fails like
/// writeTable() if there is no answer.
Result<std::vector<DropChoice>> planDrop(const Table &table, const Assignment &dropped,
                                         const DropContext &context = {});

/// Like planDrop(), but for paths that are meant as they are. It adds no loop.
Result<std::vector<DropChoice>> planRow(const Table &table, const Assignment &assignment);

/// Like planRow(), but in place, a target in one of several segments may also stand for every one.
Result<std::vector<DropChoice>> planTypedRow(const Table &table, const Assignment &assignment);

/// Returns the answers to "one `target` for each `source`", with DropChoice::row as the innermost
/// new loop. The paths are as for planDrop(), and `target` may be empty. Fails like planDrop().
Result<std::vector<DropChoice>> planLoop(const Table &table, const Path &source,
                                         const Path &target);

/// Returns whether the user has to choose or confirm.
bool mustAsk(const std::vector<DropChoice> &choices);

} // namespace millrace::authoring::mapping
