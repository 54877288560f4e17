// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <optional>

namespace millrace {

/// Returns `base` with the changes of both `ours` and `theirs`. Returns nothing unless one of them
/// has changed only the text of scripts, and the other has left those scripts alone. Reentrant.
std::optional<PropertyTree> combineEdits(const PropertyTree &base, const PropertyTree &ours,
                                         const PropertyTree &theirs);

} // namespace millrace
