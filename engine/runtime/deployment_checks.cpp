// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/deployment_checks.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/runtime/deployment_record.h"
#include "engine/runtime/pending_changes.h"
#include "engine/store/message_store.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns the name of the destination that sends the queue with this number, if any does.
std::optional<QString> senderOfQueue(const ChannelConfig &channel, MetaDataId queue)
{
    const ConnectorConfig *destination = channel.connector(queue);
    const bool sends = destination && destination->enabled
        && DestinationSettings::from(destination->properties).queueEnabled;
    return sends ? std::optional(destination->name) : std::nullopt;
}

// Returns what `channel` does wrong with the messages that were queued for `name`.
QString dangerToQueue(const ChannelConfig &channel, MetaDataId queue, const QString &name)
{
    if (const std::optional<QString> sender = senderOfQueue(channel, queue))
        return *sender == name ? QString() : u"would go to \"%1\""_s.arg(*sender);
    if (const ConnectorConfig *destination = channel.connector(queue))
        return u"would stay unsent, because \"%1\" or its queue is off"_s.arg(destination->name);
    return u"would stay unsent, because that destination is missing"_s;
}

} // namespace

QStringList DeploymentChecks::endangeredQueues(const std::vector<ChannelId> &ids) const
{
    QStringList sentences;
    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        if (ids.empty() ? channel->enabled : std::ranges::count(ids, channel->id) > 0)
            sentences += endangeredQueuesOf(*channel) + stoppedDestinationsOf(*channel);
    }
    return sentences;
}

QStringList DeploymentChecks::stoppedDestinations(const std::vector<ChannelId> &ids) const
{
    QStringList sentences;
    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        if (ids.empty() ? channel->enabled : std::ranges::count(ids, channel->id) > 0)
            sentences += stoppedDestinationsOf(*channel);
    }
    return sentences;
}

QStringList DeploymentChecks::stoppedDestinationsOf(const ChannelConfig &channel) const
{
    QStringList sentences;
    for (const MetaDataId id : m_record.stoppedDestinations(channel.id)) {
        if (senderOfQueue(channel, id))
            continue;
        if (const ConnectorConfig *now = channel.connector(id); now && now->enabled) {
            sentences << u"%1: \"%2\" is stopped, and would send new messages again, because its "
                         "queue is off"_s.arg(channel.name, now->name);
            continue;
        }

        // If the deployed version lacks the queue too, that has been accepted before.
        const auto recorded = m_record.versions().find(channel.id);
        if (!recorded || !*recorded)
            continue;
        if (const std::optional<QString> name = senderOfQueue((*recorded)->channel, id)) {
            sentences << u"%1: \"%2\" is stopped, and would no longer queue new messages, because "
                         "it is disabled or missing"_s.arg(channel.name, *name);
        }
    }
    return sentences;
}

// The sentences have no counts, because they are compared with those that the user has accepted.
QStringList DeploymentChecks::endangeredQueuesOf(const ChannelConfig &channel) const
{
    const FolderLink *folder = m_folder;
    const bool isLinked = folder && folder->isLinked();
    const auto recorded = m_record.versions().find(channel.id);
    const std::unique_ptr<MessageReader> reader = m_store.openReader();
    const ChannelStatistics statistics = m_store.statistics(channel.id);
    QStringList sentences;
    for (const auto &entry : statistics.connectors) {
        const MetaDataId queue = entry.first;
        // What the deployed version does with a queue has been accepted before.
        const bool isUnchanged = recorded && *recorded
            && senderOfQueue((*recorded)->channel, queue) == senderOfQueue(channel, queue);
        // Without branches to switch between, a queue that is left unsent is the user's choice.
        if (queue == sourceMetaDataId || isUnchanged
            || (!isLinked && !senderOfQueue(channel, queue)))
            continue;
        const Result<QStringList> names = reader->namesInQueue(channel.id, queue);
        if (isLinked && !names && names.error().code != ErrorCode::NotFound) {
            sentences << u"%1: a queue cannot be read. %2"_s.arg(channel.name,
                                                                 names.error().message);
        }
        for (const QString &name : names ? *names : QStringList()) {
            const QString danger = dangerToQueue(channel, queue, name);
            // The editor never gives a number to another destination.
            if (!danger.isEmpty()
                && (isLinked || m_changes.wasReplacedFromOutside(channel.id, queue, name))) {
                sentences << u"%1: the messages queued for \"%2\" %3"_s.arg(channel.name, name,
                                                                            danger);
            }
        }
    }
    return sentences;
}

