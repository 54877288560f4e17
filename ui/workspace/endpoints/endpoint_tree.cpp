// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/endpoint_tree.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"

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

std::optional<size_t> numberOfItem(const std::vector<QTreeWidgetItem *> &items,
                                   QTreeWidgetItem *item)
{
    const auto found = std::ranges::find(items, item);
    return found == items.end() ? std::nullopt : std::optional(size_t(found - items.begin()));
}

} // namespace

EndpointTree::EndpointTree(QWidget *parent) : QTreeWidget(parent)
{
    setObjectName(u"endpointTable"_s);
    setAccessibleName(tr("Endpoints"));
    setHeaderLabels({tr("Address"), tr("Used by"), tr("In this workspace"), {}, {}});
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
    QStringList variables;
    for (const EnvironmentVariable &variable : list.variables)
        variables += variable.name;
    if (endpoints != m_endpoints || variables != m_variables)
        createItems(endpoints, variables);

    for (size_t at = 0; at < m_variableItems.size(); ++at)
        showVariable(*m_variableItems[at], list.variables[at], list, channels);
    for (size_t at = 0; at < m_items.size(); ++at) {
        QTreeWidgetItem *item = m_items[at];
        const auto setCell = [item](Column column, const QString &text, const QString &whole) {
            item->setText(column, text);
            item->setToolTip(column, whole);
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

void EndpointTree::showVariable(QTreeWidgetItem &item, const EnvironmentVariable &variable,
                                const EndpointList &list, const ChannelList &channels)
{
    const EndpointRow asRow{.rule = {}, .users = variable.users};
    item.setText(AddressColumn, variable.name);
    item.setText(UsersColumn, EndpointLabels(asRow, list, channels).shortUsers());
    item.setText(LinkColumn, variable.isSaved ? tr("Change value") : tr("Set value"));

    using enum EnvironmentVariable::Origin;
    QString detail;
    if (variable.origin == Workspace)
        detail = tr("Saved in this workspace");
    else if (variable.origin == Process)
        detail = variable.isSaved ? tr("The engine's environment overrides the saved value")
                                  : tr("From the engine's environment");
    item.setText(DetailColumn, detail);
    item.setText(HandlingColumn, variable.origin == None ? tr("Not set") : tr("Set", "variable"));
    item.setData(HandlingColumn, TextColorTokenRole,
                 int(variable.origin == None ? Token::Warning : Token::Text));
}

void EndpointTree::createItems(const std::vector<Endpoint> &endpoints, const QStringList &variables)
{
    const std::optional<size_t> row = currentRow();
    const Endpoint current = row ? m_endpoints[*row] : Endpoint();
    const QString currentName = m_variables.value(
        qsizetype(currentVariable().value_or(m_variableItems.size())));
    const int scrolled = verticalScrollBar()->value();
    m_items.clear();
    m_variableItems.clear();
    clear();
    m_endpoints = endpoints;
    m_variables = variables;

    std::optional<Endpoint::Role> role;
    for (const Endpoint &endpoint : endpoints) {
        if (std::exchange(role, endpoint.role) != endpoint.role)
            addHeading(role == Endpoint::Role::Source ? tr("Sources")
                                                      : tr("Destinations and scripts"));
        m_items.push_back(addItem());
        if (endpoint == current)
            setCurrentItem(m_items.back());
    }

    if (!variables.isEmpty())
        addHeading(tr("Environment variables"));
    for (const QString &name : variables) {
        m_variableItems.push_back(addItem());
        if (name == currentName)
            setCurrentItem(m_variableItems.back());
    }

    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
}

void EndpointTree::addHeading(const QString &text)
{
    auto *heading = new QTreeWidgetItem(this);
    heading->setText(0, text);
    heading->setData(0, BoldRole, true);
    heading->setFlags(Qt::ItemIsEnabled);
    heading->setFirstColumnSpanned(true);
}

QTreeWidgetItem *EndpointTree::addItem()
{
    auto *item = new QTreeWidgetItem(this);
    item->setFont(AddressColumn, editorFont());
    item->setData(LinkColumn, TextColorTokenRole, int(Token::Accent));
    item->setTextAlignment(LinkColumn, Qt::AlignRight | Qt::AlignVCenter);
    return item;
}

std::optional<size_t> EndpointTree::currentVariable() const
{
    return numberOfItem(m_variableItems, currentItem());
}

std::optional<size_t> EndpointTree::currentRow() const
{
    return numberOfItem(m_items, currentItem());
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
    setColumnWidth(AddressColumn, rest * 41 / 100);
    setColumnWidth(UsersColumn, rest * 30 / 100);
    setColumnWidth(HandlingColumn, shortColumn);
    setColumnWidth(DetailColumn, rest * 29 / 100);
}

} // namespace millrace::ui

#include "moc_endpoint_tree.cpp"
