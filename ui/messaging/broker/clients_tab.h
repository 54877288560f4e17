// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class RowTable;

/// Lists the broker's connections, consumers and open transactions.
class ClientsTab : public BrokerTab
{
    Q_OBJECT

public:
    ClientsTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    void closeConnection();
    void rollBack();

    EmptyState *m_emptyState = nullptr;
    RowTable *m_connections;
    RowTable *m_consumers;
    RowTable *m_transactions;
    QAction *m_close = nullptr;
    QAction *m_rollBack = nullptr;
};

} // namespace millrace::ui
