// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTableView>

namespace millrace::ui {

class DestinationTableModel;

/// The view of a DestinationTableModel, which must outlive it. Draws each chain as a bracket with a
/// "Wait for previous destination" check box, and rule and step counts as links. Dragging a row
/// emits moveRequested(). No operation fails. UI thread only.
class DestinationTable : public QTableView
{
    Q_OBJECT

public:
    DestinationTable(DestinationTableModel &model, QWidget *parent = nullptr);

    /// Returns the viewport rectangle of a row's chain check box, or an empty one if it has none.
    QRect tickRect(int row) const;

Q_SIGNALS:
    void moveRequested(int from, int to); ///< `to` is the row's index after the move.
    void linkActivated(const QModelIndex &index);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void initViewItemOption(QStyleOptionViewItem *option) const override;

private:
    int gapAt(int y) const; ///< Returns the row before which a drop at `y` inserts.
    void endDrag();

    DestinationTableModel &m_model;
    QPoint m_pressedAt;
    int m_pressedRow = -1;
    int m_gap = -1; ///< The drop position during a drag.
};

} // namespace millrace::ui
