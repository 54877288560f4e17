// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Turns a comparison of a field with a number or a date into a regular expression, which the store
/// and the panes match like any other. Thread-safe.

#include "engine/model/matching/condition_text.h"

#include <optional>

namespace millrace {

/// Returns the pattern for the values that are less or greater than `bound`, according to `op`.
/// Returns nothing if `bound` is neither a number such as `-6.5` nor a date such as `20260302`,
/// `2026-03-02` or `202603020930`.
///
/// Dates are compared by the digits that both have. A bound such as `1970` or `197003` compares
/// dates as dates, and other values as numbers. A result such as `>10` is greater than 6.
std::optional<QString> patternOfComparison(ConditionTest op, const QString &bound);

} // namespace millrace
