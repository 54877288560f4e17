// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/pane_grid.h"

#include "ui/theme/fonts.h"

#include <utility>

namespace millrace::ui {

namespace {

constexpr int gridColumns = 3;
constexpr int gridRows = 2;

} // namespace

void PaneGrid::addCell(QWidget *cell)
{
    cell->setParent(this);
    m_cells += cell;
}

void PaneGrid::setMaximized(const QWidget *cell)
{
    if (std::exchange(m_maximized, cell) != cell)
        arrange();
}

QSize PaneGrid::minimumSizeHint() const
{
    return {gridColumns * scaled(196, this), gridRows * scaled(72, this)};
}

void PaneGrid::resizeEvent(QResizeEvent *)
{
    arrange();
}

void PaneGrid::arrange()
{
    const auto corner = [this](int column, int row) {
        return QPoint(width() * column / gridColumns, height() * row / gridRows);
    };
    for (int at = 0; at < m_cells.size(); ++at) {
        QWidget *cell = m_cells[at];
        const int column = at % gridColumns;
        const int row = at / gridColumns;
        const QRect place(corner(column, row), corner(column + 1, row + 1) - QPoint(1, 1));
        cell->setGeometry(cell == m_maximized ? rect() : place);
        cell->setVisible(!m_maximized || cell == m_maximized);
    }
}

} // namespace millrace::ui