Result<void> DeploymentChecks::checkQueues(const ChannelConfig &channel,
                                           const QStringList &accepted) const
{
    QStringList reasons;
    const auto add = [&](QStringList found, const QString &remedy) {
        found.removeIf(
            [&accepted](const QString &sentence) { return accepted.contains(sentence); });
        if (!found.isEmpty())
            reasons << found << remedy;
    };
    add(endangeredQueuesOf(channel),
        u"Deliver them with the version that queued them, or remove them"_s);
    add(stoppedDestinationsOf(channel), u"Keep its queue, or start it first"_s);
    if (reasons.isEmpty())
        return {};
    return Error{
        ErrorCode::Conflict,
        u"The saved version of channel \"%1\" was not deployed. %2. To deploy anyway, "
        "deploy in the window or with --accept-queues."_s.arg(channel.name, reasons.join(u". "_s))};
}

void DeploymentChecks::warnOfLostRoutes(const std::vector<ChannelId> &ids) const
{
    for (const QString &sentence : ids.empty() ? QStringList() : m_changes.lostRoutes(ids))
        Log::warning("engine", sentence);
}

// A refusal would leave a channel down that the script has just undeployed.
void DeploymentChecks::readFolder(const ChannelConfig &channel) const
{
    FolderLink *folder = m_folder;
    for (const QString &difference : folder ? folder->readForScript(channel.id) : QStringList()) {
        Log::warning("engine",
                     u"A script deploys a version that differs from the files. "_s + difference,
                     {{"channel", channel.name}});
    }
}

WorkspaceCode DeploymentChecks::withoutUnreviewedCode(WorkspaceCode code,
                                                      const std::vector<ChannelId> &chosen) const
{
    if (code.libraries.empty())
        return code;

    const Result<QStringList> stored = m_workspace.unreviewedCode();
    if (stored && stored->isEmpty())
        return code;

    QStringList inUse; // Only a user can have given code to a trusted channel.
    for (const ChannelId &id : m_channels.ids()) {
        if (!m_channels.trusted(id) && std::ranges::count(chosen, id) == 0)
            continue;
        for (const CodeTemplate &each : codeTemplatesOf(id, code.libraries))
            inUse << codeDigest(each);
    }

    // Version 1.1 ran unreviewed templates, and channels may depend on them.
    if (const auto ran = m_record.versions().globalDeployCode(); ran && *ran) {
        for (const CodeTemplate &each : codeTemplatesOf((*ran)->libraries))
            inUse << codeDigest(each);
    }

    for (CodeTemplateLibrary &library : code.libraries) {
        std::erase_if(library.templates, [&](const CodeTemplate &each) {
            const bool isGlobal = each.type != CodeTemplateType::DragAndDropCode
                && (each.contexts.contains(CodeContext::GlobalDeploy)
                    || each.contexts.contains(CodeContext::GlobalUndeploy));
            const QString digest = codeDigest(each);
            if (!isGlobal || inUse.contains(digest) || (stored && !stored->contains(digest)))
                return false;
            Log::warning("engine",
                         u"The global scripts run without the imported code template \"%1 / %2\", "
                         "which has not been reviewed. To accept it, edit it, enable it for a "
                         "deployed channel, or import its file again with --accept "
                         "code-templates."_s.arg(library.name, each.name));
            return true;
        });
    }
    return code;
}

} // namespace millrace
