// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace millrace::ui {

/// Returns whether a list may insert the entry that the user has chosen into `editor`, which may be
/// null. It may only if the editor's caret is on screen, since nobody would notice the edit
/// otherwise. If not, a tooltip at `list` says what to do. UI thread only.
bool mayInsertAtCaret(const QWidget *editor, QWidget *list);

} // namespace millrace::ui
