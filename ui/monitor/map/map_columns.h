// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/site/site_map.h"

namespace millrace::ui {

/// The map is not made smaller than this unless the user asks for it.
inline constexpr double leastReadableZoom = 0.7;

/// Takes a map whose unconnected parts are stacked, as site::layOut() makes it. Returns it with
/// these in as many columns as let it be shown largest in `room`, but no more than it needs to fit
/// at its own size. Nodes and routes keep their indexes. Thread-safe; cannot fail.
site::SiteMap inColumns(site::SiteMap map, const QSizeF &room);

} // namespace millrace::ui
