// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The first step of a transformer with a table. It defines the object `MappingTable`, whose
/// functions the other steps call, and holds the settings of the formats. Internal to this folder.
/// Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Sets the structures, header rows and zone of `table` if `step` has them, even if it was edited.
void readFormatSettings(const PropertyTree &step, Table &table);

/// Returns whether `step` defines the functions, and is unedited.
bool isFunctionsStep(const PropertyTree &step);

/// Returns whether `step` defines the functions for other settings of CSV than those of `table`.
bool hasOtherCsvSettings(const PropertyTree &step, const Table &table);

/// Returns whether `step` is the unedited one that has to come last. It looks for values that a
/// loop has left out, writes JSON numbers with their digits, and completes the envelope of X12.
bool isLastStep(const PropertyTree &step);

/// Puts a step before `steps` that has the functions which they use, and the last step after them
/// if they need it. `table` has their rows, as they are read back. If they include an edited copy
/// of the first, keeps that, and fails with Invalid if it lacks something.
Result<void> addHelperSteps(std::vector<PropertyTree> &steps, const Table &table);

} // namespace millrace::authoring::mapping
