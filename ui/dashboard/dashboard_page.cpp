// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dashboard/dashboard_page.h"

#include "engine/base/literals.h"
#include "engine/search/message_filter.h"
#include "ui/dashboard/attention_list.h"
#include "ui/dashboard/dashboard_model.h"
#include "ui/dashboard/dashboard_view.h"
#include "ui/dashboard/volume_feed.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/compact_row.h"
#include "ui/widgets/drop_down_button.h"
#include "ui/widgets/filter_edit.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/menu_button.h"
#include "ui/widgets/pane_header.h"
#include "ui/widgets/text.h"
#include "ui/widgets/volume_chart.h"

#include <QActionGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QSet>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString foldedKey = u"dashboard/foldedGroups"_s;
const QString periodKey = u"dashboard/period"_s;

// QItemSelectionModel::selectedRows() takes quadratic time if the selection has many ranges.
QModelIndexList selectedRowsOf(const QTreeView *view)
{
    QModelIndexList rows;
    for (const QItemSelectionRange &range : view->selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom() && range.isValid() && range.left() == 0;
             ++row)
            rows << range.model()->index(row, 0, range.parent());
    }
    return rows;
}

// Adds the connector of a row to a search, if it has one.
NavigationTarget messagesOfRow(const QModelIndex &row, const ChannelList &channels, QString filter)
{
    const ChannelId id = row.data(DashboardModel::ChannelIdRole).toString();
    const int connector = row.data(DashboardModel::MetaDataIdRole).toInt();
    if (const ChannelSnapshot *channel = channels.find(id)) {
        for (const ConnectorSnapshot &each : channel->connectors) {
            if (each.metaDataId == connector)
                filter += u' ' + connectorTerm(connector, each.name);
        }
    }
    return {PageId::Messages, id, MessagesPlace{filter}};
}

QToolButton *makeButton(QWidget *parent, const QString &name, const QString &text)
{
    auto *button = new QToolButton(parent);
    button->setObjectName(name);
    button->setAccessibleName(text);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

} // namespace

DashboardPage::DashboardPage(const ChannelList &channels, MonitorService &monitor,
                             ChannelCommands &commands, QWidget *parent)
    : Page(parent), m_channels(channels), m_commands(commands),
      m_history(new VolumeFeed(monitor, channels, this)),
      m_model(new DashboardModel(channels, *m_history, this)), m_proxy(new DashboardProxy(this)),
      m_filter(new FilterEdit(u"filter"_s, tr("Name, tag, state, port…"), this)),
      m_attention(new AttentionList(channels, commands, this)), m_view(new DashboardView(this)),
      m_empty(new QWidget(this)), m_emptyText(new QLabel(m_empty)),
      m_emptyLink(new LinkButton({}, m_empty))
{
    m_proxy->setSourceModel(m_model);
    m_proxy->setSortRole(DashboardModel::SortRole);
    m_view->setModel(m_proxy);
    m_view->setUpColumns();
    makeConnectorActions();
    makeChartPane();
    connectView();

    auto *emptyLayout = new QHBoxLayout(m_empty);
    emptyLayout->setContentsMargins(scaled(12, this), scaled(12, this), scaled(12, this),
                                    scaled(12, this));
    emptyLayout->setSpacing(scaled(4, this));
    emptyLayout->addWidget(m_emptyText, 0, Qt::AlignTop);
    emptyLayout->addWidget(m_emptyLink, 0, Qt::AlignTop);
    emptyLayout->addStretch();
    m_empty->setBackgroundRole(QPalette::Base);
    m_empty->setAutoFillBackground(true);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeHeader());
    layout->addWidget(m_attention);
    layout->addWidget(m_empty);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_chartPane);

    connect(m_emptyLink, &LinkButton::clicked, this, [this] {
        if (m_filter->text().isEmpty())
            Q_EMIT importRequested();
        else
            m_filter->clear();
    });
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setFilterText(text);
        expandGroups();
        showEmptyState();
    });
    connect(m_attention, &AttentionList::navigationRequested, this, &Page::navigationRequested);
    connect(&channels, &ChannelList::groupsOrTagsChanged, m_view, &DashboardView::namesChanged);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        m_view->namesChanged();
        showEmptyState();
    });
    connect(&channels, &ChannelList::channelsChanged, this,
            &DashboardPage::refreshConnectorActions);
    connect(&commands, &ChannelCommands::selectionChanged, this, [this] {
        if (!m_leading && m_commands.selection().size() == 1)
            selectChannel(m_commands.selection().front());
    });
    expandGroups();
    showEmptyState();
}

