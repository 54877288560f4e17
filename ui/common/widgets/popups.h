// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets a widget be deleted while one of its menus or dialogs is open.
///
/// Events keep arriving meanwhile, and one of them can close the page, for example when a command
/// deletes the channel. If a function of the page is still waiting in `exec()`, that crashes the
/// program, and the engine with it. Qt::ActionsContextMenu waits like that too. UI thread only.

class QMenu;
class QWidget;

namespace millrace::ui {

/// Returns a menu to fill and to show with QMenu::popup(). It is deleted when it closes, or with
/// `owner`.
QMenu *newContextMenu(QWidget *owner);

/// Makes the context menu of `widget` show its QWidget::actions().
void showActionsInContextMenu(QWidget *widget);

/// Closes the list of a QCompleter when a shortcut moves the focus elsewhere, for as long as
/// `owner` lives. Otherwise that list would pass the next key to the field that has lost the focus.
void closeCompletionsOnFocusChange(QWidget *owner);

/// Closes the menus and dialogs of `widget`, and deletes it once no function waits for one, such as
/// QFileDialog::getOpenFileName().
void deleteAfterItsPopups(QWidget *widget);

} // namespace millrace::ui
