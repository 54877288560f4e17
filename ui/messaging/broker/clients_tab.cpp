// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/clients_tab.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/widgets/text.h"

#include <QAction>
#include <QSplitter>

namespace millrace::ui {

ClientsTab::ClientsTab(const BrokerContext &shared, QWidget *parent) : BrokerTab(shared, parent)
{
    constexpr auto number = RowTable::Column::Number;
    m_connections = new RowTable(u"brokerConnections"_s, tr("Connections"),
                                 {{tr("Connection"), 100},
                                  {tr("Client ID"), 260},
                                  {tr("Address"), 150},
                                  {tr("User"), 100},
                                  {tr("Producers"), 90, number},
                                  {tr("Consumers"), 90, number},
                                  {tr("Since"), 120}},
                                 this);
    m_consumers = new RowTable(u"brokerConsumers"_s, tr("Consumers"),
                               {{tr("Consumer"), 100},
                                {tr("Client ID"), 260},
                                {tr("Queue or topic"), 180},
                                {tr("State"), 70},
                                {tr("Can receive"), 90, number},
                                {tr("Unacknowledged"), 90, number},
                                {tr("Acknowledged"), 90, number},
                                {tr("Selector"), 80}},
                               this);
    m_transactions = new RowTable(u"brokerTransactions"_s, tr("Transactions"),
                                  {{tr("Transaction"), 100},
                                   {tr("Client ID"), 260},
                                   {tr("Messages"), 90, number},
                                   {tr("Acknowledgements"), 90, number},
                                   {tr("Since"), 120}},
                                  this);
    m_close = addCommand(u"closeConnection"_s, tr("Close connection"), u"close"_s,
                         [this] { closeConnection(); });
    m_rollBack = addCommand(u"rollBack"_s, tr("Roll back"), u"undo"_s, [this] { rollBack(); });
    setBody(split(Qt::Vertical, {{m_connections, 3}, {m_consumers, 3}, {m_transactions, 2}}));
    m_emptyState = addEmptyState(u"plug"_s, {}, {});
    hideWhileEmpty({m_close, m_rollBack});
}

void ClientsTab::refresh()
{
    QHash<broker::ConnectionId, QString> clients;
    std::vector<StateRow> connections;
    for (const broker::ConnectionStatus &each : status().connections) {
        const QString key = QString::number(each.id);
        clients.insert(each.id, each.clientId);
        connections.push_back(
            {key,
             {key, each.clientId, each.address.isEmpty() ? tr("This workspace") : each.address,
              each.user, grouped(each.producers), grouped(each.consumers), shortTime(each.since)}});
    }

    std::vector<StateRow> consumers;
    for (const broker::ConsumerStatus &each : status().consumers) {
        const QString key = QString::number(each.id);
        consumers.push_back(
            {key,
             {key, clients.value(each.connection), each.destination.address(),
              each.isActive ? tr("Active") : tr("Backup"), grouped(each.credit),
              grouped(each.unacknowledged), grouped(each.acknowledged), each.selector}});
    }

    std::vector<StateRow> transactions;
    for (const broker::TransactionStatus &each : status().transactions) {
        const QString key = QString::number(each.id);
        transactions.push_back({key,
                                {key, clients.value(each.connection), grouped(each.sends),
                                 grouped(each.acknowledgements), shortTime(each.since)}});
    }

    m_close->setEnabled(!connections.empty());
    m_rollBack->setEnabled(!transactions.empty());
    explain(*m_emptyState, tr("No clients are connected"),
            tr("Channels and other programs appear here while they are connected to the broker."));
    setEmpty(connections.empty());
    m_consumers->setVisible(!consumers.empty());
    m_transactions->setVisible(!transactions.empty());
    m_connections->setRows(std::move(connections));
    m_consumers->setRows(std::move(consumers));
    m_transactions->setRows(std::move(transactions));
}

void ClientsTab::closeConnection()
{
    const QString key = m_connections->selectedKey();
    confirm(tr("Close connection %1?").arg(key),
            tr("Messages that it has not acknowledged will be delivered again."),
            tr("Close connection"), [this, key] {
                await(context().broker.closeConnection(key.toLongLong()),
                      tr("The connection was not closed."));
            });
}

void ClientsTab::rollBack()
{
    const QString key = m_transactions->selectedKey();
    confirm(tr("Roll back transaction %1?").arg(key),
            tr("What it sent is discarded, and what it received will be delivered again."),
            tr("Roll back"), [this, key] {
                await(context().broker.rollBack(key.toLongLong()),
                      tr("The transaction was not rolled back."));
            });
}

} // namespace millrace::ui

#include "moc_clients_tab.cpp"
