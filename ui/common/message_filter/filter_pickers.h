// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// A button whose menu writes chips into a FilterLine, so that the user need not know its syntax.
/// The line remains the only state, and must outlive the button. UI thread only.

class QPushButton;

namespace millrace::ui {

class FilterLine;

/// Returns a new button that chooses when the messages were received, and names the choice.
QPushButton *createTimePicker(FilterLine *line);

} // namespace millrace::ui
