// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Says what a rule tests, for the editor, comparisons of versions, reports and the terminal. The
/// functions are thread-safe and accept incomplete and unknown steps.

#include "engine/model/config/property_tree.h"

namespace millrace::authoring {

/// Abbreviates a field access, such as msg['PID']['PID.3']['PID.3.1'].toString() to "PID-3.1". For
/// any other expression, returns its first line.
QString expressionText(const QString &expression);
/// Like expressionText(), but counts HL7 repetitions from 1, as the Message Browser does.
QString fieldLabel(const QString &expression);
/// Like fieldLabel(), but names the first item only of a segment or field that may repeat.
QString positionLabel(const QString &expression);

/// Returns the label of the condition of a Rule Builder or Destination Set Filter, such as
/// `any OBX-8 is "HH"`.
QString conditionLabelOf(const PropertyTree &step);

} // namespace millrace::authoring
