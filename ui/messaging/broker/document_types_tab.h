// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class ContentPreview;
class RowTable;

/// Lists and edits the document types, beside the schema of the selected one.
class DocumentTypesTab : public BrokerTab
{
    Q_OBJECT

public:
    DocumentTypesTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

private:
    void showTypes();
    void showSelection();
    void remove();

    RowTable *m_table;
    ContentPreview *m_schema;
    QList<QAction *> m_selectionCommands;
    std::vector<publisher::DocumentType> m_types;
};

} // namespace millrace::ui
