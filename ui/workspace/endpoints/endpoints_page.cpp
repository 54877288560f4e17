// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/endpoints_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/workspace/endpoints/endpoint_tree.h"

#include <QBoxLayout>
#include <QDesktopServices>
#include <QMenu>
#include <QTimer>
#include <QUrl>

#include <algorithm>

namespace millrace::ui {

namespace {

// Returns 0 if `place` does not mean `row`. Both roles can have an address, and a connector can
// have several endpoints, of which a simulated one is the likelier cause of a failure.
int matchOfEndpoint(const EndpointPlace &place, const EndpointRow &row)
{
    const auto isMeant = [&place](const EndpointUser &user) {
        return user.channel == place.channel && user.connector == place.connector;
    };
    const bool hasUser = std::ranges::any_of(row.users, isMeant);
    if (!place.address.isEmpty())
        return row.rule.endpoint.address == place.address ? 1 + int(hasUser) : 0;
    return hasUser ? 1 + int(row.handling == EndpointHandling::Simulated) : 0;
}

// Of several channels on one port, only one can run and take a message.
std::vector<ChannelId> preferringStarted(const std::vector<ChannelId> &ids,
                                         const ChannelList &channels)
{
    std::vector<ChannelId> started = ids;
    std::erase_if(started, [&channels](const ChannelId &id) {
        const ChannelSnapshot *channel = channels.find(id);
        return !channel || channel->state != ChannelState::Started;
    });
    return started.empty() ? ids : started;
}

std::vector<EndpointUser> simulatedDestinationsOf(const EndpointRow &row)
{
    std::vector<EndpointUser> users = row.users;
    std::erase_if(users, [&row](const EndpointUser &user) {
        return row.handling != EndpointHandling::Simulated
            || user.kind != EndpointUser::Kind::Connector || user.connector == sourceMetaDataId;
    });
    return users;
}

} // namespace

EndpointsPage::EndpointsPage(EndpointService &service, MessageService &messages,
                             const ChannelList &channels, Isolation isolation, QWidget *parent)
    : Page(parent), m_service(service), m_channels(channels), m_isolation(isolation),
      m_dialogs(service, messages, this, [this] { showSaved({}); }), m_tree(new EndpointTree(this)),
      m_status(new ElidedLabel(this)), m_bar(new MessageBar(this)), m_timer(new QTimer(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_status->setContentsMargins(scaled(12, this), 0, scaled(12, this), scaled(12, this));
    m_status->hide();
    m_bar->setObjectName(u"endpointNotice"_s);

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(makeHeading());
    column->addWidget(m_status);
    column->addWidget(m_tree, 1);
    m_empty = new EmptyState(u"plug"_s, tr("No endpoints yet"),
                             tr("The hosts, databases and folders that your channels use are "
                                "listed here."),
                             this);
    m_empty->setReplaced({m_tree});
    column->addWidget(m_empty, 1);

    connect(m_tree, &EndpointTree::clicked, this,
            [this](const QModelIndex &cell) { activateCell(cell.column()); });
    connect(m_tree, &EndpointTree::menuRequested, this, &EndpointsPage::showRowMenu);
    connect(m_timer, &QTimer::timeout, this, &EndpointsPage::reload);
    connect(&channels, &ChannelList::listChanged, this, &EndpointsPage::showList);
    onMaskChanged(this, [this] {
        m_bar->dismiss();
        showList();
    });
}

QLayout *EndpointsPage::makeHeading()
{
    auto *heading = new QLabel(tr("Endpoints"), this);
    heading->setFont(titleFont(font()));
    auto *summary = new ElidedLabel(this);
    summary->setForegroundRole(QPalette::PlaceholderText);

    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(12, this), scaled(16, this), scaled(12, this), scaled(16, this));
    row->setSpacing(scaled(24, this));
    row->addWidget(heading);
    row->addWidget(summary, 1);
    auto *variable = new LinkButton(tr("Set a variable…"), this);
    variable->setObjectName(u"setVariable"_s);
    variable->setToolTip(tr("Save a value that scripts get from System.getenv()"));
    connect(variable, &LinkButton::clicked, this, [this] { m_dialogs.editVariable({}); });
    row->addWidget(variable);
    if (m_isolation == Isolation::Isolated) {
        summary->setText(tr("Channels in this workspace reach only what you redirect. Their "
                            "settings stay unchanged."));
        return row;
    }

    summary->setText(tr("Channels in this workspace reach the real systems."));
    auto *map = new LinkButton(tr("Map a folder…"), this);
    connect(map, &LinkButton::clicked, this, [this] { m_dialogs.mapFolder(); });
    row->addWidget(map);
    return row;
}

void EndpointsPage::goTo(const NavigationTarget &location)
{
    if (const auto *place = location.at<EndpointPlace>())
        m_toSelect = *place;
    reload();
    m_tree->setFocus(Qt::OtherFocusReason);
}

QString EndpointsPage::title() const
{
    return tr("Endpoints");
}

QString EndpointsPage::iconName() const
{
    return u"plug"_s;
}

QString EndpointsPage::helpKeyword() const
{
    return u"The Endpoints page"_s;
}

void EndpointsPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    m_timer->start(std::chrono::seconds(2));
    reload();
}

