// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Buttons whose menus write terms into a FilterLine, so that the user need not know its syntax.
/// The line remains the only state, and must outlive the buttons. UI thread only.

class QPushButton;

namespace millrace::ui {

class FilterLine;

/// Returns a new button that chooses when the messages were received, and names the choice.
QPushButton *createTimePicker(FilterLine *line);
/// Returns a new button that chooses their outcome or status.
QPushButton *createOutcomePicker(FilterLine *line);

} // namespace millrace::ui
