// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

namespace millrace::authoring {

/// Indexes into an earlier and a later sequence that belong together.
using IndexPairs = std::vector<std::pair<int, int>>;

/// Returns a longest common subsequence, in order. Returns nothing if that would take long, which
/// needs about a thousand elements that are out of order. Thread-safe.
std::optional<IndexPairs> commonSubsequence(const std::vector<size_t> &before,
                                            const std::vector<size_t> &after);

} // namespace millrace::authoring
