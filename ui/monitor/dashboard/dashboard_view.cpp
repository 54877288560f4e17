// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/dashboard_view.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/column_width.h"
#include "ui/common/widgets/header_state.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/tag_chips.h"
#include "ui/common/widgets/volume_chart.h"
#include "ui/monitor/dashboard/dashboard_model.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>

namespace millrace::ui {

namespace {

constexpr double minNameWidth = 160; // The view scrolls rather than go below this.
constexpr double roomyNameWidth = 220; // Short names get this much before the address gets more.
constexpr double usualNameWidth = 310; // Columns are left out for names up to this width.
constexpr double maxNameClaim = 400; // Longer names take no more from other columns.

// Increment the number when the columns change. The widths depend on the language.
QString headerKey()
{
    return u"dashboard/header6-"_s + QLocale().bcp47Name();
}

int defaultColumnWidth(const QHeaderView *header, int column)
{
    constexpr double widths[] = {240, 150, 200, 84, 76,  76,  76,  72, 120,
                                 84,  84,  72,  76, 128, 128, 300, 280};
    static_assert(std::size(widths) == DashboardModel::ColumnCount);
    const int width = titledColumnWidth(widths[column], header, column);
    if (column != DashboardModel::State)
        return width;
    const QString longest = channelStateLabel(ChannelState::Undeployed);
    return std::max(width, header->fontMetrics().horizontalAdvance(longest) + scaled(40, header));
}

// The end of an endpoint, such as a port or file name, is what tells it from the others.
class EndpointDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        TextDelegate::initStyleOption(option, index);
        option->textElideMode = Qt::ElideMiddle;
        const QString address = index.data(DashboardModel::AddressRole).toString();
        const int available = option->rect.width() - scaled(16, option->font);
        if (!option->text.isEmpty() && !address.isEmpty()
            && option->fontMetrics.horizontalAdvance(option->text) > available)
            option->text = option->text.section(u' ', 0, 0) + u' ' + address; // "HTTP" is enough.
    }
};

// Joins neighboring intervals, so that the bars of a small chart are wide enough to be read. The
// line of a deployment would hide such a bar.
std::vector<VolumeInterval> coarseVolume(const std::vector<VolumeInterval> &volume, size_t maxBars)
{
    const size_t joined = (volume.size() + maxBars - 1) / maxBars;
    std::vector<VolumeInterval> bars;
    for (size_t end = volume.size(); end > 0; end -= std::min(end, joined)) {
        bars.insert(bars.begin(), totalVolume(volume, end - std::min(end, joined), end - 1));
        bars.front().deployments = 0;
    }
    return bars;
}

// The base class paints the background and reports clicks.
class HistoryDelegate : public CountDelegate
{
public:
    using CountDelegate::CountDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        CountDelegate::paint(painter, option, index);
        const int x = scaled(8, option.font);
        const int y = scaled(6, option.font);
        const QRect plot = option.rect.adjusted(x, y, -x, -y);
        const auto volume = coarseVolume(
            index.data(DashboardModel::VolumeRole).value<std::vector<VolumeInterval>>(),
            size_t(std::max(1, plot.width() / scaled(6, option.font))));
        if (volume.empty())
            return;
        const Tokens &tokens = Tokens::of(option.palette);
        painter->fillRect(plot.left(), plot.bottom() + 1, plot.width(), 1, tokens[Token::Line]);
        paintVolumeBars(painter, plot, volume,
                        std::ranges::max(volume, {}, &VolumeInterval::messages).messages, tokens);
    }
};

} // namespace

DashboardProxy::DashboardProxy(QObject *parent) : QSortFilterProxyModel(parent)
{
    m_order.setNumericMode(true); // "Lab 2" before "Lab 10"
    m_order.setCaseSensitivity(Qt::CaseInsensitive);
}

void DashboardProxy::setFilterText(const QString &text)
{
    m_words = text.simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    invalidateFilter();
}

bool DashboardProxy::matches(const QModelIndex &channel) const
{
    if (m_words.isEmpty())
        return true;
    const QString text = channel.data(DashboardModel::FilterRole).toString();
    return std::all_of(m_words.begin(), m_words.end(), [&](const QString &word) {
        // Part of an ID would match short words by chance.
        return text.contains(word, Qt::CaseInsensitive)
            || word == channel.data(DashboardModel::ChannelIdRole).toString();
    });
}

