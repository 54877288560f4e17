// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts between a Table and the steps of a `<transformer>` or `<responseTransformer>`.
/// Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Returns the steps as rows, in execution order. What is not recognized is a Script. The first
/// step that writeTable() adds, which defines functions, has no row.
Table readTable(const PropertyTree &transformer);

/// Replaces the steps, so that readTable() returns `table`. The steps of unchanged rows are kept,
/// and renumbered if anything else changes. The steps depend on the data types and on whether
/// there is a template. After changing those, read the table, give it its earlier rows and write
/// it.
///
/// Fails with Invalid, naming the field, if a row cannot run. Nothing is changed then.
Result<void> writeTable(PropertyTree &transformer, const Table &table);

/// Fails like writeTable().
Result<void> checkTable(const Table &table);

} // namespace millrace::authoring::mapping
