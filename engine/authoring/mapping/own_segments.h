// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides which segments of HL7 v2 and X12 a row means, whatever groups the sample has. For
/// example, "every OBX-14 ← OBR-7" gives each result the time of its own order. The groups of a
/// message are found when the row runs; see Mapping.eachSegment() in functions.js. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// Returns whether `format` is that of X12.
bool isX12(const Format &format);

/// Returns the number of leading parts of an HL7 or X12 path that name segments.
size_t segmentCount(const Path &path);

/// Returns an HL7 or X12 path from its own segment on.
Path withoutGroups(Path path);

/// Returns whether the target is a field of a segment that `assignment` changes in place.
bool changesSegmentInPlace(const Assignment &assignment, const Table &table);

/// Returns the row that changes each segment with the name of the target's. Sources with an index
/// keep it. If a `where` selects the items, or unless changesSegmentInPlace(), the result is not
/// Assignment::isForEverySegment.
Assignment forEverySegment(Assignment assignment, const Table &table);

/// Returns whether `list` is that of a loop over all HL7 segments of a name that belongs to orders.
bool isListAcrossOrders(const Path &list);

/// Adapts an edited row, so that it still or from now on reads the group of the segment that it
/// changes. Returns any other row unchanged.
Assignment withOwnSegments(Assignment assignment, const Table &table);

/// Returns `path` with the current item of the innermost of the `lists` that has segments of its
/// name, or nothing if there is no such list.
std::optional<Path> inLoopOverSegment(const Path &path, const std::vector<Path> &lists);

/// Returns an X12 source that starts at the current segment of one of the `lists`, if there is one.
Path inOwnItem(const Path &path, const std::vector<Path> &lists);

} // namespace millrace::authoring::mapping
