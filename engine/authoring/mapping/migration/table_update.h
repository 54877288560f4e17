// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Brings a table that an earlier version has saved up to date. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "engine/model/diagnostics/diagnostic.h"

namespace millrace::authoring::mapping {

/// Returns `table` without Row::isOutdated, so that writeTable() generates those rows anew. Loops
/// that followed the shape of their sample are replaced, and scripts call the present functions.
Table withUpdatedRows(Table table);

/// Returns what Problems says about the steps of earlier versions in `table`.
std::vector<Diagnostic> earlierStepProblems(const Table &table);

} // namespace millrace::authoring::mapping
