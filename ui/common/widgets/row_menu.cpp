// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/row_menu.h"

#include <QAbstractItemView>
#include <QContextMenuEvent>

namespace millrace::ui {

namespace {

class MenuClickFilter : public QObject
{
public:
    MenuClickFilter(QAbstractItemView *view, MenuBesideRows beside)
        : QObject(view), m_view(view), m_beside(beside)
    {}

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() != QEvent::ContextMenu)
            return false;
        const auto *click = static_cast<QContextMenuEvent *>(event);
        if (click->reason() != QContextMenuEvent::Mouse)
            return false;
        const QModelIndex index = m_view->indexAt(click->pos());
        if (!index.isValid())
            return m_beside == MenuBesideRows::No;
        using enum QItemSelectionModel::SelectionFlag;
        QItemSelectionModel *selection = m_view->selectionModel();
        selection->setCurrentIndex(index,
                                   selection->isSelected(index)
                                       ? QItemSelectionModel::SelectionFlags(NoUpdate)
                                       : ClearAndSelect | Rows);
        return false;
    }

private:
    QAbstractItemView *m_view;
    const MenuBesideRows m_beside;
};

} // namespace

void followMenuClicks(QAbstractItemView *view, MenuBesideRows beside)
{
    view->viewport()->installEventFilter(new MenuClickFilter(view, beside));
}

} // namespace millrace::ui