DashboardPage::~DashboardPage()
{
    m_view->saveColumns();
}

QTreeView *DashboardPage::view() const
{
    return m_view;
}

void DashboardPage::addBelowHeader(QWidget *widget)
{
    static_cast<QBoxLayout *>(layout())->insertWidget(1, widget);
}

void DashboardPage::setNewChannelMenu(QMenu *menu)
{
    m_new->setMenu(menu);
}

QWidget *DashboardPage::makeHeader()
{
    using enum ChannelCommands::Command;
    auto *header = new CompactRow(this);
    header->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    header->setBackgroundRole(QPalette::Base);
    header->setAutoFillBackground(true);
    auto *layout = new QHBoxLayout(header);
    layout->setContentsMargins(scaled(8, this), scaled(5, this), scaled(8, this), scaled(5, this));
    layout->setSpacing(scaled(8, this));
    m_filter->setObjectName(u"dashboardFilter"_s);
    m_filter->setMinimumWidth(scaled(150, this));
    m_filter->setMaximumWidth(scaled(350, this));
    m_new = new MenuButton(tr("New channel"), header);
    m_new->setObjectName(u"dashboardNew"_s);
    auto *import = new QPushButton(tr("Import…"), header);
    import->setObjectName(u"dashboardImport"_s);
    connect(import, &QPushButton::clicked, this, &DashboardPage::importRequested);
    layout->addWidget(m_new);
    layout->addWidget(import);
    layout->addWidget(m_filter, 1);
    layout->addStretch();
    layout->addWidget(makePeriodButton(header));
    auto *more = makeButton(header, u"dashboardMore"_s, tr("More commands"));
    more->setIcon(icon(u"more"_s));
    more->setToolTip(tr("Commands for the selected channels"));
    more->setPopupMode(QToolButton::InstantPopup);
    auto *menu = new QMenu(more);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        qDeleteAll(menu->findChildren<QMenu *>(Qt::FindDirectChildrenOnly));
        menu->clear();
        menu->addActions({m_commands.action(DeployAll), m_commands.action(RedeployAll)});
        menu->addSeparator();
        m_commands.addTo(menu);
    });

    more->setMenu(menu);
    layout->addWidget(more);
    auto *columns = makeButton(header, u"dashboardColumns"_s, tr("Columns"));
    columns->setIcon(icon(u"columns"_s));
    columns->setToolTip(tr("Choose columns"));
    columns->setPopupMode(QToolButton::InstantPopup);
    auto *columnsMenu = new QMenu(columns);
    auto *lifetime = new QAction(tr("Lifetime statistics"), this);
    lifetime->setObjectName(u"dashboard.lifetime"_s);
    lifetime->setCheckable(true);
    lifetime->setToolTip(tr("Statistics since the channel was created"));
    addAction(lifetime);
    connect(lifetime, &QAction::toggled, this, [this](bool isOn) {
        m_model->setPeriod(isOn ? DashboardModel::Period::Lifetime
                                : DashboardModel::Period::SinceStart);
    });

    connect(columnsMenu, &QMenu::aboutToShow, this, [this, columnsMenu, lifetime] {
        m_view->fillColumnsMenu(columnsMenu);
        columnsMenu->addSeparator();
        columnsMenu->addAction(lifetime);
    });

    columns->setMenu(columnsMenu);
    columns->setText(columns->accessibleName());
    columns->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout->addWidget(columns);
    header->addCompactable(columns);
    return header;
}

QWidget *DashboardPage::makePeriodButton(QWidget *parent)
{
    const QStringList texts{tr("Last 6 hours"), tr("Last 24 hours"), tr("Last 7 days"),
                            tr("Last 30 days")}; // In the order of VolumePeriod.
    auto *menu = new QMenu(parent);
    auto *button = new DropDownButton(tr("Period"), menu, parent);
    button->setObjectName(u"dashboardPeriod"_s);
    auto *choices = new QActionGroup(menu);
    for (int period = 0; period < texts.size(); ++period) {
        QAction *action = choices->addAction(menu->addAction(texts[period]));
        action->setCheckable(true);
        connect(action, &QAction::toggled, this, [this, button, action, period](bool isOn) {
            if (!isOn)
                return;
            button->setChoice(action->text());
            m_history->setPeriod(VolumePeriod(period));
        });
        connect(action, &QAction::triggered, this,
                [period] { QSettings().setValue(periodKey, period); });
    }

    const int saved = QSettings().value(periodKey, int(VolumePeriod::Day)).toInt();
    choices->actions().value(saved, choices->actions().first())->setChecked(true);
    return button;
}

