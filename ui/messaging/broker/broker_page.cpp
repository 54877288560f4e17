// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/broker_page.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/text.h"
#include "ui/messaging/broker/audit_tab.h"
#include "ui/messaging/broker/clients_tab.h"
#include "ui/messaging/broker/dead_messages_tab.h"
#include "ui/messaging/broker/deliveries_tab.h"
#include "ui/messaging/broker/destinations_tab.h"
#include "ui/messaging/broker/document_types_tab.h"
#include "ui/messaging/broker/outbound_tab.h"
#include "ui/messaging/broker/settings_tabs.h"

#include <QAction>
#include <QBoxLayout>
#include <QToolButton>

namespace millrace::ui {

BrokerPage::BrokerPage(BrokerService &broker, PublisherService &publisher,
                       const MessagingWorkspace &workspace, QWidget *parent)
    : AdminPage(PageId::Broker, parent), m_broker(broker), m_publisher(publisher),
      m_workspace(workspace), m_feed(new BrokerFeed(broker, publisher, this))
{
    addControls();
    addTab(AdminTabId::Destinations, new DestinationsTab(context(), this));
    addTab(AdminTabId::DeadMessages, new DeadMessagesTab(context(), this));
    addTab(AdminTabId::Clients, new ClientsTab(context(), this));
    addTab(AdminTabId::Deliveries, new DeliveriesTab(context(), this));
    addTab(AdminTabId::Users, new BrokerUsersTab(context(), this));
    addTab(AdminTabId::BrokerSettings, new BrokerSettingsTab(context(), this));
    auto *types = new DocumentTypesTab(context(), this);
    connect(types, &DocumentTypesTab::sendRequested, this, &BrokerPage::sendRequested);
    addTab(AdminTabId::DocumentTypes, types);
    addTab(AdminTabId::OutboundStore, new OutboundTab(context(), this));
    addTab(AdminTabId::AuditLog, new AuditTab(context(), this));
    follow(m_feed);
}

BrokerContext BrokerPage::context() const
{
    return {m_broker, m_publisher, *m_feed, bar(), m_workspace};
}

void BrokerPage::addControls()
{
    m_state = new ColorLabel(Token::Text2, this);
    m_state->setObjectName(u"brokerState"_s);
    m_state->setFont(semibold(font()));
    m_url = new QLabel(this);
    m_url->setObjectName(u"brokerUrl"_s);
    m_url->setTextInteractionFlags(Qt::TextSelectableByMouse);
    commandRow()->addWidget(m_state);
    commandRow()->addWidget(m_url);
    QToolButton *button = addButton(commandRow(), u"switch"_s, tr("Put online"), u"start"_s);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_switch = button->defaultAction();
    connect(m_switch, &QAction::triggered, this, &BrokerPage::switchState);
}

void BrokerPage::showState()
{
    const broker::Status &status = m_feed->status();
    const bool isOnline = status.state == broker::State::Online;
    const bool isOffline = status.state == broker::State::Offline;
    m_state->setText(isOnline ? tr("Online") : isOffline ? tr("Offline") : tr("Stopped"));
    m_state->setColorToken(isOnline ? Token::Good : isOffline ? Token::Warning : Token::Text2);
    m_url->setText(status.url.isEmpty() ? tr("for this workspace only") : status.url);
    m_url->setVisible(isOnline);
    m_switch->setText(isOnline ? tr("Take offline") : tr("Put online"));
    m_switch->setIcon(icon(isOnline ? u"stop"_s : u"start"_s));

    qint64 dead = 0;
    for (const broker::DestinationStatus &destination : status.destinations)
        dead += destination.origin == broker::Origin::System ? destination.messages : 0;
    qint64 stored = 0;
    for (const publisher::ConnectionStatus &store : m_feed->stores())
        stored += store.storedDocuments;
    if (dead == m_deadMessages && stored == m_storedDocuments)
        return;
    m_deadMessages = dead;
    m_storedDocuments = stored;
    Q_EMIT statusTextChanged();
}

QString BrokerPage::outlineDetail(const NavigationTarget &part) const
{
    const auto *place = part.at<TabPlace>();
    qint64 count = 0;
    if (place && place->tab == AdminTabId::DeadMessages)
        count = m_deadMessages;
    else if (place && place->tab == AdminTabId::OutboundStore)
        count = m_storedDocuments;
    return count > 0 ? grouped(count) : QString();
}

QString BrokerPage::problem() const
{
    return m_feed->status().problem;
}

void BrokerPage::switchState()
{
    const bool isOnline = m_feed->status().state == broker::State::Online;
    whenReady(this, isOnline ? m_broker.goOffline() : m_broker.goOnline(),
              [this, isOnline](const Result<void> &switched) {
                  if (switched)
                      bar().dismiss();
                  else
                      bar().show(MessageBar::Kind::Error,
                                 isOnline ? tr("The broker did not go offline.")
                                          : tr("The broker did not go online."),
                                 switched.error().message);
                  m_feed->poll();
              });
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

} // namespace millrace::ui

#include "moc_broker_page.cpp"