bool DashboardProxy::filterAcceptsRow(int row, const QModelIndex &parent) const
{
    const QModelIndex index = sourceModel()->index(row, 0, parent);
    switch (dashboardRowKind(index)) {
    case DashboardModel::Kind::Connector: return true;
    case DashboardModel::Kind::Channel: return matches(index);
    case DashboardModel::Kind::Group: break;
    }
    for (int child = 0; child < sourceModel()->rowCount(index); ++child) {
        if (matches(sourceModel()->index(child, 0, index)))
            return true;
    }
    return m_words.isEmpty();
}

bool DashboardProxy::lessThan(const QModelIndex &left, const QModelIndex &right) const
{
    const auto inOrder = [this](bool isLess) {
        return sortOrder() == Qt::AscendingOrder ? isLess : !isLess;
    };
    if (dashboardRowKind(left) != dashboardRowKind(right))
        return inOrder(dashboardRowKind(left) == DashboardModel::Kind::Group);
    if (dashboardRowKind(left) == DashboardModel::Kind::Connector)
        return inOrder(left.row() < right.row());
    if (left.column() == DashboardModel::Name)
        return m_order.compare(left.data().toString(), right.data().toString()) < 0;
    return QSortFilterProxyModel::lessThan(left, right);
}

QRect ChannelNameDelegate::chipsRect(const QStyleOptionViewItem &option,
                                     const QModelIndex &index) const
{
    return option.rect.adjusted(sizeHint(option, index).width(), 0, -scaled(8, option.font), 0);
}

void ChannelNameDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                                const QModelIndex &index) const
{
    TextDelegate::paint(painter, option, index);
    const auto tags = index.data(DashboardModel::TagsRole).value<std::vector<ChannelTag>>();
    if (!tags.empty())
        paintTagChips(painter, chipsRect(option, index), tags, option.font,
                      Tokens::of(option.palette));
}

bool ChannelNameDelegate::editorEvent(QEvent *event, QAbstractItemModel *model,
                                      const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (event->type() == QEvent::MouseButtonRelease) {
        const auto tags = index.data(DashboardModel::TagsRole).value<std::vector<ChannelTag>>();
        const auto *mouse = static_cast<QMouseEvent *>(event);
        const ChannelTag *tag = mouse->button() == Qt::LeftButton
            ? tagChipAt(mouse->position().toPoint(), chipsRect(option, index), tags, option.font)
            : nullptr;
        if (tag) {
            Q_EMIT tagClicked(tag->name);
            return true;
        }
    }
    return TextDelegate::editorEvent(event, model, option, index);
}

DashboardView::DashboardView(QWidget *parent) : QTreeView(parent)
{
    setObjectName(u"dashboardTree"_s);
    setAccessibleName(tr("Groups, channels and their connectors"));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(false);
    setSelectionMode(QAbstractItemView::ExtendedSelection);
    setExpandsOnDoubleClick(false);
    setMouseTracking(true);
    setSortingEnabled(true);
    setContextMenuPolicy(Qt::CustomContextMenu);

    auto *name = new ChannelNameDelegate(this);
    auto *count = new CountDelegate(this);
    setItemDelegate(new TextDelegate(this));
    setItemDelegateForColumn(DashboardModel::Name, name);
    auto *history = new HistoryDelegate(this);
    for (int column = DashboardModel::Received; column <= DashboardModel::Errors; ++column) {
        if (column != DashboardModel::LastMessage)
            setItemDelegateForColumn(column, column == DashboardModel::History ? history : count);
    }
    setItemDelegateForColumn(DashboardModel::State, new StateDelegate(this));
    setItemDelegateForColumn(DashboardModel::Endpoint, new EndpointDelegate(this));
    connect(history, &CountDelegate::activated, this, &DashboardView::cellActivated);
    connect(count, &CountDelegate::activated, this, &DashboardView::cellActivated);
    connect(name, &ChannelNameDelegate::tagClicked, this, &DashboardView::tagClicked);
    connect(this, &QTreeView::doubleClicked, this, [this](const QModelIndex &index) {
        if (dashboardRowKind(index) == DashboardModel::Kind::Group)
            setExpanded(index.siblingAtColumn(0), !isExpanded(index.siblingAtColumn(0)));
        else if (!index.data(LinkRole).toBool()) // the click has opened it already
            Q_EMIT cellActivated(index.siblingAtColumn(DashboardModel::Name));
    });
}

