// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Short descriptions of rules and steps for lists and tables. The functions are thread-safe and
/// accept incomplete and unknown steps.

#include "engine/authoring/rule_label.h"
#include "engine/model/config/channel_config.h"
#include "ui/common/document/step_edits.h"

namespace millrace::ui {

using authoring::expressionText;
using authoring::fieldLabel;
using authoring::positionLabel;

/// Returns what the step does, such as `MSH-9 is "ORU"`, "mrn ← PID-3.1" or "JavaScript, 18 lines".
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
