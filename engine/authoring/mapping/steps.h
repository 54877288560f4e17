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

/// Like readTable(), but leaves out the rows, which is much faster.
Table readFormats(const PropertyTree &transformer);

/// Returns the outbound template without the whitespace around it.
QByteArray outboundTemplateOf(const PropertyTree &transformer);

/// Returns a number that the items of `list` in the outbound template do not exceed. It is exact
/// for JSON. For other formats, it counts all that have the name of the list.
int maxTemplateItems(const PropertyTree &transformer, const Path &list);

/// Returns whether `step` is the one that defines the functions, of any version, and is unedited.
bool isFunctionsStep(const PropertyTree &step);

/// Replaces the steps, so that readTable() returns `table`. The steps of unchanged rows are kept,
/// and renumbered if anything else changes. The steps depend on the data types and on whether
/// there is a template. After changing those, read the table, give it its earlier rows and write
/// it.
///
/// Fails with Invalid, naming the field, if a row cannot run. Nothing is changed then.
Result<void> writeTable(PropertyTree &transformer, const Table &table);

/// Fails like writeTable().
Result<void> checkTable(const Table &table);

/// Returns the JavaScript that reads `field` for a script in the generated loop at `loop`, where
/// any item stands for the current one. Fails like writeTable().
Result<QString> fieldExpression(const Table &table, const RowPath &loop, const Path &field);

} // namespace millrace::authoring::mapping
