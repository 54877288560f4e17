// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class QueueBrowser;

/// Browses the dead message queue, and resends or deletes its messages.
class DeadMessagesTab : public BrokerTab
{
    Q_OBJECT

public:
    DeadMessagesTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    void deleteSelected();
    void deleteAll();

    QueueBrowser *m_browser;
    QAction *m_deleteAll = nullptr;
};

} // namespace millrace::ui
