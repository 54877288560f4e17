// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/broker/broker_page.h"

#include "engine/base/literals.h"
#include "ui/broker/audit_tab.h"
#include "ui/broker/broker_dialogs.h"
#include "ui/broker/clients_tab.h"
#include "ui/broker/dead_messages_tab.h"
#include "ui/broker/deliveries_tab.h"
#include "ui/broker/destinations_tab.h"
#include "ui/broker/document_types_tab.h"
#include "ui/broker/outbound_tab.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/color_label.h"
#include "ui/widgets/compact_row.h"
#include "ui/widgets/error_line.h"
#include "ui/widgets/text.h"

#include <QAction>
#include <QBoxLayout>
#include <QStackedWidget>
#include <QTabBar>
#include <QTimer>
#include <QToolButton>

namespace millrace::ui {

namespace {

constexpr int deadMessagesTab = 1;
constexpr int outboundStoreTab = 5;

QString withCount(const QString &title, qint64 count)
{
    return count > 0 ? u"%1 (%2)"_s.arg(title, grouped(count)) : title;
}

} // namespace

BrokerPage::BrokerPage(BrokerService &broker, PublisherService &publisher, QWidget *parent)
    : Page(parent), m_broker(broker), m_publisher(publisher),
      m_feed(new BrokerFeed(broker, publisher, this)), m_timer(new QTimer(this)),
      m_bar(new MessageBar(this)), m_problem(new ErrorLine(this))
{
    setObjectName(u"brokerPage"_s);
    m_bar->setObjectName(u"brokerBar"_s);
    m_problem->setObjectName(u"brokerProblem"_s);
    m_problem->setContentsMargins(0, 0, 0, scaled(6, this));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(makeTabRow());
    layout->addLayout(makeCommandRow());
    auto *problemRow = new QHBoxLayout;
    problemRow->setContentsMargins(scaled(12, this), 0, scaled(12, this), 0);
    problemRow->addWidget(m_problem);
    layout->addLayout(problemRow);
    m_bodies = new QStackedWidget(this);
    layout->addWidget(m_bar); // Above the tabs' content, which can be taller than the window.
    layout->addWidget(m_bodies, 1);

    addTab(u"destinations"_s, tr("Destinations"), new DestinationsTab(context(), this));
    addTab(u"dead"_s, tr("Dead messages"), new DeadMessagesTab(context(), this));
    addTab(u"clients"_s, tr("Clients"), new ClientsTab(context(), this));
    addTab(u"deliveries"_s, tr("Deliveries"), new DeliveriesTab(context(), this));
    addTab(u"types"_s, tr("Document types"), new DocumentTypesTab(context(), this));
    addTab(u"outbound"_s, tr("Outbound store"), new OutboundTab(context(), this));
    addTab(u"audit"_s, tr("Audit log"), new AuditTab(context(), this));

    connect(m_tabBar, &QTabBar::currentChanged, this, [this] {
        m_bar->dismiss();
        showTab();
        Q_EMIT moved();
    });
    connect(m_timer, &QTimer::timeout, m_feed, &BrokerFeed::poll);
    connect(m_feed, &BrokerFeed::updated, this, &BrokerPage::showState);
    showTab();
}

BrokerContext BrokerPage::context() const
{
    return {m_broker, m_publisher, *m_feed, *m_bar, *m_mask};
}

QToolButton *BrokerPage::addButton(QBoxLayout *row, const QString &id, const QString &text,
                                   const QString &symbol)
{
    auto *action = new QAction(icon(symbol), text, this);
    action->setObjectName(u"broker."_s + id);
    addAction(action);
    auto *button = new QToolButton(this);
    button->setDefaultAction(action);
    button->setFocusPolicy(Qt::TabFocus);
    row->addWidget(button);
    return button;
}

QLayout *BrokerPage::makeTabRow()
{
    auto *row = new QHBoxLayout;
    row->setContentsMargins(0, 0, scaled(8, this), 0);
    row->setSpacing(scaled(2, this));
    m_tabBar = new QTabBar(this);
    m_tabBar->setObjectName(u"brokerTabs"_s);
    m_tabBar->setAccessibleName(tr("Parts of the Broker page"));
    m_tabBar->setProperty("tabEdge", Qt::BottomEdge);
    m_tabBar->setExpanding(false);
    m_tabBar->setDrawBase(false);
    row->addWidget(m_tabBar, 1);
    setFocusProxy(m_tabBar);
    m_mask = addButton(row, u"mask"_s, tr("Mask"), u"mask"_s)->defaultAction();
    m_mask->setCheckable(true);
    m_mask->setToolTip(tr("Hide patient data in messages and documents"));
    connect(m_mask, &QAction::toggled, this, &Page::maskingChanged);
    connect(addButton(row, u"users"_s, tr("Broker users…"), u"lock"_s)->defaultAction(),
            &QAction::triggered, this, &BrokerPage::editUsers);
    connect(addButton(row, u"settings"_s, tr("Broker settings…"), u"settings"_s)->defaultAction(),
            &QAction::triggered, this, &BrokerPage::editSettings);
    return row;
}

QLayout *BrokerPage::makeCommandRow()
{
    m_toolRows = new QStackedWidget(this);
    m_toolRows->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_state = new ColorLabel(Token::Text2, this);
    m_state->setObjectName(u"brokerState"_s);
    m_state->setFont(semibold(font()));
    m_url = new QLabel(this);
    m_url->setObjectName(u"brokerUrl"_s);
    m_url->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(0, 0, scaled(8, this), 0);
    row->setSpacing(scaled(8, this));
    row->addWidget(m_toolRows, 1);
    row->addWidget(m_state);
    row->addWidget(m_url);
    QToolButton *button = addButton(row, u"switch"_s, tr("Put online"), u"start"_s);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_switch = button->defaultAction();
    connect(m_switch, &QAction::triggered, this, &BrokerPage::switchState);
    return row;
}

void BrokerPage::addTab(const QString &id, const QString &title, BrokerTab *tab)
{
    m_tabs << tab;
    m_tabBar->setTabData(m_tabBar->addTab(title), id);
    m_toolRows->addWidget(tab->tools());
    m_bodies->addWidget(tab);
    addActions(tab->actions());
}

void BrokerPage::showTab()
{
    const int current = m_tabBar->currentIndex();
    m_toolRows->setCurrentIndex(current);
    m_bodies->setCurrentIndex(current);
    // Commands must not apply to a selection that the user cannot see.
    for (int index = 0; index < m_tabs.size(); ++index) {
        for (QAction *action : m_tabs[index]->actions())
            action->setVisible(index == current);
    }
    showState();
}

void BrokerPage::showState()
{
    const broker::Status &status = m_feed->status();
    const bool isOnline = status.state == broker::State::Online;
    const bool isOffline = status.state == broker::State::Offline;
    m_state->setText(isOnline ? tr("Online") : isOffline ? tr("Offline") : tr("Stopped"));
    m_state->setColorToken(isOnline ? Token::Good : isOffline ? Token::Warning : Token::Text2);
    m_url->setText(status.url);
    m_url->setVisible(!status.url.isEmpty());
    m_switch->setText(isOnline ? tr("Take offline") : tr("Put online"));
    m_switch->setIcon(icon(isOnline ? u"stop"_s : u"start"_s));
    m_problem->setText(m_feed->error().isEmpty() ? status.problem : m_feed->error());
    m_problem->setVisible(!m_problem->text().isEmpty());

    qint64 dead = 0;
    for (const broker::DestinationStatus &destination : status.destinations)
        dead += destination.origin == broker::Origin::System ? destination.messages : 0;
    qint64 stored = 0;
    for (const publisher::ConnectionStatus &store : m_feed->stores())
        stored += store.storedDocuments;
    m_tabBar->setTabText(deadMessagesTab, withCount(tr("Dead messages"), dead));
    m_tabBar->setTabText(outboundStoreTab, withCount(tr("Outbound store"), stored));
    m_tabs[m_tabBar->currentIndex()]->refresh();
}

void BrokerPage::switchState()
{
    const bool isOnline = m_feed->status().state == broker::State::Online;
    whenReady(this, isOnline ? m_broker.goOffline() : m_broker.goOnline(),
              [this, isOnline](const Result<void> &switched) {
                  if (switched)
                      m_bar->dismiss();
                  else
                      m_bar->show(MessageBar::Kind::Error,
                                  isOnline ? tr("The broker did not go offline.")
                                           : tr("The broker did not go online."),
                                  switched.error().message);
                  m_feed->poll();
              });
}

void BrokerPage::editSettings()
{
    whenReady(this, m_broker.settings(), [this](const Result<broker::Settings> &settings) {
        if (settings)
            BrokerDialogs::editSettings(context(), *settings, this);
        else
            m_bar->show(MessageBar::Kind::Error, settings.error().message);
    });
}

void BrokerPage::editUsers()
{
    whenReady(this, m_broker.settings(), [this](const Result<broker::Settings> &settings) {
        if (settings)
            BrokerDialogs::editUsers(context(), settings->users, this);
        else
            m_bar->show(MessageBar::Kind::Error, settings.error().message);
    });
}

void BrokerPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    m_feed->poll();
    m_timer->start(std::chrono::seconds(1));
}

void BrokerPage::hideEvent(QHideEvent *event)
{
    Page::hideEvent(event);
    m_timer->stop();
}

NavigationTarget BrokerPage::location() const
{
    return {u"broker"_s, {}, {m_tabBar->tabData(m_tabBar->currentIndex()).toString()}};
}

void BrokerPage::goTo(const NavigationTarget &location)
{
    for (int index = 0; index < m_tabBar->count(); ++index) {
        if (m_tabBar->tabData(index).toString() == location.subpath.value(0))
            m_tabBar->setCurrentIndex(index);
    }
}

QString BrokerPage::title() const
{
    return tr("Broker");
}

QString BrokerPage::iconName() const
{
    return u"stack"_s;
}

QString BrokerPage::helpKeyword() const
{
    return u"The Broker page"_s;
}

bool BrokerPage::isMasking() const
{
    return m_mask->isChecked();
}

} // namespace millrace::ui

#include "moc_broker_page.cpp"
