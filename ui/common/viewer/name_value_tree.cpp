// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/name_value_tree.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/small_rows.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QCoreApplication>

namespace millrace::ui {

namespace {

QString simplifiedLine(const QString &text)
{
    const QString line = text.left(300).simplified();
    return text.size() > 300 ? line + u"…"_s : line;
}

} // namespace

QTreeWidget *createNameValueTree(int columns, const QString &name, QWidget *parent, int valueColumn)
{
    auto *tree = new QTreeWidget(parent);
    tree->setColumnCount(columns);
    tree->setUniformRowHeights(true);
    tree->setFrameShape(QFrame::NoFrame);
    tree->setSelectionMode(QAbstractItemView::ExtendedSelection);
    tree->setAccessibleName(name);
    tree->setItemDelegate(new SmallRowDelegate(tree));
    showActionsInContextMenu(tree);
    auto *copy = new QAction(QCoreApplication::translate("MessageDetails", "Copy value"), tree);
    copy->setShortcut(QKeySequence::Copy);
    copy->setShortcutContext(Qt::WidgetShortcut);
    QObject::connect(copy, &QAction::triggered, tree, [tree, valueColumn] {
        if (const QTreeWidgetItem *item = tree->currentItem())
            QApplication::clipboard()->setText(
                fullValue(item, valueColumn < 0 ? tree->columnCount() - 1 : valueColumn));
    });
    tree->addAction(copy);
    return tree;
}

void setFullValue(QTreeWidgetItem *item, int column, const QString &value)
{
    item->setText(column, simplifiedLine(value));
    item->setData(column, Qt::UserRole, value);
    item->setToolTip(column, value.left(3000));
}

QString fullValue(const QTreeWidgetItem *item, int column)
{
    const QVariant whole = item->data(column, Qt::UserRole);
    return whole.isValid() ? whole.toString() : item->text(column);
}

} // namespace millrace::ui
