// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Short descriptions of rules and steps for lists and tables. The functions are thread-safe and
/// accept incomplete and unknown steps.

#include "engine/model/channel_config.h"
#include "ui/document/step_kinds.h"

namespace millrace::ui {

/// Abbreviates a field access, such as msg['PID']['PID.3']['PID.3.1'].toString() to "PID-3.1". For
/// any other expression, returns its first line.
QString expressionText(const QString &expression);
/// Returns the step's name or, if it has none, a default such as its variable or type.
QString stepTitle(const PropertyTree &step);
/// Returns a summary such as "from PID-3.1" or "JavaScript, 18 lines". `channel` supplies
/// destination names.
QString stepSummary(const PropertyTree &step, const ChannelConfig &channel);

} // namespace millrace::ui