void DashboardView::setUpColumns()
{
    sortByColumn(DashboardModel::Name, Qt::AscendingOrder);
    header()->setHighlightSections(false);
    header()->setTextElideMode(Qt::ElideRight);
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(true);
    header()->setFirstSectionMovable(false);
    header()->setMinimumSectionSize(scaled(48, this));
    for (int column = 0; column < DashboardModel::ColumnCount; ++column)
        header()->resizeSection(column, defaultColumnWidth(header(), column));
    for (int column = DashboardModel::Warnings; column < DashboardModel::ColumnCount; ++column)
        setColumnHidden(column, true);
    restoreHeader(header(), headerKey());
    header()->setSectionResizeMode(DashboardModel::Name, QHeaderView::Fixed);
    header()->setResizeContentsPrecision(200);
    for (int column = 0; column < DashboardModel::ColumnCount; ++column)
        m_preferredWidths[size_t(column)] = columnWidth(column);
    m_isSetUp = true;

    // Each of these is followed by updateGeometries().
    const auto forgetNameWidth = [this] { m_nameWidth.reset(); };
    connect(model(), &QAbstractItemModel::rowsInserted, this, forgetNameWidth);
    connect(model(), &QAbstractItemModel::rowsRemoved, this, forgetNameWidth);
    connect(model(), &QAbstractItemModel::layoutChanged, this, forgetNameWidth);
    connect(model(), &QAbstractItemModel::modelReset, this, forgetNameWidth);
    connect(this, &QTreeView::expanded, this, forgetNameWidth);
    connect(this, &QTreeView::collapsed, this, forgetNameWidth);
    connect(header(), &QHeaderView::sectionResized, this, [this](int column, int before, int now) {
        // Hiding and showing a column are reported as changes to and from 0.
        int &preferred = m_preferredWidths[size_t(column)];
        if (!m_isResizing && now > 0 && (before > 0 || preferred == 0))
            preferred = now;
    });

    header()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header(), &QWidget::customContextMenuRequested, this, [this](const QPoint &position) {
        QMenu *menu = newContextMenu(this);
        fillColumnsMenu(menu);
        menu->popup(header()->mapToGlobal(position));
    });
}

void DashboardView::saveColumns()
{
    setCrowdedOut({});
    resizeColumns(m_preferredWidths);
    saveHeader(header(), headerKey());
}

void DashboardView::namesChanged()
{
    m_nameWidth.reset();
    fitColumns();
}

// Gives the remaining width to the names, and what they cannot use to the address. If names need
// more, narrows the address column, and then leaves out the less important ones.
// Showing the view updates its geometries, so a hidden one can wait.
void DashboardView::fitColumns()
{
    if (!m_isSetUp || m_isResizing || !isVisible())
        return;

    if (!m_nameWidth)
        m_nameWidth = sizeHintForColumn(DashboardModel::Name) + scaled(4, this);
    auto widths = m_preferredWidths;
    int &name = widths[DashboardModel::Name];
    name = viewport()->width();
    for (int column = DashboardModel::Name + 1; column < DashboardModel::ColumnCount; ++column)
        name -= isWanted(column) ? widths[size_t(column)] : 0;
    const int least = scaled(minNameWidth, this);
    const int wanted = std::clamp(*m_nameWidth, least, scaled(maxNameClaim, this));

    // The user's width is kept. A default width may be off a little after a change of scale.
    int &address = widths[DashboardModel::Endpoint];
    const bool isAddressElastic = isWanted(DashboardModel::Endpoint)
        && std::abs(address - defaultColumnWidth(header(), DashboardModel::Endpoint)) <= 4;
    if (isAddressElastic) {
        const int missing = std::clamp(wanted - name, 0, std::max(0, address - scaled(124, this)));
        const int spare = std::max(0, name - std::max(*m_nameWidth, scaled(roomyNameWidth, this)));
        address += spare - missing;
        name -= spare - missing;
    }

    QList<int> crowdedOut;
    for (const int column : {DashboardModel::Endpoint, DashboardModel::LastMessage,
                             DashboardModel::History, DashboardModel::Filtered}) {
        if (name < std::min(wanted, scaled(usualNameWidth, this)) && isWanted(column)) {
            crowdedOut << column;
            name += widths[size_t(column)];
        }
    }

    name = std::max(name, least);
    setCrowdedOut(crowdedOut);
    resizeColumns(widths);
}

