// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QKeyEvent>

namespace millrace::ui {

/// Lets the Undo and Redo shortcuts bypass a text field's own history and reach the window's undo
/// stack. Call this from the field's event filter. Returns true if the filter should consume
/// `event`; other events are left untouched.
inline bool forwardUndoShortcut(QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride)
        return false;
    const auto *key = static_cast<QKeyEvent *>(event);
    if (!key->matches(QKeySequence::Undo) && !key->matches(QKeySequence::Redo))
        return false;
    event->ignore();
    return true;
}

} // namespace millrace::ui