void EndpointsPage::hideEvent(QHideEvent *event)
{
    Page::hideEvent(event);
    m_timer->stop();
}

void EndpointsPage::reload()
{
    if (!m_reading.tryStart())
        return;

    const auto take = [this](const Result<EndpointList> &list) {
        m_status->setText(list ? QString() : list.error().message);
        m_status->setVisible(!list);
        if (list)
            m_empty->setEmpty(list->rows.empty() && list->variables.empty());
        if (list && *list != m_list) {
            m_list = *list;
            showList();
        }

        if (m_reading.finish())
            reload();
        else if (list && m_toSelect)
            select(*std::exchange(m_toSelect, std::nullopt));
    };
    whenReady(this, m_service.endpoints(), take, [this] { m_reading.finish(); });
}

void EndpointsPage::showList()
{
    QStringList firstLinks;
    for (const EndpointRow &row : m_list.rows) {
        const std::vector<MessageBar::Link> links = linksOf(row);
        firstLinks += links.empty() ? QString() : links.front().text;
    }
    m_tree->showList(m_list, firstLinks, m_channels);
}

void EndpointsPage::select(const EndpointPlace &place)
{
    const auto best = std::ranges::max_element(m_list.rows, {},
                                               std::bind_front(matchOfEndpoint, place));
    if (best == m_list.rows.end() || matchOfEndpoint(place, *best) == 0) {
        m_tree->setCurrentItem(nullptr);
        return m_bar->show(MessageBar::Kind::Info, tr("No endpoint is listed for this failure."),
                           tr("Addresses from scripts and variables appear once they have been "
                              "used since the engine started."));
    }

    m_bar->dismiss();
    m_tree->setCurrentRow(size_t(best - m_list.rows.begin()));
}

std::vector<MessageBar::Link> EndpointsPage::linksOf(const EndpointRow &row)
{
    const EndpointRule &rule = row.rule;
    const std::vector<ChannelId> ids = channelsOfEndpoint(row);
    const bool isFolder = rule.endpoint.kind == Endpoint::Kind::Folder;
    const bool isRedirected = row.handling == EndpointHandling::Redirected;
    const auto search = [this, ids](const QString &filter) {
        return [this, ids, filter] { Q_EMIT searchRequested(filter, ids); };
    };

    std::vector<MessageBar::Link> links;
    if (row.waiting > 0)
        links.push_back({tr("%1 waiting").arg(grouped(row.waiting)), search(waitingTerm)});
    if (isRedirected && !isFolder)
        links.push_back({tr("Test"), [this, rule] { testRule(rule); }});
    for (const EndpointUser &user : simulatedDestinationsOf(row)) {
        if (!sampleReplyOf(m_list.replies, user.channel, user.connector).isEmpty()) {
            links.push_back({tr("Edit reply"), [this, user] { editReply(user); }});
            break;
        }
    }

    if (row.unanswered > 0 && !ids.empty()) {
        links.push_back({tr("%1 failed").arg(grouped(row.unanswered)),
                         search(causeTerm(u"simulated-endpoint"_s, Wanted::Present))});
    }
    if (row.replayed > 0 && !ids.empty()) {
        links.push_back({tr("Show"), [this, ids] {
                             chooseChannel(ids, &EndpointsPage::recordedCallsRequested);
                         }});
    }

    // Opening creates the folder, and a real one may only be waiting for its mount.
    if (isFolder && !row.here.isEmpty())
        links.push_back({tr("Open folder"), [this, rule] { openFolder(rule.endpoint); }});
    if (rule.endpoint.kind == Endpoint::Kind::Script)
        links.push_back({tr("Poll"), [this, rule] { pollSource(rule.endpoint.address); }});
    if (rule.endpoint.role == Endpoint::Role::Source && !ids.empty())
        links.push_back({tr("Send"), [this, ids] {
                             chooseChannel(preferringStarted(ids, m_channels),
                                           &EndpointsPage::sendRequested);
                         }});
    return links;
}

