// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/mapping/table.h"
#include "ui/common/viewer/content_text.h"

namespace millrace::ui {

/// Which values at a target are outlined: all, or those that differ from the input.
enum class MarkedValues { All, Changed };

/// Returns the sorted places in `text` of what a row of a mapping table writes to `target`.
/// Cannot fail. UI thread only.
std::vector<TextRange> rangesOfTarget(const ContentText &text, authoring::mapping::Path target,
                                      const authoring::mapping::Format &format);

} // namespace millrace::ui
