// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks of what every page and dialog must offer. Each function returns one line for each flaw
/// in the visible parts of a widget. UI thread only.

#include <QStringList>

class QWidget;

namespace millrace::ui::test {

/// Walks through `window` with Tab and with Shift+Tab. Both must visit every control, in reading
/// order, and no list or plain text field may keep the key for itself. The focus is put back.
QStringList tabOrderFlaws(QWidget &window);

/// Finds controls that a screen reader cannot name.
QStringList accessibleNameFlaws(QWidget &window);

/// For a page that has nothing to show, finds lists without rows and disabled commands.
QStringList emptyPageFlaws(const QWidget &page);

} // namespace millrace::ui::test
