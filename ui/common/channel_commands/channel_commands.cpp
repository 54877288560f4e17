// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/channel_commands.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"

#include "engine/model/matching/message_filter.h"
#include "ui/common/channel_commands/related_channels.h"
#include "ui/common/diff/deploy_review.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QMetaEnum>

#include <algorithm>
#include <map>

namespace millrace::ui {

ChannelCommands::ChannelCommands(ChannelService &channelService,
                                 DeploymentService &deploymentService,
                                 MessageService &messageService, const ChannelList &channels,
                                 QObject *parent)
    : QObject(parent), m_channelService(channelService), m_deploymentService(deploymentService),
      m_messageService(messageService), m_channels(channels)
{
    using enum Command;
    const auto key = [](const char *keys) { return QKeySequence(QLatin1String(keys)); };
    addAction(Deploy, tr("&Deploy"), u"deploy"_s, key("Ctrl+Alt+P"), tr("Deploy the channel"));
    addAction(Undeploy, tr("&Undeploy"), u"undeploy"_s, {}, tr("Stop and undeploy the channel"));
    addAction(DeployAll, tr("Deploy all…"), {}, key("Ctrl+Alt+A"),
              tr("Deploy all enabled channels"));
    addAction(RedeployAll, tr("Redeploy all…"), {}, {},
              tr("Undeploy all channels, then deploy the enabled ones"));
    addAction(Start, tr("&Start"), u"start"_s, key("Ctrl+F9"),
              tr("Start the selected channels or connectors"));
    addAction(Pause, tr("&Pause"), u"pause"_s, {}, tr("Stop receiving; queues keep sending"));
    addAction(Stop, tr("S&top"), u"stop"_s, key("Ctrl+Shift+F9"),
              tr("Finish current messages, then stop"));
    addAction(Halt, tr("&Halt"), u"halt"_s, {},
              tr("Stop immediately, leaving current messages unfinished"));
    addAction(SendMessage, tr("Send messa&ge…"), u"send"_s, key("Ctrl+Shift+M"),
              tr("Send a message to the channel"));
    addAction(Messages, tr("&Messages"), u"search"_s, key("Ctrl+M"),
              tr("View the channel's messages"));
    addAction(RemoveMessages, tr("Remove all messages…"), u"minus"_s, {},
              tr("Remove every message of the channel"));
    addAction(ClearStatistics, tr("Clear statistics…"), u"refresh"_s, {},
              tr("Reset the counters to zero"));
    addAction(Storage, tr("Storage and pruning…"), u"database"_s, {},
              tr("Set the storage mode and the pruning of the selected channels"));
    addAction(AlertWhenQuiet, tr("Alert when quiet…"), u"bell"_s, {},
              tr("Create an alert that fires when the channel receives no messages"));
    addAction(Edit, tr("&Edit"), u"channel"_s, key("Ctrl+Shift+E"), tr("Open the channel editor"));
    addAction(Rename, tr("Re&name"), {}, {}, tr("Rename the channel in the editor"));
    addAction(Clone, tr("&Clone"), u"copy"_s, {}, tr("Create and open a copy of the channel"));
    addAction(CopyId, tr("Copy ID"), {}, {}, tr("Copy the channel ID to the clipboard"));
    addAction(Enable, tr("En&able"), u"check"_s, {}, tr("Allow the channel to be deployed"));
    addAction(Disable, tr("D&isable"), u"close"_s, {}, tr("Exclude the channel from deployment"));
    addAction(Export, tr("E&xport…"), u"export"_s, key("Ctrl+E"),
              tr("Export each selected channel to a file"));
    addAction(Remove, tr("De&lete channel…"), u"trash"_s, {},
              tr("Delete the channel and its messages"));
    connect(&channels, &ChannelList::channelsChanged, this, &ChannelCommands::updateActions);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        const auto removed =
            std::erase_if(m_selection, [this](const ChannelId &id) { return !m_channels.find(id); })
            + std::erase_if(m_connectors,
                            [this](const SelectedConnector &each) { return !find(each); });
        updateActions();
        if (removed > 0)
            Q_EMIT selectionChanged();
    });
    updateActions();
}