void DashboardPage::makeChartPane()
{
    m_chartPane = new QWidget(this);
    m_chartHeader = new PaneHeader(tr("History"), m_chartPane);
    m_chartHeader->addText()->setText(tr("Click or drag to list the messages of a period"));
    auto *close = makeButton(m_chartHeader, u"dashboardCloseChart"_s, tr("Close the chart"));
    close->setIcon(icon(u"close"_s));
    close->setToolTip(close->accessibleName());
    m_chartHeader->addButton(close);
    m_chart = new VolumeChart(m_chartPane);
    m_chart->setFixedHeight(scaled(170, this));
    auto *layout = new QVBoxLayout(m_chartPane);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_chartHeader);
    layout->addWidget(m_chart);
    m_chartPane->hide();
    connect(close, &QToolButton::clicked, m_chartPane, &QWidget::hide);
    connect(m_history, &VolumeFeed::changed, this, &DashboardPage::showChart);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &DashboardPage::showChart);
    connect(m_chart, &VolumeChart::activated, this, [this](Timestamp start, Timestamp end) {
        openPeriod(m_view->currentIndex(), start, end);
    });
}

void DashboardPage::showChart()
{
    const QModelIndex row = m_view->currentIndex().siblingAtColumn(DashboardModel::Name);
    if (!row.isValid())
        m_chartPane->hide();
    if (m_chartPane->isHidden())
        return;
    const bool isConnector = dashboardRowKind(row) == DashboardModel::Kind::Connector;
    m_chartHeader->title()->setText(
        (isConnector ? row.parent().data().toString() + u" › "_s : QString())
        + row.data().toString());
    m_chart->setVolume(row.data(DashboardModel::VolumeRole).value<std::vector<VolumeInterval>>());
}

// An `end` of zero means the present.
void DashboardPage::openPeriod(const QModelIndex &row, Timestamp start, Timestamp end)
{
    QString filter = timeTerm(u"after"_s, start);
    if (end > 0)
        filter += u' ' + timeTerm(u"before"_s, end);
    if (dashboardRowKind(row) != DashboardModel::Kind::Group)
        return Q_EMIT navigationRequested(messagesOfRow(row, m_channels, filter));
    const QString scope = u"group:"_s + row.data(DashboardModel::GroupIdRole).toString();
    Q_EMIT navigationRequested({PageId::Messages, {}, MessagesPlace{filter, scope}});
}

void DashboardPage::makeConnectorActions()
{
    const auto make = [this](const QString &id, const QString &text, const QString &iconName,
                             ChannelCommands::ConnectorCommand command) {
        auto *action = new QAction(icon(iconName), text, this);
        action->setObjectName(id);
        connect(action, &QAction::triggered, this, [this, command] { runOnConnectors(command); });
        addAction(action);
        return action;
    };
    m_startConnector = make(u"dashboard.startConnector"_s, tr("Start connector"), u"start"_s,
                            ChannelCommands::ConnectorCommand::Start);
    m_stopConnector = make(u"dashboard.stopConnector"_s, tr("Stop connector"), u"stop"_s,
                           ChannelCommands::ConnectorCommand::Stop);
    refreshConnectorActions();
}

void DashboardPage::connectView()
{
    connect(m_view, &DashboardView::cellActivated, this, &DashboardPage::openCell);
    connect(m_view, &DashboardView::renameRequested, this,
            [this](const QString &id) { m_commands.run(ChannelCommands::Command::Rename, id); });
    connect(m_view, &DashboardView::tagClicked, m_filter, &QLineEdit::setText);
    connect(m_view, &DashboardView::hovered, this,
            [this](bool isOver) { m_proxy->setFrozen(isOver); });
    connect(m_view, &QWidget::customContextMenuRequested, this, &DashboardPage::showMenu);
    connect(m_view, &QTreeView::collapsed, this,
            [this](const QModelIndex &index) { rememberFolded(index, true); });
    connect(m_view, &QTreeView::expanded, this, [this](const QModelIndex &index) {
        rememberFolded(index, false);
        if (dashboardRowKind(index) == DashboardModel::Kind::Channel)
            m_history->includeConnectors(index.data(DashboardModel::ChannelIdRole).toString());
    });

    connect(m_proxy, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex &parent, int first) {
                // Groups sort first.
                const QModelIndex row = parent.isValid() ? parent : m_proxy->index(first, 0);
                if (dashboardRowKind(row) == DashboardModel::Kind::Group)
                    expandGroups();
            });
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &DashboardPage::selectionChanged);
}

