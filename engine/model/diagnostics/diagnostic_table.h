// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes each code of a warning, problem or note. The tables of docs/reference/warnings.md are
/// generated from it. The functions are thread-safe.

#include "engine/model/diagnostics/diagnostic_levels.h"

#include <vector>

namespace millrace {

/// Where a diagnostic appears.
enum class DiagnosticCategory {
    Message, ///< It is stored with a message.
    Sample, ///< Only the preview looks for it.
    Problem, ///< It is about a channel or the workspace, and is found without a message.
    Portability, ///< It says how OIE differs.
};

/// The levels that the user can choose for a code.
enum class LevelChoice {
    None, ///< For errors and security checks.
    OffOrWarn,
    WarnOrFail, ///< For a security check of content that has not been sent yet.
    Any, ///< For content that has not been sent yet.
};

/// What a warning with the level Fail makes fail. It never stops a source or a chain.
enum class WarningReach {
    /// The destination that has it. If the source has it, each destination that does not filter the
    /// message.
    Message,
    /// Only a destination that has it. The damage is visible in the output, so each destination
    /// looks for it in what it is about to send.
    Output,
    /// Nothing that is sent or answered. The failure is recorded when its connector has finished.
    Itself,
};

/// How long a message keeps a warning while a queue prepares it again for each attempt. A warning
/// with the origin Script lasts at least as long as the Transformation.
enum class WarningLifetime {
    Attempt, ///< Until the templates are filled in again.
    Transformation, ///< Until the filter and transformer run again.
    Message, ///< For good, because it records something that has happened.
    Input, ///< Also when the message is processed again, because it is about how that arrived.
};

/// Properties that the codes of several problems share.
enum class ProblemTrait {
    DependsOnMachine = 0x1, ///< Another machine with the same channels may not have the problem.
    Java = 0x2, ///< It is about a Java class, a resource or the JVM.
    Conflict = 0x4, ///< It may involve another channel, which then has it too.
};
Q_DECLARE_FLAGS(ProblemTraits, ProblemTrait)

/// One row of the table.
struct DiagnosticType
{
    struct Text
    {
        const char *variant; ///< May be empty.
        const char *text; ///< With %1 to %9 for the arguments.
    };

    const char *code; ///< Users store it in their settings, so it must never change.
    DiagnosticCategory category = DiagnosticCategory::Problem;
    DiagnosticLevel level = DiagnosticLevel::Warn; ///< The default.
    LevelChoice choice = LevelChoice::OffOrWarn; ///< See allows().
    WarningReach reach = WarningReach::Message;
    WarningLifetime lifetime = WarningLifetime::Attempt;
    /// Introduces the confidential arguments at the end of the text, such as "File".
    const char *confidentialLabel = "";
    ProblemTraits traits = {};
    const char *meaning; ///< For the documentation, in Markdown.
    const char *remedy = ""; ///< What the user can do, in Markdown. May be empty.
    std::vector<Text> texts;

    /// Returns whether the user can choose that level. A problem that is an error stays one.
    bool allows(DiagnosticLevel chosen) const;
    /// Returns `remedy` without its Markdown.
    QString plainRemedy() const;
    /// Returns the code's entry in the documentation, relative to its folder.
    QString helpPage() const;
};

/// Returns all rows, sorted by code.
const std::vector<DiagnosticType> &diagnosticTable();
/// Returns the row of `code`, or null.
const DiagnosticType *findDiagnosticType(QByteArrayView code);

/// The parts of diagnosticTable(), each of which has a source file.
namespace diagnostic_rows {
std::vector<DiagnosticType> textWarnings();
std::vector<DiagnosticType> inputWarnings();
std::vector<DiagnosticType> outputWarnings();
std::vector<DiagnosticType> messageWarnings();
std::vector<DiagnosticType> channelProblems();
std::vector<DiagnosticType> scriptMistakes();
std::vector<DiagnosticType> portabilityNotes();
} // namespace diagnostic_rows

} // namespace millrace
