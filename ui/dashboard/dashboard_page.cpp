// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dashboard/dashboard_page.h"

#include "engine/base/literals.h"
#include "ui/core/undelivered_feed.h"
#include "ui/dashboard/dashboard_model.h"
#include "ui/dashboard/dashboard_view.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/compact_row.h"
#include "ui/widgets/filter_edit.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/menu_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_switch.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QSet>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <set>

namespace millrace::ui {

namespace {

const QString foldedKey = u"dashboard/foldedGroups"_s;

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

// The statistics of a channel lack its source queue unless the channel has been started.
bool isInQueuedColumn(const UndeliveredItem &item, const ChannelList &channels)
{
    const ChannelSnapshot *channel = channels.find(item.channelId);
    return channel
        && (item.store == UndeliveredStore::DestinationQueue
            || (channel->state != ChannelState::Undeployed
                && channel->state != ChannelState::Stopped));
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

DashboardPage::DashboardPage(const ChannelList &channels, const Activity &activity,
                             ChannelCommands &commands, QWidget *parent)
    : Page(parent), m_channels(channels), m_commands(commands),
      m_model(new DashboardModel(channels, activity, this)), m_proxy(new DashboardProxy(this)),
      m_filter(new FilterEdit(u"filter"_s, tr("Name, tag, state, port…"), this)),
      m_period(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, this)),
      m_view(new DashboardView(this)), m_empty(new QWidget(this)), m_emptyText(new QLabel(m_empty)),
      m_emptyLink(new LinkButton({}, m_empty)), m_problem(new MessageBar(this)),
      m_storageProblem(new MessageBar(this)), m_undelivered(new MessageBar(this)),
      m_attention(new MessageBar(this))
{
    m_proxy->setSourceModel(m_model);
    m_proxy->setSortRole(DashboardModel::SortRole);
    m_view->setModel(m_proxy);
    m_view->setUpColumns();
    makeConnectorActions();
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

    m_problem->setDismissable(false);
    m_storageProblem->setDismissable(false);
    m_storageProblem->setRole(MessageBar::Role::Urgent);
    m_storageProblem->setObjectName(u"dashboardStorageProblem"_s);
    m_attention->setDismissable(false);
    m_attention->setObjectName(u"dashboardAttention"_s);
    m_undelivered->setDismissable(false);
    m_undelivered->setObjectName(u"dashboardUndelivered"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeHeader());
    layout->addWidget(m_storageProblem);
    layout->addWidget(m_empty);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_undelivered);
    layout->addWidget(m_attention);
    layout->addWidget(m_problem);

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
    connect(m_period, &SegmentedSwitch::currentChanged, this,
            [this](int period) { m_model->setPeriod(DashboardModel::Period(period)); });
    connect(&channels, &ChannelList::groupsOrTagsChanged, m_view, &DashboardView::namesChanged);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        m_view->namesChanged();
        showEmptyState();
        showProblem();
        showStorageProblem();
    });
    connect(&channels, &ChannelList::channelsChanged, this, [this] {
        showProblem();
        showStorageProblem();
        refreshConnectorActions();
    });
    connect(&commands, &ChannelCommands::failed, this,
            [this](const QString &, const QString &reason) {
                m_reportedProblem = reason;
                showProblem();
            });
    connect(&commands, &ChannelCommands::selectionChanged, this, [this] {
        if (!m_leading && m_commands.selection().size() == 1)
            selectChannel(m_commands.selection().front());
    });
    expandGroups();
    showEmptyState();
    showStorageProblem();
}

DashboardPage::~DashboardPage()
{
    m_view->saveColumns();
}

