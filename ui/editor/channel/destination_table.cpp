// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/destination_table.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"
#include "ui/common/widgets/after_typing.h"
#include "ui/common/widgets/column_width.h"
#include "ui/common/widgets/link_button.h"
#include "ui/editor/channel/destination_table_model.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <array>
#include <numeric>

namespace millrace::ui {

namespace {

using Column = DestinationTableModel::Column;

constexpr double rowLength = 22;
constexpr double headerLength = 24;
constexpr double orderLeft = 36;
constexpr double bracketLeft = 24;

// A click with Shift or Ctrl selects rows, wherever it lands.
bool isSelectingClick(const QEvent *event)
{
    const auto *mouse = dynamic_cast<const QMouseEvent *>(event);
    return mouse && mouse->modifiers() != Qt::NoModifier;
}

// Returns the box of the switch that says "after D1" or "parallel".
QRect orderIn(const QRect &cell, const QFont &font, const QModelIndex &index)
{
    const QString text = index.data(DestinationTableModel::OrderRole).toString();
    const int height = scaled(18, font);
    return {cell.left() + scaled(orderLeft, font), cell.center().y() - height / 2 + 1,
            QFontMetrics(counterFont(font)).horizontalAdvance(text) + scaled(12, font), height};
}

class ChainDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        TextDelegate::paint(painter, option, index); // the background; there is no text
        const Tokens &tokens = Tokens::of(option.palette);
        const QFont &font = option.font;
        const QRect &cell = option.rect;
        const bool begins = index.data(DestinationTableModel::BeginsChainRole).toBool();
        const bool ends = index.data(DestinationTableModel::EndsChainRole).toBool();
        painter->save();
        if (begins) {
            painter->setFont(font);
            painter->setPen(tokens[Token::Text2]);
            painter->drawText(
                QRect(cell.left() + scaled(8, font), cell.top(), scaled(20, font), cell.height()),
                Qt::AlignVCenter | Qt::AlignLeft,
                QString::number(index.data(DestinationTableModel::ChainRole).toInt()));
        }

        // The chain's bracket has corners in its first and last rows.
        painter->setPen(QPen(tokens[Token::Accent], 2));
        const int x = cell.left() + scaled(bracketLeft, font);
        const int corner = scaled(8, font);
        const int middle = cell.center().y() + 1;
        if (!begins)
            painter->drawLine(x, cell.top(), x, middle);
        if (!ends)
            painter->drawLine(x, middle, x, cell.bottom() + 1);
        if (begins != ends)
            painter->drawLine(x, middle, x + corner, middle);

        // The bracket says the same, so the switch appears only where it may be wanted.
        const QVariant order = index.data(DestinationTableModel::OrderRole);
        if (order.isValid()
            && (option.state & (QStyle::State_Selected | QStyle::State_MouseOver))) {
            const QRect box = orderIn(cell, font, index);
            painter->setRenderHint(QPainter::Antialiasing);
            painter->setPen(tokens[Token::Control]);
            painter->setBrush(tokens[Token::Base]);
            painter->drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
            painter->setFont(counterFont(font));
            painter->setPen(tokens[Token::Text]);
            painter->drawText(box, Qt::AlignCenter, order.toString());
        }
        painter->restore();
    }

    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override
    {
        const QVariant waits = index.data(DestinationTableModel::WaitsRole);
        if (event->type() == QEvent::MouseButtonRelease && waits.isValid()
            && !isSelectingClick(event)) {
            const auto *mouse = static_cast<QMouseEvent *>(event);
            if (mouse->button() == Qt::LeftButton
                && orderIn(option.rect, option.font, index).contains(mouse->position().toPoint())) {
                static_cast<DestinationTableModel *>(model)->setWaits(index.row(), !waits.toBool());
                return true;
            }
        }
        return TextDelegate::editorEvent(event, model, option, index);
    }
};

class EnabledDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    bool editorEvent(QEvent *event, QAbstractItemModel *model, const QStyleOptionViewItem &option,
                     const QModelIndex &index) override
    {
        return !isSelectingClick(event)
            && QStyledItemDelegate::editorEvent(event, model, option, index);
    }
};

// Draws the name followed by an error marker.
class NameDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        TextDelegate::paint(painter, option, index);
        if (index.data(DestinationTableModel::ProblemsRole).toInt() == 0)
            return;
        const int side = scaled(16, option.font);
        const int left = std::min(
            option.rect.left() + scaled(14, option.font)
                + QFontMetrics(option.font).horizontalAdvance(index.data().toString()),
            option.rect.right() - side - 2);
        paintIcon(painter, QRect(left, option.rect.center().y() - side / 2 + 1, side, side),
                  u"error"_s, Tokens::of(option.palette)[Token::Error]);
    }
};

