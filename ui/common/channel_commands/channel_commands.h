// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/deployment_service.h"
#include "engine/api/message_service.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/diff/deploy_review.h"

#include <QAction>
#include <QMenu>

#include <array>
#include <functional>

namespace millrace::ui {

class ChannelDocuments;

/// A test of a channel. It has a name because moc misreads this type in a signal.
using ChannelCondition = std::function<bool(const ChannelSnapshot &)>;

/// A connector that is selected by itself.
struct SelectedConnector
{
    ChannelId channel;
    MetaDataId connector = 0;

    bool operator==(const SelectedConnector &) const = default;
};

/// The actions on the selected channels and connectors, shared by menus and toolbars. An action is
/// enabled if it applies to at least one of them, and skips the others. One that has a single
/// target, such as Rename, needs a single selected item. Other channels are affected only after a
/// question; see whenRelatedChosen().
///
/// Commands run asynchronously and report errors through failed(). Those that need a dialog or a
/// page only emit their ...Requested() signal. UI thread only.
class ChannelCommands : public QObject
{
    Q_OBJECT

public:
    /// The commands. An enumerator's name determines the action's ID, such as "channel.deploy".
    enum class Command {
        Deploy,
        Undeploy,
        DeployAll,
        RedeployAll,
        Start,
        Pause,
        Stop,
        Halt,
        SendMessage,
        Messages,
        RemoveMessages,
        ClearStatistics,
        Storage,
        AlertWhenQuiet,
        Edit,
        Rename,
        Clone,
        CopyId,
        Enable,
        Disable,
        Export,
        Remove
    };
    Q_ENUM(Command)
    static constexpr int commandCount = int(Command::Remove) + 1;

    ChannelCommands(ChannelService &channelService, DeploymentService &deploymentService,
                    MessageService &messageService, const ChannelList &channels,
                    QObject *parent = nullptr);

    /// Sets the open documents, whose edits are saved before their channel is deployed. `documents`
    /// may be null and must otherwise outlive this object.
    void setDocuments(ChannelDocuments *documents) { m_documents = documents; }
    /// What a deployment does with the unsaved edits of its channels.
    enum class Edits { Save, Leave };
    /// Calls `proceed` with the user's choice for these channels, unless the user cancels.
    using SaveQuestion = std::function<void(const std::vector<ChannelId> &ids,
                                            const std::function<void(Edits)> &proceed)>;
    /// Sets a function that comes before each deployment except saveAndDeploy(). Without one, edits
    /// are saved.
    void setSaveQuestion(SaveQuestion question) { m_askToSave = std::move(question); }
    /// Takes the place of whenReviewed(), to which it may add questions of its own.
    using DeployGuard =
        std::function<void(const std::vector<ChannelId> &ids, const ReviewedDeployment &deploy)>;
    /// Sets a function that every deployment goes through after the channels have been saved.
    void setDeployGuard(DeployGuard guard) { m_deployGuard = std::move(guard); }

