// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/dashboard_page.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/drop_down_button.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/menu_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/volume_chart.h"
#include "ui/monitor/dashboard/attention_list.h"
#include "ui/monitor/dashboard/dashboard_model.h"
#include "ui/monitor/dashboard/dashboard_view.h"
#include "ui/monitor/dashboard/volume_feed.h"
#include "ui/monitor/map/map_view.h"

#include <QActionGroup>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QScopedValueRollback>
#include <QSet>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString foldedKey = u"dashboard/foldedGroups"_s;
const QString showsMapKey = u"dashboard/showsMap"_s;
const QString periodKey = u"dashboard/period"_s;

constexpr double leastMapHeight = 200;
constexpr int maxChannelsBelowList = 20; // Closed groups can make a short list of a large site.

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
    return {PageId::Messages, id, MessagesPlace{filter.trimmed()}};
}

QToolButton *makeButton(QWidget *parent, const QString &name, const QString &text)
{
    auto *button = new QToolButton(parent);
    button->setObjectName(name);
    button->setAccessibleName(text);
    button->setFocusPolicy(Qt::TabFocus);
    return button;
}

// A double click on Stop must not also press Start, which takes its place.
class RowCommandButton : public QToolButton
{
public:
    using QToolButton::QToolButton;

protected:
    void mouseDoubleClickEvent(QMouseEvent *) override {}
};

} // namespace

DashboardPage::DashboardPage(const ChannelList &channels, MonitorService &monitor,
                             ChannelCommands &commands, QWidget *parent)
    : Page(parent), m_channels(channels), m_commands(commands),
      m_history(new VolumeFeed(monitor, channels, this)),
      m_model(new DashboardModel(channels, *m_history, this)), m_proxy(new DashboardProxy(this)),
      m_filter(new FilterEdit(u"filter"_s, tr("Name, tag, receiver, port…"), this)),
      m_attention(new AttentionList(channels, commands, this)), m_room(new QWidget(this)),
      m_view(new DashboardView(m_room)), m_noMatch(new QWidget(this)),
      m_noMatchText(new QLabel(m_noMatch))
{
    m_proxy->setSourceModel(m_model);
    m_proxy->setSortRole(DashboardModel::SortRole);
    m_view->setModel(m_proxy);
    m_view->setUpColumns();
    makeChartPane();
    connectView();

    auto *clear = new LinkButton(tr("Clear"), m_noMatch);
    connect(clear, &LinkButton::clicked, m_filter, &QLineEdit::clear);
    auto *noMatchLayout = new QHBoxLayout(m_noMatch);
    noMatchLayout->setContentsMargins(QMargins() + scaled(12, this));
    noMatchLayout->setSpacing(scaled(4, this));
    noMatchLayout->addWidget(m_noMatchText);
    noMatchLayout->addWidget(clear);
    noMatchLayout->addStretch();
    m_noMatch->setBackgroundRole(QPalette::Base);
    m_noMatch->setAutoFillBackground(true);

    auto *roomLayout = new QVBoxLayout(m_room);
    roomLayout->setContentsMargins(0, 0, 0, 0);
    roomLayout->setSpacing(0);
    roomLayout->addWidget(m_view, 1);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_header = makeHeader());
    layout->addWidget(m_attention);
    layout->addWidget(m_noMatch);
    layout->addWidget(m_room, 1);
    layout->addWidget(m_chartPane);

    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setFilterText(text);
        expandGroups();
        showEmptyState();
        selectionChanged(); // A selected group stands for the channels that are shown.
    });
    connect(m_attention, &AttentionList::navigationRequested, this, &Page::navigationRequested);
    connect(&channels, &ChannelList::groupsOrTagsChanged, m_view, &DashboardView::namesChanged);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        m_view->namesChanged();
        showEmptyState();
    });
    connect(m_attention, &AttentionList::itemSelected, this, &DashboardPage::selectRowOf);
    connect(&commands, &ChannelCommands::selectionChanged, this, &DashboardPage::followCommands);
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

