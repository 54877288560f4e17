// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_outline.h"

#include "engine/base/literals.h"
#include "ui/common/core/page.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/editor/channel/destinations_view.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/shell/rail_groups.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>

namespace millrace::ui {

namespace {

enum OutlineColumn { SectionColumn, DetailColumn };
constexpr int startsGroupRole = Qt::UserRole;

void showOutlineRow(QTreeWidgetItem &item, const OutlineRow &row)
{
    const bool hasProblems = row.errors + row.warnings > 0;
    const QString problems = hasProblems ? ProblemList::countText({row.errors, row.warnings})
                                         : QString();
    QStringList description{row.text, row.detail, row.longDetail, problems};
    description.removeAll(QString());
    item.setText(SectionColumn, row.text);
    if (row.isHeading()) {
        item.setFlags(Qt::NoItemFlags);
        return;
    }
    item.setData(SectionColumn, startsGroupRole, row.startsGroup);
    item.setData(SectionColumn, TextColorTokenRole,
                 int(row.isEnabled ? Token::Text : Token::Text2));
    item.setData(SectionColumn, Qt::AccessibleTextRole, description.join(u", "_s));
    const Token color = row.errors > 0 ? Token::Error : hasProblems ? Token::Warning : Token::Text2;
    item.setText(DetailColumn,
                 !hasProblems ? row.detail
                              : QString::number(row.errors > 0 ? row.errors : row.warnings));
    item.setData(DetailColumn, IconRole,
                 row.errors > 0    ? u"error"_s
                     : hasProblems ? u"warning"_s
                                   : QString());
    item.setData(DetailColumn, IconColorTokenRole, int(color));
    item.setData(DetailColumn, TextColorTokenRole, int(color));
    for (const int column : {SectionColumn, DetailColumn})
        item.setToolTip(column, description.join(u'\n'));
}

// Gives each row the width for its name, and puts the detail into what is left at the right.
class OutlineDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        if (index.flags() == Qt::NoItemFlags)
            return paintHeading(*painter, option, index.data().toString());
        const QModelIndex detail = index.siblingAtColumn(DetailColumn);
        QStyleOptionViewItem part = option;
        const int wanted = detail.data().toString().isEmpty()
            ? 0
            : TextDelegate::sizeHint(option, detail).width();
        const int left = option.rect.width() - TextDelegate::sizeHint(option, index).width();
        // A word that does not fit is left to the tooltip. A count may shorten the name.
        const bool hasIcon = !detail.data(IconRole).toString().isEmpty();
        const bool isShown = hasIcon || wanted <= std::max(left, scaled(48, option.font));
        const int width = isShown ? wanted : 0;
        if (index.data(startsGroupRole).toBool()) {
            painter->fillRect(QRect(part.rect.topLeft(), QSize(part.rect.width(), 1)),
                              Tokens::of(option.palette)[Token::Line]);
            part.rect.adjust(0, 1, 0, 0);
        }
        part.rect.adjust(0, 0, -width, 0);
        TextDelegate::paint(painter, part, index);
        if (width == 0)
            return;
        part.rect = QRect(part.rect.right() + 1, part.rect.top(), width, part.rect.height());
        part.state.setFlag(QStyle::State_HasFocus, false);
        TextDelegate::paint(painter, part, detail);
    }

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return {TextDelegate::sizeHint(option, index).width(), scaled(26, option.font)};
    }

private:
    static void paintHeading(QPainter &painter, const QStyleOptionViewItem &option,
                             const QString &text)
    {
        painter.save();
        painter.setFont(semibold(counterFont(option.font)));
        painter.setPen(Tokens::of(option.palette)[Token::Text2]);
        painter.drawText(option.rect.adjusted(scaled(8, option.font), 0, 0, 0), Qt::AlignVCenter,
                         text.toUpper());
        painter.restore();
    }
};

} // namespace

