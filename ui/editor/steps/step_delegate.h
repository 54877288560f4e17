// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStyledItemDelegate>

namespace millrace::ui {

/// Paints a StepListModel row in one line: check box, icon, a rule's clickable AND/OR operator, the
/// title, the summary if that differs, the result, and a mark if it has warnings. An assignment or
/// loop has its texts in columns instead. Edits are passed to the model's setData(); the delegate
/// itself cannot fail. UI thread only.
class StepDelegate : public QStyledItemDelegate
{
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override;
    QWidget *createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const override;
    void setEditorData(QWidget *, const QModelIndex &) const override {}
    void setModelData(QWidget *editor, QAbstractItemModel *model,
                      const QModelIndex &index) const override;
    /// Sets what the next editors change: Qt::EditRole or CellTextRole.
    void setEditedRole(int role) { m_editedRole = role; }
    void updateEditorGeometry(QWidget *editor, const QStyleOptionViewItem &option,
                              const QModelIndex &index) const override;

    /// Returns the clickable area of the Enabled check box.
    static QRect tickRect(const QStyleOptionViewItem &option);
    /// Returns the clickable area of the AND/OR operator.
    static QRect joinRect(const QStyleOptionViewItem &option);
    /// Returns the part of a cell that is left for its text.
    static QRect textRect(const QStyleOptionViewItem &option, const QModelIndex &index);

private:
    int m_editedRole = Qt::EditRole;
};

} // namespace millrace::ui
