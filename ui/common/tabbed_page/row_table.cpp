// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/row_table.h"

#include "ui/common/core/dock_table.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/selection_highlight.h"

#include <QHeaderView>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace millrace::ui {

RowTable::RowTable(const QString &name, const QString &title, const std::vector<Column> &columns,
                   QWidget *parent)
    : QTableView(parent)
{
    QStringList titles;
    QList<double> widths;
    QList<int> numbers;
    for (const Column &column : columns) {
        if (column.kind == Column::Number)
            numbers << int(titles.size());
        titles << column.title;
        widths << column.width;
    }

    setObjectName(name);
    setAccessibleName(title);
    m_model = new StateModel(titles, numbers, -1, this);
    setUpDockTable(this, m_model, widths, name);
    setSelectionMode(SingleSelection);
    setHorizontalScrollMode(ScrollPerPixel);
    keepSelectionHighlighted(this);
    for (const int column : std::as_const(numbers))
        setItemDelegateForColumn(column, new CountDelegate(this));
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &RowTable::announceKeys);
}

void RowTable::setRows(std::vector<StateRow> rows)
{
    m_isUpdating = true;
    m_model->setRows(std::move(rows));
    for (int row = 0; !m_awaitedKey.isEmpty() && row < m_model->rowCount(); ++row) {
        if (m_model->row(m_model->index(row, 0)).key == m_awaitedKey) {
            m_awaitedKey.clear();
            setCurrentIndex(m_model->index(row, 0));
        }
    }
    if (selectionMode() == SingleSelection && !selectionModel()->hasSelection())
        setCurrentIndex(m_model->index(0, 0));
    m_isUpdating = false;
    announceKeys();
}

void RowTable::setPlaceholder(const QString &text)
{
    m_placeholder = text;
    setAccessibleDescription(text);
    viewport()->update();
}

QStringList RowTable::selectedKeys() const
{
    QModelIndexList rows = selectionModel()->selectedRows();
    std::sort(rows.begin(), rows.end());
    QStringList keys;
    for (const QModelIndex &row : std::as_const(rows))
        keys << m_model->row(row).key;
    return keys;
}

QString RowTable::selectedKey() const
{
    const QStringList keys = selectedKeys();
    return keys.size() == 1 ? keys.front() : QString();
}

void RowTable::announceKeys()
{
    if (!m_isUpdating && std::exchange(m_announcedKeys, selectedKeys()) != selectedKeys())
        Q_EMIT keysChanged();
}

void RowTable::paintEvent(QPaintEvent *event)
{
    QTableView::paintEvent(event);
    if (m_model->rowCount() > 0)
        return;
    QPainter painter(viewport());
    painter.setPen(Tokens::of(palette())[Token::Text2]);
    const int margin = scaled(8, this);
    painter.drawText(viewport()->rect().adjusted(margin, margin, -margin, 0), Qt::TextWordWrap,
                     m_placeholder);
}

} // namespace millrace::ui

#include "moc_row_table.cpp"
