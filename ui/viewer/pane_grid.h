// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace millrace::ui {

/// Gives its cells equal places in two rows of three. Unlike a QGridLayout, it ignores what they
/// ask for, so no content can move a cell. It has no failure modes. UI thread only.
class PaneGrid : public QWidget
{
public:
    using QWidget::QWidget;

    /// Takes ownership of `cell` and gives it the next place, row by row.
    void addCell(QWidget *cell);
    /// Shows only `cell`, or all cells if it is null.
    void setMaximized(const QWidget *cell);
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();

    QWidgetList m_cells;
    const QWidget *m_maximized = nullptr;
};

} // namespace millrace::ui
