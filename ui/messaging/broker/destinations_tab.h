// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class QueueBrowser;
class RowTable;

/// Lists the queues, and the topics with their subscriptions. Browses the selected one.
class DestinationsTab : public BrokerTab
{
    Q_OBJECT

public:
    DestinationsTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    /// The selected row. The pointers are valid until the feed is updated.
    struct Selection
    {
        const broker::DestinationStatus *destination = nullptr; ///< Null for a subscription's row.
        /// For a destination's row, its subscription if it has exactly one.
        const broker::SubscriptionStatus *subscription = nullptr;
    };

    Selection selection() const;
    static StateRow rowOf(const broker::DestinationStatus &destination);
    static StateRow rowOf(const broker::SubscriptionStatus &subscription, const QString &prefix);
    void showSelection();
    void addPauseCommand();
    void purge();
    void remove();
    void removeMessages();

    RowTable *m_table;
    EmptyState *m_emptyState = nullptr;
    QueueBrowser *m_browser;
    QAction *m_edit = nullptr;
    QAction *m_pause = nullptr;
    QAction *m_purge = nullptr;
    QAction *m_remove = nullptr;
    QAction *m_send = nullptr;
    QAction *m_removeMessages = nullptr;
};

} // namespace millrace::ui
