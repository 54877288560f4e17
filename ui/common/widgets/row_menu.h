// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QAbstractItemView;

namespace millrace::ui {

/// Whether a click beside the rows opens the context menu.
enum class MenuBesideRows { No, Yes };

/// Makes the context menu of `view`, which works on the current row or the selection, act on what
/// was clicked: that row becomes current first. A selection that contains it stays. UI thread only.
void followMenuClicks(QAbstractItemView *view, MenuBesideRows beside = MenuBesideRows::No);

} // namespace millrace::ui
