// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QAction;
class QWidget;

namespace millrace::ui {

class CompactRow;

/// Returns an empty toolbar row for `page`, its parent. Cannot fail. UI thread only.
CompactRow *makeToolRow(QWidget *page);
/// Adds a command to the page of `row` and a button for it to `row`, and returns the command.
/// `symbol` names its icon. Cannot fail. UI thread only.
QAction *addToolCommand(CompactRow *row, const QString &id, const QString &text,
                        const QString &symbol);

} // namespace millrace::ui
