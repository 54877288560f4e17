// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/pane_grid.h"

#include "ui/common/theme/fonts.h"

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

void PaneGrid::setView(View view)
{
    m_view = view;
    arrange();
}

QRect PaneGrid::placeOf(int cell) const
{
    if (m_view == View::RawAndSent) {
        const int lower = std::max(height() * 3 / 10, std::min(height() / 2, scaled(110, this)));
        const int upper = height() - lower;
        const int left = width() / 2;
        const QRect places[] = {{0, 0, left, upper},
                                {},
                                {},
                                {left, 0, width() - left, upper},
                                {0, upper, left, lower},
                                {left, upper, width() - left, lower}};
        return places[cell];
    }

    // Beside a form, a third of the width is too little for the details.
    const int columns = width() < gridColumns * scaled(300, this) ? 2 : gridColumns;
    const int rows = gridColumns * gridRows / columns;
    const auto corner = [&](int column, int row) {
        return QPoint(width() * column / columns, height() * row / rows);
    };
    const int column = cell % columns;
    const int row = cell / columns;
    return {corner(column, row), corner(column + 1, row + 1) - QPoint(1, 1)};
}

void PaneGrid::arrange()
{
    for (int at = 0; at < m_cells.size(); ++at) {
        QWidget *cell = m_cells[at];
        const QRect place = cell == m_maximized ? rect() : placeOf(at);
        if (!place.isNull())
            cell->setGeometry(place);
        cell->setVisible(m_maximized ? cell == m_maximized : !place.isNull());
    }
}

} // namespace millrace::ui
