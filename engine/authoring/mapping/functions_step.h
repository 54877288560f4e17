// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The first step of a transformer with a table. It defines the object `Mapping`, whose functions
/// the other steps call, and holds the settings of the formats. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Sets the structures and header rows of the formats if `step` has them, even if it was edited.
/// Only version 1.1 kept the inbound header there, and not in the data type.
void readFormatSettings(const PropertyTree &step, Table &table);

/// Returns whether `step` defines the functions, and is of any version and unedited.
bool isFunctionsStep(const PropertyTree &step);

/// Returns whether `step` defines the functions for other settings of CSV than those of `table`.
bool hasOtherCsvSettings(const PropertyTree &step, const Table &table);

/// Returns whether `step` is the unedited one that has to come last. It looks for values that a
/// loop has left out, and writes JSON numbers with their digits.
bool isLastStep(const PropertyTree &step);

/// Puts a step before `steps` that has the functions which they use, and the last step after them
/// if they need it. `table` has their rows, as they are read back. If they include an edited copy
/// of the first, keeps that, and fails with Invalid if it lacks something.
Result<void> addHelperSteps(std::vector<PropertyTree> &steps, const Table &table);

} // namespace millrace::authoring::mapping
