// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/channel_commands/waiting_notice.h"

#include "engine/base/literals.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/text.h"

#include <algorithm>

namespace millrace::ui {

WaitingNotice::WaitingNotice(const ChannelList &channels, ChannelCommands &commands,
                             QWidget *parent)
    : MessageBar(parent), m_channels(channels), m_commands(commands)
{
    setObjectName(u"waitingNotice"_s);
    connect(&channels, &ChannelList::channelsChanged, this, &WaitingNotice::refresh);
    connect(&channels, &ChannelList::listChanged, this, &WaitingNotice::refresh);
}

QString WaitingNotice::workText(const ChannelSnapshot &channel, const ChannelWork &work)
{
    const auto found = std::ranges::find(channel.connectors, work.metaDataId,
                                         &ConnectorSnapshot::metaDataId);
    const QString connector = connectorLabel(
        work.metaDataId, found == channel.connectors.end() ? QString() : found->name);
    const QString message = work.messageId > 0 ? tr("message %1").arg(work.messageId)
                                               : tr("a message");
    switch (work.kind) {
    case ChannelWork::Kind::DeployScript: return tr("Waiting for the deploy script.");
    case ChannelWork::Kind::UndeployScript: return tr("Waiting for the undeploy script.");
    case ChannelWork::Kind::SourceConnector: return tr("Waiting for the source connector.");
    case ChannelWork::Kind::AttachmentHandler:
        return tr("Waiting for %1 in the attachment handler.").arg(message);
    case ChannelWork::Kind::Preprocessor:
        return tr("Waiting for %1 in the preprocessor.").arg(message);
    case ChannelWork::Kind::Postprocessor:
        return tr("Waiting for %1 in the postprocessor.").arg(message);
    case ChannelWork::Kind::Transformer:
        return tr("Waiting for %1 in the filter or transformer of %2.").arg(message, connector);
    case ChannelWork::Kind::ResponseTransformer:
        return tr("Waiting for %1 in the response transformer of %2.").arg(message, connector);
    case ChannelWork::Kind::Sending: break;
    }
    return tr("Waiting for %2 to send %1.").arg(message, connector);
}

void WaitingNotice::refresh()
{
    const auto channel = std::ranges::find_if(
        m_channels.all(), [](const ChannelSnapshot &each) { return !each.waitingFor.empty(); });
    if (channel == m_channels.all().end()) {
        m_shown.clear();
        dismiss();
        return;
    }

    // While the channel runs, only a destination can be stopping.
    const bool runs = channel->state == ChannelState::Started
        || channel->state == ChannelState::Paused;
    const QString lead = u"%1: %2."_s.arg(
        channel->name, runs ? tr("Stopping a destination") : channelStateLabel(channel->state));
    QString text = workText(*channel, channel->waitingFor.front());
    if (channel->waitingFor.size() > 1)
        text += u' ' + tr("Others in progress: %1.").arg(channel->waitingFor.size() - 1);
    if (std::exchange(m_shown, lead + text) == QString(lead + text))
        return;

    announce(Kind::Warning, lead, text, {{tr("Halt"), [this, id = channel->id] {
                                              m_commands.run(ChannelCommands::Command::Halt, id);
                                          }}});
}

} // namespace millrace::ui

#include "moc_waiting_notice.cpp"
