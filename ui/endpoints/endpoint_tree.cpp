// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/endpoints/endpoint_tree.h"

#include "engine/base/literals.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/cell_delegates.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int opensMenuRole = Qt::UserRole;

// Adds the background of headings, and an arrow after text that opens a menu.
class EndpointCellDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const Tokens &tokens = Tokens::of(option.palette);
        if (!index.flags().testFlag(Qt::ItemIsSelectable))
            painter->fillRect(option.rect, tokens[Token::Faint]);
        TextDelegate::paint(painter, option, index);
        if (!index.data(opensMenuRole).toBool())
            return;

        const int side = scaled(12, option.font);
        const int offset = std::min(sizeHint(option, index).width() - side / 2,
                                    option.rect.width() - side);
        const QRect arrow(option.rect.left() + offset, option.rect.center().y() - side / 2 + 1,
                          side, side);
        paintIcon(painter, arrow, u"chevron-down"_s, tokens[Token::Text2]);
    }
};

} // namespace

EndpointTree::EndpointTree(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"endpointTable"_s);
    setAccessibleName(tr("Endpoints"));
    setHeaderLabels({tr("In the channels"), tr("Used by"), tr("Here"), {}, {}});
    header()->setSectionResizeMode(QHeaderView::Fixed);
    header()->setSectionsMovable(false);
    setFrameShape(QFrame::NoFrame);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setTextElideMode(Qt::ElideMiddle);
    setItemDelegate(new EndpointCellDelegate(this));

    setContextMenuPolicy(Qt::CustomContextMenu);
    connect(this, &QWidget::customContextMenuRequested, this, &EndpointTree::menuRequested);
}

void EndpointTree::showList(const EndpointList &list, const QStringList &links,
                            const ChannelList &channels)
{
    std::vector<Endpoint> endpoints;
    for (const EndpointRow &row : list.rows)
        endpoints.push_back(row.rule.endpoint);
    if (endpoints != m_endpoints)
        createItems(endpoints);

    for (size_t at = 0; at < m_items.size(); ++at) {
        QTreeWidgetItem *item = m_items[at];
        const auto setCell = [item](Column column, const QString &text, const QString &whole) {
            item->setText(column, text);
            item->setToolTip(column,
                             whole.isEmpty() ? whole : u"<p>%1</p>"_s.arg(whole.toHtmlEscaped()));
        };
        const EndpointLabels labels(list.rows[at], list, channels);
        const EndpointLabels::Detail detail = labels.detail();
        setCell(AddressColumn, labels.address(), labels.address());
        setCell(UsersColumn, labels.shortUsers(), labels.users().join(u", "_s));
        setCell(HandlingColumn, labels.handling(), {});
        setCell(DetailColumn, detail.text, detail.text);
        setCell(LinkColumn, links.value(qsizetype(at)), {});

        const bool isListener = endpoints[at].kind == Endpoint::Kind::Listener;
        item->setData(HandlingColumn, opensMenuRole, labels.acceptsTarget() && !isListener);
        item->setData(DetailColumn, opensMenuRole, detail.isBehavior);
        item->setData(DetailColumn, TextColorTokenRole, int(detail.color));
    }
}

void EndpointTree::createItems(const std::vector<Endpoint> &endpoints)
{
    const std::optional<size_t> row = currentRow();
    const Endpoint current = row ? m_endpoints[*row] : Endpoint();
    const int scrolled = verticalScrollBar()->value();
    m_items.clear();
    clear();
    m_endpoints = endpoints;

    std::optional<Endpoint::Role> role;
    for (const Endpoint &endpoint : endpoints) {
        if (std::exchange(role, endpoint.role) != endpoint.role) {
            auto *heading = new QTreeWidgetItem(this);
            heading->setText(
                0, role == Endpoint::Role::Source ? tr("Sources") : tr("Destinations and scripts"));
            heading->setData(0, BoldRole, true);
            heading->setFlags(Qt::ItemIsEnabled);
            heading->setFirstColumnSpanned(true);
        }

        auto *item = new QTreeWidgetItem(this);
        item->setFont(AddressColumn, editorFont());
        item->setData(LinkColumn, TextColorTokenRole, int(Token::Accent));
        item->setTextAlignment(LinkColumn, Qt::AlignRight | Qt::AlignVCenter);
        m_items.push_back(item);
        if (endpoint == current)
            setCurrentItem(item);
    }

    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
}

std::optional<size_t> EndpointTree::currentRow() const
{
    const auto found = std::ranges::find(m_items, currentItem());
    return found == m_items.end() ? std::nullopt : std::optional(size_t(found - m_items.begin()));
}

void EndpointTree::setCurrentRow(size_t row)
{
    setCurrentItem(m_items.at(row));
    scrollToItem(currentItem());
}

QPoint EndpointTree::menuPosition(Column column) const
{
    return viewport()->mapToGlobal(visualRect(currentIndex().siblingAtColumn(column)).bottomLeft());
}

void EndpointTree::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        Q_EMIT menuRequested();
    else
        QTreeWidget::keyPressEvent(event);
}

void EndpointTree::resizeEvent(QResizeEvent *event)
{
    QTreeWidget::resizeEvent(event);
    const int shortColumn = scaled(140, this);
    const int rest = std::max(viewport()->width() - 2 * shortColumn, shortColumn);
    setColumnWidth(AddressColumn, rest * 36 / 100);
    setColumnWidth(UsersColumn, rest * 30 / 100);
    setColumnWidth(HandlingColumn, shortColumn);
    setColumnWidth(DetailColumn, rest * 34 / 100);
}

} // namespace millrace::ui

#include "moc_endpoint_tree.cpp"
