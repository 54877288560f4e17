// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/dialogs/channel_dialogs.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/export_notice.h"
#include "ui/common/core/secrets_question.h"
#include "ui/common/core/write_file.h"
#include "ui/common/diff/file_differences.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/channel/bulk_storage_dialog.h"
#include "ui/editor/send/send_dialog.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/dashboard/clear_statistics_dialog.h"
#include "ui/shell/edits/revision_watch.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>

#include <algorithm>

namespace millrace::ui {

ChannelDialogs::ChannelDialogs(const EngineServices &services, ChannelList &channels,
                               ChannelCommands &commands, ChannelMaker &maker,
                               ChannelDocuments &documents, Previews &previews, MessageBar *notice,
                               MessageBar *question, QWidget *window)
    : QObject(window), m_channelService(services.channels), m_messageService(services.messages),
      m_configurationService(services.configuration), m_folderService(services.folder),
      m_monitorService(services.monitor), m_channels(channels), m_commands(commands),
      m_documents(documents), m_previews(previews), m_notice(notice), m_question(question),
      m_window(window)
{
    connect(&commands, &ChannelCommands::failed, this, &ChannelDialogs::showFailure);
    connect(&commands, &ChannelCommands::sendRequested, this, [this](const ChannelId &id) {
        openSendDialog(id);
        m_sendDialog->takeShownSample();
    });

    connect(&commands, &ChannelCommands::messagesRequested, this,
            [this](const std::vector<ChannelId> &ids) {
                Q_EMIT navigationRequested(ids.size() == 1 ? targetForMessages(ids.front())
                                                           : targetForSearch({}, ids));
            });
    connect(&commands, &ChannelCommands::exportRequested, this, &ChannelDialogs::chooseExport);
    connect(&commands, &ChannelCommands::storageRequested, this,
            [this](const std::vector<ChannelId> &ids) {
                (new BulkStorageDialog(m_channelService, m_documents, ids, m_window))->open();
            });
    connect(&commands, &ChannelCommands::removeRequested, this, &ChannelDialogs::askRemove);
    connect(&commands, &ChannelCommands::queuesOutdated, this, &ChannelDialogs::askReaddress);
    connect(&commands, &ChannelCommands::removeMessagesRequested, this,
            &ChannelDialogs::askRemoveMessages);
    connect(&commands, &ChannelCommands::clearStatisticsRequested, this,
            &ChannelDialogs::askClearStatistics);
    connect(&commands, &ChannelCommands::noticeRaised, this,
            [this](const QString &lead, const QString &text) {
                m_notice->show(MessageBar::Kind::Info, lead, text);
            });
    connect(&commands, &ChannelCommands::noticeLimited, this, [this](const ChannelId &id) {
        const ChannelSnapshot *channel = m_channels.find(id);
        if (!channel || channel->enabled || m_notice->kind() != MessageBar::Kind::Error)
            return;
        const auto enable = [this, id] {
            m_notice->dismiss();
            m_commands.run(ChannelCommands::Command::Enable, id);
        };
        m_notice->show(MessageBar::Kind::Error, m_notice->text(), {},
                       {{tr("Enable the channel"), enable}});
    });
    connect(&commands, &ChannelCommands::noticeLimited, this, &ChannelDialogs::limitNotice);
    connect(&channels, &ChannelList::channelsChanged, this, &ChannelDialogs::dismissOutdatedNotice);
    connect(&channels, &ChannelList::listChanged, this, &ChannelDialogs::dismissOutdatedNotice);

    // The status bar reports the success, which supersedes an earlier failure or offer.
    connect(&commands, &ChannelCommands::deployed, m_notice, &MessageBar::dismiss);
    connect(&commands, &ChannelCommands::deployed, m_question, [this] {
        if (!m_question->findChild<LinkButton *>())
            m_question->dismiss(); // It says that nothing was deployed.
    });
    connect(&commands, &ChannelCommands::deployAllRequested, this, &ChannelDialogs::askDeployAll);
    connect(&channels, &ChannelList::failed, this, &ChannelDialogs::showFailure);
    connect(&maker, &ChannelMaker::failed, this, &ChannelDialogs::showFailure);
    connect(&maker, &ChannelMaker::made, this, [this](const QString &id) {
        m_channels.reload();
        Q_EMIT navigationRequested({PageId::Dashboard, {}, ItemPlace{id}});
    });

    connect(&maker, &ChannelMaker::editable, this, [this](const QString &id) {
        m_channels.reload();
        Q_EMIT navigationRequested({PageId::Channel, id, SummaryPlace{u"name"_s}});
    });
    connect(&maker, &ChannelMaker::unfinished, this,
            [this](const QString &id, MetaDataId connector, const QByteArray &key) {
                m_channels.reload();
                Q_EMIT navigationRequested({PageId::Channel, id, ConnectorPlace{connector, key}});
            });
    connect(&maker, &ChannelMaker::finished, this, &ChannelDialogs::showMade);
}

void ChannelDialogs::limitNotice(const ChannelId &id,
                                 const std::function<bool(const ChannelSnapshot &)> &isOver)
{
    m_isNoticeOver = [this, id, isOver, shown = m_notice->text()] {
        const ChannelSnapshot *channel = m_channels.find(id);
        return m_notice->text() == shown && (!channel || isOver(*channel));
    };
}

void ChannelDialogs::dismissOutdatedNotice()
{
    if (!m_isNoticeOver || !m_isNoticeOver())
        return;
    m_isNoticeOver = {};
    m_notice->dismiss();
}

void ChannelDialogs::showMade(const ChannelId &id)
{
    m_channels.reload();
    const ChannelSnapshot *channel = m_channels.find(id);
    if (!channel)
        return;

    const auto hasStopped = [](const ChannelSnapshot &now) {
        return now.state == ChannelState::Stopped || now.state == ChannelState::Undeployed;
    };

    if (id == exampleChannelId(Example::Broker)) {
        Q_EMIT navigationRequested({PageId::Broker, {}, TabPlace{AdminTabId::OutboundStore}});
        m_notice->show(MessageBar::Kind::Good, tr("%1 is running.").arg(channel->name),
                       tr("Take the broker offline and publish 20 documents to watch the outbound "
                          "store fill."));
        limitNotice(id, hasStopped);
        return;
    }

    const QString running = tr("%1 is running.").arg(channel->name);
    const QString where = channel->connectors.empty() ? QString()
                                                      : channel->connectors.front().endpoint;

    // The Dashboard has little to show of these, and their point is the conversion.
    if (id == exampleChannelId(Example::Fhir) || id == exampleChannelId(Example::Database))
        Q_EMIT navigationRequested(targetForMessage(id, 1));
    m_notice->show(
        MessageBar::Kind::Good, running,
        where.isEmpty() ? QString() : tr("It listens on %1.").arg(where),
        {{tr("View messages"), [this, id] { Q_EMIT navigationRequested(targetForMessages(id)); }},
         {tr("Send a message"), [this, id] { openSendDialog(id); }}});
    limitNotice(id, hasStopped);
}

void ChannelDialogs::openSendDialog(const ChannelId &channelId)
{
    if (!m_sendDialog) {
        m_sendDialog = new SendDialog(m_channelService, m_messageService, m_channels, m_window);
        m_sendDialog->setPreviews(m_previews);
        connect(m_sendDialog, &SendDialog::messageRequested, this,
                [this](const QString &id, qlonglong messageId) {
                    Q_EMIT navigationRequested(targetForMessage(id, messageId));
                    m_window->activateWindow();
                });
    }
    m_sendDialog->setChannel(channelId);
    m_sendDialog->show();
    m_sendDialog->raise();
    m_sendDialog->activateWindow();
}

void ChannelDialogs::offerToSend(const QByteArray &content, const QString &fileName)
{
    openSendDialog(m_commands.selection().empty() ? QString() : m_commands.selection().front());
    m_sendDialog->setContent(content, fileName);
}

void ChannelDialogs::chooseExport(const std::vector<ChannelId> &ids)
{
    whenSameAsFiles(m_folderService, ids, m_window, [this, ids] { chooseExportTarget(ids); });
}

void ChannelDialogs::chooseExportTarget(const std::vector<ChannelId> &ids)
{
    if (ids.size() == 1) {
        exportTo(m_channels.name(ids.front()), m_channelService.exportChannel(ids.front()));
        return;
    }
    auto *dialog = new QFileDialog(m_window, tr("Export %1").arg(namesOf(ids)));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, ids](const QString &folder) { exportEach(ids, folder, {}); });
    dialog->open();
}

