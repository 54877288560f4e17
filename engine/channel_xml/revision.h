// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Handles the `<revision>` counter of channels, groups, libraries and code templates. A file can
/// contain any number, so the functions saturate instead of overflowing. They cannot fail and are
/// thread-safe.

#include "engine/model/config/property_tree.h"

#include <algorithm>
#include <limits>

namespace millrace {

/// Returns the revision of `document`, clamped to the range from 0 to INT_MAX, or `defaultValue` if
/// it has none.
inline int readRevision(const PropertyTree &document, int defaultValue)
{
    return int(std::clamp<qint64>(document.number("revision", defaultValue), 0,
                                  std::numeric_limits<int>::max()));
}

/// Returns `revision` + 1, or INT_MAX if that would overflow.
inline int nextRevision(int revision)
{
    return std::min(revision, std::numeric_limits<int>::max() - 1) + 1;
}

} // namespace millrace
