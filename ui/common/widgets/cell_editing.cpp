// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/cell_editing.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/focus_target.h"

#include <QAbstractItemView>
#include <QApplication>

namespace millrace::ui {

namespace {

// Qt has no public way to tell an open editor from a widget that stays in its cell.
struct ItemViewState : QAbstractItemView
{
    static bool isEditing(const QAbstractItemView &view)
    {
        return (view.*&ItemViewState::state)() == EditingState;
    }
};

bool isCellEditedFor(const QObject *owner)
{
    while (owner && !owner->isWidgetType())
        owner = owner->parent();

    const QWidget *focused = QApplication::focusWidget();
    bool isEdited = focused && isCellBeingTyped(focused);
    for (const QWidget *outer = focused; outer; outer = outer->parentWidget()) {
        const auto *view = qobject_cast<const QAbstractItemView *>(outer);
        isEdited |= view && view != focused && ItemViewState::isEditing(*view);
        if (outer == owner)
            return isEdited;
    }
    return isEdited && !owner;
}

} // namespace

bool postponeWhileCellIsEdited(QObject *owner, std::function<void()> retry)
{
    if (!isCellEditedFor(owner))
        return false;
    const QString name = u"postponedForCell"_s;
    if (owner->findChild<QObject *>(name, Qt::FindDirectChildrenOnly))
        return true;

    auto *waiter = new QObject(owner);
    waiter->setObjectName(name);
    const auto resume = [waiter, retry = std::move(retry)] {
        waiter->setObjectName(QString()); // The user may have gone on to the next cell.
        waiter->deleteLater();
        retry();
    };
    // Queued, so that the cell has been committed.
    QObject::connect(qApp, &QApplication::focusChanged, waiter, resume,
                     Qt::ConnectionType(Qt::QueuedConnection | Qt::SingleShotConnection));
    return true;
}

CurrentCellKeeper::CurrentCellKeeper(QAbstractItemView &view)
    : m_view(view), m_key(view.currentIndex().siblingAtColumn(0).data().toString()),
      m_column(view.currentIndex().column())
{}

CurrentCellKeeper::~CurrentCellKeeper()
{
    const QAbstractItemModel *model = m_view.model();
    for (int row = 0; m_column >= 0 && row < model->rowCount(); ++row) {
        if (model->index(row, 0).data().toString() == m_key) {
            m_view.setCurrentIndex(model->index(row, m_column));
            return;
        }
    }
}

} // namespace millrace::ui
