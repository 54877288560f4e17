// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QStatusBar;

namespace millrace::ui {

class CommandRegistry;

/// Adds the command "view.mask" and its button in `bar`, and sets Mask as the user has left it,
/// which QSettings remembers. Cannot fail. UI thread only.
void addMaskCommand(CommandRegistry &registry, QStatusBar &bar);

} // namespace millrace::ui