void ChannelCommands::addAction(Command command, const QString &text, const QString &iconName,
                                const QKeySequence &key, const QString &what)
{
    auto *action = new QAction(iconName.isEmpty() ? QIcon() : icon(iconName), text, this);
    action->setShortcut(key);
    action->setToolTip(withKey(what, key.toString(QKeySequence::NativeText)));
    QString name = QLatin1String(QMetaEnum::fromType<Command>().valueToKey(int(command)));
    action->setObjectName(u"channel."_s + name.left(1).toLower() + name.mid(1));
    connect(action, &QAction::triggered, this, [this, command] { trigger(command); });
    m_actions[size_t(command)] = action;
}

void ChannelCommands::addTo(QMenu *menu)
{
    using enum Command;
    if (m_selection.empty() && !m_connectors.empty()) {
        menu->addActions({action(Messages), action(Edit)});
        menu->addSeparator();
        menu->addActions({action(Start), action(Stop)});
        const ConnectorSnapshot *first = find(m_connectors.front());
        if (!action(Stop)->isEnabled() && first && first->state == ChannelState::Started
            && first->metaDataId != sourceMetaDataId && !first->hasQueue)
            menu->addAction(tr("Only a destination with a queue can be stopped"))
                ->setEnabled(false);
        return;
    }

    for (const Command command :
         {Messages,        SendMessage,    Edit,    Rename,         Clone,  CopyId, Deploy,
          Undeploy,        Start,          Pause,   Stop,           Halt,   Enable, Disable,
          ClearStatistics, RemoveMessages, Storage, AlertWhenQuiet, Export, Remove}) {
        if (command == Edit || command == Deploy || command == Enable || command == ClearStatistics
            || command == Export)
            menu->addSeparator();
        menu->addAction(action(command));
    }
    Q_EMIT menuFilled(menu);
}

void ChannelCommands::addStateCommandsTo(QMenu *menu) const
{
    using enum Command;
    menu->addActions({action(Start), action(Pause), action(Stop), action(Halt)});
    menu->addSeparator();
    menu->addActions({action(Deploy), action(Undeploy)});
}

void ChannelCommands::setSelection(std::vector<ChannelId> selection,
                                   std::vector<SelectedConnector> connectors)
{
    if (selection == m_selection && connectors == m_connectors)
        return;
    m_selection = std::move(selection);
    m_connectors = std::move(connectors);
    updateActions();
    Q_EMIT selectionChanged();
}

bool ChannelCommands::fits(Command command, const ChannelSnapshot &channel) const
{
    using enum ChannelState;
    const ChannelState state = channel.state;
    switch (command) {
    case Command::Deploy:
        return channel.enabled
            && (state == Undeployed || state == Started || state == Paused || state == Stopped);
    case Command::Enable: return !channel.enabled;
    case Command::DeployAll:
    case Command::RedeployAll:
    case Command::Disable: return channel.enabled;
    case Command::Undeploy: return state == Started || state == Paused || state == Stopped;
    case Command::Start: return state == Paused || state == Stopped;
    case Command::Pause: return state == Started;
    case Command::Stop: return state == Started || state == Paused;
    case Command::Halt: return state != Undeployed && state != Stopped;
    case Command::SendMessage: return state == Started || state == Paused;
    case Command::Messages:
    case Command::RemoveMessages:
    case Command::ClearStatistics:
    case Command::Storage:
    case Command::AlertWhenQuiet:
    case Command::Edit:
    case Command::Rename:
    case Command::Clone:
    case Command::CopyId:
    case Command::Export:
    case Command::Remove: return true;
    }
    return false;
}

const ConnectorSnapshot *ChannelCommands::find(const SelectedConnector &selected) const
{
    const ChannelSnapshot *channel = m_channels.find(selected.channel);
    if (!channel)
        return nullptr;
    const auto found = std::ranges::find(channel->connectors, selected.connector,
                                         &ConnectorSnapshot::metaDataId);
    return found == channel->connectors.end() ? nullptr : &*found;
}

