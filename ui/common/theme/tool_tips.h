// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Keeps Qt from taking the text of a tooltip, which may be message data, for HTML. No operation
/// can fail. UI thread only.

#include <QObject>

namespace millrace::ui {

/// Returns a tooltip that shows exactly `text`, and wraps it if it is long.
QString plainToolTip(const QString &text);

/// Shows the Qt::ToolTipRole of the cells of every list, tree and table as plain text. So models
/// and items must not escape it. Style creates the only instance.
class CellToolTips : public QObject
{
public:
    explicit CellToolTips(QObject *parent);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace millrace::ui
