// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Table setup and placeholder text shared by the tool panes and the Broker page. No operation can
/// fail. UI thread only.

#include <QList>
#include <QString>

class QAbstractItemModel;
class QLabel;
class QTableView;
class QWidget;

namespace millrace::ui {

/// Sets up `view` to show `model` in single-line rows. `widths` are the default widths of all
/// columns but the last, which stretches. Widths saved in QSettings under `key` take precedence.
void setUpDockTable(QTableView *view, QAbstractItemModel *model, const QList<double> &widths,
                    const QString &key);
/// Saves the column layout in QSettings under `key`.
void saveDockTable(const QTableView *view, const QString &key);

/// Creates the label shown instead of an empty table.
QLabel *makeDockNotice(QWidget *parent);
/// Returns the placeholder text for a filter that hides all `lines` rows.
QString allHiddenText(int lines);

} // namespace millrace::ui
