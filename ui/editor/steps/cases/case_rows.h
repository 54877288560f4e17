// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Words what a step does with its cases. Mask applies. No function can fail. UI thread only.

#include "engine/authoring/samples/case_runs.h"
#include "ui/common/document/table_edits.h"
#include "ui/editor/preview/script_marks.h"

namespace millrace::ui {

/// The rule, row or step whose cases are shown. A plain value.
struct CaseStep
{
    StepList list;
    StepPath path;
    ScriptPosition position; ///< That of the top-level step.
    mapping::Table table; ///< Has only the row of the top-level step, if there is one.
    authoring::CaseSubject subject;
    QString target = {}; ///< That of a row, as its warnings name it.

    /// Returns the step at `path` of `channel`, or nothing if it has no cases.
    static std::optional<CaseStep> of(const ChannelConfig &channel, const StepList &list,
                                      const StepPath &path);
    /// Returns whether an error at `error` is in this step, and not in another one of its loop.
    /// Without a line, it has the target of a row as its name.
    bool contains(const ScriptPosition &error) const;
};

/// A case that has run. A plain value.
struct RunCase
{
    authoring::StepCase input;
    authoring::CaseOutcome outcome;
    PreviewRun run;
};

/// One line of the cases. A plain value.
struct CaseRow
{
    QString field; ///< Empty for the sample and for the stored messages.
    QString label;
    QString in;
    QString out;
    Token color = Token::Text; ///< That of `out`.
    QString reason = {}; ///< May be empty.
    QByteArray message = {};
    MessageId stored = 0; ///< Set for the stored messages: the one that `in` is from.

    bool fails() const { return color == Token::Error; }
};

/// Returns the line for `one`.
CaseRow caseRowOf(const CaseStep &step, RunCase one);

} // namespace millrace::ui
