// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The rows that turn a value of an HL7 v2 data type into one of FHIR R4. They write a system only
/// where the message names it. See docs/reference/fhir.md. Reentrant.

#include "engine/authoring/mapping/drop_planner.h"

namespace millrace::authoring::mapping {

/// An HL7 field or component that is dropped on a FHIR element with parts.
struct TypeDrop
{
    Path source; ///< As for planDrop().
    QString sourceType; ///< Such as "CWE".
    Path target;
    QString targetType; ///< Such as "CodeableConcept".
};

/// Returns whether there are rows for the two types. OBX-5 has them for any `value[x]`.
bool hasFhirRows(const TypeDrop &drop);

/// Like planDrop(), but each answer has a group of rows, which replace those that fill the target.
/// DropChoice::row is the first. Requires hasFhirRows().
Result<std::vector<DropChoice>> planTypeDrop(const Table &table, const TypeDrop &drop,
                                             const DropContext &context = {});

/// Returns the row that gives the entry of a Bundle at `index`, from 0, a new `fullUrl`.
Assignment fullUrlRow(int index);

} // namespace millrace::authoring::mapping
