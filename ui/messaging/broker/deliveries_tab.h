// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class RowTable;
class SequenceDiagram;

/// Lists recent messages, and shows the steps in the delivery of the selected one.
class DeliveriesTab : public BrokerTab
{
    Q_OBJECT

public:
    DeliveriesTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    void showTraces();
    void showSelection();

    EmptyState *m_emptyState = nullptr;
    RowTable *m_table;
    SequenceDiagram *m_diagram;
    QAction *m_follow = nullptr;
    std::vector<broker::MessageTrace> m_traces;
};

} // namespace millrace::ui
