// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"
#include "ui/messaging/broker/content_list.h"

class QComboBox;
class QLineEdit;

namespace millrace::ui {

/// Lists the publisher's audit log, and resubmits or deletes the documents that it holds.
class AuditTab : public BrokerTab
{
    Q_OBJECT

public:
    AuditTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    void load();
    ContentList::Rows rows() const;
    const publisher::AuditEntry *selected() const;
    void showContent();
    void updateCommands();
    void resubmit();
    void resubmitAll();
    void deleteDocument();

    ContentList *m_list;
    QComboBox *m_status;
    QLineEdit *m_type;
    QAction *m_resubmit = nullptr;
    QAction *m_delete = nullptr;
    std::vector<publisher::AuditEntry> m_entries;
};

} // namespace millrace::ui