bool ChannelCommands::fits(Command command, const SelectedConnector &selected) const
{
    const bool opensPage = command == Command::Messages || command == Command::Edit;
    if (!opensPage && command != Command::Start && command != Command::Stop)
        return false;
    const ConnectorSnapshot *connector = find(selected);
    if (!connector)
        return false;
    const bool isCovered = std::ranges::find(m_selection, selected.channel) != m_selection.end();
    if (opensPage)
        return !isCovered;

    const ChannelSnapshot &channel = *m_channels.find(selected.channel);
    const bool isSource = selected.connector == sourceMetaDataId;
    const bool channelRuns = channel.state == ChannelState::Started
        || channel.state == ChannelState::Paused;
    const bool isStarted = connector->state == ChannelState::Started;
    if (!channelRuns || !connector->enabled)
        return false;

    // Stopping a channel stops all its connectors, and starting it starts its source.
    if (command == Command::Start)
        return !isStarted && !(isSource && isCovered);
    return isStarted && !isCovered && (isSource || connector->hasQueue);
}

std::vector<SelectedConnector> ChannelCommands::connectorsFor(Command command) const
{
    std::vector<SelectedConnector> connectors = m_connectors;
    std::erase_if(connectors, [&](const SelectedConnector &each) { return !fits(command, each); });
    return connectors;
}

bool ChannelCommands::suitsSelectionSize(Command command) const
{
    const auto connectors = [this] { return connectorsFor(Command::Edit).size(); };
    const auto isSingle = [&] { return m_selection.size() + connectors() == 1; };
    switch (command) {
    case Command::SendMessage:
    case Command::Edit:
    case Command::Rename:
    case Command::Remove: return isSingle();
    case Command::Messages: return isSingle() || connectors() == 0; // A search has one connector.
    default: return true;
    }
}

// Returns the channels that the command would act on.
std::vector<ChannelId> ChannelCommands::targetsOf(Command command, size_t limit) const
{
    std::vector<ChannelId> ids;
    const bool isForAll = command == Command::DeployAll || command == Command::RedeployAll;
    const size_t count = isForAll ? m_channels.all().size() : m_selection.size();
    for (size_t at = 0; at < count && ids.size() < limit; ++at) {
        const ChannelSnapshot *channel = isForAll ? &m_channels.all()[at]
                                                  : m_channels.find(m_selection[at]);
        if (channel && fits(command, *channel))
            ids.push_back(channel->id);
    }
    return ids;
}

void ChannelCommands::updateActions()
{
    for (int at = 0; at < commandCount; ++at) {
        const auto command = Command(at);
        const bool hasTarget = !targetsOf(command, 1).empty() || !connectorsFor(command).empty();
        action(command)->setEnabled(hasTarget && suitsSelectionSize(command));
    }
}

void ChannelCommands::trigger(Command command)
{
    const bool needsEdits = command == Command::Deploy || command == Command::DeployAll
        || command == Command::RedeployAll || command == Command::Export
        || command == Command::Clone;
    if (!commitEditedCell() && needsEdits)
        return;

    const std::vector<ChannelId> fitting = targetsOf(command);
    runOnConnectors(command, connectorsFor(command));
    if (fitting.empty())
        return;

    switch (command) {
    case Command::SendMessage: Q_EMIT sendRequested(fitting.front()); return;
    case Command::Edit: Q_EMIT editRequested(fitting.front()); return;
    case Command::Rename: run(command, fitting.front()); return;
    case Command::Remove: Q_EMIT removeRequested(fitting.front()); return;
    case Command::Clone:
        for (const ChannelId &id : fitting)
            Q_EMIT cloneRequested(id);
        return;
    case Command::CopyId:
        QGuiApplication::clipboard()->setText(
            QStringList(fitting.begin(), fitting.end()).join(u'\n'));
        return;
    case Command::DeployAll:
    case Command::RedeployAll: Q_EMIT deployAllRequested(command); return;
    case Command::Export: Q_EMIT exportRequested(fitting); return;
    case Command::RemoveMessages: Q_EMIT removeMessagesRequested(fitting); return;
    case Command::ClearStatistics: Q_EMIT clearStatisticsRequested(fitting); return;
    case Command::Storage: Q_EMIT storageRequested(fitting); return;
    case Command::AlertWhenQuiet: Q_EMIT silenceAlertRequested(fitting); return;
    case Command::Messages: Q_EMIT messagesRequested(fitting); return;
    case Command::Deploy: {
        // The engine skips the disabled ones, and the user is then told about them.
        std::vector<ChannelId> selected = fitting;
        std::ranges::copy(targetsOf(Command::Enable), std::back_inserter(selected));
        return runForAll(command, selected);
    }
    default: runForAll(command, fitting);
    }
}

