// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The operators of Velocity expressions. Numeric text counts as a number, and integer arithmetic
/// stays integral (`7 / 2` is 3). Pure functions that report no errors.

#include "engine/script/template/template_tree.h"

namespace millrace {

/// Applies `comparison`, one of Equal through GreaterEqual.
bool compareValues(TemplateExpression::Kind comparison, const TemplateValue &left,
                   const TemplateValue &right);
/// Applies `operation`, one of Add through Modulo. Returns null for a non-numeric operand or a
/// division by zero.
TemplateValue calculate(TemplateExpression::Kind operation, const TemplateValue &left,
                        const TemplateValue &right);
/// Returns `-value`, or null if it is not a number.
TemplateValue negate(const TemplateValue &value);

} // namespace millrace
