// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts between a Table and the steps of a `<transformer>` or `<responseTransformer>`.
/// Thread-safe.

#include "engine/authoring/mapping/table.h"
#include "engine/base/result.h"

namespace millrace::authoring::mapping {

/// Returns how messages reach the transformer of `connector`, an element of a channel.
Arrival arrivalAt(const PropertyTree &connector);

/// Returns the steps as rows, in execution order. What is not recognized is a Script. The helper
/// steps that writeTable() adds have no rows.
Table readTable(const PropertyTree &transformer, Arrival arrival = Arrival::Whole);

/// Like readTable(), but leaves out the rows, which is much faster.
Table readFormats(const PropertyTree &transformer, Arrival arrival = Arrival::Whole);

/// Returns the outbound template without the whitespace around it.
QByteArray outboundTemplateOf(const PropertyTree &transformer);

/// Returns whether `step` is one that writeTable() adds for the rows, and is unedited:
/// the first, which defines functions, or the last, which finishes the message.
bool isHelperStep(const PropertyTree &step);

/// Replaces the steps, so that readTable() returns `table`. The steps of unchanged rows are kept,
/// and renumbered if anything else changes. The steps depend on the data types and on whether
/// there is a template. After changing those, read the table, give it its earlier rows and write
/// it. An inbound header row is written to the data type's Header records.
///
/// Fails with Invalid, naming the field, if a row cannot run, and for any
/// change of a table that has outdated rows. Nothing is changed then.
Result<void> writeTable(PropertyTree &transformer, const Table &table);

/// Fails like writeTable().
Result<void> checkTable(const Table &table);

/// What a script wants of a field.
enum class FieldUse { InboundText, InboundElement, OutboundElement };

/// Returns the JavaScript for `field` in a script in the generated loop at `loop`, where any item
/// stands for the current one. Fails like writeTable(), or with NotFound if the field is in none of
/// the loops' items.
Result<QString> fieldExpression(const Table &table, const RowPath &loop, const Path &field,
                                FieldUse use);

/// Returns `document` without generated code, for comparing versions. A row has its text instead, a
/// rule has its label in the element `test`, and the helper steps are left out.
PropertyTree withRowTexts(PropertyTree document);

} // namespace millrace::authoring::mapping
