// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The first step of a transformer with a table. It defines the object `Mapping`, whose functions
/// the other steps call, and holds the settings of the formats. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Sets the structures and header rows of the formats if `step` has them, even if it was edited.
void readFormatSettings(const PropertyTree &step, Table &table);

/// Puts a step before `steps` that has the functions which they use. If they include an edited copy
/// of that step, adds nothing, and fails with Invalid if the copy lacks something.
Result<void> addFunctionsStep(std::vector<PropertyTree> &steps, const Table &table);

} // namespace millrace::authoring::mapping
