// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/caret.h"

#include <QCoreApplication>
#include <QCursor>
#include <QTimer>
#include <QToolTip>
#include <QWidget>

namespace millrace::ui {

namespace {

bool isCaretOnScreen(const QWidget *editor)
{
    while (editor->focusProxy())
        editor = editor->focusProxy();
    const QRect caret = editor->inputMethodQuery(Qt::ImCursorRectangle).toRectF().toRect();
    const QPoint middle(caret.center().x(), caret.top() + caret.height() / 2);
    // Any widget around the editor may clip it, such as the viewport of a scroll area.
    for (const QWidget *outer = editor; outer;
         outer = outer->isWindow() ? nullptr : outer->parentWidget()) {
        if (!outer->rect().contains(editor->mapTo(outer, middle)))
            return false;
    }
    return editor->isVisible();
}

} // namespace

bool mayInsertAtCaret(const QWidget *editor, QWidget *list)
{
    if (editor && isCaretOnScreen(editor))
        return true;
    // Releasing the mouse button after the double click would hide the tooltip at once.
    QTimer::singleShot(300, list, [list] {
        const bool isPointedAt = list->rect().contains(list->mapFromGlobal(QCursor::pos()));
        QToolTip::showText(isPointedAt ? QCursor::pos() : list->mapToGlobal(list->rect().center()),
                           QCoreApplication::translate(
                               "millrace::ui::Caret",
                               "To insert this, first click where it should go, or drag it there."),
                           list);
    });
    return false;
}

} // namespace millrace::ui
