// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/engine_services.h"
#include "engine/model/monitoring/attention.h"
#include "engine/model/queries/message_jobs.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/channel_commands/channel_maker.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/widgets/message_bar.h"

#include <QPointer>

class QWidget;

namespace millrace::ui {

class ChannelDocuments;
class Previews;
class SendDialog;

/// Shows the dialogs, confirmations and results for creating, exporting, deleting and sending to
/// channels, in response to ChannelCommands and ChannelMaker. See also ImportDialogs and
/// RemedyDialogs. UI thread only.
class ChannelDialogs : public QObject
{
    Q_OBJECT

public:
    /// Results and errors appear in `notice`, so that they never replace a `question`. `window` is
    /// the parent of the dialogs. All arguments must outlive this object.
    ChannelDialogs(const EngineServices &services, ChannelList &channels, ChannelCommands &commands,
                   ChannelMaker &maker, ChannelDocuments &documents, Previews &previews,
                   MessageBar *notice, MessageBar *question, QWidget *window);

    void openSendDialog(const ChannelId &channelId);
    /// Opens the Send Message dialog for the selected channel, with the `content` of a file.
    void offerToSend(const QByteArray &content, const QString &fileName);
    /// Asks for a file name and exports the group with its channels.
    void chooseGroupExport(const QString &groupId);
    /// Shows an error with the headline `lead`.
    void showFailure(const QString &lead, const QString &reason);

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

private:
    /// Dismisses the present notice once `isOver` holds for the channel.
    void limitNotice(const ChannelId &id,
                     const std::function<bool(const ChannelSnapshot &)> &isOver);
    void dismissOutdatedNotice();
    void askReaddress(const std::vector<OutdatedQueue> &queues);
    void showMade(const ChannelId &id);
    void chooseExport(const std::vector<ChannelId> &ids);
    void chooseExportTarget(const std::vector<ChannelId> &ids);
    void exportEach(const std::vector<ChannelId> &ids, const QString &folder,
                    const QByteArrayList &read);
    void writeEach(const std::vector<ChannelId> &ids, const QString &folder,
                   const QByteArrayList &files);
    void exportTo(const QString &name, const QFuture<Result<QByteArray>> &exported);
    void askDeployAll(ChannelCommands::Command command);
    void askRemove(const ChannelId &id);
    void confirmRemoveMessages(const std::vector<ChannelId> &ids, QStringList lines);
    static QStringList describeUndelivered(const Result<UndeliveredWork> &work,
                                           const std::vector<ChannelId> &ids);
    void removeUnlessUndelivered(const ChannelId &id);
    void askRemoveMessages(const std::vector<ChannelId> &ids);
    void askClearStatistics(const std::vector<ChannelId> &ids);
    QString namesOf(const std::vector<ChannelId> &ids) const;

    ChannelService &m_channelService;
    MessageService &m_messageService;
    ConfigurationService &m_configurationService;
    FolderService &m_folderService;
    MonitorService &m_monitorService;
    ChannelList &m_channels;
    ChannelCommands &m_commands;
    ChannelDocuments &m_documents;
    Previews &m_previews;
    MessageBar *m_notice;
    MessageBar *m_question;
    QWidget *m_window;
    QPointer<SendDialog> m_sendDialog;
    std::function<bool()> m_isNoticeOver; ///< Null unless limitNotice() has set it.
};

} // namespace millrace::ui
