// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace millrace::ui {

/// Gives its six cells fixed places. Unlike a QGridLayout, it ignores what they
/// ask for, so no content can move a cell. It has no failure modes. UI thread only.
class PaneGrid : public QWidget
{
public:
    /// FiveStages has two rows of three, or three rows of two in a narrow grid. RawAndSent has
    /// cells 1 and 4 above the lower cells 5 and 6.
    enum class View { FiveStages, RawAndSent };

    using QWidget::QWidget;

    void setView(View view);
    View view() const { return m_view; }
    /// Takes ownership of `cell` and gives it the next place, row by row.
    void addCell(QWidget *cell);
    /// Shows only `cell`, or all cells if it is null.
    void setMaximized(const QWidget *cell);
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    QRect placeOf(int cell) const; ///< Null if the view does not show it.

    View m_view = View::FiveStages;
    QWidgetList m_cells;
    const QWidget *m_maximized = nullptr;
};

} // namespace millrace::ui
