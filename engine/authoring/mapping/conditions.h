// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Decides which values the condition of a row or loop tests. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Returns WrittenComparison::usualQuantifier() for such a test.
Quantifier usualQuantifier(Condition::Test test, const QStringList &values);

/// Returns the path of the first subcomponent of an HL7 field or component, and any other as it is.
Path firstTextOf(Path field, Format::Kind kind);

/// Returns the number of parts of `field` that lead to the items which a `where` on `key` selects.
/// In HL7 and X12, those are segments or repetitions, and never components.
size_t selectedLength(const Path &field, const Path &key, const Format &format);

/// Returns whether `part` of an HL7 path is a segment or field that a message may have several of.
bool mayRepeatInHl7(const PathPart &part);

/// Returns the list whose items a removal tests one by one, or an empty path if it decides once.
Path testedList(const Assignment &removal, const Table &table);

/// Returns 1 if a row for every segment tests that segment, which is then only one, and else 0.
size_t ownPartsOfCondition(const Assignment &assignment);

/// Makes a condition on the item that contains the target, or else a source, test that item.
Assignment withOwnItemTested(Assignment assignment, const Table &table);

/// Replaces the condition of `assignment`, as withOwnItemTested() reads it. A source that stands
/// for all items of the tested list then takes the matching one. Fails with Invalid if only a loop
/// could tell which items are meant.
Result<Assignment> withCondition(Assignment assignment, const std::optional<Condition> &condition,
                                 const Table &table);

} // namespace millrace::authoring::mapping
