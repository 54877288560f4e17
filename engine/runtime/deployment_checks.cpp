// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/deployment_checks.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/channel/settings/outgoing_properties.h"
#include "engine/runtime/channel_compiler.h"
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

// Returns the servers that variables have supplied for the queued messages of `destination`, and
// that would get the credentials of `properties`.
Result<std::set<QString>> variableServersOfQueue(MessageReader &reader, const ChannelId &channel,
                                                 const ConnectorConfig &destination,
                                                 const OutgoingProperties &properties,
                                                 const ScriptMaps &maps)
{
    const bool regenerates = DestinationSettings::from(destination.properties).regenerateTemplate;
    std::set<QString> servers;
    ConnectorMessageQuery query{.channelId = channel, .metaDataId = destination.metaDataId};
    while (true) {
        ASSIGN_OR_RETURN(const auto page, reader.connectorMessages(query));
        if (page.empty())
            break;
        for (const ConnectorMessage &message : page) {
            const QByteArray *sent = message.sent && !regenerates ? &message.sent->data : nullptr;
            servers.insert(properties.variableServerWithCredentials(sent, {&message, maps}));
        }
        query.after = page.back().messageId;
    }
    servers.erase(QString());
    return servers;
}

} // namespace

void DeploymentChecks::reviewQueues(const std::vector<ChannelId> &ids,
                                    DeploymentReview &review) const
{
    for (const ChannelRepository::ConfigPtr &channel : m_channels.all()) {
        if (ids.empty() ? !channel->enabled : std::ranges::count(ids, channel->id) == 0)
            continue;
        const QStringList stopped = stoppedDestinationsOf(*channel);
        const QStringList exposed = exposedCredentialsOf(*channel);
        review.endangeredQueues += endangeredQueuesOf(*channel) + stopped + exposed;
        review.stoppedDestinations += stopped;
        review.exposedCredentials += exposed;
    }
}

// The queue itself keeps credentials from a server that the settings no longer name. It cannot tell
// that for one behind a variable, such as a `${url}` that a step has set.
QStringList DeploymentChecks::exposedCredentialsOf(const ChannelConfig &channel) const
{
    const ChannelStatistics statistics = m_store.statistics(channel.id);
    QStringList sentences;
    for (const ConnectorConfig &destination : channel.destinations) {
        const MetaDataId id = destination.metaDataId;
        if (!senderOfQueue(channel, id) || !statistics.connectors.contains(id))
            continue;
        const ConnectorType *type = m_compiler.connectors().find(destination.transportName,
                                                                 destination.mode);
        if (!type)
            continue;
        const OutgoingProperties properties(destination.properties, *type);
        const std::optional<ChannelConfig> earlier = properties.hasVariableServer()
            ? m_changes.lastDeployed(channel.id)
            : std::nullopt;
        if (!earlier)
            continue;
        const ConnectorConfig *before = earlier->connector(id);
        if (!properties.hasNewCredentials({before ? before->properties : PropertyTree(), *type}))
            continue;

        const auto servers = variableServersOfQueue(*m_store.openReader(), channel.id, destination,
                                                    properties, m_compiler.workspaceMaps());
        if (!servers && servers.error().code != ErrorCode::NotFound) {
            sentences << u"%1: the credentials of \"%2\" change, and its queue cannot be read. %3"_s
                             .arg(channel.name, destination.name, servers.error().message);
        }
        for (const QString &server : servers ? *servers : std::set<QString>()) {
            sentences << u"%1: messages queued for \"%2\" would go to %3 with the changed "
                         "credentials"_s.arg(channel.name, destination.name, server);
        }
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
    add(exposedCredentialsOf(channel),
        u"If that is the wrong server, stop the destination before you deploy, and then process "
        "the waiting messages again"_s);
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
