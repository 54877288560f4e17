// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/undelivered.h"
#include "ui/commands/channel_commands.h"
#include "ui/core/page.h"

#include <QModelIndex>

class QLabel;
class QPushButton;
class QTreeView;

namespace millrace::ui {

class Activity;
class DashboardModel;
class DashboardProxy;
class DashboardView;
class FilterEdit;
class LinkButton;
class MessageBar;
class SegmentedSwitch;

/// The page "dashboard", which shows the state and statistics of all channels. A row opens its
/// editor, counters link to their messages, and the selection determines what ChannelCommands acts
/// on. An ItemPlace selects and expands a channel.
///
/// The selected channel's deployment error appears in a message bar on the page. UI thread only.
class DashboardPage : public Page
{
    Q_OBJECT

public:
    /// `channels`, `commands` and `activity` must outlive this object.
    DashboardPage(const ChannelList &channels, const Activity &activity, ChannelCommands &commands,
                  QWidget *parent = nullptr);
    ~DashboardPage() override;

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;

    /// Selects the channel's row without updating ChannelCommands.
    void selectChannel(const ChannelId &id);
    /// Expands the channel's row to show its connectors.
    void expandChannel(const ChannelId &id);
    QTreeView *view() const;
    /// Sets the menu of the button New channel.
    void setNewChannelMenu(QMenu *menu);
    /// Sums up `work` below the table, unless the column Queued already shows all of it.
    void showUndelivered(const UndeliveredWork &work);

Q_SIGNALS:
    /// Asks to open the Message Browser. Empty `statuses` and a `connector` of -1 match everything.
    void messagesRequested(const QString &channelId,
                           const std::vector<millrace::MessageStatus> &statuses, int connector);
    void importRequested();
    /// Lets the window add its commands to the context menu of a group.
    void groupMenuFilled(QMenu *menu, const QString &groupId);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void showAttention(const UndeliveredWork &work);
    QWidget *makeHeader();
    void makeConnectorActions();
    void connectView();
    void showMenu(const QPoint &position);
    void selectionChanged();
    void refreshConnectorActions();
    void runOnConnectors(ChannelCommands::ConnectorCommand command);
    void showProblem();
    void showStorageProblem();
    void showEmptyState();
    void openCell(const QModelIndex &proxyIndex);
    void expandGroups();
    void rememberFolded(const QModelIndex &group, bool isFolded);

    const ChannelList &m_channels;
    ChannelCommands &m_commands;
    DashboardModel *m_model;
    DashboardProxy *m_proxy;
    QPushButton *m_new = nullptr;
    FilterEdit *m_filter;
    SegmentedSwitch *m_period;
    DashboardView *m_view;
    QWidget *m_empty;
    QLabel *m_emptyText;
    LinkButton *m_emptyLink;
    MessageBar *m_problem;
    MessageBar *m_storageProblem;
    MessageBar *m_undelivered;
    MessageBar *m_attention;
    std::vector<NavigationTarget> m_attentionTargets;
    std::vector<NavigationTarget> m_undeliveredTargets; ///< Of the links in m_undelivered.
    QString m_reportedProblem; ///< Already shown by the window, until the selection changes.
    QAction *m_startConnector = nullptr;
    QAction *m_stopConnector = nullptr;
    bool m_following = false; ///< True while applying a selection made elsewhere.
    bool m_leading = false; ///< True while publishing this page's selection.
};

} // namespace millrace::ui
