// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The text of a row, as the table shows it. The names of steps, errors and revisions use it too,
/// so it is English. See docs/reference/mapping.md. Reentrant.

#include "engine/authoring/mapping/table.h"

namespace millrace::authoring::mapping {

/// Whether the text of a path says that it names the first item of a list.
enum class FirstItem { Implied, Named };

/// Whether an XML or JSON path starts with its root, as in a search. The steps have it without.
enum class PathRoot { Omitted, Shown };

/// Returns a text such as "PID-3[1].1", "row 2: mrn" or "name[0].family". It leaves out what the
/// enclosing loops say.
QString fieldText(const Path &path, const Format &format, FirstItem first,
                  PathRoot root = PathRoot::Omitted);

/// Returns whether the text of the target begins with "every". Inside a loop, it does not.
bool namesEverySegment(const Assignment &assignment);

/// Returns how the table shows `target`, or "${name}" for a variable.
QString targetText(const Assignment &assignment, const Table &table);

using millrace::quotedConstant;

/// Returns a text such as `PID-5.1`, `"F"`, `ORU^R01`, `${site}`, `#` or `=1 + 2`.
QString sourceText(const Source &source, const Format &inbound, PathRoot root = PathRoot::Omitted);

/// Returns the name of a field in a condition, which is also its name in a search.
QString testedFieldText(const Path &field, const Format &format);

/// Returns `condition` in the words of its label. It leaves out Condition::also. The first
/// `ownParts` of its field lead to one item.
WrittenCondition writtenCondition(const Condition &condition, const Format &inbound,
                                  size_t ownParts = 0);
/// Likewise, for what follows `where` in a source or a condition on `field`.
WrittenComparison writtenQualifier(const Qualifier &qualifier, const Path &field,
                                   const Format &inbound);
/// Returns the label of the condition of a row or loop in `table`.
QString conditionText(const Condition &condition, const Table &table, size_t ownParts = 0);
/// Likewise, for an `assignment` that has a condition.
QString conditionText(const Assignment &assignment, const Table &table);

/// Returns all that an assignment or a loop means: its target and sources, and then a line for each
/// conversion and code.
QString rowText(const Row::Content &content, const Table &table);

} // namespace millrace::authoring::mapping
