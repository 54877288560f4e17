// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/coalesced_task.h"
#include "ui/common/core/page.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/workspace/endpoints/endpoint_dialogs.h"

class QMenu;
class QTimer;

namespace millrace::ui {

class ChannelList;
class EmptyState;
class EndpointTree;

/// The page "endpoints", which lists what the channels use outside the workspace, and changes what
/// stands for it. It reads the list repeatedly while it is visible. UI thread only.
class EndpointsPage : public Page
{
    Q_OBJECT

public:
    /// The services and `channels` must outlive this object.
    EndpointsPage(EndpointService &service, MessageService &messages, const ChannelList &channels,
                  Isolation isolation, QWidget *parent = nullptr);

    NavigationTarget location() const override { return {PageId::Endpoints}; }
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString helpKeyword() const override;

Q_SIGNALS:
    void sendRequested(const QString &channelId);
    void recordedCallsRequested(const QString &channelId);
    /// The user wants to see the messages of these channels that match `filter`.
    void searchRequested(const QString &filter, const std::vector<QString> &channelIds);
    /// Emitted after each change, because previews use the sample replies and the variables too.
    void surroundingsChanged();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    QLayout *makeHeading();
    void reload();
    void showList();
    void select(const EndpointPlace &place);
    QString nameOf(const EndpointUser &destination) const;

    /// Returns what can be done with `row`. The table shows the first.
    std::vector<MessageBar::Link> linksOf(const EndpointRow &row);
    void activateCell(int column);
    void showRowMenu();
    QMenu *makeMenu();
    void addHandlings(QMenu *menu, const EndpointRow &row);
    void addBehaviors(QMenu *menu, const EndpointRow &row);
    void addReplyCommands(QMenu *menu, const EndpointRow &row);
    void showVariableMenu(const EnvironmentVariable &variable);
    void chooseChannel(const std::vector<ChannelId> &ids,
                       void (EndpointsPage::*then)(const QString &));

    void editTarget(const EndpointRow &row);
    void saveRule(const EndpointRule &rule);
    void editReply(const EndpointUser &destination);
    void showSaved(const Result<void> &saved);
    void testRule(const EndpointRule &rule);
    void pollSource(const ChannelId &id);
    void openFolder(const Endpoint &folder);

    EndpointService &m_service;
    const ChannelList &m_channels;
    const Isolation m_isolation;
    EndpointDialogs m_dialogs;
    EndpointList m_list;
    CoalescedTask m_reading;
    std::optional<EndpointPlace> m_toSelect; ///< Waits for the next list.
    EndpointTree *m_tree;
    QLabel *m_status; ///< Says why the list is empty or out of date.
    MessageBar *m_bar;
    QTimer *m_timer;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
