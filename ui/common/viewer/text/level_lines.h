// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/viewer/changes/field_differences.h"

namespace millrace::ui {

/// Returns two texts with blank lines inserted, so that corresponding lines are level and both have
/// as many. Returns nothing if they are not in the same format, or in an altogether different
/// order. Thread-safe.
std::optional<std::array<DisplayText, 2>> levelLines(const ComparedText &before,
                                                     const ComparedText &after);

} // namespace millrace::ui
