// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "ui/monitor/panels/state_panel.h"

namespace millrace::ui {

class ChannelCommands;
class ChannelList;
class MessageBar;
class UndeliveredFeed;

/// The tool pane that lists the nonempty queues with the reason why they wait, and has the commands
/// for the selected one. Those are its QWidget::actions(). Undelivered messages in other stores
/// follow, with links to their pages.
///
/// If a refresh fails, the previous rows remain. UI thread only.
class QueuesPanel : public StatePanel
{
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    QueuesPanel(const EngineServices &services, const ChannelList &channels,
                const UndeliveredFeed &undelivered, ChannelCommands &commands,
                QWidget *parent = nullptr);

    /// Hides the errors, which may be about any patient, except for their category.
    void setMasked(bool isMasked);

protected:
    void read() override;
    void hideEvent(QHideEvent *event) override;

private:
    QAction *addCommand(const QString &id, const QString &text, const QString &iconName,
                        void (QueuesPanel::*run)(const QueueState &));
    QAction *addButton(const QString &id, const QString &text, const QString &iconName);
    void showQueues();
    void addStoreRows(UndeliveredItem item, std::vector<StateRow> &rows) const;
    StateRow storeRow(const UndeliveredItem &item) const;
    void updateActions();
    const QueueState *selected() const;
    const ConnectorSnapshot *connectorOf(const QueueState &queue) const;
    void retry(const QueueState &queue);
    void continueQueue(const QueueState &queue);
    void awaitRetry(const QFuture<Result<void>> &retry);
    void showOutlook(const QueueState *queue);
    void startOrStop(const QueueState &queue);
    void confirmTakeOut(const QueueState &queue);
    void takeOut(const TakeOutRequest &request);
    void confirmRemoval(const QueueState &queue);
    void remove(const QueueState &queue, Timestamp receivedBefore);

    MonitorService &m_monitorService;
    DeploymentService &m_deploymentService;
    MessageService &m_messageService;
    const ChannelList &m_channels;
    const UndeliveredFeed &m_undelivered;
    ChannelCommands &m_commands;
    MessageBar *m_bar;
    MessageBar *m_outlook; ///< Says what the selected queue will do next.
    QAction *m_continue;
    QAction *m_retry;
    QAction *m_startOrStop;
    QAction *m_show;
    QAction *m_takeOut;
    QAction *m_remove;
    std::vector<QueueState> m_queues;
    bool m_isMasked = false;
};

} // namespace millrace::ui