void ChannelCommands::runOnConnectors(Command command,
                                      const std::vector<SelectedConnector> &connectors)
{
    const auto switching = command == Command::Start ? ConnectorCommand::Start
                                                     : ConnectorCommand::Stop;
    std::vector<ChannelId> sources;
    for (const SelectedConnector &each : connectors) {
        if (command == Command::Messages) {
            const QString filter = connectorTerm(each.connector, find(each)->name);
            Q_EMIT navigationRequested({PageId::Messages, each.channel, MessagesPlace{filter}});
        } else if (command == Command::Edit) {
            Q_EMIT navigationRequested(
                {PageId::Channel, each.channel, ConnectorPlace{each.connector}});
        } else if (each.connector == sourceMetaDataId) {
            sources.push_back(each.channel);
        } else {
            run(switching, each.channel, each.connector);
        }
    }
    if (sources.empty())
        return;

    // Without its source, a channel is paused, and refuses the messages of its dependents.
    const ChannelAction action = command == Command::Start ? ChannelAction::Start
                                                           : ChannelAction::Pause;
    whenRelatedChosen(
        m_deploymentService, action, sources, this,
        [this, action, switching, sources](const std::vector<ChannelSnapshot> &related) {
            if (!related.empty())
                return applyWith(action, sources, related);
            for (const ChannelId &id : sources)
                run(switching, id, sourceMetaDataId);
        });
}

void ChannelCommands::runForAll(Command command, const std::vector<ChannelId> &ids)
{
    const auto askAndApply = [&](ChannelAction action) {
        whenRelatedChosen(m_deploymentService, action, ids, this,
                          std::bind_front(&ChannelCommands::applyWith, this, action, ids));
    };
    switch (command) {
    case Command::Deploy:
        return whenEditsAreSettled(ids, std::bind_front(&ChannelCommands::deploySaved, this));
    case Command::Undeploy: return askAndApply(ChannelAction::Undeploy);
    case Command::Start: return askAndApply(ChannelAction::Start);
    case Command::Pause: return askAndApply(ChannelAction::Pause);
    case Command::Stop: return askAndApply(ChannelAction::Stop);
    default:
        for (const ChannelId &id : ids)
            run(command, id);
    }
}

void ChannelCommands::saveAndDeploy(const ChannelId &id)
{
    whenSaved({id}, std::bind_front(&ChannelCommands::deploySaved, this));
}

// This follows the saving, because the edits may change the dependencies.
void ChannelCommands::deploySaved(const std::vector<ChannelId> &ids)
{
    whenRelatedChosen(m_deploymentService, ChannelAction::Deploy, ids, this,
                      std::bind_front(&ChannelCommands::deployWith, this, ids));
}

// A related channel is only started, so that it keeps its version and its unsaved edits.
void ChannelCommands::deployWith(const std::vector<ChannelId> &ids,
                                 const std::vector<ChannelSnapshot> &related)
{
    std::vector<ChannelId> deployed = ids;
    std::vector<ChannelId> started;
    for (const ChannelSnapshot &channel : related) {
        started.push_back(channel.id);
        if (channel.state == ChannelState::Undeployed) // Starting it deploys it.
            deployed.push_back(channel.id);
    }

    whenConfirmed(
        deployed,
        [this, ids, started](const std::vector<ChannelId> &, const QStringList &acceptedQueues) {
            if (ids.size() == 1 && started.empty())
                return deployOne(ids.front(), acceptedQueues);
            // Operations on sets run in the order of the calls.
            if (!started.empty())
                reportSet(
                    m_deploymentService.applyToSet(ChannelAction::Start, started, acceptedQueues),
                    ChannelAction::Start, started);
            reportSet(m_deploymentService.applyToSet(ChannelAction::Deploy, ids, acceptedQueues),
                      ChannelAction::Deploy, ids);
        });
}

