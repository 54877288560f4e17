// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/documents/readable_view.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/documents/picture_view.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/widgets/text.h"

#include <QHeaderView>

namespace millrace::ui {

ReadableView::ReadableView(QWidget *parent)
    : QSplitter(Qt::Horizontal, parent), m_tables(new QSplitter(Qt::Vertical, this)),
      m_picture(new PictureView(this))
{
    setChildrenCollapsible(false);
    m_tables->setChildrenCollapsible(false);
    m_picture->hide();
}

void ReadableView::setParts(const Parts &parts)
{
    setFocusProxy(nullptr);
    while (m_tables->count() > 0)
        delete m_tables->widget(0);
    for (const ReadableTable &table : parts.tables)
        addTable(table);
    m_tables->setSizes(QList<int>(m_tables->count(), 10000));
    setFocusProxy(m_tables->count() > 0 ? m_tables->widget(0) : nullptr);
    if (parts.frames > 0)
        m_picture->setDicom(parts.dicomFile, parts.frames);
    else
        m_picture->clear();
    m_picture->setVisible(parts.frames > 0);
    setSizes({20000, 10000});
}

int ReadableView::selectHits(const std::function<bool(const QString &)> &isHit)
{
    int count = 0;
    for (QTreeWidget *tree : m_tables->findChildren<QTreeWidget *>()) {
        tree->clearSelection();
        for (QTreeWidgetItemIterator row(tree); *row; ++row) {
            if (!isHit((*row)->text(1)))
                continue;
            (*row)->setSelected(true);
            if (count++ == 0)
                tree->scrollToItem(*row, QAbstractItemView::PositionAtTop);
        }
    }
    return count;
}

void ReadableView::goToHit(int step)
{
    for (QTreeWidget *tree : m_tables->findChildren<QTreeWidget *>()) {
        const QList<QTreeWidgetItem *> hits = tree->selectedItems();
        if (hits.isEmpty())
            continue;
        const qsizetype current = std::max<qsizetype>(0, hits.indexOf(tree->currentItem()));
        QTreeWidgetItem *next = hits[(current + step + hits.size()) % hits.size()];
        tree->setCurrentItem(next, 1, QItemSelectionModel::NoUpdate);
        tree->scrollToItem(next, QAbstractItemView::PositionAtTop);
    }
}

void ReadableView::addTable(const ReadableTable &table)
{
    constexpr size_t maxRows = 2000; // Filling more would stall the window.
    QTreeWidget *tree = createNameValueTree(int(table.headings.size()), table.headings.first(),
                                            m_tables, 1);
    tree->setObjectName(table.name);
    tree->setHeaderLabels(table.headings);
    tree->setMinimumSize(1, 1);
    tree->setIndentation(scaled(12, this));
    tree->setRootIsDecorated(false);
    tree->header()->setFixedHeight(scaled(22, this));
    tree->header()->setResizeContentsPrecision(60);
    QList<QTreeWidgetItem *> top;
    std::vector<QTreeWidgetItem *> parents;
    for (size_t at = 0; at < std::min(table.rows.size(), maxRows); ++at) {
        const ReadableTable::Row &row = table.rows[at];
        parents.resize(size_t(row.depth));
        auto *item = new QTreeWidgetItem(parents.empty() ? nullptr : parents.back());
        if (parents.empty())
            top += item;
        parents.push_back(item);
        for (int column = 0; column < row.cells.size(); ++column) {
            setFullValue(item, column, row.cells[column]);
            if (row.isAlarming)
                item->setForeground(column, Tokens::of(palette())[Token::Error]);
        }
    }

    tree->addTopLevelItems(top);
    if (std::ranges::any_of(table.rows, &ReadableTable::Row::depth))
        tree->expandAll();
    for (int column = 0; column < tree->columnCount(); ++column) {
        tree->resizeColumnToContents(column);
        const bool isLast = column + 1 == tree->columnCount();
        tree->setColumnWidth(column,
                             std::min(tree->columnWidth(column), scaled(isLast ? 900 : 180, this)));
    }

    if (table.rows.size() > maxRows) {
        const QString note = tr("The first %1 of %2 rows are listed.")
                                 .arg(grouped(maxRows), grouped(qint64(table.rows.size())));
        (new QTreeWidgetItem(tree, QStringList{note}))->setFirstColumnSpanned(true);
    }

    m_tables->addWidget(tree);
    tree->show();
}

} // namespace millrace::ui

#include "moc_readable_view.cpp"