// A count, the filter or the transformer, as a link.
class LinkDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        TextDelegate::initStyleOption(option, index);
        const auto *view = qobject_cast<const QAbstractItemView *>(option->widget);
        option->font.setUnderline(
            option->state.testFlag(QStyle::State_MouseOver) && view
            && view->viewport()->cursor().shape() == Qt::PointingHandCursor
            && option->rect.contains(view->viewport()->mapFromGlobal(QCursor::pos())));
        option->textElideMode = Qt::ElideRight;
    }
};

} // namespace

DestinationTable::DestinationTable(DestinationTableModel &model, QWidget *parent)
    : QTableView(parent), m_model(model), m_add(new LinkButton(tr("+ Add"), horizontalHeader()))
{
    setObjectName(u"destinationTable"_s);
    setAccessibleName(tr("Destinations"));
    setFrameShape(QFrame::NoFrame);
    setShowGrid(false);
    setModel(&model);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setEditTriggers(QAbstractItemView::EditKeyPressed | QAbstractItemView::DoubleClicked);
    setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_Hover);
    setWordWrap(false);
    setTextElideMode(Qt::ElideMiddle);
    verticalHeader()->hide();
    verticalHeader()->setMinimumSectionSize(scaled(20, this));
    verticalHeader()->setDefaultSectionSize(scaled(rowLength, this));
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setMinimumSectionSize(scaled(32, this));
    horizontalHeader()->setFixedHeight(scaled(headerLength, this));
    horizontalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setSectionsClickable(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_add->setObjectName(u"addDestination"_s);
    m_add->setAccessibleName(tr("Add destination"));
    setItemDelegate(new TextDelegate(this));
    setItemDelegateForColumn(Column::Chain, new ChainDelegate(this));
    setItemDelegateForColumn(Column::Name, new NameDelegate(this));
    setItemDelegateForColumn(Column::On, new EnabledDelegate(this));
    for (const Column column :
         {Column::Waiting, Column::Failed, Column::Filter, Column::Transformer})
        setItemDelegateForColumn(column, new LinkDelegate(this));
    connect(&model, &QAbstractItemModel::dataChanged,
            new AfterTyping([this] { fitColumns(); }, this), &AfterTyping::runAfterTyping);
}

int DestinationTable::heightForRows(int rows) const
{
    return scaled(headerLength, this) + rows * scaled(rowLength, this);
}

// Every column gets the width of its contents. If that is too much, the widest of the endpoint and
// the filter give way first, and then the name and the type.
void DestinationTable::fitColumns()
{
    std::array<int, Column::columnCountValue> widths;
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    for (int column = 0; column < Column::columnCountValue; ++column) {
        int &width = widths[size_t(column)];
        width = titledColumnWidth(36, horizontalHeader(), column);
        for (int row = 1; column == Column::Chain && row < m_model.rowCount(); ++row)
            width = std::max(
                width, orderIn({}, font(), m_model.index(row, column)).right() + scaled(6, this));
        for (int row = 0; column > Column::On && row < m_model.rowCount(); ++row) {
            const QModelIndex index = m_model.index(row, column);
            const bool hasMark = column == Column::Name
                && index.data(DestinationTableModel::ProblemsRole).toInt() > 0;
            width = std::max(width,
                             itemDelegateForIndex(index)->sizeHint(option, index).width()
                                 + (hasMark ? scaled(20, this) : 0));
        }
    }

    // The counts take room only while there is something to count.
    for (const Column column : {Column::Waiting, Column::Failed}) {
        const bool isEmpty =
            m_model.match(m_model.index(0, column), LinkRole, true, 1, Qt::MatchExactly).isEmpty();
        setColumnHidden(column, isEmpty);
        if (isEmpty)
            widths[column] = 0;
    }

    const QSize add = m_add->sizeHint();
    widths.back() = std::max(widths.back(),
                             titledColumnWidth(0, horizontalHeader(), Column::Transformer)
                                 + add.width() + scaled(8, this));
    int spare = viewport()->width() - std::accumulate(widths.begin(), widths.end(), 0);
    const auto shrink = [&](Column first, Column second, double least) {
        for (; spare < 0; ++spare) {
            int &wider = widths[widths[first] > widths[second] ? first : second];
            if (wider <= scaled(least, this))
                return;
            --wider;
        }
    };
    shrink(Column::Endpoint, Column::Filter, 96);
    shrink(Column::Name, Column::Type, 72);
    shrink(Column::Endpoint, Column::Filter, 32);
    const std::array growing{Column::Name, Column::Type, Column::Endpoint, Column::Queue,
                             Column::Filter};
    const int share = std::max(0, spare) / int(growing.size());
    for (const Column column : growing) {
        widths[size_t(column)] += share;
        spare -= share;
    }
    widths.back() += spare;
    for (int column = 0; column < Column::columnCountValue; ++column)
        setColumnWidth(column, widths[size_t(column)]);
    m_add->setGeometry(viewport()->width() - add.width() - scaled(8, this),
                       (scaled(headerLength, this) - add.height()) / 2, add.width(), add.height());
}