void ChannelCommands::applyWith(ChannelAction action, const std::vector<ChannelId> &ids,
                                const std::vector<ChannelSnapshot> &related)
{
    if (ids.size() == 1 && related.empty())
        return applyToOne(action, ids.front());

    std::vector<ChannelId> all = ids;
    std::vector<ChannelId> undeployed; // Starting these deploys them.
    for (const ChannelSnapshot &channel : related)
        (channel.state == ChannelState::Undeployed ? undeployed : all).push_back(channel.id);
    const auto apply = [this, action, all](std::vector<ChannelId> saved,
                                           const QStringList &acceptedQueues) {
        saved.insert(saved.end(), all.begin(), all.end());
        reportSet(m_deploymentService.applyToSet(action, saved, acceptedQueues), action, saved);
    };
    if (undeployed.empty())
        apply({}, {});
    else
        whenConfirmed(undeployed, apply);
}

void ChannelCommands::deployAll(Command command)
{
    const std::vector<ChannelId> ids = targetsOf(command);
    if (command == Command::DeployAll) {
        runForAll(Command::Deploy, ids);
        return;
    }
    whenDeployable(
        ids, [this, ids](const std::vector<ChannelId> &saved, const QStringList &acceptedQueues) {
            if (saved == ids) // Otherwise a failed save has been reported.
                reportSet(m_deploymentService.redeployAll(acceptedQueues), ChannelAction::Deploy,
                          ids);
        });
}

void ChannelCommands::reportSet(const QFuture<std::vector<ChannelFailure>> &done,
                                ChannelAction action, const std::vector<ChannelId> &ids)
{
    whenReady(this, done, [this, action, ids](const std::vector<ChannelFailure> &notDone) {
        constexpr size_t maxListed = 5;
        if (action == ChannelAction::Deploy)
            checkQueueAddresses(ids);

        std::vector<ChannelFailure> failures;
        QStringList disabled;
        for (const ChannelFailure &each : notDone) {
            const Result<ChannelConfig> saved = m_channelService.channelConfig(each.id);
            if (action == ChannelAction::Deploy && saved && !saved->enabled)
                disabled << saved->name;
            else
                failures.push_back(each);
        }
        const QString skipped = tr("%n disabled channels were skipped:", nullptr,
                                   int(disabled.size()));

        QStringList reasons;
        for (size_t at = 0; at < std::min(failures.size(), maxListed); ++at)
            reasons << failures[at].error.message;
        if (failures.size() > maxListed)
            reasons << tr("All errors are listed under Needs attention on the Channels page.");
        if (!failures.empty()) {
            if (!disabled.isEmpty())
                reasons << skipped + u' ' + disabled.join(u", "_s);
            Q_EMIT failed(tr("The action failed for %n channels.", nullptr, int(failures.size())),
                          reasons.join(u'\n'));
            return;
        }

        const int count = int(std::ssize(ids) - disabled.size());
        if (action == ChannelAction::Deploy && count > 0)
            Q_EMIT deployed(tr("%n channels are deployed.", nullptr, count), ids);
        if (!disabled.isEmpty())
            Q_EMIT noticeRaised(skipped, disabled.join(u", "_s));
    });
}

void ChannelCommands::whenEditsAreSettled(const std::vector<ChannelId> &ids,
                                          const WithChannels &then)
{
    if (!m_askToSave)
        return whenSaved(ids, then);
    m_askToSave(ids, [this, ids, then](Edits edits) {
        if (edits == Edits::Save)
            whenSaved(ids, then);
        else
            then(ids);
    });
}

// Saves the channels in order. One that fails to save is reported and skipped.
void ChannelCommands::whenSaved(std::vector<ChannelId> ids, const WithChannels &then)
{
    for (const auto &document :
         m_documents ? m_documents->all() : std::vector<std::shared_ptr<ChannelDocument>>()) {
        if (std::find(ids.begin(), ids.end(), document->id()) == ids.end())
            continue;
        document->flush();
        if (!document->isModified())
            continue;
        auto *turn = new QObject(this); // Its connections keep the document alive until saved.
        connect(document.get(), &ChannelDocument::saved, turn, [this, turn, document, ids, then] {
            document->disconnect(turn);
            turn->deleteLater();
            whenSaved(ids, then);
        });
        connect(document.get(), &ChannelDocument::saveFailed, turn,
                [this, turn, document, ids, then](const Error &error) {
                    document->disconnect(turn);
                    turn->deleteLater();
                    Q_EMIT failed(tr("%1 was not deployed because it could not be saved.")
                                      .arg(document->channel().name),
                                  error.message);
                    std::vector<ChannelId> others = ids;
                    std::erase(others, document->id());
                    if (!others.empty())
                        whenSaved(others, then);
                });
        document->save();
        return;
    }
    then(ids);
}

