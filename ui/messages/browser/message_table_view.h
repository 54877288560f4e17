// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/browser/message_table_model.h"

#include <QTreeView>

class QMenu;

namespace millrace::ui {

/// The Message Browser's table. It paints status chips, offers copy and filter actions, and keeps
/// its scroll position while rows are inserted at the top.
///
/// The model must be a MessageTableModel, which is not owned and reports load errors itself. UI
/// thread only.
class MessageTableView : public QTreeView
{
    Q_OBJECT

public:
    explicit MessageTableView(QWidget *parent = nullptr);

    void setModel(QAbstractItemModel *model) override;
    void reset() override;
    MessageTableModel *messages() const { return m_messages; }
    void setChannel(const ChannelConfig &channel) { m_channel = channel; }
    /// Appends `actions` to the context menu. They are not owned.
    void setActions(const QList<QAction *> &actions) { m_actions = actions; }
    /// Returns the sorted IDs of the messages whose own or connector rows are selected.
    std::vector<MessageId> selectedMessages() const;
    /// Returns the message ID of the current row, or 0 if there is none.
    MessageId currentMessage() const;
    int firstVisibleRow() const;
    /// Returns the last row that is visible or selected.
    int lastWantedRow() const;

Q_SIGNALS:
    void currentMessageChanged(millrace::MessageId id);
    /// The user chose a status chip or a connector row.
    void connectorChosen(millrace::MessageId id, millrace::MetaDataId connector);
    /// The user wants `terms` merged into the filter (see withFilterTerms()).
    void filterRequested(const QString &terms);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;
    void rowsInserted(const QModelIndex &parent, int start, int end) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void copyCell() const;
    void copyRows() const;
    void copyId() const;
    /// Returns the connector whose chip is at `position`, or null.
    const ConnectorSummary *chipAt(const QPoint &position) const;
    void addFilterActions(QMenu *menu, const QModelIndex &index, const ConnectorSummary *connector);
    void addFilterAction(QMenu *menu, const QString &text, const QString &terms);
    void applyMetrics();
    void setDelegates();

    QAbstractItemDelegate *m_chips;
    QAbstractItemDelegate *m_figures;
    MessageTableModel *m_messages = nullptr;
    MessageId m_current = 0;
    ChannelConfig m_channel;
    QList<QAction *> m_actions;
};

} // namespace millrace::ui
