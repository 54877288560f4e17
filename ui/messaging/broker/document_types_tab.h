// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messaging/broker/broker_tab.h"

namespace millrace::ui {

class ContentPreview;
class RowTable;
class TypeChannels;

/// Lists and edits the document types, with the schema, publishers and subscribers of the selected
/// one.
class DocumentTypesTab : public BrokerTab
{
    Q_OBJECT

public:
    DocumentTypesTab(const BrokerContext &shared, QWidget *parent);

    void refresh() override;

Q_SIGNALS:
    /// Asks for the dialog that sends a message to a channel.
    void sendRequested(const QString &channelId);

private:
    void showTypes();
    void showSelection();
    void showChannels();
    void remove();

    RowTable *m_table;
    ContentPreview *m_schema;
    TypeChannels *m_channels;
    QList<QAction *> m_selectionCommands;
    std::vector<publisher::DocumentType> m_types;
};

} // namespace millrace::ui
