// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

namespace millrace::ui {

class Page;

/// Returns the position in the Help page that describes what `page` shows. That is the table of
/// contents if `page` is null or has no documentation. UI thread only.
NavigationTarget contextHelp(const Page *page);

} // namespace millrace::ui
