// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_channels.h"

#include "engine/api/channel_service.h"
#include "engine/authoring/as4_example.h"
#include "engine/authoring/connector_forms.h"
#include "engine/authoring/messaging_channels.h"
#include "engine/base/literals.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/tabbed_page/form_dialog.h"

#include <QDir>
#include <QLineEdit>

namespace millrace::ui {

bool As4Channels::listens(const ChannelSnapshot &channel)
{
    return !channel.connectors.empty()
        && authoring::isAs4Listener(channel.connectors.front().transportName);
}

QString As4Channels::describe(const MessagingWorkspace &workspace, const QString &idOrName)
{
    if (idOrName.isEmpty())
        return {};
    const ChannelList &channels = workspace.channels;
    const ChannelSnapshot *channel = channels.find(
        channels.find(idOrName) ? idOrName : channels.idOf(idOrName));
    if (!channel)
        return tr("This channel does not exist.");
    if (!listens(*channel))
        return tr("This channel's source does not receive AS4.");

    QStringList sentences;
    if (const Result<ChannelConfig> config = workspace.channelService.channelConfig(channel->id))
        sentences << tr("Its URL is\n%1").arg(authoring::as4AddressOf(config->source));
    if (channel->state != ChannelState::Started)
        sentences.prepend(tr("It is not started."));
    return sentences.join(u' ');
}

void As4Channels::newListener(const MessagingWorkspace &workspace, QWidget *parent,
                              const OnStored &onStored)
{
    whenReady(parent, workspace.channels.findFreePort(authoring::as4_example::firstPort),
              [=](int freePort) {
                  const auto [dialog, channel] = Prerequisites::beginChannel(
                      workspace, tr("New listening channel"),
                      tr("The channel receives the partner's messages, receipts and pull requests. "
                         "It writes "
                         "each message to a file."),
                      tr("AS4 listener"), parent);
                  QString &host = dialog->keep(u"127.0.0.1"_s);
                  int &port = dialog->keep(freePort);
                  QLineEdit *address = dialog->addText(tr("Local address"), host);
                  dialog->require(address);
                  dialog->addNote(address, [] {
                      return tr("For a partner on another machine, enter 0.0.0.0.");
                  });
                  dialog->addNumber(tr("Port"), port, 1, 65535)->setObjectName(u"channelPort"_s);
                  Prerequisites::addFolder(dialog, tr("Write to folder"), *channel,
                                           folderFor(channel->name,
                                                     QDir(workspace.folder).filePath(u"out"_s),
                                                     workspace.channels));

                  const auto make = [&host, &port, values = channel] {
                      return authoring::as4ListeningChannel(host.trimmed(), port, values->folder);
                  };
                  Prerequisites::finishChannel(dialog, workspace, *channel, make, onStored);
              });
}

void As4Channels::newSender(const MessagingWorkspace &workspace, const QString &profile,
                            QWidget *parent,
                            const std::function<void(const ChannelId &, const QString &)> &onStored)
{
    const auto [dialog, channel] = Prerequisites::beginChannel(
        workspace, tr("New sending channel"),
        tr("The channel sends each file in the folder with the profile %1, and then deletes the "
           "file. That includes the files that are already there.")
            .arg(profile),
        tr("Send %1").arg(profile), parent);
    Prerequisites::addFolder(
        dialog, tr("Send from folder"), *channel,
        folderFor(channel->name, QDir(workspace.folder).filePath(u"in"_s), workspace.channels));

    const auto make = [profile, values = channel] {
        return authoring::as4SendingChannel(profile, values->folder);
    };
    Prerequisites::finishChannel(
        dialog, workspace, *channel, make,
        [onStored, values = channel](const ChannelId &id) { onStored(id, values->folder); });
}

} // namespace millrace::ui
