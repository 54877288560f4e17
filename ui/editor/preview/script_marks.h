// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Words the result of a preview for editors and lists. The functions cannot fail. UI thread only.

#include "ui/common/code_editor/line_overlay.h"
#include "ui/common/code_editor/problem_strip.h"
#include "ui/common/code_editor/value_finder.h"
#include "ui/common/theme/tokens.h"
#include "ui/editor/preview/preview_run.h"

namespace millrace::ui {

class PreviewSession;

/// The script in an editor.
struct EditedScript
{
    ScriptPosition position; ///< Its line is 0.
    /// For a step inside an Iterator, the lines that precede it in the Iterator's generated script.
    int linesBefore = 0;
    QString sequenceNumber = {}; ///< Set for a step or rule inside an Iterator.

    /// Returns the editor's line for `other`, which is less than 1 if that is in another script.
    int lineOf(const ScriptPosition &other) const;
    /// The inverse of lineOf().
    ScriptPosition positionOf(int line) const;
    bool operator==(const EditedScript &) const = default;
};

/// Hides patient data in the texts of a preview while Mask is on.
class PreviewMask
{
public:
    /// `run` tells which values identify the patient. It may be null.
    PreviewMask(bool isOn, const PreviewRun *run) : m_isOn(isOn), m_known(run ? run->mask : nullptr)
    {}

    bool isOn() const { return m_isOn; }
    /// Returns the mask for contents and maps, or null if Mask is off.
    std::shared_ptr<const PatientMask> known() const { return m_isOn ? m_known : nullptr; }
    /// Hides the known values in an error or log entry, or all of it if none are known.
    QString sentence(const QString &text) const;
    /// Hides the known values in the name of a variable or field.
    QString name(const QString &text) const;
    /// Hides all of a variable's value, because it may be a mere part of a patient field. Booleans,
    /// `null` and `undefined` stay readable.
    QString value(const QString &text) const;

private:
    bool m_isOn;
    std::shared_ptr<const PatientMask> m_known;
};

/// An error or a blocked call at a line of a script.
struct RunProblem
{
    CodeProblem problem;
    /// Whether the preview's verdict or its bar says the same, so that the editor need not.
    bool isInPreview = false;
};
/// Returns the errors and blocked calls of the session in `script`, one per line.
std::vector<RunProblem> runProblems(const PreviewSession &session, const EditedScript &script,
                                    const PreviewMask &mask);
/// Returns the warnings about unknown names that validation has found in `script`.
std::vector<CodeProblem> nameWarnings(const std::vector<ChannelProblem> &problems,
                                      const ChannelConfig &channel, const EditedScript &script);
/// Returns the values, log entries and skipped writes of each line of `script`.
LineNotes valueNotes(const PreviewResult &result, const EditedScript &script,
                     const PreviewMask &mask);

/// Returns the variables of `script`, and of the rules and steps that it shares them with.
std::vector<PreviewedVariable> previewedVariables(const PreviewResult &result,
                                                  const EditedScript &script,
                                                  const PreviewMask &mask);

/// Describes `problem` in one line.
QString fhirProblemText(const fhir::Problem &problem, const PreviewMask &mask);
/// Returns a sentence such as "Blocked network access: lab.test".
QString blockedText(const BlockedCall &call, const PreviewMask &mask);
/// Returns a sentence such as "Skipped: append /var/log/audit.log".
QString listedCallText(const ListedCall &call, const PreviewMask &mask);

/// What a rule or step did, for a list.
struct OutcomeText
{
    QString icon;
    Token color = Token::Good;
    QString text; ///< The verdict or the changes. May be empty.
    QString value = {}; ///< Set if the step has changed exactly one field or variable.

    bool operator==(const OutcomeText &) const = default;
};
/// Describes the element of PreviewResult::elements at `index`.
OutcomeText outcomeText(const PreviewRun &run, size_t index, const PreviewMask &mask);

} // namespace millrace::ui
