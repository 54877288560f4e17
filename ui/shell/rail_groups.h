// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The places of the workspace: which pages each button of the rail leads to. No function can fail.
/// UI thread only.

#include "ui/editor/channel/outline_rows.h"

namespace millrace::ui {

/// The pages behind one button of the rail. If there are several, an outline lists them.
struct RailGroup
{
    QString (*title)();
    const char *iconName;
    std::vector<PageId> pages; ///< The button opens the first, until another has been visited.
};

/// Returns the groups from top to bottom. The first is Channels.
const std::vector<RailGroup> &railGroups();
/// Returns the group of `location`, or null for a page such as Help. A channel's pages belong to
/// Channels.
const RailGroup *railGroupOf(const NavigationTarget &location);
/// Returns the outline of the group that lists `location`. It is empty if there is no choice.
std::vector<OutlineRow> railOutlineRows(const NavigationTarget &location);

} // namespace millrace::ui