void EndpointsPage::activateCell(int column)
{
    if (const std::optional<size_t> variable = m_tree->currentVariable();
        variable && column == EndpointTree::LinkColumn)
        return m_dialogs.editVariable(m_list.variables[*variable].name);

    const std::optional<size_t> current = m_tree->currentRow();
    if (!current)
        return;

    const EndpointRow row = m_list.rows[*current];
    const EndpointLabels labels(row, m_list, m_channels);
    if (column == EndpointTree::LinkColumn) {
        if (const std::vector<MessageBar::Link> links = linksOf(row); !links.empty())
            links.front().action();
    } else if (column == EndpointTree::HandlingColumn && labels.acceptsTarget()) {
        QMenu *menu = makeMenu();
        addHandlings(menu, row);
        menu->popup(m_tree->menuPosition(EndpointTree::HandlingColumn));
    } else if (column == EndpointTree::DetailColumn && labels.acceptsBehavior()) {
        QMenu *menu = makeMenu();
        addBehaviors(menu, row);
        menu->popup(m_tree->menuPosition(EndpointTree::DetailColumn));
    } else if (column == EndpointTree::DetailColumn && !row.rule.target.isEmpty()) {
        editTarget(row);
    }
}

void EndpointsPage::showVariableMenu(const EnvironmentVariable &variable)
{
    const QString name = variable.name;
    QMenu *menu = makeMenu();
    menu->addAction(tr("Set value…"), this, [this, name] { m_dialogs.editVariable(name); });
    if (variable.isSaved) {
        menu->addAction(tr("Remove the saved value"), this, [this, name] {
            whenReady(this, m_service.saveVariable(name, std::nullopt),
                      [this](const Result<void> &saved) { showSaved(saved); });
        });
    }
    menu->popup(m_tree->menuPosition(EndpointTree::HandlingColumn));
}

void EndpointsPage::showRowMenu()
{
    if (const std::optional<size_t> variable = m_tree->currentVariable())
        return showVariableMenu(m_list.variables[*variable]);

    const std::optional<size_t> current = m_tree->currentRow();
    if (!current)
        return;

    const EndpointRow &row = m_list.rows[*current];
    const EndpointLabels labels(row, m_list, m_channels);
    QMenu *menu = makeMenu();
    for (const MessageBar::Link &link : linksOf(row))
        menu->addAction(link.text, this, link.action);
    if (labels.acceptsTarget())
        addHandlings(menu, row);
    if (labels.acceptsBehavior())
        addBehaviors(menu, row);

    if (menu->isEmpty())
        delete menu;
    else
        menu->popup(m_tree->menuPosition(EndpointTree::HandlingColumn));
}

