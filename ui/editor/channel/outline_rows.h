// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The sections of a channel, as its outline lists them. No function can fail. UI thread only.

#include "ui/editor/channel/edited_channel.h"

namespace millrace::ui {

/// One section of a channel, or one of several related pages.
struct OutlineRow
{
    QString text;
    NavigationTarget target;
    int depth = 0; ///< The row belongs to the nearest earlier one with a lower depth.
    QString detail = {}; ///< Such as the number of steps.
    bool isEnabled = true; ///< False for a disabled destination.
    int errors = 0; ///< Includes those of the rows that belong to it, as does `warnings`.
    int warnings = 0;
    QString longDetail = {}; ///< Explains `detail` in the tooltip, if it needs that.
    bool startsGroup = false; ///< A line separates it from the row above.

    /// Returns whether the row only names the rows below it, and leads nowhere.
    bool isHeading() const { return target.isNull(); }
};

/// Returns whether `target` is one of the pages that share a channel's tab.
bool isChannelSection(const NavigationTarget &target);
/// Returns the sections of `channel` in the order in which messages pass through them, followed by
/// its messages, tests, review and revisions.
std::vector<OutlineRow> outlineRows(const EditedChannel &edited, const ChannelList &channels);
/// Returns the indexes of the row that contains `target` and of its ancestors, outermost first.
/// The list is empty if there is no such row.
std::vector<size_t> outlinePath(const std::vector<OutlineRow> &rows, NavigationTarget target);

} // namespace millrace::ui