void DashboardPage::showMenu(const QPoint &position)
{
    const QModelIndex index = m_view->indexAt(position);
    if (!index.isValid())
        return;
    QMenu menu;
    if (index.data(DashboardModel::MetaDataIdRole).toInt() >= 0) {
        menu.addActions({m_startConnector, m_stopConnector});
        menu.addSeparator();
    }
    const bool isGroup = dashboardRowKind(index) == DashboardModel::Kind::Group;
    if (!isGroup || m_proxy->hasChildren(index.siblingAtColumn(0)))
        m_commands.addTo(&menu);
    if (const QString group = index.data(DashboardModel::GroupIdRole).toString();
        isGroup && !group.isEmpty()) {
        menu.addSeparator();
        Q_EMIT groupMenuFilled(&menu, group);
    }
    menu.exec(m_view->viewport()->mapToGlobal(position));
}

NavigationTarget DashboardPage::location() const
{
    return {PageId::Dashboard};
}

void DashboardPage::goTo(const NavigationTarget &location)
{
    if (const QString channel = location.item(); !channel.isEmpty()) {
        m_commands.setSelection({channel});
        selectChannel(channel);
        expandChannel(channel);
    } else if (m_commands.selection().empty() && !m_channels.all().empty()) {
        // Select a channel so that the commands have a target.
        m_commands.setSelection({m_channels.all().front().id});
    } else if (m_commands.selection().size() == 1) {
        selectChannel(m_commands.selection().front());
    }
    m_view->setFocus(Qt::OtherFocusReason);
}

QString DashboardPage::title() const
{
    return tr("Dashboard");
}

QString DashboardPage::iconName() const
{
    return u"columns"_s;
}

void DashboardPage::selectChannel(const ChannelId &id)
{
    const QModelIndex index = m_proxy->mapFromSource(m_model->indexOf(id));
    if (!index.isValid())
        return;
    m_following = true;
    m_view->selectionModel()->setCurrentIndex(
        index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_following = false;
    m_view->scrollTo(index);
}

void DashboardPage::expandChannel(const ChannelId &id)
{
    m_view->expand(m_proxy->mapFromSource(m_model->indexOf(id)));
}

void DashboardPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    m_history->setActive(true);
    selectionChanged();
}

void DashboardPage::hideEvent(QHideEvent *event)
{
    Page::hideEvent(event);
    m_history->setActive(false);
}

// Selecting a group selects its channels.
void DashboardPage::selectionChanged()
{
    std::vector<ChannelId> selection;
    QSet<ChannelId> seen;
    const auto add = [&](const ChannelId &id) {
        if (!seen.contains(id))
            selection.push_back(id);
        seen.insert(id);
    };

    for (const QModelIndex &index : selectedRowsOf(m_view)) {
        if (dashboardRowKind(index) != DashboardModel::Kind::Group) {
            add(index.data(DashboardModel::ChannelIdRole).toString());
            continue;
        }
        for (int row = 0; row < m_proxy->rowCount(index); ++row)
            add(m_proxy->index(row, 0, index).data(DashboardModel::ChannelIdRole).toString());
    }

    if (isVisible() && !m_following && !selection.empty()) {
        m_leading = true;
        m_commands.setSelection(selection);
        m_leading = false;
    }
    refreshConnectorActions();
}

void DashboardPage::refreshConnectorActions()
{
    bool canStart = false;
    bool canStop = false;
    for (const QModelIndex &index : selectedRowsOf(m_view)) {
        const ChannelSnapshot *channel = m_channels.find(
            index.data(DashboardModel::ChannelIdRole).toString());
        const int metaDataId = index.data(DashboardModel::MetaDataIdRole).toInt();
        const bool channelRuns = channel
            && (channel->state == ChannelState::Started || channel->state == ChannelState::Paused);
        if (metaDataId < 0 || !channelRuns)
            continue;
        const auto connector = std::find_if(
            channel->connectors.begin(), channel->connectors.end(),
            [metaDataId](const ConnectorSnapshot &one) { return one.metaDataId == metaDataId; });
        if (connector == channel->connectors.end() || !connector->enabled)
            continue;
        (connector->state == ChannelState::Started ? canStop : canStart) = true;
    }
    m_startConnector->setEnabled(canStart);
    m_stopConnector->setEnabled(canStop);
}

