// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/step_view.h"

#include "ui/steps/step_delegate.h"
#include "ui/steps/step_list_model.h"
#include "ui/theme/fonts.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>

namespace millrace::ui {

StepView::StepView(QWidget *parent) : QTreeView(parent), m_delegate(new StepDelegate(this))
{
    setItemDelegate(m_delegate);
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setIndentation(scaled(20, this));
    setUniformRowHeights(true);
    setFrameShape(QFrame::NoFrame);
    setSelectionMode(ExtendedSelection);
    setEditTriggers(NoEditTriggers);
    setDragDropMode(DragDrop);
    setDefaultDropAction(Qt::MoveAction);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setSectionsMovable(false);
    header()->setFixedHeight(scaled(24, this));
}

void StepView::arrangeRows(const QModelIndex &revealed)
{
    m_rowCount = 0;
    expandAll();
    arrangeRowsIn({}, revealed);
    if (std::exchange(m_columnCount, model()->columnCount()) != model()->columnCount())
        fitColumns();
}

void StepView::arrangeRowsIn(const QModelIndex &parent, const QModelIndex &revealed)
{
    for (int row = 0; row < model()->rowCount(parent); ++row) {
        const QModelIndex index = model()->index(row, 0, parent);
        const bool isHidden = index.data(HelperRole).toBool() && index != revealed;
        if (isRowHidden(row, parent) != isHidden)
            setRowHidden(row, parent, isHidden);
        if (const bool spans = !index.data(TargetRole).isValid();
            isFirstColumnSpanned(row, parent) != spans)
            setFirstColumnSpanned(row, parent, spans);
        m_rowCount += isHidden ? 0 : 1;
        arrangeRowsIn(index, revealed);
    }
}

int StepView::rowsHeight() const
{
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    return m_rowCount * m_delegate->sizeHint(option, {}).height();
}

QLineEdit *StepView::editRole(const QModelIndex &index, int role)
{
    if (!index.data(role).isValid())
        return nullptr;
    m_delegate->setEditedRole(role);
    scrollTo(index);
    return edit(index, AllEditTriggers, nullptr) ? qobject_cast<QLineEdit *>(indexWidget(index))
                                                 : nullptr;
}

QModelIndex StepView::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    const QModelIndex current = currentIndex();
    if (action != MoveLeft && action != MoveRight)
        return QTreeView::moveCursor(action, modifiers);
    const QModelIndex next = current.siblingAtColumn(current.column()
                                                     + (action == MoveLeft ? -1 : 1));
    return next.data(TargetRole).isValid() ? next : current;
}

void StepView::keyPressEvent(QKeyEvent *event)
{
    const QString text = event->text().trimmed();
    const bool isTyped = !text.isEmpty() && text.front().isPrint()
        && !(event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
    if (QLineEdit *editor = isTyped ? editRole(currentIndex(), CellTextRole) : nullptr)
        editor->setText(text);
    else
        QTreeView::keyPressEvent(event);
}

void StepView::resizeEvent(QResizeEvent *event)
{
    QTreeView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitColumns();
}

void StepView::fitColumns()
{
    if (!model() || model()->columnCount() == 1)
        return;
    int column = 0;
    for (const int percent : {37, 22, 21})
        setColumnWidth(column++, viewport()->width() * percent / 100);
    setColumnWidth(ResultColumn, header()->minimumSectionSize()); // It takes the rest.
}

} // namespace millrace::ui

#include "moc_step_view.cpp"
