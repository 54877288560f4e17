// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Describes the settings of each kind of rule and step. Both the forms and their validation are
/// driven by this table. The functions are thread-safe.

#include "engine/model/config/property_spec.h"
#include "ui/common/document/step_kinds.h"

#include <optional>

namespace millrace::ui {

/// One setting of a rule or step.
struct StepField
{
    /// The kind of editor and value.
    enum class Input {
        Line, ///< One line of plain text.
        Expression, ///< A JavaScript expression.
        LongExpression, ///< A multi-line JavaScript expression.
        Script, ///< JavaScript, in an editor that fills the form.
        Condition, ///< The whole condition of a rule, with pickers.
        Choice,
        Flag,
        File,
        Destinations, ///< Metadata IDs in `<int>` elements.
        Values, ///< Expressions in `<string>` elements.
        ComparedValues, ///< Likewise, but typed and shown as in typed_values.h.
        Replacements, ///< Pairs of expressions: a Java regular expression and its replacement.
    };

    QByteArray path; ///< Relative to the step's element.
    Input input = Input::Line;
    QString label; ///< Without a colon.
    QString help; ///< One sentence.
    std::vector<PropertyChoice> choices = {};
    /// If set, the field is shown only while this element has one of `shownWhenValues`.
    QByteArray shownWhenPath = {};
    std::vector<QByteArray> shownWhenValues = {};
    QString whenBlank = {}; ///< The error for a blank value; empty if that is allowed.
};

/// Returns the settings of `kind`, in form order.
std::vector<StepField> stepFields(StepKind kind, StepPart part);
/// Returns whether `field` applies, given the other settings of `step`.
bool isShown(const StepField &field, const PropertyTree &step);

/// A validation error.
struct StepProblem
{
    QString text;
    int line = 0; ///< The script line, counted from 1, or 0.
    bool operator==(const StepProblem &) const = default;
};

/// Validates one field of `step`. A required field must not be blank, expressions and scripts must
/// compile, and an index variable must be an identifier. Returns nullopt if the field is valid or
/// hidden.
std::optional<StepProblem> fieldProblem(const StepField &field, const PropertyTree &step);

/// Returns the first problem of `step`, ignoring an Iterator's children, or nullopt. Blocks to read
/// the file of an External Script. Every field must pass fieldProblem(), and the generated script
/// must compile.
std::optional<StepProblem> stepProblem(const PropertyTree &step, StepPart part);

} // namespace millrace::ui
