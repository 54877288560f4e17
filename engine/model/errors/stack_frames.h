// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/scripts/source_location.h"

#include <vector>

namespace millrace {

/// A frame of a stack trace that lies in the user's code.
struct StackFrame
{
    qsizetype start = 0; ///< Of the location in the error text.
    qsizetype length = 0;
    SourceLocation location;
};

/// Returns the frames in the text of a script error, innermost first. `context` is that of the
/// script that failed. Other text has none. Thread-safe.
std::vector<StackFrame> stackFrames(const QString &error, CodeContext context);

} // namespace millrace