void DashboardPage::addMap(const EngineServices &services)
{
    const MapView::List list{
        [this](const ChannelId &id) {
            return m_proxy->mapFromSource(m_model->indexOf(id)).isValid();
        },
        [this](const ChannelId &id) { return totalVolume(m_history->volume(id)).messages; }};
    m_map = new MapView(services, m_channels, m_commands, list, this);
    m_room->layout()->addWidget(m_map);
    m_room->installEventFilter(this);
    connect(m_view, &DashboardView::rowsLaidOut, this, &DashboardPage::shareRoom,
            Qt::QueuedConnection);
    connect(m_map, &MapView::drawn, this, &DashboardPage::shareRoom);
    connect(m_filter, &QLineEdit::textChanged, m_map->canvas(), &MapCanvas::resetZoom);
    connect(m_map->canvas(), &MapCanvas::navigationRequested, this, &Page::navigationRequested);
    connect(m_history, &VolumeFeed::changed, m_map->canvas()->viewport(),
            qOverload<>(&QWidget::update));
    connect(m_filter, &QLineEdit::textChanged, m_map, &MapView::filterChanged);
    connect(m_proxy, &QAbstractItemModel::rowsInserted, m_map, &MapView::filterChanged);
    connect(m_proxy, &QAbstractItemModel::rowsRemoved, m_map, &MapView::filterChanged);

    auto *views = new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive, this);
    views->setObjectName(u"dashboardViews"_s);
    views->addSegment(tr("List"));
    views->addSegment(tr("Map"));
    auto *header = static_cast<QBoxLayout *>(m_filter->parentWidget()->layout());
    header->insertWidget(header->indexOf(m_filter) + 1, views);

    auto *showMap = new QAction(tr("Map of channels"), this);
    showMap->setObjectName(u"dashboard.map"_s);
    showMap->setCheckable(true);
    addAction(showMap);
    connect(views, &SegmentedSwitch::currentChanged, showMap, &QAction::setChecked);
    connect(showMap, &QAction::toggled, this, [this, views](bool isOn) {
        views->setCurrent(isOn ? 1 : 0);
        QSettings().setValue(showsMapKey, isOn);
        m_showsMap = isOn;
        m_view->setFocusProxy(isOn ? m_map : nullptr);
        m_chartPane->hide();
        findChild<QWidget *>(u"dashboardColumns"_s)->setEnabled(!isOn);
        m_map->setPlace(isOn ? MapView::Place::Alone : MapView::Place::BelowList);
        shareRoom();
        if (isVisible())
            m_view->setFocus();
    });
    m_map->hide();
    showMap->setChecked(QSettings().value(showsMapKey).toBool());
}

// The map takes what the rows leave, unless that is too little or it cannot be drawn.
void DashboardPage::shareRoom()
{
    const int limit = m_room->height() - scaled(leastMapHeight, this);
    const int listHeight = m_view->heightOfRows(limit) + scaled(12, this);
    const int channels = shownChannelCount();
    const bool isShared = !m_showsMap && listHeight <= limit && channels > 0
        && channels <= maxChannelsBelowList && !m_map->hasProblem();
    m_view->setMaximumHeight(isShared ? listHeight : QWIDGETSIZE_MAX);
    m_view->setVisible(!m_showsMap);
    m_map->setVisible(m_showsMap || isShared);
}

int DashboardPage::shownChannelCount() const
{
    int count = 0;
    for (int row = 0; row < m_proxy->rowCount() && count <= maxChannelsBelowList; ++row) {
        const QModelIndex index = m_proxy->index(row, 0);
        const bool isGroup = dashboardRowKind(index) == DashboardModel::Kind::Group;
        count += isGroup ? m_proxy->rowCount(index) : 1;
    }
    return count;
}

bool DashboardPage::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_room && event->type() == QEvent::Resize)
        shareRoom();
    return Page::eventFilter(watched, event);
}

