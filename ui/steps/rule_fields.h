// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets a rule name an HL7 field as a row of a table does. The rule stores ordinary E4X. Reentrant.

#include "ui/steps/field_drag.h"

namespace millrace::ui {

/// Returns a field such as "AIL-3.1", or a segment. Without an index, that
/// is the first item. Returns nothing if `notation` is anything else.
std::optional<FieldDrag> hl7RuleField(const QString &notation);

/// Returns the HL7 field that `expression` names, without the indexes of first items, or an empty
/// string.
QString hl7RuleNotation(const QString &expression);

/// Returns whether the condition of `step` compares one HL7 component with a text such as
/// 'ADT^A01'.
bool comparesComponentWithField(const PropertyTree &step);

} // namespace millrace::ui