QMenu *EndpointsPage::makeMenu()
{
    auto *menu = new QMenu(this);
    menu->setObjectName(u"endpointMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

void EndpointsPage::addHandlings(QMenu *menu, const EndpointRow &row)
{
    const auto edit = [this, row] { editTarget(row); };
    menu->addSeparator();
    if (row.rule.endpoint.kind == Endpoint::Kind::Listener) {
        menu->addAction(tr("Change address…"), this, edit);
        return;
    }

    if (!row.rule.target.isEmpty()) {
        const EndpointRule reset{.endpoint = row.rule.endpoint};
        menu->addAction(EndpointLabels(row, m_list, m_channels).defaultHandling(), this,
                        [this, reset] { saveRule(reset); });
    }
    menu->addAction(m_isolation == Isolation::Isolated ? tr("Redirect…") : tr("Map…"), this, edit);
}

void EndpointsPage::addBehaviors(QMenu *menu, const EndpointRow &row)
{
    using Behavior = EndpointRule::Behavior;
    menu->addSeparator();
    for (const Behavior behavior : {Behavior::Accepts, Behavior::Refuses, Behavior::IsDown}) {
        EndpointRule rule = row.rule;
        rule.behavior = behavior;
        QAction *action = menu->addAction(EndpointLabels::behavior(behavior), this,
                                          [this, rule] { saveRule(rule); });
        showAsExclusiveChoice(action);
        action->setChecked(behavior == row.rule.behavior);
    }
    addReplyCommands(menu, row);
}

void EndpointsPage::addReplyCommands(QMenu *menu, const EndpointRow &row)
{
    menu->addSeparator();
    for (const EndpointUser &user : simulatedDestinationsOf(row)) {
        menu->addAction(tr("Sample reply for %1…").arg(nameOf(user).replace(u'&', u"&&"_s)), this,
                        [this, user] { editReply(user); });
    }
}

QString EndpointsPage::nameOf(const EndpointUser &destination) const
{
    const ChannelSnapshot *channel = m_channels.find(destination.channel);
    if (!channel)
        return {};
    const auto connector = std::ranges::find(channel->connectors, destination.connector,
                                             &ConnectorSnapshot::metaDataId);
    return connector == channel->connectors.end()
        ? channel->name
        : u"%1 › %2"_s.arg(channel->name, connector->name);
}

void EndpointsPage::editReply(const EndpointUser &destination)
{
    const QByteArray content = sampleReplyOf(m_list.replies, destination.channel,
                                             destination.connector);
    m_dialogs.editReply({destination.channel, destination.connector, content}, nameOf(destination));
}

void EndpointsPage::showSaved(const Result<void> &saved)
{
    if (!saved)
        m_bar->show(MessageBar::Kind::Error, {}, saved.error().message);
    reload();
    Q_EMIT surroundingsChanged();
}

void EndpointsPage::chooseChannel(const std::vector<ChannelId> &ids,
                                  void (EndpointsPage::*then)(const QString &))
{
    if (ids.size() == 1)
        return (this->*then)(ids.front());

    QMenu *menu = makeMenu();
    for (const ChannelId &id : ids)
        menu->addAction(m_channels.name(id).replace(u'&', u"&&"_s), this,
                        [this, then, id] { (this->*then)(id); });
    menu->popup(m_tree->menuPosition(EndpointTree::LinkColumn));
}

void EndpointsPage::editTarget(const EndpointRow &row)
{
    m_bar->dismiss();
    m_dialogs.editTarget(row, {row, m_list, m_channels});
}

void EndpointsPage::saveRule(const EndpointRule &rule)
{
    m_bar->dismiss();
    whenReady(this, m_service.saveRule(rule, WaitingMessages::Undecided),
              [this](const Result<void> &saved) { showSaved(saved); });
}

void EndpointsPage::testRule(const EndpointRule &rule)
{
    m_bar->show(MessageBar::Kind::Info, tr("Connecting…"));
    whenReady(this, m_service.testRule(rule), [this, rule](const Result<void> &tested) {
        if (tested)
            return m_bar->show(MessageBar::Kind::Good, tr("Connected to %1.").arg(rule.target));
        m_bar->show(MessageBar::Kind::Error, tr("The connection to %1 failed.").arg(rule.target),
                    tested.error().message);
    });
}

void EndpointsPage::pollSource(const ChannelId &id)
{
    m_bar->show(MessageBar::Kind::Info, tr("Polling…"));
    whenReady(this, m_service.pollOnce(id), [this, id](const Result<void> &polled) {
        reload();
        if (!polled) { // The error of a script can quote a message.
            return m_bar->show(MessageBar::Kind::Error, tr("The poll failed."),
                               isMaskOn() ? QString() : polled.error().message);
        }
        const auto view = [this, id] { Q_EMIT navigationRequested({PageId::Messages, id}); };
        m_bar->show(MessageBar::Kind::Good,
                    tr("%1 has polled for messages.").arg(m_channels.name(id)), {},
                    {{tr("View messages"), view}});
    });
}

void EndpointsPage::openFolder(const Endpoint &folder)
{
    whenReady(this, m_service.createFolder(folder), [this](const Result<QString> &path) {
        const QString host = engineHost(*this);
        if (path && host.isEmpty() && QDesktopServices::openUrl(QUrl::fromLocalFile(*path)))
            return;

        const QString detail = path ? *path : path.error().message;
        const QString shown = isMaskOn() ? QString() : detail;
        if (path && !host.isEmpty())
            m_bar->show(MessageBar::Kind::Info, tr("The folder is on %1.").arg(host), shown);
        else
            m_bar->show(MessageBar::Kind::Error, tr("The folder cannot be opened."), shown);
    });
}

} // namespace millrace::ui

#include "moc_endpoints_page.cpp"
