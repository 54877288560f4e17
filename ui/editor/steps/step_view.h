// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTreeView>

#include <array>

class QLineEdit;

namespace millrace::ui {

class AfterTyping;
class StepDelegate;

/// The view of a StepListModel. Its Iterators are always expanded, the arrow keys move between the
/// cells of a row, and typing edits one. Nothing can fail. UI thread only.
class StepView : public QTreeView
{
    Q_OBJECT

public:
    explicit StepView(QWidget *parent);

    /// Lays the rows out after the model has changed. Of the helper steps, it shows only
    /// `revealed`.
    void arrangeRows(const QModelIndex &revealed);
    /// Returns the height of all rows that are not hidden.
    int rowsHeight() const { return m_rowCount * stepHeight(); }
    /// Returns the height of one row.
    int stepHeight() const;
    /// Opens an editor for Qt::EditRole or CellTextRole. Returns it, or null if `index` has none.
    QLineEdit *editRole(const QModelIndex &index, int role);
    /// Returns whether the view is handling a mouse press. It changes the current row first, and
    /// then selects what is under the pointer, so nothing may move the rows until pressHandled().
    bool isHandlingPress() const { return m_isHandlingPress; }

Q_SIGNALS:
    void pressHandled();

protected:
    void drawBranches(QPainter *, const QRect &, const QModelIndex &) const override {}
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    using Widths = std::array<int, 3>; ///< Of the columns before the result.

    void arrangeRowsIn(const QModelIndex &parent, const QModelIndex &revealed);
    void fitColumns();
    void measureRows(const QModelIndex &parent, int indent, Widths &least, Widths &wanted) const;

    StepDelegate *m_delegate;
    AfterTyping *m_fitter; ///< Keeps the columns in place while the user types.
    int m_rowCount = 0;
    bool m_isHandlingPress = false;
};

} // namespace millrace::ui