// Saves the channels, then has them reviewed.
void ChannelCommands::whenDeployable(const std::vector<ChannelId> &ids, const Deployment &then)
{
    whenEditsAreSettled(
        ids, [this, then](const std::vector<ChannelId> &saved) { whenConfirmed(saved, then); });
}

// Asks the questions that come before deploying the saved versions.
void ChannelCommands::whenConfirmed(const std::vector<ChannelId> &ids, const Deployment &then)
{
    const ReviewedDeployment start = std::bind_front(then, ids);
    if (m_deployGuard)
        m_deployGuard(ids, start);
    else
        whenReviewed(m_deploymentService, ids, this, start);
}

void ChannelCommands::deployOne(const ChannelId &id, const QStringList &acceptedQueues)
{
    const ChannelSnapshot *snapshot = m_channels.find(id);
    const bool wasReported = snapshot && reportQueuedMessages(*snapshot);
    // The list may not have the name that has just been saved.
    const auto stored = m_channelService.channelConfig(id);
    const QString name = stored ? stored->name : m_channels.name(id);
    whenReady(this, m_deploymentService.apply(ChannelAction::Deploy, id, acceptedQueues),
              [this, id, wasReported, name](const Result<void> &done) {
                  if (!done)
                      reportNotRunning(id, tr("%1 could not be deployed and started.").arg(name),
                                       done.error());
                  else if (!wasReported)
                      Q_EMIT deployed(tr("%1 is deployed.").arg(name), {id});
                  if (done)
                      checkQueueAddresses({id});
              });
}

void ChannelCommands::applyToOne(ChannelAction action, const ChannelId &id)
{
    const QString name = m_channels.name(id);
    const QFuture<Result<void>> done = m_deploymentService.apply(action, id);
    switch (action) {
    case ChannelAction::Undeploy: return report(done, tr("%1 could not be undeployed.").arg(name));
    case ChannelAction::Pause: return report(done, tr("%1 could not be paused.").arg(name));
    case ChannelAction::Stop: return report(done, tr("%1 could not be stopped.").arg(name));
    case ChannelAction::Halt: return report(done, tr("%1 could not be halted.").arg(name));
    case ChannelAction::Deploy:
    case ChannelAction::Start: break;
    }
    whenReady(this, done, [this, id, name](const Result<void> &started) {
        if (!started)
            reportNotRunning(id, tr("%1 could not be started.").arg(name), started.error());
    });
}

void ChannelCommands::run(Command command, const ChannelId &id)
{
    const QString name = m_channels.name(id);
    switch (command) {
    case Command::Deploy:
    case Command::Undeploy:
    case Command::Start:
    case Command::Pause:
    case Command::Stop: runForAll(command, {id}); break;
    case Command::Halt: applyToOne(ChannelAction::Halt, id); break; // No question may delay it.
    case Command::Enable:
        report(m_channelService.setChannelEnabled(id, true),
               tr("%1 could not be enabled.").arg(name));
        break;
    case Command::Disable:
        report(m_channelService.setChannelEnabled(id, false),
               tr("%1 could not be disabled.").arg(name));
        break;
    case Command::Rename: Q_EMIT renameRequested(id); break;
    default: break;
    }
}

void ChannelCommands::checkQueueAddresses(const std::vector<ChannelId> &ids)
{
    whenReady(this, m_messageService.outdatedQueues(ids),
              [this](const Result<std::vector<OutdatedQueue>> &queues) {
                  // A queue that cannot be read reports that itself.
                  if (queues && !queues->empty())
                      Q_EMIT queuesOutdated(*queues);
              });
}

