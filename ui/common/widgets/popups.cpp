// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/popups.h"

#include <QAbstractItemView>
#include <QAbstractScrollArea>
#include <QApplication>
#include <QDialog>
#include <QMenu>
#include <QThread>
#include <QTimer>

namespace millrace::ui {

QMenu *newContextMenu(QWidget *owner)
{
    auto *menu = new QMenu(owner);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

void showActionsInContextMenu(QWidget *widget)
{
    widget->setContextMenuPolicy(Qt::CustomContextMenu);
    QObject::connect(widget, &QWidget::customContextMenuRequested, widget,
                     [widget](QPoint position) {
                         if (widget->actions().isEmpty())
                             return;

                         const auto *area = qobject_cast<QAbstractScrollArea *>(widget);
                         QMenu *menu = newContextMenu(widget);
                         menu->addActions(widget->actions());
                         menu->popup((area ? area->viewport() : widget)->mapToGlobal(position));
                     });
}

void closeCompletionsOnFocusChange(QWidget *owner)
{
    QObject::connect(qApp, &QApplication::focusChanged, owner, [](QWidget *, const QWidget *now) {
        auto *list = qobject_cast<QAbstractItemView *>(QApplication::activePopupWidget());
        if (list && list->focusProxy() && now && now != list->focusProxy() && now != list)
            list->hide();
    });
}

void deleteAfterItsPopups(QWidget *widget)
{
    for (QWidget *child : widget->findChildren<QWidget *>()) {
        if (!child->isWindow() || !child->isVisible())
            continue;
        if (auto *dialog = qobject_cast<QDialog *>(child))
            dialog->done(QDialog::Rejected);
        else
            child->hide();
    }

    // A nested event loop would carry out deleteLater() itself, below the function that waits.
    constexpr int mainLoopLevel = 1;
    if (QThread::currentThread()->loopLevel() <= mainLoopLevel)
        return widget->deleteLater();
    QTimer::singleShot(100, widget, [widget] { deleteAfterItsPopups(widget); });
}

} // namespace millrace::ui
