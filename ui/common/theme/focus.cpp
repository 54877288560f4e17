// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/focus.h"

#include "ui/common/theme/tokens.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyleOption>
#include <QTableView>
#include <QTreeView>

namespace millrace::ui {

namespace {

const char keyboardProperty[] = "usesKeyboard";

bool usesKeyboard()
{
    return qApp->property(keyboardProperty).toBool();
}

// Also repaints the focused view for each key, since its current row may be about to change.
void noteInput(QEvent::Type type)
{
    const bool isKey = type == QEvent::KeyPress;
    QWidget *focused = QApplication::focusWidget();
    auto *view = qobject_cast<QAbstractItemView *>(focused);
    if (isKey == usesKeyboard() && !(isKey && view))
        return;

    qApp->setProperty(keyboardProperty, isKey);
    if (view)
        view->viewport()->update();
    else if (focused)
        focused->update();
}

// Returns the place of the current row across all columns, in the coordinates of the viewport.
QRect currentRowRect(const QAbstractItemView &view)
{
    const QModelIndex current = view.currentIndex();
    const auto *tree = qobject_cast<const QTreeView *>(&view);
    const auto *table = qobject_cast<const QTableView *>(&view);
    if (!tree && !table)
        return view.visualRect(current);

    QRect row;
    for (int column = 0; row.isEmpty() && column < view.model()->columnCount(); ++column)
        row = view.visualRect(current.siblingAtColumn(column));
    const QHeaderView *header = tree ? tree->header() : table->horizontalHeader();
    return {-header->offset(), row.top(), header->length(), row.height()};
}

} // namespace

bool showsFocus(const QWidget *widget)
{
    return widget->hasFocus() && usesKeyboard();
}

bool showsFocus(const QStyleOption *option)
{
    return option->state.testFlag(QStyle::State_HasFocus) && usesKeyboard();
}

bool isModifierKey(int key)
{
    return key == Qt::Key_Shift || key == Qt::Key_Control || key == Qt::Key_Alt
        || key == Qt::Key_Meta;
}

FocusPainter::FocusPainter(QObject *parent) : QObject(parent)
{
    qApp->installEventFilter(this);
}

bool FocusPainter::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::MouseButtonPress: noteInput(QEvent::MouseButtonPress); return false;
    case QEvent::KeyPress:
    case QEvent::ShortcutOverride:
        if (!isModifierKey(static_cast<QKeyEvent *>(event)->key()))
            noteInput(QEvent::KeyPress);
        return false;
    case QEvent::Paint: break;
    default: return false;
    }

    auto *view = qobject_cast<QAbstractItemView *>(watched->parent());
    const bool needsFrame = !m_isPainting && view && view->viewport() == watched && showsFocus(view)
        && !view->window()->windowFlags().testFlag(Qt::Popup);
    if (needsFrame)
        paintWithFrame(*view, *static_cast<QPaintEvent *>(event));
    return needsFrame;
}

void FocusPainter::paintWithFrame(QAbstractItemView &view, QPaintEvent &event)
{
    const QScopedValueRollback painting(m_isPainting, true);
    QCoreApplication::sendEvent(view.viewport(), &event);

    QPainter painter(view.viewport());
    painter.setPen(Tokens::of(view.palette())[Token::Accent]);
    const auto frame = [&painter](const QRect &rect) {
        if (!rect.isEmpty())
            painter.drawRect(rect.adjusted(0, 0, -1, -1));
    };
    const QModelIndex current = view.currentIndex();
    if (!current.isValid())
        return frame(view.viewport()->rect());
    frame(currentRowRect(view));

    // Where cells can be edited, it also matters which one is next.
    if (view.editTriggers() != QAbstractItemView::NoEditTriggers
        && current.flags().testFlag(Qt::ItemIsEditable) && view.model()->columnCount() > 1)
        frame(view.visualRect(current));
}

} // namespace millrace::ui
