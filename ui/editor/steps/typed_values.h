// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts between the Values of a rule, which are JavaScript, and what the user types into their
/// cells. The text is that of a condition after its operator. Reentrant.

#include "engine/authoring/mapping/field_rule.h"

namespace millrace::ui {

using authoring::mapping::refusedCode;
using authoring::mapping::refusedText;

/// Returns whether `text` names a field whatever the sample is: a field of a known HL7 segment, or
/// a path that begins at its root.
bool isFieldName(const QString &text);

/// Returns the JavaScript that a rule stores for each value in `typed`. `field` is the JavaScript
/// that it tests, or empty if it tests a field by its name. A text that is refused gives its
/// refusedCode().
QStringList ruleValues(const QString &typed, const QString &field);
/// Returns why `expression` was refused, or nothing if it is meant as JavaScript.
std::optional<QString> refusedRuleValue(const QString &expression);
/// Returns a text for which ruleValues() gives the equivalent of `expression`.
QString shownRuleValue(const QString &expression);

} // namespace millrace::ui