    QAction *action(Command command) const { return m_actions[size_t(command)]; }
    /// Adds the actions for the selection to `menu`, as in a channel's context menu.
    void addTo(QMenu *menu);
    /// Adds only the commands that change the state of a channel.
    void addStateCommandsTo(QMenu *menu) const;
    /// Returns the channels that are selected as a whole.
    const std::vector<ChannelId> &selection() const { return m_selection; }
    const std::vector<SelectedConnector> &selectedConnectors() const { return m_connectors; }
    bool hasSelection() const { return !m_selection.empty() || !m_connectors.empty(); }
    void setSelection(std::vector<ChannelId> selection,
                      std::vector<SelectedConnector> connectors = {});
    /// Runs a lifecycle command or Rename on one channel, regardless of the selection.
    void run(Command command, const ChannelId &id);
    /// Like run() for Deploy, for a button that says that it saves.
    void saveAndDeploy(const ChannelId &id);
    /// Runs a lifecycle command on several channels in dependency order.
    void runForAll(Command command, const std::vector<ChannelId> &ids);
    /// Runs DeployAll or RedeployAll without asking for confirmation.
    void deployAll(Command command);
    /// Removes all messages of the channels without asking for confirmation.
    void removeMessages(const std::vector<ChannelId> &ids, bool alsoStatistics);
    void clearStatistics(const std::vector<ChannelId> &ids, const ClearStatisticsRequest &what);
    /// Sends the messages of these queues to their destinations' current addresses.
    void readdress(const std::vector<OutdatedQueue> &queues);
    /// Cancels a repair or resend, so that it no longer needs attention.
    void cancelJob(qint64 jobId);
    /// The commands that apply to a single connector.
    enum class ConnectorCommand { Start, Stop, Retry };
    /// Starts or stops one connector, or makes its queue try again. Connector 0 is the source.
    void run(ConnectorCommand command, const ChannelId &id, MetaDataId connector);
    /// Deletes the channel, with its unsaved edits, without asking for confirmation.
    void remove(const ChannelId &id);

Q_SIGNALS:
    void selectionChanged();
    /// Emitted by addTo(), so that every list of channels gets the commands for groups and tags.
    void menuFilled(QMenu *menu);
    /// Reports a failed command. `lead` is a headline and `reason` is the engine's error message.
    void failed(const QString &lead, const QString &reason);
    /// Reports a successful deployment with a headline for the user.
    void deployed(const QString &lead, const std::vector<QString> &ids);
    /// Reports a consequence that the user should know about, such as messages left in a queue.
    void noticeRaised(const QString &lead, const QString &text);
    /// Follows a failed() or noticeRaised() that is true only for a while. `isOver` tells from the
    /// channel's snapshot when that has ended.
    void noticeLimited(const QString &channelId, const millrace::ui::ChannelCondition &isOver);
    /// Reports, after a deployment, the queues whose messages still have a former address.
    void queuesOutdated(const std::vector<millrace::OutdatedQueue> &queues);
    /// Asks to confirm DeployAll or RedeployAll.
    void deployAllRequested(millrace::ui::ChannelCommands::Command command);
    void removeMessagesRequested(const std::vector<QString> &channelIds);
    void clearStatisticsRequested(const std::vector<QString> &channelIds);
    /// Emitted when clearStatistics() is called.
    void statisticsCleared();
    void storageRequested(const std::vector<QString> &channelIds);
    void silenceAlertRequested(const std::vector<QString> &channelIds);
    void sendRequested(const QString &channelId);
    void messagesRequested(const std::vector<millrace::ChannelId> &ids);
    void editRequested(const QString &channelId);
    /// Asks for the messages or the editor of a connector.
    void navigationRequested(const millrace::ui::NavigationTarget &target);
    void renameRequested(const QString &channelId);
    /// Asks to discard the channel's unsaved edits, after a question.
    void discardRequested(const QString &channelId);
    void cloneRequested(const QString &channelId);
    void exportRequested(const std::vector<QString> &channelIds);
    void removeRequested(const QString &channelId);

private:
    void addAction(Command command, const QString &text, const QString &iconName,
                   const QKeySequence &key, const QString &what);
    std::vector<ChannelId> targetsOf(Command command, size_t limit = SIZE_MAX) const;
    std::vector<SelectedConnector> connectorsFor(Command command) const;
    const ConnectorSnapshot *find(const SelectedConnector &selected) const;
    bool fits(Command command, const SelectedConnector &selected) const;
    bool suitsSelectionSize(Command command) const;
    void runOnConnectors(Command command, const std::vector<SelectedConnector> &connectors);
    void updateActions();
    void trigger(Command command);
    using WithChannels = std::function<void(const std::vector<ChannelId> &ids)>;
    void whenEditsAreSettled(const std::vector<ChannelId> &ids, const WithChannels &then);
    void deploySaved(const std::vector<ChannelId> &ids);
    void whenSaved(std::vector<ChannelId> ids, const WithChannels &then);
    using Deployment =
        std::function<void(const std::vector<ChannelId> &saved, const QStringList &acceptedQueues)>;
    void whenDeployable(const std::vector<ChannelId> &ids, const Deployment &then);
    void whenConfirmed(const std::vector<ChannelId> &ids, const Deployment &then);
    void deployWith(const std::vector<ChannelId> &ids, const std::vector<ChannelSnapshot> &related);
    void deployOne(const ChannelId &id, const QStringList &acceptedQueues);
    void applyWith(ChannelAction action, const std::vector<ChannelId> &ids,
                   const std::vector<ChannelSnapshot> &related);
    void applyToOne(ChannelAction action, const ChannelId &id);
    void reportSet(const QFuture<std::vector<ChannelFailure>> &done, ChannelAction action,
                   const std::vector<ChannelId> &ids);
    void checkQueueAddresses(const std::vector<ChannelId> &ids);
    bool reportQueuedMessages(const ChannelSnapshot &channel);
    void report(const QFuture<Result<void>> &done, const QString &lead);
    void reportNotRunning(const ChannelId &id, const QString &lead, const Error &error);
    bool fits(Command command, const ChannelSnapshot &channel) const;

    ChannelService &m_channelService;
    DeploymentService &m_deploymentService;
    MessageService &m_messageService;
    const ChannelList &m_channels;
    ChannelDocuments *m_documents = nullptr;
    SaveQuestion m_askToSave;
    DeployGuard m_deployGuard;
    std::array<QAction *, commandCount> m_actions{};
    std::vector<ChannelId> m_selection;
    std::vector<SelectedConnector> m_connectors;
};

} // namespace millrace::ui