bool DashboardView::isWanted(int column) const
{
    return !isColumnHidden(column) || m_crowdedOut.contains(column);
}

void DashboardView::setCrowdedOut(const QList<int> &columns)
{
    const QScopedValueRollback resizing(m_isResizing, true);
    for (const int column : std::exchange(m_crowdedOut, columns) + columns)
        setColumnHidden(column, columns.contains(column));
}

void DashboardView::resizeColumns(const std::array<int, DashboardModel::ColumnCount> &widths)
{
    const QScopedValueRollback resizing(m_isResizing, true);
    for (int column = 0; column < DashboardModel::ColumnCount; ++column) {
        if (widths[size_t(column)] > 0)
            header()->resizeSection(column, widths[size_t(column)]);
    }
}

void DashboardView::updateGeometries()
{
    QTreeView::updateGeometries();
    fitColumns();
    Q_EMIT rowsLaidOut();
}

int DashboardView::heightOfRows(int limit) const
{
    int height = header()->sizeHint().height();
    if (horizontalScrollBar()->maximum() > 0)
        height += horizontalScrollBar()->sizeHint().height();
    for (QModelIndex row = model()->index(0, 0); row.isValid() && height <= limit;
         row = indexBelow(row))
        height += rowHeight(row);
    return height;
}

void DashboardView::fillColumnsMenu(QMenu *menu)
{
    menu->clear();
    for (int column = DashboardModel::Name + 1; column < DashboardModel::ColumnCount; ++column) {
        QAction *action = menu->addAction(model()->headerData(column, Qt::Horizontal).toString());
        action->setCheckable(true);
        action->setChecked(isWanted(column));
        connect(action, &QAction::toggled, this, [this, column](bool isOn) {
            m_crowdedOut.removeAll(column);
            setColumnHidden(column, !isOn);
            fitColumns();
        });
    }
}

void DashboardView::drawRow(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    if (dashboardRowKind(index) == DashboardModel::Kind::Group)
        painter->fillRect(option.rect, Tokens::of(palette())[Token::Faint]);
    QTreeView::drawRow(painter, option, index);
}

void DashboardView::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    const QString channel = currentIndex().data(DashboardModel::ChannelIdRole).toString();
    // Groups are renamed in the workspace pane.
    if (event->key() == Qt::Key_F2 && !channel.isEmpty()
        && dashboardRowKind(currentIndex()) == DashboardModel::Kind::Channel) {
        Q_EMIT renameRequested(channel);
        return;
    }
    if (!isEnter || !currentIndex().isValid()) {
        QTreeView::keyPressEvent(event);
        return;
    }
    if (dashboardRowKind(currentIndex()) == DashboardModel::Kind::Group)
        setExpanded(currentIndex().siblingAtColumn(0),
                    !isExpanded(currentIndex().siblingAtColumn(0)));
    else
        Q_EMIT cellActivated(currentIndex());
}

bool DashboardView::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::Enter || event->type() == QEvent::Leave)
        Q_EMIT hovered(event->type() == QEvent::Enter);
    if (event->type() == QEvent::MouseMove) {
        const QModelIndex index = indexAt(static_cast<QMouseEvent *>(event)->position().toPoint());
        viewport()->setCursor(index.data(LinkRole).toBool() ? Qt::PointingHandCursor
                                                            : Qt::ArrowCursor);
        viewport()->update(); // the underline follows the pointer
    }
    return QTreeView::viewportEvent(event);
}

} // namespace millrace::ui

#include "moc_dashboard_view.cpp"
