// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <optional>

namespace millrace::ui {

/// The difference between two trees, stored as the smallest element that contains all changes. This
/// keeps undo steps small. A plain value.
struct TreeChange
{
    std::vector<size_t> path; ///< Child indexes from the root. Empty for the root itself.
    PropertyTree before;
    PropertyTree after;
};

/// Returns the change from `before` to `after`, or nullopt if they are equal.
std::optional<TreeChange> difference(const PropertyTree &before, const PropertyTree &after);

/// Returns the element at `path`. The path must exist; it is not checked.
PropertyTree &elementAt(PropertyTree &tree, const std::vector<size_t> &path);

} // namespace millrace::ui