// Reads the channels after those that are `read`, so that one question covers all.
void ChannelDialogs::exportEach(const std::vector<ChannelId> &ids, const QString &folder,
                                const QByteArrayList &read)
{
    const auto fail = [this](const Error &error) {
        showFailure(tr("Nothing was exported."), error.message);
    };
    if (const auto next = size_t(read.size()); next < ids.size()) {
        return whenReady(this, m_channelService.exportChannel(ids[next]),
                         [=, this](const Result<QByteArray> &xml) {
                             if (!xml)
                                 return fail(xml.error());
                             exportEach(ids, folder, read + QByteArrayList{*xml});
                         });
    }
    chooseSecretsOfFiles(m_window, read, [=, this](const Result<QByteArrayList> &files) {
        if (!files)
            return fail(files.error());
        writeEach(ids, folder, *files);
    });
}

// Writes one file per channel, as OIE does. Existing files are kept.
void ChannelDialogs::writeEach(const std::vector<ChannelId> &ids, const QString &folder,
                               const QByteArrayList &files)
{
    for (size_t at = 0; at < ids.size(); ++at) {
        const QString base = folder + u'/' + m_channels.name(ids[at]).replace(u'/', u'_');
        QString fileName = base + u".xml"_s;
        for (int number = 2; QFileInfo::exists(fileName); ++number)
            fileName = base + u" (%1).xml"_s.arg(number);
        if (const QString problem = writeFile(fileName, files[qsizetype(at)]); !problem.isEmpty())
            return showFailure(tr("Only %1 of %2 channels were exported.").arg(at).arg(ids.size()),
                               problem);
    }
    showExported(m_notice, m_configurationService, files, tr("Exported %1").arg(namesOf(ids)),
                 tr("to %1.").arg(QDir::toNativeSeparators(folder)));
}

