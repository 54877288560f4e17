// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/site/site_map.h"

#include <array>
#include <stop_token>

namespace millrace::site {

/// Returns `map` with the positions that Graphviz's dot gives it, in pixels for a font of 13. For
/// the window, the arrows of destinations get room for their counts. In a report of hundreds
/// of entangled channels, the long routes may pass behind other boxes.
///
/// Blocks while dot runs in a child process, which gets no names or addresses. Fails with NotFound
/// if dot is not installed, with Stopped, or with Io if it fails or has computed for a minute.
/// Thread-safe.
Result<SiteMap> layOut(SiteMap map, MapUse use, const std::stop_token &stop = {});

/// Returns the corners of the arrowhead at the end of a route that is laid out. Thread-safe.
std::array<QPointF, 3> arrowheadOf(const MapRoute &route);

} // namespace millrace::site
