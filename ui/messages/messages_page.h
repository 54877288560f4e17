// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/deployment_service.h"
#include "engine/api/message_service.h"
#include "engine/base/ids.h"
#include "engine/model/message/message_status.h"
#include "ui/common/core/page.h"

#include <optional>
#include <vector>

namespace millrace::ui {

class ChannelDocuments;
class ChannelList;
class MessageBrowser;
class SearchScopeButton;

/// Returns the target that opens a channel's Message Browser in its current state.
NavigationTarget targetForMessages(const ChannelId &channel);
/// Returns the target that shows one message.
NavigationTarget targetForMessage(const ChannelId &channel, MessageId message);
/// Returns the target that filters by `status` at one connector.
NavigationTarget targetForMessages(const ChannelId &channel, MessageStatus status,
                                   MetaDataId connector, const QString &connectorName);

/// Returns the target that searches all channels, or only `channels` if there are any.
NavigationTarget targetForSearch(const QString &filter,
                                 const std::vector<ChannelId> &channels = {});

/// Returns `target` without the filter of a Message Browser, which can hold patient data. Use this
/// before writing a target to disk.
NavigationTarget withoutMessageFilter(NavigationTarget target);

/// The page that hosts a MessageBrowser, which displays any errors. Without a channel, it searches
/// several. The constructor's references must outlive the page. UI thread only.
class MessagesPage : public Page
{
    Q_OBJECT

public:
    MessagesPage(ChannelService &channelService, DeploymentService &deploymentService,
                 MessageService &messageService, ConfigurationService &configurationService,
                 ChannelDocuments &documents, const ChannelList &channels, const ChannelId &channel,
                 QWidget *parent = nullptr);

    MessageBrowser *browser() const { return m_browser; }

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString statusText() const override;

Q_SIGNALS:
    /// Emitted before the page opens an editor whose preview should run on `message`.
    void sampleChosen(const QString &channelId, millrace::MessageId message);

private:
    void connectEditors(ChannelService &channelService, ConfigurationService &configurationService,
                        ChannelDocuments &documents);
    SearchScopeButton *addScopeButton(const ChannelId &channel);
    void listChanged();

    const ChannelList &m_channels;
    MessageBrowser *m_browser;
    SearchScopeButton *m_scope = nullptr; ///< Null on the page of one channel.
    QString m_name;
    MessageId m_wanted = 0; ///< Requested but not yet loaded.
};

} // namespace millrace::ui
