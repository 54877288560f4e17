// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Short descriptions of rules and steps for lists and tables. The functions are thread-safe and
/// accept incomplete and unknown steps.

#include "engine/model/config/channel_config.h"
#include "ui/common/document/step_edits.h"

namespace millrace::ui {

/// Abbreviates a field access, such as msg['PID']['PID.3']['PID.3.1'].toString() to "PID-3.1". For
/// any other expression, returns its first line.
QString expressionText(const QString &expression);
/// Like expressionText(), but counts HL7 repetitions from 1, as the Message Browser does.
QString fieldLabel(const QString &expression);
/// Like fieldLabel(), but names the first item only of a segment or field that may repeat.
QString positionLabel(const QString &expression);
/// Returns what the step does, such as "MSH-9.1 is ORU", "mrn ← PID-3.1" or "JavaScript, 18 lines".
/// `channel` supplies destination names.
QString stepSummary(const PropertyTree &step, const ChannelConfig &channel);
/// Returns the name that the user gave the step. Without one, returns the first line of a script,
/// or else stepSummary().
QString stepTitle(const PropertyTree &step, const ChannelConfig &channel);
/// Returns the number of steps that the editor lists, including those in loops.
size_t listedStepCount(const TransformerConfig &transformer);
/// Returns hiddenLeadingSteps() for the rules or steps of `list`.
int hiddenStepsOf(const ChannelConfig &channel, const StepList &list);

} // namespace millrace::ui
