// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/pane_grid.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"

#include <QMouseEvent>

#include <utility>

namespace millrace::ui {

namespace {

constexpr int gridColumns = 3;
constexpr int gridRows = 2;

} // namespace

PaneGrid::PaneGrid(QWidget *parent) : QWidget(parent), m_divider(new QWidget(this))
{
    m_divider->setObjectName(u"rowDivider"_s);
    m_divider->setCursor(Qt::SplitVCursor);
    m_divider->installEventFilter(this);
}

void PaneGrid::setNeeds(const Needs &needs)
{
    m_needs = needs;
    arrange();
}

void PaneGrid::setDraggedShare(double share)
{
    m_draggedShare = share > 0 && share <= 1 ? share : 0;
    arrange();
}

// A double click on the divider gives it back to setNeeds().
bool PaneGrid::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonDblClick) {
        setDraggedShare(0);
    } else if (event->type() == QEvent::MouseMove) {
        const QPointF at = mapFromGlobal(static_cast<QMouseEvent *>(event)->globalPosition());
        setDraggedShare(std::clamp(at.y() / height(), 0.01, 1.0));
    } else if (event->type() != QEvent::MouseButtonPress) {
        return false;
    }
    return true;
}

// Beside a form, a third of the width is too little for the details.
bool PaneGrid::hasTwoRows() const
{
    return m_view == View::FiveStages && width() >= gridColumns * scaled(300, this);
}

int PaneGrid::upperHeight() const
{
    const int half = height() / 2;
    const int least = std::min(half, scaled(72, this));
    if (m_draggedShare > 0)
        return std::clamp(qRound(m_draggedShare * height()), least, height() - least);

    // The next message may be longer, and the details need some rows too.
    const int upper = std::max(m_needs.upperHeight, height() / 4);
    const int lower = std::max(m_needs.lowerHeight, height() / 4);
    if (upper > half && lower < half)
        return std::min(upper, height() - lower);
    if (lower > half && upper < half)
        return std::max(upper, height() - lower);
    return half;
}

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

    const int columns = hasTwoRows() ? gridColumns : 2;
    const int column = cell % columns;
    const int row = cell / columns;
    const auto left = [&](int at) {
        if (!hasTwoRows() || row > 0 || !m_needs.isSecondCellEmpty || at % columns == 0)
            return width() * at / columns;
        return (width() + (at == 1 ? -1 : 1) * scaled(190, this)) / 2;
    };
    const auto top = [&](int at) {
        const int rows = gridColumns * gridRows / columns;
        return hasTwoRows() && at == 1 ? upperHeight() : height() * at / rows;
    };
    return {QPoint(left(column), top(row)), QPoint(left(column + 1) - 1, top(row + 1) - 1)};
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
    m_divider->setGeometry(0, upperHeight() - scaled(2, this), width(), scaled(5, this));
    m_divider->setVisible(hasTwoRows() && !m_maximized);
    m_divider->raise();
}

} // namespace millrace::ui
