// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/document/table_edits.h"
#include "ui/editor/preview/script_marks.h"

namespace millrace::ui {

/// Adds the values that the rows of `table` had in `run` to `outcomes`, which has those of the
/// top-level steps. `transformer` is the position of the first step. Cannot fail. UI thread only.
void addRowResults(std::map<StepPath, OutcomeText> &outcomes, const mapping::Table &table,
                   const PreviewRun &run, ScriptPosition transformer, const PreviewMask &mask);

/// Returns the value that the step at `path` has written in `run`, or else what the top-level step
/// around it has changed. That is `element` of PreviewResult::elements. Cannot fail. UI thread
/// only.
QString resultOfRow(const mapping::Table &table, const StepPath &path, const PreviewRun &run,
                    size_t element, const PreviewMask &mask);

/// Returns the step in the top-level `row` that has `line` of its generated script. Reentrant.
StepPath stepAtScriptLine(const mapping::Row &row, int line);

/// Adds to `outcome` which values the Rule Builder or Destination Set Filter `step` has tested, if
/// that is known. It is at `position` in `list`. Cannot fail. UI thread only.
void addTestedValues(OutcomeText &outcome, const PropertyTree &step, const StepList &list,
                     const PreviewRun &run, const ScriptPosition &position,
                     const PreviewMask &mask);

} // namespace millrace::ui