void DestinationTable::resizeEvent(QResizeEvent *event)
{
    QTableView::resizeEvent(event);
    fitColumns();
}

// Only the text is a link, so that a click beside it selects the row.
bool DestinationTable::isOnLink(const QPoint &position) const
{
    const QModelIndex index = indexAt(position);
    return index.data(LinkRole).toBool()
        && position.x() - visualRect(index).left()
        < fontMetrics().horizontalAdvance(index.data().toString()) + scaled(12, this);
}

void DestinationTable::initViewItemOption(QStyleOptionViewItem *option) const
{
    QTableView::initViewItemOption(option);
    option->state |= QStyle::State_Active; // Keep the selection visible without the focus.
}

QRect DestinationTable::orderRect(int row) const
{
    const QModelIndex index = m_model.index(row, Column::Chain);
    return index.data(DestinationTableModel::WaitsRole).isValid()
        ? orderIn(visualRect(index), font(), index)
        : QRect();
}

int DestinationTable::gapAt(int y) const
{
    for (int row = 0; row < m_model.rowCount(); ++row) {
        if (y < rowViewportPosition(row) + QTableView::rowHeight(row) / 2)
            return row;
    }
    return m_model.rowCount();
}

void DestinationTable::mousePressEvent(QMouseEvent *event)
{
    QTableView::mousePressEvent(event);
    m_pressedAt = event->position().toPoint();
    m_pressedRow = event->button() == Qt::LeftButton && !isSelectingClick(event)
        ? rowAt(m_pressedAt.y())
        : -1;
}

void DestinationTable::mouseMoveEvent(QMouseEvent *event)
{
    const QPoint at = event->position().toPoint();
    const bool isDragging = event->buttons().testFlag(Qt::LeftButton) && m_pressedRow >= 0
        && selectionModel()->isRowSelected(m_pressedRow) // A switch does not select its row.
        && (m_gap >= 0 || std::abs(at.y() - m_pressedAt.y()) >= QApplication::startDragDistance());
    if (!isDragging) {
        if (m_pressedRow < 0) // Otherwise a slip of the mouse would change the selection.
            QTableView::mouseMoveEvent(event);
        viewport()->setCursor(isOnLink(at) ? Qt::PointingHandCursor : Qt::ArrowCursor);
        viewport()->update();
        return;
    }
    viewport()->setCursor(Qt::ClosedHandCursor);
    m_gap = gapAt(at.y());
    viewport()->update();
}

void DestinationTable::mouseReleaseEvent(QMouseEvent *event)
{
    const int from = m_pressedRow;
    const int gap = m_gap;
    endDrag();
    if (gap >= 0) {
        setState(QAbstractItemView::NoState);
        Q_EMIT moveRequested(gap);
        return;
    }
    QTableView::mouseReleaseEvent(event);
    const QModelIndex index = indexAt(event->position().toPoint());
    if (event->button() == Qt::LeftButton && index.row() == from
        && isOnLink(event->position().toPoint()))
        Q_EMIT linkActivated(index);
}

void DestinationTable::endDrag()
{
    m_pressedRow = -1;
    m_gap = -1;
    viewport()->setCursor(Qt::ArrowCursor);
    viewport()->update();
}

void DestinationTable::keyPressEvent(QKeyEvent *event)
{
    const QModelIndex index = currentIndex();
    if (event->key() == Qt::Key_Escape && m_gap >= 0) {
        endDrag();
        return;
    }
    if (index.isValid() && event->modifiers() == Qt::NoModifier) {
        const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
        if ((isEnter || event->key() == Qt::Key_Space) && index.data(LinkRole).toBool()) {
            Q_EMIT linkActivated(index);
            return;
        }
        const QVariant waits = index.data(DestinationTableModel::WaitsRole);
        if (event->key() == Qt::Key_Space && index.column() == Column::Chain && waits.isValid()) {
            m_model.setWaits(index.row(), !waits.toBool());
            return;
        }
    }
    QTableView::keyPressEvent(event);
}

void DestinationTable::paintEvent(QPaintEvent *event)
{
    QTableView::paintEvent(event);
    if (m_gap < 0)
        return;
    QPainter painter(viewport());
    const int rows = m_model.rowCount();
    const int y = m_gap < rows ? rowViewportPosition(m_gap)
                               : rowViewportPosition(rows - 1) + QTableView::rowHeight(rows - 1);
    painter.fillRect(QRect(0, std::max(0, y - 1), viewport()->width(), 2),
                     Tokens::of(palette())[Token::Accent]);
}

} // namespace millrace::ui

#include "moc_destination_table.cpp"
