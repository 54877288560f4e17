// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace millrace::ui {

/// Gives its six cells fixed places. Unlike a QGridLayout, it ignores what they
/// ask for, so only setNeeds() and the user can move a divider. It has no failure modes. UI thread
/// only.
class PaneGrid : public QWidget
{
public:
    /// FiveStages has two rows of three, or three rows of two in a narrow grid. RawAndSent has
    /// cells 1 and 4 above the lower cells 5 and 6.
    enum class View { FiveStages, RawAndSent };

    /// What the two rows of FiveStages have to show.
    struct Needs
    {
        int upperHeight = 0;
        int lowerHeight = 0;
        bool isSecondCellEmpty = false; ///< Then it is narrow.
    };

    explicit PaneGrid(QWidget *parent = nullptr);

    void setView(View view);
    View view() const { return m_view; }
    /// Takes ownership of `cell` and gives it the next place, row by row.
    void addCell(QWidget *cell);
    /// Shows only `cell`, or all cells if it is null.
    void setMaximized(const QWidget *cell);
    /// A row that needs more than half of the height gets what the other does not need.
    void setNeeds(const Needs &needs);
    /// Returns the upper row's part of the height if the user has dragged the divider, or else 0.
    double draggedShare() const { return m_draggedShare; }
    void setDraggedShare(double share);
    QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void arrange();
    bool hasTwoRows() const;
    int upperHeight() const;
    QRect placeOf(int cell) const; ///< Null if the view does not show it.

    View m_view = View::FiveStages;
    Needs m_needs;
    double m_draggedShare = 0;
    QWidget *m_divider;
    QWidgetList m_cells;
    const QWidget *m_maximized = nullptr;
};

} // namespace millrace::ui
