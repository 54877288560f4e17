// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/site/site_map.h"

namespace millrace::site {

/// Returns a map that is laid out as HTML with inline SVG. Each group of connected boxes is a
/// picture of its own, so that a printed page can end between them. The channel at index N of the
/// nodes links to "#cN". The report's style sheet gives the colors. Cannot fail. Thread-safe.
QString mapAsSvg(const SiteMap &map);

} // namespace millrace::site