void ChannelDialogs::chooseGroupExport(const QString &groupId)
{
    for (const ChannelGroup &group : m_channels.groups()) {
        if (group.id != groupId)
            continue;
        return whenSameAsFiles(m_folderService, group.channels, m_window, [this, group] {
            exportTo(group.name, m_channelService.exportChannelGroup(group.id));
        });
    }
}

void ChannelDialogs::exportTo(const QString &name, const QFuture<Result<QByteArray>> &exported)
{
    QString fileName = name;
    fileName.replace(QLatin1Char('/'), QLatin1Char('_'));
    fileName = QFileDialog::getSaveFileName(m_window, tr("Export %1").arg(name),
                                            fileName + u".xml"_s, tr("Channel files (*.xml)"));
    if (fileName.isEmpty())
        return;
    const auto write = [this, name, fileName](const Result<QByteArray> &xml) {
        const QString problem = xml ? writeFile(fileName, *xml) : xml.error().message;
        if (problem.isEmpty())
            showExported(m_notice, m_configurationService, {*xml}, tr("Exported %1").arg(name),
                         tr("to %1.").arg(QDir::toNativeSeparators(fileName)));
        else
            showFailure(tr("%1 was not exported.").arg(name), problem);
    };
    whenReady(this, exported, [this, write](const Result<QByteArray> &xml) {
        chooseSecrets(m_window, xml, write);
    });
}

void ChannelDialogs::askDeployAll(ChannelCommands::Command command)
{
    const bool isRedeploy = command == ChannelCommands::Command::RedeployAll;
    QString text = isRedeploy
        ? tr("All channels are undeployed, and the enabled ones are deployed again.")
        : tr("Running channels are restarted, and those that you undeployed run again.");
    if (isRedeploy && m_configurationService.workspaceSettings().clearGlobalMapAtRedeploy)
        text += u' ' + tr("The global map is cleared.");
    const auto proceed = [this, command] {
        m_question->dismiss();
        m_commands.deployAll(command);
    };
    m_question->ask(isRedeploy ? tr("Redeploy all channels?") : tr("Deploy all enabled channels?"),
                    text, {{isRedeploy ? tr("Redeploy all") : tr("Deploy all"), proceed}});
    m_question->setFocus(Qt::OtherFocusReason);
}

void ChannelDialogs::askRemove(const ChannelId &id)
{
    const ChannelSnapshot *channel = m_channels.find(id);
    if (!channel)
        return;
    const qint64 messages = channel->statistics.lifetime.received;
    QString lost = messages == 0
        ? tr("The channel will be deleted from this workspace.")
        : tr("The channel and its messages (%1 received) will be deleted; this cannot be undone.")
              .arg(grouped(messages));
    const auto hasEdits = [&id](const auto &document) {
        return document->id() == id && document->isModified();
    };
    if (std::ranges::any_of(m_documents.all(), hasEdits))
        lost += u' ' + tr("Its unsaved edits are discarded.");
    m_question->ask(tr("Delete %1?").arg(channel->name), lost,
                    {{tr("Export first"), [this, id] { chooseExport({id}); }},
                     {tr("Delete channel and messages"),
                      [this, id, revisions = RevisionWatch(m_channelService, {id})] {
                          m_question->dismiss();
                          if (revisions.checkUnchanged(*m_notice))
                              removeUnlessUndelivered(id);
                      }},
                     {tr("Keep channel"), [this] { m_question->dismiss(); }}});
}

