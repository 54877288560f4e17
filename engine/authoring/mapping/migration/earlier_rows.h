// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the rows of versions up to 1.6, which stored a row only as its code. It recognizes that
/// code by its grammar, so the generator can change freely. Reentrant.

#include "engine/authoring/mapping/row_reader.h"

namespace millrace::authoring::mapping {

/// Returns the row that means the same as `step`, without the rows of a loop. Returns nothing if
/// no earlier version wrote the step, if it was edited, or if no row means the same.
std::optional<RecognizedStep> readEarlierStep(const PropertyTree &step, const Scope &scope);

} // namespace millrace::authoring::mapping