void DashboardPage::setStartPage(std::function<Page *(QWidget *)> make)
{
    m_makeStartPage = std::move(make);
    showEmptyState();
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
    m_filter->setMinimumWidth(scaled(84, this));
    m_filter->setMaximumWidth(scaled(350, this));
    m_new = new MenuButton(tr("New channel"), header);
    m_new->setObjectName(u"dashboardNew"_s);
    m_new->setAccessibleName(m_new->text());
    m_new->setIcon(icon(u"plus"_s));
    auto *import = new QPushButton(icon(u"import"_s), tr("Import…"), header);
    import->setAccessibleName(import->text());
    import->setObjectName(u"dashboardImport"_s);
    connect(import, &QPushButton::clicked, this, &DashboardPage::importRequested);
    layout->addWidget(m_new);
    layout->addWidget(import);
    layout->addWidget(m_filter, 1);
    addCommandButtons(header);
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
    connect(columnsMenu, &QMenu::aboutToShow, this,
            [this, columnsMenu] { m_view->fillColumnsMenu(columnsMenu); });
    columns->setMenu(columnsMenu);
    columns->setText(columns->accessibleName());
    columns->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout->addWidget(columns);
    header->addCompactable(columns);
    header->addCompactable(import);
    header->addCompactable(m_new);
    return header;
}

void DashboardPage::addCommandButtons(CompactRow *header)
{
    using enum ChannelCommands::Command;
    const auto add = [this, header](ChannelCommands::Command command) {
        auto *button = new RowCommandButton(header);
        button->setDefaultAction(m_commands.action(command));
        button->setObjectName(u"dashboard."_s + button->defaultAction()->objectName());
        button->setAccessibleName(button->defaultAction()->iconText());
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setFocusPolicy(Qt::TabFocus);
        header->layout()->addWidget(button);
        header->addCompactable(button);
        return button;
    };
    add(Edit);
    add(Messages);

    // Of these, only the first that applies is shown.
    const QList<QToolButton *> switches{add(Start), add(Stop), add(Deploy)};
    const auto showSwitch = [switches] {
        const auto usable = std::ranges::find_if(switches, [](const QToolButton *button) {
            return button->defaultAction()->isEnabled();
        });
        const QToolButton *shown = usable == switches.end() ? switches.first() : *usable;
        for (QToolButton *button : switches)
            button->setVisible(button == shown);
    };
    for (const QToolButton *button : switches)
        connect(button->defaultAction(), &QAction::enabledChanged, header, showSwitch);
    showSwitch();
}

