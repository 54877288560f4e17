// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/pane_layout.h"

#include "ui/messages/viewer/content_pane.h"
#include "ui/theme/fonts.h"

#include <QApplication>

namespace millrace::ui {

namespace {

struct PaneLayoutTr
{
    Q_DECLARE_TR_FUNCTIONS(PaneLayout)
};

// In pixels at the base font.
constexpr int narrowestPane = 260;
constexpr int unwrappedPane = 560; // Holds a typical HL7 segment.

PaneShape shapeOf(const ContentPane &pane)
{
    if (!pane.notice().isEmpty())
        return PaneShape::Empty;
    const ContentType type = pane.stage().type;
    return type == ContentType::Transformed || type == ContentType::ResponseTransformed
        ? PaneShape::Tall
        : PaneShape::Wide;
}

} // namespace

std::vector<StageKey> stagesOfLayout(PaneLayout layout, MetaDataId destination)
{
    // Handle a channel without destinations.
    if (destination == sourceMetaDataId && layout != PaneLayout::Custom)
        return {{0, ContentType::Raw},
                {0, ContentType::Transformed},
                {0, ContentType::Encoded},
                {0, ContentType::Response}};
    switch (layout) {
    case PaneLayout::SourceStages:
        return {{0, ContentType::Raw}, {0, ContentType::Transformed}, {0, ContentType::Encoded}};
    case PaneLayout::DestinationStages:
        return {{destination, ContentType::Encoded},
                {destination, ContentType::Sent},
                {destination, ContentType::Response}};
    case PaneLayout::BeforeAndAfter:
        return {{0, ContentType::Raw}, {destination, ContentType::Sent}};
    case PaneLayout::Everything:
        return {{0, ContentType::Raw},
                {0, ContentType::Transformed},
                {0, ContentType::Encoded},
                {destination, ContentType::Sent},
                {destination, ContentType::Response}};
    case PaneLayout::Custom: break;
    }
    return {};
}

QString paneLayoutName(PaneLayout layout)
{
    switch (layout) {
    case PaneLayout::SourceStages: return PaneLayoutTr::tr("Source stages");
    case PaneLayout::DestinationStages: return PaneLayoutTr::tr("Destination stages");
    case PaneLayout::BeforeAndAfter: return PaneLayoutTr::tr("Before and after");
    case PaneLayout::Everything: return PaneLayoutTr::tr("Everything");
    case PaneLayout::Custom: return PaneLayoutTr::tr("Custom");
    }
    return {};
}

PaneColumns paneColumns(const std::vector<PaneShape> &panes, int width)
{
    const int count = int(panes.size());
    if (count == 0)
        return {};
    const int fitting = width >= count * unwrappedPane ? count
                                                       : std::clamp(width / narrowestPane, 1, 3);
    const int rows = (count + fitting - 1) / fitting;
    PaneColumns columns(size_t((count + rows - 1) / rows));
    int spareCells = rows * int(columns.size()) - count;
    for (size_t cell = 0, next = 0; next < panes.size(); ++cell) {
        std::vector<size_t> &column = columns[cell % columns.size()];
        if (spareCells > 0 && !column.empty() && panes[column.back()] != PaneShape::Wide
            && cell % columns.size() > 0)
            --spareCells;
        else
            column.push_back(next++);
    }

    const auto isEmpty = [&panes](const std::vector<size_t> &column) {
        return std::ranges::all_of(column, [&](size_t i) { return panes[i] == PaneShape::Empty; });
    };
    if (std::ranges::all_of(columns, isEmpty))
        return columns;
    for (size_t i = columns.size(); i-- > 0;) {
        if (!isEmpty(columns[i]))
            continue;
        std::vector<size_t> &neighbor = columns[i > 0 ? i - 1 : 1];
        neighbor.insert(neighbor.end(), columns[i].begin(), columns[i].end());
        std::ranges::sort(neighbor);
        columns.erase(columns.begin() + std::ptrdiff_t(i));
    }
    return columns;
}

PaneGrid::PaneGrid(QWidget *parent) : QSplitter(Qt::Horizontal, parent)
{
    setChildrenCollapsible(false);
    connect(this, &QSplitter::splitterMoved, this, [this] { m_isSizedByUser = true; });
}

// A narrower grid has fewer columns.
QSize PaneGrid::minimumSizeHint() const
{
    return {scaled(narrowestPane, this), scaled(120, this)};
}

void PaneGrid::setPanes(const std::vector<ContentPane *> &panes)
{
    for (ContentPane *old : std::exchange(m_panes, panes)) {
        if (std::ranges::find(panes, old) == panes.end()) {
            old->setParent(nullptr);
            old->deleteLater();
        }
    }
    for (ContentPane *pane : panes)
        connect(pane, &ContentPane::noticeChanged, this, &PaneGrid::arrangeLater,
                Qt::UniqueConnection);
    arrange();
}

void PaneGrid::setMaximized(const ContentPane *pane)
{
    if (std::exchange(m_maximized, pane) != pane) {
        showPanes();
        sizePanes();
    }
}

void PaneGrid::resizeEvent(QResizeEvent *event)
{
    QSplitter::resizeEvent(event);
    arrange();
}

// The panes of a message are filled one after another.
void PaneGrid::arrangeLater()
{
    if (!std::exchange(m_isArrangementDue, true))
        QMetaObject::invokeMethod(this, &PaneGrid::arrange, Qt::QueuedConnection);
}

void PaneGrid::arrange()
{
    m_isArrangementDue = false;
    std::vector<PaneShape> shapes;
    for (const ContentPane *pane : m_panes)
        shapes.push_back(shapeOf(*pane));
    const PaneColumns columns = paneColumns(shapes, width() * 100 / scaled(100, this));
    if (columns != m_columns || shapes != m_shapes) {
        m_columns = columns;
        m_shapes = shapes;
        m_isSizedByUser = false;
        placePanes();
        showPanes();
    }
    sizePanes();
}

void PaneGrid::placePanes()
{
    QWidget *focus = QApplication::focusWidget();
    const bool hadFocus = focus && isAncestorOf(focus);
    while (count() < int(m_columns.size())) {
        auto *added = new QSplitter(Qt::Vertical);
        added->setChildrenCollapsible(false);
        connect(added, &QSplitter::splitterMoved, this, &QSplitter::splitterMoved);
        addWidget(added);
    }
    for (size_t i = 0; i < m_columns.size(); ++i) {
        int row = 0;
        for (const size_t pane : m_columns[i])
            column(i)->insertWidget(row++, m_panes[pane]);
    }
    if (hadFocus) // Moving a pane to another column takes its focus away.
        focus->setFocus();
}

void PaneGrid::showPanes()
{
    for (ContentPane *pane : m_panes)
        pane->setVisible(!m_maximized || pane == m_maximized);
    for (size_t i = 0; i < size_t(count()); ++i)
        column(i)->setVisible(m_maximized ? m_maximized->parentWidget() == column(i)
                                          : i < m_columns.size());
}

void PaneGrid::sizePanes()
{
    if (m_isSizedByUser || m_maximized)
        return;
    QList<int> widths(count());
    for (size_t i = 0; i < m_columns.size(); ++i) {
        const bool isNarrow = std::ranges::none_of(
            m_columns[i], [this](size_t pane) { return m_shapes[pane] == PaneShape::Wide; });
        widths[qsizetype(i)] = isNarrow ? 24000 : 30000;
    }
    setSizes(widths);
    for (size_t i = 0; i < m_columns.size(); ++i) {
        QList<int> heights;
        int left = height();
        for (const size_t pane : m_columns[i]) {
            heights += m_shapes[pane] == PaneShape::Empty
                ? m_panes[pane]->noticeHeight(sizes().value(qsizetype(i)))
                : 0;
            left -= heights.last() + (heights.size() > 1 ? column(i)->handleWidth() : 0);
        }
        const int filled = int(heights.count(0));
        for (int &paneHeight : heights) {
            if (filled == 0)
                paneHeight = height();
            else if (paneHeight == 0)
                paneHeight = std::max(left / filled, scaled(80, this));
        }
        column(i)->setSizes(heights);
    }
}

} // namespace millrace::ui

#include "moc_pane_layout.cpp"
