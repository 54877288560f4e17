// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/deployment_service.h"
#include "engine/api/message_service.h"
#include "engine/api/publisher_service.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"

#include <deque>
#include <functional>

namespace millrace::ui {

/// Creates channels from an example, a template or another channel.
///
/// All operations are asynchronous and report errors through failed(). A channel that fails to
/// deploy remains stored. UI thread only.
class ChannelMaker : public QObject
{
    Q_OBJECT

public:
    /// The services and `channels` must outlive this object.
    ChannelMaker(ChannelService &channelService, DeploymentService &deploymentService,
                 MessageService &messageService, ConfigurationService &configurationService,
                 PublisherService &publisherService, const ChannelList &channels,
                 QObject *parent = nullptr);

    /// Creates and deploys an example channel and sends it sample messages. An existing example is
    /// only deployed, since the user may have changed it. `folder` is created for its output
    /// unless it is empty.
    void makeExample(Example example, const QString &folder);
    /// Sends Example::Admissions 20 numbered messages, one after the other.
    void sendNumberedMessages();
    /// Sends Example::Broker 20 documents, numbered from `first`.
    void publishDocuments(qint64 first);
    /// Starts or stops the channel that Example::Admissions sends to.
    void switchExampleLab(ChannelAction action);
    /// Creates a channel and deploys it unless the template is blank or unfinished. `templateIndex`
    /// must be a valid index into offeredTemplates().
    void makeFromTemplate(int templateIndex, const TemplateValues &values);
    /// Creates `folder` unless it is empty, stores the `<channel>` element `document` and deploys
    /// it. Returns its ID, or why it was not stored. Emits no signal but failed(), if it is stored
    /// and cannot be deployed.
    QFuture<Result<ChannelId>> install(PropertyTree document, const QString &folder);
    /// Stores a copy of the channel under a new name without deploying it.
    void clone(const ChannelId &id);
    /// Returns an unused name such as "Lab copy" or "Lab copy 2".
    static QString copyName(const QString &name,
                            const std::function<bool(const QString &)> &isTaken);
    /// Imports the channel file `xml`, deploys the channel and sends it `messages` in order.
    void make(const QByteArray &xml, std::deque<QByteArray> messages = {});

Q_SIGNALS:
    /// Emitted when the channel is stored, before it is deployed.
    void made(const QString &channelId);
    /// Emitted when a blank or cloned channel is stored and should be opened in the editor.
    void editable(const QString &channelId);
    /// Emitted instead of editable() for a ChannelTemplate::unfinishedConnector.
    void unfinished(const QString &channelId, millrace::MetaDataId connector,
                    const QByteArray &key);
    /// Emitted when the channel is deployed and all messages have been sent.
    void finished(const QString &channelId);
    /// Reports an error with a headline and its cause.
    void failed(const QString &lead, const QString &reason);

private:
    void prepareFolder(const QString &folder, const std::function<void()> &next);
    /// Creates and deploys the channel that an example sends to, unless that is done.
    void prepareReceiver(const ChannelId &id, const QByteArray &xml,
                         const std::function<void()> &next);
    void prepareLab(const QString &folder, const std::function<void()> &next);
    /// Saves the document type of Example::Broker, unless it exists.
    void prepareDocumentType(const std::function<void()> &next);
    void installExample(Example example, const QString &folder);
    void storeCopy(const Result<QByteArray> &file);
    void copyWarningLevels(const ChannelId &from, const ChannelId &to);
    void openWhenStored(const QFuture<Result<ImportOutcome>> &stored,
                        std::optional<MetaDataId> connector = {}, const QByteArray &key = {});
    void deploy(const ChannelId &id, std::deque<QByteArray> messages,
                const QStringList &acceptedQueues = {});
    void sendInOrder(const ChannelId &id, std::deque<QByteArray> messages,
                     const std::function<void()> &next);

    ChannelService &m_channelService;
    DeploymentService &m_deploymentService;
    MessageService &m_messageService;
    ConfigurationService &m_configurationService;
    PublisherService &m_publisherService;
    const ChannelList &m_channels;
};

} // namespace millrace::ui