PageOutline::PageOutline(const EditedChannel::Sources &sources, QWidget *parent)
    : QTreeWidget(parent), m_sources(sources)
{
    setObjectName(u"pageOutline"_s);
    setAccessibleName(tr("Outline"));
    setColumnCount(2);
    setColumnHidden(DetailColumn, true); // The delegate paints it.
    header()->setSectionResizeMode(SectionColumn, QHeaderView::Stretch);
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setIndentation(scaled(14, this));
    setExpandsOnDoubleClick(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new OutlineDelegate(this));
    keepSelectionHighlighted(this);
    connect(this, &QTreeWidget::itemClicked, this, [this](QTreeWidgetItem *item) {
        if (item->parent())
            item->setExpanded(true); // markLocation() does not, because the item is current.
        openKeepingFocus(item);
    });
}

void PageOutline::openKeepingFocus(const QTreeWidgetItem *item)
{
    if (targetOf(item).isNull())
        return;
    Q_EMIT navigationRequested(targetOf(item));
    if (isVisible()) // A wide page takes the place of the outline.
        setFocus(Qt::OtherFocusReason);
}

NavigationTarget PageOutline::targetOf(const QTreeWidgetItem *item) const
{
    return m_rows[size_t(m_items.indexOf(item))].target;
}

QTreeWidgetItem *PageOutline::itemFor(const NavigationTarget &location) const
{
    const std::vector<size_t> path = outlinePath(m_rows, location);
    return path.empty() ? nullptr : m_items[qsizetype(path.back())];
}

void PageOutline::setPage(const Page *page)
{
    m_page = page;
    setLocation(page ? page->location() : NavigationTarget());
}

void PageOutline::setLocation(const NavigationTarget &location)
{
    m_location = location;
    if (!isChannelSection(location)) {
        m_channel.reset();
        refresh();
    } else if (!m_channel || m_channel->id() != location.subject) {
        m_channel = std::make_unique<EditedChannel>(m_sources, location.subject);
        connect(m_channel.get(), &EditedChannel::changed, this, &PageOutline::refresh);
        refresh();
    }
    markLocation();
}

void PageOutline::setModified(const QList<NavigationTarget> &pages)
{
    if (std::exchange(m_modified, pages) != pages)
        refresh();
}

QSize PageOutline::minimumSizeHint() const
{
    int width = scaled(150, this);
    for (const OutlineRow &row : m_rows) {
        if (row.target.at<ConnectorPlace>() && row.depth > 0)
            continue;
        const int detail = row.detail.isEmpty() ? 0 : scaled(28, this);
        width = std::max(width,
                         row.depth * indentation() + fontMetrics().horizontalAdvance(row.text)
                             + scaled(20, this) + detail);
    }
    return {width, 0};
}

void PageOutline::refresh()
{
    std::vector<OutlineRow> rows = m_channel ? outlineRows(*m_channel, m_sources.channels)
                                             : railOutlineRows(m_location);
    for (OutlineRow &row : rows) {
        if (m_page && row.target.at<TabPlace>())
            row.detail = m_page->outlineDetail(row.target);
        if (!m_channel && m_modified.contains(row.target)) {
            row.detail = u"●"_s;
            row.longDetail = tr("not saved");
        }
    }
    if (!std::ranges::equal(rows, m_rows, {}, &OutlineRow::target, &OutlineRow::target)) {
        rebuild(rows);
        updateGeometry();
        markLocation();
    }
    m_rows = rows;
    for (size_t at = 0; at < rows.size(); ++at)
        showOutlineRow(*m_items[qsizetype(at)], rows[at]);
    viewport()->update();
}

void PageOutline::rebuild(const std::vector<OutlineRow> &rows)
{
    for (size_t at = 0; at < m_rows.size(); ++at) {
        m_expanded.removeAll(m_rows[at].target);
        if (m_rows[at].depth == 1 && m_items[qsizetype(at)]->isExpanded())
            m_expanded << m_rows[at].target;
    }

    m_items.clear();
    clear();
    m_rows = rows;
    QList<QTreeWidgetItem *> parents{invisibleRootItem()};
    for (const OutlineRow &row : rows) {
        parents.resize(row.depth + 1);
        m_items << new QTreeWidgetItem(parents.last());
        parents << m_items.last();
    }
    for (size_t at = 0; at < rows.size(); ++at) {
        m_items[qsizetype(at)]->setExpanded(rows[at].depth == 0
                                            || m_expanded.contains(rows[at].target));
    }
}

