// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Reads the code that versions 1.5 and 1.6 wrote for a FieldRule. A rule keeps that code until the
/// user edits its condition. Reentrant.

#include "engine/authoring/mapping/field_rule.h"

namespace millrace::authoring::mapping {

/// Returns the rule that means what `code` does. Returns nothing if the code was edited, apart from
/// its white space, or if no rule is its equivalent. That is so for a rule of version 1.5 that
/// compares an HL7 delimiter, or that holds if its `where` selects nothing.
std::optional<FieldRule> readEarlierRule(const QString &code);

} // namespace millrace::authoring::mapping
