// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/focus_target.h"

#include "ui/common/widgets/tab_order.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QLineEdit>
#include <QPointer>
#include <QWidget>

#include <utility>

namespace millrace::ui {

QWidget *focusTarget(QWidget *pane)
{
    if (QWidget *last = pane->focusWidget(); last && last->isVisible() && last->isEnabled())
        return last;
    if (QWidget *main = pane->focusProxy(); main && main->isVisible() && main->isEnabled())
        return main;
    return pane->isVisible() ? tabStops(*pane).value(0) : nullptr;
}

namespace {

// An editor outside its view, such as the line for a new row, names it in the property "cellOf".
QAbstractItemView *viewAround(const QWidget *editor)
{
    if (QObject *named = editor ? editor->property("cellOf").value<QObject *>() : nullptr)
        return qobject_cast<QAbstractItemView *>(named);
    for (QWidget *outer = editor ? editor->parentWidget() : nullptr; outer;
         outer = outer->parentWidget()) {
        if (auto *view = qobject_cast<QAbstractItemView *>(outer))
            return view;
    }
    return nullptr;
}

} // namespace

bool commitEditedCell()
{
    QList<QPointer<QWidget>> inputs; // A commit may delete widgets.
    for (QWidget *widget : QApplication::allWidgets()) {
        if (widget->isVisible() && dynamic_cast<TypedInput *>(widget))
            inputs << widget;
    }
    for (QWidget *input : inputs) {
        if (input && !dynamic_cast<TypedInput *>(input)->commitTyping())
            return false;
    }
    if (QAbstractItemView *view = viewAround(QApplication::focusWidget())) {
        view->setFocus(); // The delegate commits when its editor loses the focus.
        // An owner that rebuilds its rows takes the edit in a queued call.
        if (QObject *owner = view->parent())
            QCoreApplication::sendPostedEvents(owner, QEvent::MetaCall);
    }
    return true;
}

bool isCellBeingTyped(const QWidget *widget)
{
    const auto *line = qobject_cast<QLineEdit *>(QApplication::focusWidget());
    return viewAround(line) && line->isModified() && line->window() == widget->window();
}

CellTyping::CellTyping(QWidget *owner, std::function<void()> changed)
    : QObject(owner), m_owner(owner), m_changed(std::move(changed))
{
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget *, QWidget *focused) {
        if (auto *line = qobject_cast<QLineEdit *>(focused); viewAround(line))
            connect(line, &QLineEdit::textEdited, this, &CellTyping::update, Qt::UniqueConnection);
        // Queued, so that the button stays enabled until the cell has changed the document.
        if (m_isActive)
            QMetaObject::invokeMethod(this, &CellTyping::update, Qt::QueuedConnection);
    });
}

void CellTyping::update()
{
    const bool isActive = isCellBeingTyped(m_owner);
    if (std::exchange(m_isActive, isActive) != isActive)
        m_changed();
}

} // namespace millrace::ui
