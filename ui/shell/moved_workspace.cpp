// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/moved_workspace.h"

#include "engine/api/endpoint_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_commands.h"

#include <QSettings>

namespace millrace::ui {

MovedWorkspace::MovedWorkspace(const EngineServices &services, ChannelCommands &commands,
                               QWidget *owner)
    : MessageBar(owner), m_channels(services.channels), m_endpoints(services.endpoints),
      m_commands(commands)
{
    setObjectName(u"movedWorkspace"_s);
    whenReady(this, m_endpoints.formerOutput(), [this](const Result<FormerOutput> &output) {
        if (output && !output->channels.empty())
            offerMapping(*output);
    });
}

void MovedWorkspace::offerMapping(const FormerOutput &output)
{
    const QString keptKey = u"keptOutputFolders"_s;
    const QString move = (output.folders + QStringList{output.present}).join(u'\n');
    if (QSettings().value(keptKey).toStringList().contains(move))
        return;

    const auto keep = [this, keptKey, move] {
        QSettings().setValue(keptKey, QSettings().value(keptKey).toStringList() << move);
        dismiss();
    };
    ask(tr("This workspace was moved or restored."),
        tr("Its folder %1 is now %2. These channels still use the old one: %3.")
            .arg(output.folders.join(u", "_s), output.present, output.channelNames.join(u", "_s)),
        {{tr("Use the new folder"), [this, output] { map(output); }},
         {tr("Keep the old folder"), keep}});
}

void MovedWorkspace::map(FormerOutput output)
{
    if (!output.folders.isEmpty()) {
        const QString folder = output.folders.takeFirst();
        const EndpointRule rule{Endpoint::ofFolder(folder, Endpoint::Role::Destination),
                                folder == output.present ? QString() : output.present};
        return whenReady(this, m_endpoints.saveRule(rule, WaitingMessages::Undecided),
                         [this, output](const Result<void> &saved) {
                             if (saved)
                                 map(output);
                             else
                                 show(Kind::Error, tr("The folder was not mapped."),
                                      saved.error().message);
                         });
    }

    dismiss();
    // Deploying a channel with later edits would put those into effect.
    std::vector<ChannelId> failed;
    for (const ChannelSnapshot &channel : m_channels.snapshots()) {
        if (std::ranges::count(output.channels, channel.id) > 0 && !channel.problem.isEmpty()
            && channel.enabled && !channel.isEditedSinceDeployed())
            failed.push_back(channel.id);
    }
    if (!failed.empty())
        m_commands.runForAll(ChannelCommands::Command::Deploy, failed);
}

} // namespace millrace::ui

#include "moc_moved_workspace.cpp"
