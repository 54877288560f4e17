// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads and writes a transformer's steps as a mapping table, for use with ChannelDocument::edit().
/// The targets have Numbering::Template. Reentrant.

#include "engine/authoring/mapping/table.h"
#include "ui/common/document/step_edits.h"

#include <functional>

namespace millrace::ui {

namespace mapping = authoring::mapping;

/// Returns the table of `list`. That of a filter has only the formats of its transformer.
mapping::Table tableOf(const PropertyTree &document, const StepList &list);
/// Like tableOf(), but without the rows.
mapping::Table formatsOf(const PropertyTree &document, const StepList &list);
/// Replaces the steps of a transformer. An HL7 template decides the outbound structure. Fails like
/// mapping::writeTable() and mapping::checkItems(), and changes nothing then.
Result<void> setTable(PropertyTree &document, const StepList &list, mapping::Table table);
/// Sets the outbound template, and makes the generated rows fill the same items as they did in
/// `earlier`: the transformer as it is, or as it was when the user began to type.
void setOutboundTemplate(PropertyTree &document, const StepList &list, const QByteArray &content,
                         const PropertyTree &earlier);
/// Gives the generated steps of `transformer` Numbering::Template, which is what editSteps()
/// expects of those that are inserted. Fails like mapping::writeTable().
Result<void> numberAsInTemplate(PropertyTree &transformer,
                                mapping::Arrival arrival = mapping::Arrival::Whole);
/// Applies a `change` that knows only steps, and then adapts the generated ones to it. `followed`
/// may be set by `change`, and keeps naming the same step. Fails, and changes nothing, like
/// setTable() or if a step that uses the item of a loop would get none or another one.
Result<void> editSteps(PropertyTree &document, const StepList &list,
                       const std::function<void(PropertyTree &)> &change, StepPath &followed);
/// Moves the `rows` before `to`, and returns the new path of the first. Fails like
/// mapping::moveRow(), possibly after moving some.
Result<mapping::RowPath> moveRows(mapping::Table &table, std::vector<mapping::RowPath> rows,
                                  mapping::RowPath to);
/// Says whether the first row of CSV has titles. A filter shares this with its transformer. Fails
/// like setTable().
Result<void> setCsvHeader(PropertyTree &document, const StepList &list, TemplateSide side,
                          bool hasHeader);

/// Returns the row of the step at `path`, or an empty path if it has none.
mapping::RowPath rowOfStep(const mapping::Table &table, const StepPath &path);
/// Returns the place in the table that an insertion before `path` means. It is empty inside an
/// Iterator that is not a loop of the table.
mapping::RowPath placeOfStep(const mapping::Table &table, const StepPath &path);
/// Returns the loops around `path`, outermost first.
std::vector<mapping::Loop> loopsAround(const mapping::Table &table, mapping::RowPath path);

/// Returns the target of the row at `path` with the template's item in place of each current one.
/// Returns an empty path if it has none.
mapping::Path targetInTemplate(const mapping::Table &table, const mapping::RowPath &path);

/// Rewrites the generated steps in `after` that a change of data types or templates since `before`
/// has outdated. If their rows cannot run with the new ones, they stay as they are, so that
/// changing back restores the rows.
void followFormatChanges(const PropertyTree &before, PropertyTree &after);

/// Call this after a step was edited as text. A table that only collects fields has few of the
/// mapping functions, so this adds those that the edit needs. No other step changes.
void completeFunctions(PropertyTree &document, const StepList &list);

} // namespace millrace::ui