QWidget *DashboardPage::makePeriodButton(QWidget *parent)
{
    using Period = DashboardModel::Period;
    struct Choice
    {
        QString text;
        VolumePeriod charts;
        Period counters = Period::Charts;
    };

    auto *menu = new QMenu(parent);
    auto *button = new DropDownButton(tr("Period"), menu, parent);
    button->setObjectName(u"dashboardPeriod"_s);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto *choices = new QActionGroup(menu);
    for (const Choice &choice :
         {Choice{tr("Last 6 hours"), VolumePeriod::SixHours},
          Choice{tr("Last 24 hours"), VolumePeriod::Day},
          Choice{tr("Last 7 days"), VolumePeriod::Week},
          Choice{tr("Last 30 days"), VolumePeriod::Month},
          Choice{tr("Since cleared"), VolumePeriod::Month, Period::SinceCleared},
          Choice{tr("Lifetime"), VolumePeriod::Month, Period::Lifetime}}) {
        const int index = int(choices->actions().size());
        QAction *action = choices->addAction(menu->addAction(choice.text));
        action->setCheckable(true);
        connect(action, &QAction::toggled, this, [this, button, choice](bool isOn) {
            if (!isOn)
                return;
            button->setChoice(choice.text);
            m_history->setPeriod(choice.charts);
            m_model->setPeriod(choice.counters);
        });
        connect(action, &QAction::triggered, this,
                [index] { QSettings().setValue(periodKey, index); });
        if (choice.counters == Period::SinceCleared) // No other period shows the effect.
            connect(&m_commands, &ChannelCommands::statisticsCleared, action,
                    [action] { action->setChecked(true); });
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

void DashboardPage::connectView()
{
    connect(m_view, &DashboardView::cellActivated, this, &DashboardPage::openCell);
    connect(m_view, &DashboardView::renameRequested, this,
            [this](const QString &id) { m_commands.run(ChannelCommands::Command::Rename, id); });
    connect(m_view, &DashboardView::tagClicked, m_filter, &QLineEdit::setText);
    connect(m_view, &DashboardView::hovered, this,
            [this](bool isOver) { m_proxy->setFrozen(isOver); });
    connect(m_view, &QWidget::customContextMenuRequested, this, &DashboardPage::showMenu);
    connect(m_view, &QTreeView::collapsed, this, [this](const QModelIndex &index) {
        rememberFolded(index, true);
        deselectChildren(index);
    });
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
    selectionChanged(); // Another page may have changed the selection of the commands.
    QMenu *menu = newContextMenu(this);
    const bool isGroup = dashboardRowKind(index) == DashboardModel::Kind::Group;
    if (!isGroup || m_proxy->hasChildren(index.siblingAtColumn(0)))
        m_commands.addTo(menu);
    if (const QString group = index.data(DashboardModel::GroupIdRole).toString();
        isGroup && !group.isEmpty()) {
        menu->addSeparator();
        Q_EMIT groupMenuFilled(menu, group);
    }
    menu->popup(m_view->viewport()->mapToGlobal(position));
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
    } else if (!m_commands.hasSelection() && !m_channels.all().empty()) {
        // Select a channel so that the commands have a target.
        m_commands.setSelection({m_channels.all().front().id});
    } else if (m_commands.selection().size() == 1 && !m_view->selectionModel()->hasSelection()) {
        selectChannel(m_commands.selection().front());
    }
    selectionChanged(); // The filter may hide that channel.
    if (!m_startPage)
        m_view->setFocus(Qt::OtherFocusReason);
}

QString DashboardPage::title() const
{
    return tr("Channels");
}

QString DashboardPage::iconName() const
{
    return u"columns"_s;
}

void DashboardPage::selectChannel(const ChannelId &id)
{
    const QModelIndex index = m_proxy->mapFromSource(m_model->indexOf(id));
    const QScopedValueRollback following(m_following, true);
    if (!index.isValid())
        return m_view->clearSelection();
    m_view->selectionModel()->setCurrentIndex(
        index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_view->scrollTo(index);
}

// Highlights what has been selected elsewhere. A page without a channel selects nothing, and the
// rows then stay selected for when the user comes back.
void DashboardPage::followCommands()
{
    const std::vector<ChannelId> &ids = m_commands.selection();
    if (m_leading || ids.empty())
        return;

    selectChannel(ids.front());
    QItemSelection rows;
    for (const ChannelId &id : ids) {
        if (const QModelIndex index = m_proxy->mapFromSource(m_model->indexOf(id)); index.isValid())
            rows.select(index, index);
    }
    const QScopedValueRollback following(m_following, true);
    m_view->selectionModel()->select(
        rows, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

// An item without a visible row, such as a certificate, leaves nothing selected.
void DashboardPage::selectRowOf(const AttentionItem &item)
{
    QModelIndex index = m_proxy->mapFromSource(m_model->indexOf(item.channelId));
    if (index.isValid() && item.metaDataId) {
        index = m_proxy
                    ->match(m_proxy->index(0, 0, index), DashboardModel::MetaDataIdRole,
                            *item.metaDataId, 1, Qt::MatchExactly)
                    .value(0);
    }

    const QScopedValueRollback following(m_followsAttention, true);
    m_view->selectionModel()->setCurrentIndex(
        index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_view->scrollTo(index); // This expands its parents.
    selectionChanged();
}

// Commands must not act on rows that are folded away.
void DashboardPage::deselectChildren(const QModelIndex &parent)
{
    QItemSelection hidden;
    for (const QModelIndex &row : selectedRowsOf(m_view)) {
        if (row.parent() == parent || row.parent().parent() == parent)
            hidden.select(row, row);
    }
    m_view->selectionModel()->select(hidden,
                                     QItemSelectionModel::Deselect | QItemSelectionModel::Rows);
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
    if (!m_followsAttention)
        m_attention->clearSelection();
    if (!isVisible() || m_following)
        return;

    std::vector<ChannelId> selection;
    std::vector<SelectedConnector> connectors;
    QSet<ChannelId> seen;
    const auto add = [&](const ChannelId &id) {
        if (!seen.contains(id))
            selection.push_back(id);
        seen.insert(id);
    };

    for (const QModelIndex &index : selectedRowsOf(m_view)) {
        const ChannelId id = index.data(DashboardModel::ChannelIdRole).toString();
        switch (dashboardRowKind(index)) {
        case DashboardModel::Kind::Channel: add(id); break;
        case DashboardModel::Kind::Connector:
            connectors.push_back({id, index.data(DashboardModel::MetaDataIdRole).toInt()});
            break;
        case DashboardModel::Kind::Group:
            for (int row = 0; row < m_proxy->rowCount(index); ++row)
                add(m_proxy->index(row, 0, index).data(DashboardModel::ChannelIdRole).toString());
            break;
        }
    }

    const QScopedValueRollback leading(m_leading, true);
    m_commands.setSelection(selection, connectors);
}

void DashboardPage::showAttention(const Attention &attention)
{
    m_model->setAttention(attention);
    m_attention->setItems(attention.items);
    if (m_map)
        m_map->setAttention(attention);
}

void DashboardPage::showEmptyState()
{
    const qint64 total = qint64(m_channels.all().size());
    m_noMatch->setVisible(m_proxy->rowCount() == 0 && total > 0);
    m_noMatchText->setText(
        tr("No channel matches: all %1 are hidden by “%2”.").arg(grouped(total), m_filter->text()));

    const bool showsStartPage = total == 0 && m_makeStartPage;
    if (showsStartPage == (m_startPage != nullptr))
        return;

    const bool hadFocus = isAncestorOf(window()->focusWidget());
    m_header->setVisible(!showsStartPage);
    m_room->setVisible(!showsStartPage);
    if (showsStartPage) {
        m_startPage = m_makeStartPage(this);
        m_filter->clear();
        m_chartPane->hide();
        static_cast<QBoxLayout *>(layout())->addWidget(m_startPage, 1);
        connect(m_startPage, &Page::navigationRequested, this, &Page::navigationRequested);
        return;
    }

    if (hadFocus)
        m_view->setFocus(Qt::OtherFocusReason);
    m_startPage->hide();
    std::exchange(m_startPage, nullptr)->deleteLater();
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
    const ChannelId channel = proxyIndex.data(DashboardModel::ChannelIdRole).toString();
    const int connector = proxyIndex.data(DashboardModel::MetaDataIdRole).toInt();
    const auto search = [&](const QString &filter) {
        Q_EMIT navigationRequested(messagesOfRow(proxyIndex, m_channels, filter));
    };

    const auto searchPeriod = [&](QStringList terms) {
        if (m_model->period() == DashboardModel::Period::Charts)
            terms << timeTerm(u"after"_s, totalVolume(m_history->volume(channel)).start);
        search(terms.join(u' '));
    };

    switch (proxyIndex.column()) {
    case DashboardModel::History:
        m_view->setCurrentIndex(proxyIndex);
        m_chartPane->show();
        layout()->activate();
        m_view->scrollTo(proxyIndex);
        return showChart();
    case DashboardModel::Waiting: return search(waitingTerm);
    case DashboardModel::Failed: return search(failedTerm);
    case DashboardModel::Warnings: return search(u"has:warning"_s);
    case DashboardModel::Received: return searchPeriod({});
    case DashboardModel::Filtered: return searchPeriod({u"status:F"_s});
    case DashboardModel::Sent: return searchPeriod({u"status:S"_s});
    case DashboardModel::Errors: return searchPeriod({u"status:E"_s});
    default:
        return Q_EMIT navigationRequested(
            {PageId::Channel, channel, connector < 0 ? Place() : ConnectorPlace{connector}});
    }
}

} // namespace millrace::ui

#include "moc_dashboard_page.cpp"