QStringList ChannelDialogs::describeUndelivered(const Result<UndeliveredWork> &work,
                                                const std::vector<ChannelId> &ids)
{
    const UndeliveredWork all = work ? *work : UndeliveredWork{.problem = work.error().message};
    QStringList lines;
    for (const UndeliveredItem &item : all.items) {
        if (std::ranges::count(ids, item.channelId) > 0)
            lines << tr("%1: %2 undelivered").arg(item.name, grouped(item.waiting + item.failed));
    }
    qint64 failed = 0;
    for (const ChannelAttention &channel : all.channels)
        failed += std::ranges::count(ids, channel.channelId) > 0 ? channel.failed : 0;
    if (failed > 0)
        lines << tr("Failed and not resolved: %1").arg(grouped(failed));
    if (!all.problem.isEmpty())
        lines << tr("The undelivered messages could not be counted. %1").arg(all.problem);
    return lines;
}

void ChannelDialogs::removeUnlessUndelivered(const ChannelId &id)
{
    whenReady(
        this, m_monitorService.undelivered(), [this, id](const Result<UndeliveredWork> &work) {
            const QStringList lines = describeUndelivered(work, {id});
            if (lines.isEmpty())
                return m_commands.remove(id);
            m_question->ask(tr("Discard the undelivered messages of %1?").arg(m_channels.name(id)),
                            lines.join(u'\n'),
                            {{tr("Keep channel"), [this] { m_question->dismiss(); }},
                             {tr("Discard them and delete"),
                              [this, id, revisions = RevisionWatch(m_channelService, {id})] {
                                  m_question->dismiss();
                                  if (revisions.checkUnchanged(*m_notice))
                                      m_commands.remove(id);
                              }}});
        });
}

QString ChannelDialogs::namesOf(const std::vector<ChannelId> &ids) const
{
    return ids.size() == 1 ? m_channels.name(ids.front())
                           : tr("%n channels", nullptr, int(ids.size()));
}

// This replaces the general notice about queued messages, and leaves an open question alone.
void ChannelDialogs::askReaddress(const std::vector<OutdatedQueue> &queues)
{
    QStringList lines;
    for (const OutdatedQueue &queue : queues) {
        lines << tr("%1, %2: queued for %3; the new address is %4.")
                     .arg(m_channels.name(queue.channelId), queue.destinationName, queue.oldAddress,
                          queue.newAddress);
    }
    // The general notice about queued messages would be wrong after readdressing.
    if (m_notice->kind() == MessageBar::Kind::Info)
        m_notice->dismiss();
    const auto readdress = [this, queues] {
        m_commands.readdress(queues);
        m_question->dismiss();
    };
    m_question->ask(tr("Queued messages still have the old address."), lines.join(u'\n'),
                    {{tr("Send to the new address"), readdress},
                     {tr("Keep the old address"), [this] { m_question->dismiss(); }}});
}

void ChannelDialogs::askRemoveMessages(const std::vector<ChannelId> &ids)
{
    whenReady(this, m_monitorService.undelivered(),
              [this, ids](const Result<UndeliveredWork> &work) {
                  confirmRemoveMessages(ids, describeUndelivered(work, ids));
              });
}

void ChannelDialogs::confirmRemoveMessages(const std::vector<ChannelId> &ids, QStringList lines)
{
    qint64 received = 0;
    for (const ChannelId &id : ids) {
        const ChannelSnapshot *channel = m_channels.find(id);
        received += channel ? channel->statistics.lifetime.received : 0;
    }
    const auto remove = [this, ids](bool alsoStatistics) {
        m_question->dismiss();
        m_commands.removeMessages(ids, alsoStatistics);
    };
    lines.prepend(tr("%1 received so far. Queued messages are also removed, and a running channel "
                     "is restarted. This cannot be undone.")
                      .arg(grouped(received)));
    m_question->ask(tr("Remove all messages of %1?").arg(namesOf(ids)), lines.join(u'\n'),
                    {{tr("Remove messages"), [remove] { remove(false); }},
                     {tr("Remove messages and clear statistics"), [remove] { remove(true); }},
                     {tr("Keep messages"), [this] { m_question->dismiss(); }}});
}

void ChannelDialogs::askClearStatistics(const std::vector<ChannelId> &ids)
{
    auto *dialog = new ClearStatisticsDialog(namesOf(ids), m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this,
            [this, dialog, ids] { m_commands.clearStatistics(ids, dialog->clearing()); });
    dialog->open();
}

void ChannelDialogs::showFailure(const QString &lead, const QString &reason)
{
    m_notice->show(MessageBar::Kind::Error, lead, reason);
}

} // namespace millrace::ui

#include "moc_channel_dialogs.cpp"
