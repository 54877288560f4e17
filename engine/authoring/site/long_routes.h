// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/site/site_map.h"

namespace millrace::site {

/// Returns the indexes of the routes that a layout in columns cannot afford. There are none unless
/// the channels of `map` are so entangled that many routes would cross many columns. The other
/// routes then cross a number of columns that grows no faster than the map.
///
/// Thread-safe, and cannot fail.
std::set<size_t> tooLongRoutes(const SiteMap &map);

} // namespace millrace::site
