// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class ContentList;
class RowTable;

/// Lists and edits the publisher's connections. Browses the outbound store of the
/// selected one.
class OutboundTab : public BrokerTab
{
    Q_OBJECT

public:
    OutboundTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    QString stateText(const publisher::ConnectionStatus &store) const;
    void showSelection();
    void loadDocuments();
    void edit();
    void remove();

    RowTable *m_table;
    ContentList *m_documents;
    QAction *m_edit = nullptr;
    QAction *m_remove = nullptr;
};

} // namespace millrace::ui
