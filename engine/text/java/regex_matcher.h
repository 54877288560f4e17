// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/text/java/java_regex.h"

#include <optional>

namespace millrace::regex {

/// Searches `text` from the UTF-16 offset `from`. `\G` matches at `previousEnd`.
///
/// Returns the start and the end of the match and of each group, with -1 for unused groups, or an
/// empty list if there is no match. Returns nothing if one starting position needs too much
/// backtracking or memory. The thread's Budget can interrupt it. Reentrant.
std::optional<std::vector<qsizetype>> search(const Program &program, QStringView text,
                                             JavaRegex::Anchor anchor, qsizetype from,
                                             qsizetype previousEnd);

} // namespace millrace::regex
