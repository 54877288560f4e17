// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QActionGroup>

namespace millrace::ui {

/// Makes a menu's `action` checkable, with a radio button. This is for menus whose owner sets the
/// marks each time they open, so it unchecks no other action. UI thread only.
inline void showAsExclusiveChoice(QAction *action)
{
    action->setCheckable(true);
    (new QActionGroup(action))->addAction(action);
}

} // namespace millrace::ui
