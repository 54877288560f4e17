// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QAction;
class QBoxLayout;
class QWidget;

namespace millrace::ui {

/// Adds a command to `page` and a button for it to `row`, and returns the command. `symbol` names
/// its icon. Cannot fail. UI thread only.
QAction *addToolCommand(QWidget *page, QBoxLayout *row, const QString &id, const QString &text,
                        const QString &symbol);

} // namespace millrace::ui