void DashboardPage::runOnConnectors(ChannelCommands::ConnectorCommand command)
{
    for (const QModelIndex &index : selectedRowsOf(m_view)) {
        if (const int metaDataId = index.data(DashboardModel::MetaDataIdRole).toInt();
            metaDataId >= 0)
            m_commands.run(command, index.data(DashboardModel::ChannelIdRole).toString(),
                           metaDataId);
    }
}

void DashboardPage::showAttention(const Attention &attention)
{
    m_model->setAttention(attention);
    m_attention->setItems(attention.items);
}

void DashboardPage::showEmptyState()
{
    const bool filtered = !m_filter->text().isEmpty();
    const qint64 total = qint64(m_channels.all().size());
    m_empty->setVisible(m_proxy->rowCount() == 0 || total == 0);
    m_view->setVisible(m_proxy->rowCount() > 0 || total > 0);
    m_empty->setSizePolicy(QSizePolicy::Preferred,
                           m_view->isHidden() ? QSizePolicy::Expanding : QSizePolicy::Maximum);
    m_emptyText->setText(filtered ? tr("No channel matches: all %1 are hidden by “%2”.")
                                        .arg(grouped(total), m_filter->text())
                                  : tr("No channels yet."));
    m_emptyLink->setText(filtered ? tr("Clear") : tr("Import channels…"));
    m_emptyLink->setAccessibleName(m_emptyLink->text());
    m_emptyLink->updateGeometry();
}

// Expands the groups that the user has not collapsed, or all groups while filtering.
void DashboardPage::expandGroups()
{
    const QStringList folded = m_filter->text().isEmpty()
        ? QSettings().value(foldedKey).toStringList()
        : QStringList();
    const QSignalBlocker quiet(m_view); // Do not record this as the user's choice.
    for (int row = 0; row < m_proxy->rowCount(); ++row) {
        const QModelIndex index = m_proxy->index(row, 0);
        if (dashboardRowKind(index) == DashboardModel::Kind::Group)
            m_view->setExpanded(
                index, !folded.contains(index.data(DashboardModel::GroupIdRole).toString()));
    }
}

void DashboardPage::rememberFolded(const QModelIndex &group, bool isFolded)
{
    const QString id = group.data(DashboardModel::GroupIdRole).toString();
    if (id.isEmpty() || !m_filter->text().isEmpty())
        return;
    QStringList folded = QSettings().value(foldedKey).toStringList();
    folded.removeAll(id);
    if (isFolded)
        folded << id;
    QSettings().setValue(foldedKey, folded);
}

void DashboardPage::openCell(const QModelIndex &proxyIndex)
{
    using enum MessageStatus;
    const ChannelId channel = proxyIndex.data(DashboardModel::ChannelIdRole).toString();
    const int connector = proxyIndex.data(DashboardModel::MetaDataIdRole).toInt();
    std::vector<MessageStatus> statuses;
    const auto search = [&](const QString &filter) {
        Q_EMIT navigationRequested(messagesOfRow(proxyIndex, m_channels, filter));
    };

    switch (proxyIndex.column()) {
    case DashboardModel::History:
        m_view->setCurrentIndex(proxyIndex);
        m_chartPane->show();
        layout()->activate();
        m_view->scrollTo(proxyIndex);
        return showChart();
    case DashboardModel::Messages:
        return openPeriod(proxyIndex, totalVolume(m_history->volume(channel)).start, 0);
    case DashboardModel::Waiting: return search(waitingTerm);
    case DashboardModel::Failed: return search(failedTerm);
    case DashboardModel::Warnings: return search(u"has:warning"_s);
    case DashboardModel::Received: break;
    case DashboardModel::Filtered: statuses = {Filtered}; break;
    case DashboardModel::Queued: statuses = {Queued}; break;
    case DashboardModel::Sent: statuses = {Sent}; break;
    case DashboardModel::Errors: statuses = {Error}; break;
    default:
        return Q_EMIT navigationRequested(
            {PageId::Channel, channel, connector < 0 ? Place() : ConnectorPlace{connector}});
    }
    Q_EMIT messagesRequested(channel, statuses, statuses.empty() ? -1 : connector);
}

} // namespace millrace::ui

#include "moc_dashboard_page.cpp"
