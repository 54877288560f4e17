// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/common_subsequence.h"
#include "engine/authoring/content/content_structure.h"

namespace millrace::authoring {

/// What becomes of items whose places were taken by as many unlike items with the same names.
enum class ReplacedItems {
    Whole, ///< They were removed, and the others added.
    ByValue, ///< Their values have changed. A test needs that to ignore IDs that are new each time.
};

/// The items of one list.
struct ItemList
{
    const ContentStructure &content;
    std::vector<int> parts;
};

/// Which items of two lists correspond, by their indexes in the lists.
struct ItemPairing
{
    IndexPairs inOrder;
    IndexPairs moved;
    bool isApproximate = false; ///< Whether a search was given up because it would take too long.
};

/// Pairs the items of two lists by their content. See docs/internals/comparison.md. Thread-safe.
ItemPairing pairItems(const ItemList &before, const ItemList &after, ReplacedItems replaced);

} // namespace millrace::authoring