void ChannelCommands::readdress(const std::vector<OutdatedQueue> &queues)
{
    for (const OutdatedQueue &queue : queues) {
        const QString lead =
            tr("Some messages for %1 still have the old address.").arg(queue.destinationName);
        whenReady(this, m_messageService.readdressQueue(queue.channelId, queue.metaDataId),
                  [this, lead](const Result<JobOutcome> &outcome) {
                      if (!outcome)
                          Q_EMIT failed(lead, outcome.error().message);
                      else if (!outcome->failures.empty())
                          Q_EMIT failed(lead, outcome->failures.front().reason);
                  });
    }
}

bool ChannelCommands::reportQueuedMessages(const ChannelSnapshot &channel)
{
    const qint64 queued = channel.statistics.current.queued;
    if (queued <= 0)
        return false;
    Q_EMIT noticeRaised((queued == 1 ? tr("1 message is queued in %1.")
                                     : tr("%n messages are queued in %1.", nullptr, int(queued)))
                            .arg(channel.name),
                        tr("Messages already prepared for sending keep their old address and "
                           "content unless “Regenerate template” is on."));
    Q_EMIT noticeLimited(
        channel.id, [](const ChannelSnapshot &now) { return now.statistics.current.queued == 0; });
    return true;
}

void ChannelCommands::reportNotRunning(const ChannelId &id, const QString &lead, const Error &error)
{
    Q_EMIT failed(lead, error.message);
    // A channel whose redeployment has failed may still be running its earlier version.
    const ChannelSnapshot *channel = m_channels.find(id);
    const Timestamp running = channel && channel->state == ChannelState::Started
        ? channel->deployedDate
        : 0;
    Q_EMIT noticeLimited(id, [running](const ChannelSnapshot &now) {
        return now.state == ChannelState::Started && now.problem.isEmpty()
            && now.deployedDate != running;
    });
}

void ChannelCommands::run(ConnectorCommand command, const ChannelId &id, MetaDataId connector)
{
    const QString name = m_channels.name(id);
    if (command == ConnectorCommand::Start)
        report(m_deploymentService.startConnector(id, connector),
               tr("A connector of %1 could not be started.").arg(name));
    else if (command == ConnectorCommand::Retry)
        report(m_deploymentService.retryQueue(id, connector),
               tr("A queue of %1 could not be retried.").arg(name));
    else
        report(m_deploymentService.stopConnector(id, connector),
               tr("A connector of %1 could not be stopped.").arg(name));
}

void ChannelCommands::removeMessages(const std::vector<ChannelId> &ids, bool alsoStatistics)
{
    for (const ChannelId &id : ids) {
        report(m_messageService.deleteAllMessages(
                   {id, DeleteAllRequest::WhenRunning::StopAndRestart, alsoStatistics}),
               tr("The messages of %1 were not removed.").arg(m_channels.name(id)));
    }
}

void ChannelCommands::clearStatistics(const std::vector<ChannelId> &ids,
                                      const ClearStatisticsRequest &what)
{
    for (const ChannelId &id : ids) {
        ClearStatisticsRequest clearing = what;
        clearing.channelId = id;
        report(m_messageService.clearStatistics(clearing),
               tr("The statistics of %1 were not cleared.").arg(m_channels.name(id)));
    }
    Q_EMIT statisticsCleared();
}

void ChannelCommands::report(const QFuture<Result<void>> &done, const QString &lead)
{
    whenReady(this, done, [this, lead](const Result<void> &result) {
        if (!result.ok())
            Q_EMIT failed(lead, result.error().message);
    });
}

void ChannelCommands::cancelJob(qint64 jobId)
{
    report(m_messageService.cancelReprocessing(jobId), tr("The job was not canceled."));
}

void ChannelCommands::remove(const ChannelId &id)
{
    whenReady(this, m_channelService.removeChannel(id),
              [this, id, name = m_channels.name(id)](const Result<void> &removed) {
                  if (!removed)
                      Q_EMIT failed(tr("%1 could not be deleted.").arg(name),
                                    removed.error().message);
                  else if (m_documents)
                      m_documents->discard(id);
              });
}

} // namespace millrace::ui

#include "moc_channel_commands.cpp"
