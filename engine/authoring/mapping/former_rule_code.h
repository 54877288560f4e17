// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The code that version 1.5 wrote for a FieldRule. Such a rule keeps it until the user edits its
/// condition. Internal to this folder. Reentrant.

#include "engine/authoring/mapping/field_rule.h"

namespace millrace::authoring::mapping {

/// Returns the expression for a rule of the Former meaning.
QString formerRuleCode(const FieldRule &rule);
/// Returns the rule for which formerRuleCode() gives `code`, apart from white space.
std::optional<FieldRule> readFormerRule(const QString &code);

} // namespace millrace::authoring::mapping
