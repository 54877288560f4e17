// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Small name/value tables that show one line of each value but copy all of it. Nothing here can
/// fail. UI thread only.

#include <QTreeWidget>

namespace millrace::ui {

/// Creates an empty table owned by `parent`. Copy value takes `valueColumn`, or else the last one.
QTreeWidget *createNameValueTree(int columns, const QString &name, QWidget *parent,
                                 int valueColumn = -1);
/// Stores `value` in a cell, which shows one line of it and more in its tooltip.
void setFullValue(QTreeWidgetItem *item, int column, const QString &value);
/// Returns the complete value stored by setFullValue().
QString fullValue(const QTreeWidgetItem *item, int column);

} // namespace millrace::ui