QTreeView *DashboardPage::view() const
{
    return m_view;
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
    m_period->setObjectName(u"dashboardPeriod"_s);
    m_period->addSegment(tr("Current"), {}, tr("Statistics since they were last cleared"));
    m_period->addSegment(tr("Lifetime"), {}, tr("Statistics since the channel was created"));
    m_new = new MenuButton(tr("New channel"), header);
    m_new->setObjectName(u"dashboardNew"_s);
    auto *import = new QPushButton(tr("Import…"), header);
    import->setObjectName(u"dashboardImport"_s);
    connect(import, &QPushButton::clicked, this, &DashboardPage::importRequested);
    layout->addWidget(m_new);
    layout->addWidget(import);
    layout->addWidget(m_filter, 1);
    layout->addStretch();
    layout->addWidget(m_period);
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
    connect(columnsMenu, &QMenu::aboutToShow, this,
            [this, columnsMenu] { m_view->fillColumnsMenu(columnsMenu); });
    columns->setMenu(columnsMenu);
    columns->setText(columns->accessibleName());
    columns->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout->addWidget(columns);
    header->addCompactable(columns);
    return header;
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
    connect(m_view, &QTreeView::expanded, this,
            [this](const QModelIndex &index) { rememberFolded(index, false); });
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
    selectionChanged();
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
    m_reportedProblem.clear();
    showProblem();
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

void DashboardPage::showProblem()
{
    const QModelIndexList rows = selectedRowsOf(m_view);
    const ChannelSnapshot *channel = rows.size() == 1
        ? m_channels.find(rows.first().data(DashboardModel::ChannelIdRole).toString())
        : nullptr;
    if (!channel || channel->problem.isEmpty() || m_reportedProblem.contains(channel->problem)) {
        m_problem->dismiss();
        return;
    }
    const bool runs = channel->state == ChannelState::Started
        || channel->state == ChannelState::Paused;
    // If the saved revision is running, deploying it again would not help.
    const bool isCurrent = runs && !channel->isChangedSinceDeployed();
    const QString lead = (isCurrent  ? tr("%1 is running, but has a problem.")
                              : runs ? tr("%1 was not deployed.")
                                     : tr("%1 is not running."))
                             .arg(channel->name);
    if (m_problem->hasMessage() && m_problem->text() == lead + QLatin1Char(' ') + channel->problem)
        return;
    if (isCurrent)
        return m_problem->show(MessageBar::Kind::Warning, lead, channel->problem);
    m_problem->show(MessageBar::Kind::Error, lead, channel->problem,
                    {{tr("Redeploy"), [this, id = channel->id] {
                          m_commands.run(ChannelCommands::Command::Deploy, id);
                      }}});
}

void DashboardPage::showStorageProblem()
{
    const std::vector<ChannelSnapshot> &all = m_channels.all();
    const auto waiting = std::find_if(all.begin(), all.end(), [](const ChannelSnapshot &channel) {
        return !channel.storageProblem.isEmpty();
    });
    if (waiting == all.end()) {
        m_storageProblem->dismiss();
    } else if (!m_storageProblem->hasMessage()
               || !m_storageProblem->text().endsWith(waiting->storageProblem)) {
        m_storageProblem->show(MessageBar::Kind::Error, tr("New messages cannot be received."),
                               waiting->storageProblem);
    }
}

void DashboardPage::showAttention(const UndeliveredWork &work)
{
    m_model->setAttention(work.channels);
    qint64 failed = 0;
    for (const ChannelAttention &channel : work.channels)
        failed += channel.failed;
    QStringList parts;
    std::vector<NavigationTarget> targets;
    std::vector<MessageBar::Link> links;
    const auto add = [&](qint64 count, const QString &text, const QString &link,
                         const QString &filter) {
        if (count == 0)
            return;
        parts += text.arg(grouped(count));
        targets.push_back({PageId::Messages, {}, MessagesPlace{filter, QString()}});
        links.push_back(
            {link, [this, target = targets.back()] { Q_EMIT navigationRequested(target); }});
    };
    add(failed, tr("%1 failed and not resolved"), tr("Show failed"), u"outcome:failed"_s);
    add(work.warned(), tr("%1 with warnings"), tr("Show warnings"), u"has:warning"_s);
    const QString lead = tr("Messages: %1").arg(parts.join(u", "_s));
    if (targets.empty())
        m_attention->dismiss();
    else if (targets == m_attentionTargets)
        m_attention->setLead(lead);
    else
        m_attention->show(failed > 0 ? MessageBar::Kind::Error : MessageBar::Kind::Warning, lead,
                          {}, std::move(links));
    m_attentionTargets = std::move(targets);
}

void DashboardPage::showUndelivered(const UndeliveredWork &work)
{
    showAttention(work);
    std::set<UndeliveredStore> stores;
    std::vector<NavigationTarget> targets;
    std::vector<MessageBar::Link> links;
    for (const UndeliveredItem &item : work.items) {
        if (isInQueuedColumn(item, m_channels) || !stores.insert(item.store).second)
            continue;
        targets.push_back(UndeliveredFeed::target(item));
        links.push_back({UndeliveredFeed::label(item.store),
                         [this, target = targets.back()] { Q_EMIT navigationRequested(target); }});
    }
    const auto kind = work.failed() > 0 ? MessageBar::Kind::Error : MessageBar::Kind::Info;
    const QString lead = tr("Undelivered: %1 waiting, %2 failed")
                             .arg(grouped(work.waiting()), grouped(work.failed()));
    if (targets.empty())
        m_undelivered->dismiss();
    else if (targets == m_undeliveredTargets && kind == m_undelivered->kind())
        m_undelivered->setLead(lead); // Keeps the focus on a link, and screen readers quiet.
    else
        m_undelivered->show(kind, lead, {}, std::move(links));
    m_undeliveredTargets = std::move(targets);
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
    switch (proxyIndex.column()) {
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
