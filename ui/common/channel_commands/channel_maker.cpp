// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/channel_maker.h"

#include "engine/authoring/adt_example.h"
#include "engine/authoring/broker_address.h"
#include "engine/authoring/broker_example.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/messaging_channels.h"
#include "engine/base/shared_promise.h"
#include "engine/base/when_ready.h"
#include "engine/model/errors/warning_levels.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/diff/deploy_review.h"
#include "ui/common/document/channel_edits.h"

#include <QUuid>

namespace millrace::ui {

namespace adt_example = authoring::adt_example;

ChannelMaker::ChannelMaker(ChannelService &channelService, DeploymentService &deploymentService,
                           MessageService &messageService,
                           ConfigurationService &configurationService,
                           PublisherService &publisherService, const ChannelList &channels,
                           QObject *parent)
    : QObject(parent), m_channelService(channelService), m_deploymentService(deploymentService),
      m_messageService(messageService), m_configurationService(configurationService),
      m_publisherService(publisherService), m_channels(channels)
{}

void ChannelMaker::makeExample(Example example, const QString &folder)
{
    prepareFolder(folder, [this, example, folder] {
        if (example != Example::Broker)
            return installExample(example, folder);
        // A topic drops what is published before its first subscription exists.
        prepareDocumentType([this, folder] {
            prepareReceiver(exampleSubscriberId(),
                            authoring::broker_example::subscriberFile(folder),
                            [this, folder] { installExample(Example::Broker, folder); });
        });
    });
}

void ChannelMaker::installExample(Example example, const QString &folder)
{
    if (const ChannelSnapshot *existing = m_channels.find(exampleChannelId(example))) {
        const ChannelId id = existing->id;
        const bool isDeployed = existing->state != ChannelState::Undeployed;
        Q_EMIT made(id);
        const auto deployExample = [this, id] {
            whenReviewed(
                m_deploymentService, {id}, this,
                [this, id](const QStringList &acceptedQueues) { deploy(id, {}, acceptedQueues); });
        };
        if (!isDeployed && example == Example::Admissions && m_channels.find(exampleLabId()))
            prepareLab(folder, deployExample);
        else if (!isDeployed)
            deployExample();
        return;
    }

    if (example == Example::Broker) {
        const std::vector<QByteArray> documents = authoring::broker_example::documents(1);
        return make(authoring::broker_example::publisherFile(),
                    {documents.begin(), documents.end()});
    }
    std::deque<QByteArray> messages;
    for (const SampleMessage &sample : sampleMessages()) {
        if (std::ssize(messages) < adt_example::sampleCount)
            messages.push_back(sample.content);
    }

    const auto makeOnPort = [this, example, folder, messages](int port) {
        if (example == Example::Admissions)
            make(adt_example::channelFile(port, folder,
                                          m_channelService.channelConfig(exampleLabId())),
                 messages);
        else
            make(exampleChannel(port, example, folder), messages);
    };
    const auto choosePort = [this, example, makeOnPort] {
        whenReady(this, m_channelService.findFreePort(defaultPortOf(example)), makeOnPort);
    };
    if (example == Example::Admissions)
        prepareLab(folder, choosePort);
    else
        choosePort();
}

void ChannelMaker::prepareLab(const QString &folder, const std::function<void()> &next)
{
    whenReady(this, m_channelService.findFreePort(adt_example::firstLabPort),
              [this, folder, next](int port) {
                  prepareReceiver(exampleLabId(), adt_example::labFile(port, folder), next);
              });
}

void ChannelMaker::sendNumberedMessages()
{
    const std::vector<QByteArray> messages = adt_example::numberedMessages();
    sendInOrder(exampleChannelId(), {messages.begin(), messages.end()}, [] {});
}

void ChannelMaker::publishDocuments(qint64 first)
{
    const std::vector<QByteArray> documents = authoring::broker_example::documents(first);
    sendInOrder(exampleChannelId(Example::Broker), {documents.begin(), documents.end()}, [] {});
}

void ChannelMaker::switchExampleLab(ChannelAction action)
{
    const auto report = [this](const Result<void> &switched) {
        if (!switched)
            Q_EMIT failed(tr("The lab could not be started or stopped."), switched.error().message);
    };
    whenReviewed(m_deploymentService, {exampleLabId()}, this,
                 [this, action, report](const QStringList &acceptedQueues) {
                     whenReady(this,
                               m_deploymentService.apply(action, exampleLabId(), acceptedQueues),
                               report);
                 });
}

void ChannelMaker::prepareDocumentType(const std::function<void()> &next)
{
    const auto onSaved = [this, next](const Result<void> &saved) {
        if (saved)
            next();
        else
            Q_EMIT failed(tr("The channel could not be created."), saved.error().message);
    };
    whenReady(this, m_publisherService.documentTypes(),
              [this, onSaved](const Result<std::vector<publisher::DocumentType>> &types) {
                  const publisher::DocumentType type = exampleDocumentType();
                  if (!types)
                      onSaved(types.error());
                  else if (std::ranges::count(*types, type.name, &publisher::DocumentType::name)
                           > 0)
                      onSaved({});
                  else
                      whenReady(this, m_publisherService.saveDocumentType(type, Unconditional()),
                                onSaved);
              });
}

void ChannelMaker::prepareReceiver(const ChannelId &id, const QByteArray &xml,
                                   const std::function<void()> &next)
{
    const auto then = [this](std::function<void()> step) {
        return [this, step](const auto &result) {
            if (result)
                step();
            else
                Q_EMIT failed(tr("The channel could not be created."), result.error().message);
        };
    };

    const auto deployReceiver = [this, id, then, next](const QStringList &acceptedQueues) {
        whenReady(this, m_deploymentService.apply(ChannelAction::Deploy, id, acceptedQueues),
                  then(next));
    };

    const ChannelSnapshot *receiver = m_channels.find(id);
    if (!receiver)
        whenReady(this, m_channelService.importXml(xml),
                  then([deployReceiver] { deployReceiver({}); }));
    else if (receiver->state == ChannelState::Undeployed)
        whenReviewed(m_deploymentService, {id}, this, deployReceiver);
    else
        next();
}

void ChannelMaker::prepareFolder(const QString &folder, const std::function<void()> &next)
{
    if (folder.isEmpty())
        return next();
    whenReady(this, m_channelService.createFolder(folder),
              [this, next](const Result<void> &created) {
                  if (created)
                      next();
                  else
                      Q_EMIT failed(tr("The channel was not created."), created.error().message);
              });
}

void ChannelMaker::makeFromTemplate(int templateIndex, const TemplateValues &values)
{
    const ChannelTemplate chosen = offeredTemplates()[size_t(templateIndex)];
    PropertyTree channel = authoring::channelFrom(authoring::channelRecipe(chosen.recipe), values);
    for (const QByteArray settings :
         {authoring::sourceSettingsPath, authoring::destinationSettingsPath}) {
        if (PropertyTree *queue = channel.find(
                QByteArray(settings + authoring::destinationNameKey)))
            queue->text.clear(); // The user chooses it in the editor.
    }
    setMetaDataColumns(channel, m_configurationService.workspaceSettings().newChannelColumns);
    prepareFolder(values.folder, [this, chosen, xml = writeProperties(channel)] {
        if (chosen.isBlank || chosen.unfinishedConnector)
            openWhenStored(m_channelService.importXml(xml), chosen.unfinishedConnector,
                           authoring::channelRecipe(chosen.recipe).openKey);
        else
            make(xml);
    });
}

QFuture<Result<ChannelId>> ChannelMaker::install(PropertyTree document, const QString &folder)
{
    setMetaDataColumns(document, m_configurationService.workspaceSettings().newChannelColumns);
    const SharedPromise<Result<ChannelId>> promise;
    const auto deployStored = [this, promise](const Result<ImportOutcome> &stored) {
        if (!stored)
            return promise(stored.error());
        if (stored->channels.empty())
            return promise(Error{ErrorCode::Invalid, tr("The channel could not be created.")});
        const ChannelId id = stored->channels.front();
        whenReady(this, m_deploymentService.apply(ChannelAction::Deploy, id),
                  [this, promise, id](const Result<void> &deployed) {
                      promise(id);
                      if (!deployed)
                          Q_EMIT failed(tr("The channel was created but could not be deployed."),
                                        deployed.error().message);
                  });
    };
    whenReady(this,
              folder.isEmpty() ? readyFuture(Result<void>())
                               : m_channelService.createFolder(folder),
              [this, promise, deployStored,
               xml = writeProperties(document)](const Result<void> &created) {
                  if (created)
                      whenReady(this, m_channelService.importXml(xml), deployStored);
                  else
                      promise(created.error());
              });
    return promise.future();
}

void ChannelMaker::clone(const ChannelId &id)
{
    whenReady(this, m_channelService.exportChannel(id),
              [this](const Result<QByteArray> &file) { storeCopy(file); });
}

void ChannelMaker::storeCopy(const Result<QByteArray> &file)
{
    Result<ChannelConfig> copy = file ? authoring::readChannelFile(*file)
                                      : Result<ChannelConfig>(file.error());
    if (!copy) {
        Q_EMIT failed(tr("The channel could not be cloned."), copy.error().message);
        return;
    }
    const QString name = copyName(
        copy->name, [this](const QString &taken) { return !m_channels.idOf(taken).isEmpty(); });
    copy->document.set("id", QUuid::createUuid().toByteArray(QUuid::WithoutBraces));
    copy->document.set("name", name.toUtf8());
    copy->document.set("revision", "1");
    const QByteArray xml = writeProperties(copy->document);
    const ChannelSnapshot *original = m_channels.find(copy->id);
    const auto stored = original && !original->needsReview
        ? m_channelService.importXml(xml)
        : m_channelService.importUntrusted(xml, {});
    whenReady(this, stored, [this, from = copy->id](const Result<ImportOutcome> &result) {
        if (result && !result->channels.empty())
            copyWarningLevels(from, result->channels.front());
    });
    openWhenStored(stored);
}

void ChannelMaker::copyWarningLevels(const ChannelId &from, const ChannelId &to)
{
    const WorkspaceSettings original = m_configurationService.workspaceSettings();
    WorkspaceSettings settings = original;
    for (const ChosenLevel &each : chosenLevels(original.warningLevels)) {
        if (each.channelId == from)
            settings.warningLevels = withLevel(settings.warningLevels, to, each.code, each.level);
    }
    if (settings == original)
        return;

    whenReady(this, m_configurationService.saveWorkspaceSettings(settings, original),
              [this](const Result<void> &saved) {
                  if (!saved)
                      Q_EMIT failed(tr("The warning levels could not be copied."),
                                    saved.error().message);
              });
}

QString ChannelMaker::copyName(const QString &name,
                               const std::function<bool(const QString &)> &isTaken)
{
    QString copy = tr("%1 copy").arg(name);
    for (int number = 2; isTaken(copy); ++number)
        copy = tr("%1 copy %2").arg(name).arg(number);
    return copy;
}

void ChannelMaker::openWhenStored(const QFuture<Result<ImportOutcome>> &stored,
                                  std::optional<MetaDataId> connector, const QByteArray &key)
{
    whenReady(this, stored, [this, connector, key](const Result<ImportOutcome> &result) {
        if (!result.ok() || result->channels.empty())
            Q_EMIT failed(tr("The channel could not be created."),
                          result.ok() ? QString() : result.error().message);
        else if (connector)
            Q_EMIT unfinished(result->channels.front(), *connector, key);
        else
            Q_EMIT editable(result->channels.front());
    });
}

void ChannelMaker::make(const QByteArray &xml, std::deque<QByteArray> messages)
{
    whenReady(this, m_channelService.importXml(xml),
              [this, messages = std::move(messages)](const Result<ImportOutcome> &result) {
                  if (!result.ok() || result->channels.empty()) {
                      Q_EMIT failed(tr("The channel could not be created."),
                                    result.ok() ? QString() : result.error().message);
                      return;
                  }
                  const ChannelId id = result->channels.front();
                  Q_EMIT made(id);
                  deploy(id, messages);
              });
}

void ChannelMaker::deploy(const ChannelId &id, std::deque<QByteArray> messages,
                          const QStringList &acceptedQueues)
{
    whenReady(this, m_deploymentService.apply(ChannelAction::Deploy, id, acceptedQueues),
              [this, id, messages = std::move(messages)](const Result<void> &result) {
                  if (!result.ok())
                      Q_EMIT failed(tr("The channel was created but could not be deployed."),
                                    result.error().message);
                  else
                      sendInOrder(id, messages, [this, id] { Q_EMIT finished(id); });
              });
}

void ChannelMaker::sendInOrder(const ChannelId &id, std::deque<QByteArray> messages,
                               const std::function<void()> &next)
{
    if (messages.empty())
        return next();

    RawMessage message;
    message.content = messages.front();
    messages.pop_front();
    whenReady(this, m_messageService.send(id, message),
              [this, id, next, messages = std::move(messages)](const Result<SendOutcome> &result) {
                  if (!result.ok())
                      Q_EMIT failed(tr("A sample message was rejected."), result.error().message);
                  else
                      sendInOrder(id, messages, next);
              });
}

} // namespace millrace::ui

#include "moc_channel_maker.cpp"