void PageOutline::markLocation()
{
    QTreeWidgetItem *item = itemFor(m_location);
    if (item == currentItem())
        return;
    // The current destination lists its filter and transformers. Others that do are folded only to
    // make room.
    QList<QTreeWidgetItem *> others;
    int shownRows = 0;
    for (size_t at = 0; at < m_rows.size(); ++at) {
        QTreeWidgetItem *each = m_items[qsizetype(at)];
        if (m_rows[at].depth == 1 && item && (each == item || each == item->parent()))
            each->setExpanded(true);
        else if (m_rows[at].depth == 1)
            others << each;
        shownRows += !each->parent() || each->parent()->isExpanded();
    }
    if (shownRows * sizeHintForRow(0) > viewport()->height()) {
        for (QTreeWidgetItem *other : std::as_const(others))
            other->setExpanded(false);
    }
    setCurrentItem(item);
}

void PageOutline::fillMenu(QMenu *menu)
{
    QMenu *destination = nullptr;
    for (size_t at = 0; at < m_rows.size(); ++at) {
        const OutlineRow &row = m_rows[at];
        QString text = QString(row.text).replace(u'&', u"&&"_s);
        if (row.isHeading()) {
            menu->addSection(text);
            continue;
        }
        QMenu *parent = row.depth == 2 ? destination : menu;
        if (row.depth == 1)
            text.prepend(u"    "_s);
        if (row.depth == 1 && m_items[qsizetype(at)]->childCount() > 0) {
            parent = destination = menu->addMenu(text);
            text = tr("Settings");
        }
        QAction *action = parent->addAction(
            text, this, [this, target = row.target] { Q_EMIT navigationRequested(target); });
        showAsExclusiveChoice(action);
        action->setChecked(m_items[qsizetype(at)] == itemFor(m_location));
    }
}

void PageOutline::keyPressEvent(QKeyEvent *event)
{
    const QTreeWidgetItem *before = currentItem();
    if (before && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        return Q_EMIT navigationRequested(targetOf(before));

    QTreeWidget::keyPressEvent(event);
    const QTreeWidgetItem *item = currentItem();
    if (!item || item == before)
        return;

    // Opening Destinations marks one of the rows below it, so Up could never get past it.
    const NavigationTarget target = targetOf(item);
    const bool isHeading = target.at<ConnectorPlace>() && !target.at<ConnectorPlace>()->connector
        && item->childCount() > 0;
    if (isHeading)
        item = event->key() == Qt::Key_Up ? itemAbove(item) : item->child(0);
    openKeepingFocus(item);
}

void PageOutline::contextMenuEvent(QContextMenuEvent *event)
{
    QTreeWidgetItem *item = event->reason() == QContextMenuEvent::Mouse ? itemAt(event->pos())
                                                                        : currentItem();
    if (!item || targetOf(item).isNull())
        return;
    const NavigationTarget target = targetOf(item);
    QMenu *menu = newContextMenu(this);
    menu->addAction(tr("&Open"), this, [this, target] { Q_EMIT navigationRequested(target); });
    menu->addAction(tr("Open to the &side"), this,
                    [this, target] { Q_EMIT splitRequested(target); })
        ->setEnabled(!target.isSamePage(m_location));

    const auto *place = target.at<ConnectorPlace>();
    if (m_channel && place && place->connector != sourceMetaDataId) {
        std::vector<MetaDataId> ids;
        if (place->connector)
            ids.push_back(*place->connector);

        menu->addSeparator();
        for (const DestinationCommand &command : destinationCommands()) {
            if (!command.isPossible(m_channel->config(), ids))
                continue;
            menu->addAction(command.text, this, [this, target, name = command.name] {
                Q_EMIT navigationRequested(target);
                Q_EMIT commandRequested(u"page."_s + name);
            });
        }
    }
    connect(menu, &QObject::destroyed, this, &PageOutline::markLocation, Qt::QueuedConnection);
    menu->popup(event->globalPos());
}

} // namespace millrace::ui

#include "moc_page_outline.cpp"
