// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTableView>

namespace millrace::ui {

class DestinationTableModel;
class LinkButton;

/// The view of a DestinationTableModel, which must outlive it. Draws each chain as a bracket with a
/// switch for "Wait for previous destination", and the filter and transformer as links. The columns
/// share the width by their contents. Dragging the selected rows emits moveRequested(). No
/// operation fails. UI thread only.
class DestinationTable : public QTableView
{
    Q_OBJECT

public:
    DestinationTable(DestinationTableModel &model, QWidget *parent = nullptr);

    /// Returns the viewport rectangle of a row's chain switch, or an empty one if it has none.
    QRect orderRect(int row) const;
    /// Returns the height at which `rows` rows are visible.
    int heightForRows(int rows) const;
    /// Returns the link at the end of the header, which the owner connects.
    LinkButton *addButton() const { return m_add; }

Q_SIGNALS:
    void moveRequested(int before); ///< `before` is a row, or the number of rows for the end.
    void linkActivated(const QModelIndex &index);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void initViewItemOption(QStyleOptionViewItem *option) const override;

private:
    int gapAt(int y) const; ///< Returns the row before which a drop at `y` inserts.
    void endDrag();
    void fitColumns();
    bool isOnLink(const QPoint &position) const;

    DestinationTableModel &m_model;
    LinkButton *m_add;
    QPoint m_pressedAt;
    int m_pressedRow = -1;
    int m_gap = -1; ///< The drop position during a drag.
};

} // namespace millrace::ui
