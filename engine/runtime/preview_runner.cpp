// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/preview_runner.h"

#include "engine/channel/hosting/connector_host.h"
#include "engine/channel/response_selector.h"
#include "engine/model/diagnostics/diagnostic_levels.h"
#include "engine/runtime/channel_compiler.h"
#include "engine/runtime/channel_deployer.h"
#include "engine/runtime/deployed_versions.h"
#include "engine/runtime/deployment_checks.h"
#include "engine/runtime/recorded_answers.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/test_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <mutex>

namespace millrace {

namespace {

std::optional<MessageStatus> statusOfAnswerFrom(const ChannelConfig &channel)
{
    const SourceSettings settings = SourceSettings::from(channel.source.properties);
    if (!sendsResponses(settings))
        return std::nullopt;
    switch (responseKind(settings)) {
    case ResponseKind::Receipt: return MessageStatus::Received;
    case ResponseKind::SourceStatus: return MessageStatus::Transformed;
    default: return MessageStatus::Sent;
    }
}

// A channel that is not deployed answers as it would once it is. Each target is looked up only
// once, because a check against history routes many messages.
CallSession::RoutedStatus routedStatusFor(const ChannelConfig &sender, const ConnectorHost &host,
                                          const ChannelRepository &channels,
                                          const ChannelDeployer &deployer)
{
    const auto lookUp = [&host, &channels, &deployer, ownId = sender.id, ownName = sender.name,
                         ownStatus = statusOfAnswerFrom(sender)](
                            const QString &target, bool isById) -> std::optional<MessageStatus> {
        if (target == (isById ? ownId : ownName))
            return ownStatus;
        const ChannelId id = isById ? target : host.channelIdByName(target);
        if (const auto deployed = deployer.deployedVersion(id); deployed && *deployed)
            return statusOfAnswerFrom((*deployed)->channel);
        const auto saved = channels.find(id);
        return saved ? statusOfAnswerFrom(*saved) : MessageStatus::Error;
    };

    struct Cache
    {
        std::mutex mutex;
        std::map<std::pair<QString, bool>, std::optional<MessageStatus>> statuses;
    };
    return [lookUp, cache = std::make_shared<Cache>()](const QString &target, bool isById) {
        const std::lock_guard lock(cache->mutex);
        const auto [entry, isNew] = cache->statuses.try_emplace({target, isById});
        if (isNew)
            entry->second = lookUp(target, isById);
        return entry->second;
    };
}

} // namespace

std::unique_ptr<ChannelPreview> PreviewRunner::openUndeployed(const ChannelId &id,
                                                              const PreviewSetup &sender, int depth,
                                                              const std::stop_token &stop) const
{
    constexpr int maxDepth = 8; // Channels may route to each other without end.
    const auto saved = m_channels.find(id);
    if (!saved || m_deployer.isDeployed(id) || depth > maxDepth)
        return nullptr;
    // Whoever has agreed to run an imported channel, as in a clone, knows that it routes to others.
    // But previewing a trusted channel must not run imported code without the user's consent.
    if (m_channels.needsReview(id) && !m_channels.needsReview(sender.channel.id))
        return nullptr;
    PreviewSetup setup = sender;
    setup.channel = *saved;
    setup.replies.clear();
    setup.globalChannelMap.clear();
    return std::make_unique<ChannelPreview>(
        setup, workspaceFor(setup, depth),
        ChannelPreview::Observation{PreviewRequest::Detail::Results, nullptr}, stop);
}

ChannelPreview::Workspace PreviewRunner::workspaceFor(const PreviewSetup &setup, int depth) const
{
    const std::vector<CodeTemplateLibrary> libraries = setup.libraries ? *setup.libraries
                                                                       : m_workspace.libraries();
    ChannelPreview::Workspace workspace{m_compiler.servicesFor(setup.channel, libraries),
                                        codeTemplatesOf(libraries)};
    workspace.services.scriptServices.keys = &m_keys;
    if (setup.isFromFile || m_channels.needsReview(setup.channel.id))
        workspace.services.scriptLimits.access.distrust();
    if (setup.globalScripts)
        workspace.services.globalScripts = *setup.globalScripts;

    // Whoever runs an imported channel has agreed to run what came with it.
    if (!workspace.services.globalScripts.deploy.trimmed().isEmpty()
        && !m_channels.needsReview(setup.channel.id)) {
        WorkspaceCode code;
        code.libraries = libraries;
        workspace.globalTemplates = codeTemplatesOf(
            m_checks.withoutUnreviewedCode(std::move(code), {}).libraries);
    }

    if (setup.savedCalls == SavedCalls::Replayed)
        workspace.recordings = savedRecordings(m_tests, setup.channel.id);
    if (setup.recorded.testFlag(SideEffect::Channels)) {
        workspace.openUndeployed = [this, setup, depth](const ChannelId &id,
                                                        const std::stop_token &stop) {
            return openUndeployed(id, setup, depth + 1, stop);
        };
    }

    workspace.routedStatus = routedStatusFor(setup.channel, workspace.services.host, m_channels,
                                             m_deployer);

    if (setup.maps == PreviewMaps::Empty)
        return workspace;
    workspace.globalMap = GlobalCopies(workspace.services.globalMap, u"$g"_s);
    SharedMap *own = m_deployer.globalChannelMap(setup.channel.id);
    if (own && !setup.channel.clearGlobalChannelMap)
        workspace.globalChannelMap = GlobalCopies(*own, u"$gc"_s);
    return workspace;
}

std::unique_ptr<ChannelPreview> PreviewRunner::open(const PreviewSetup &setup,
                                                    std::stop_token stop) const
{
    using enum PreviewRequest::Detail;
    return std::make_unique<ChannelPreview>(
        setup, workspaceFor(setup),
        ChannelPreview::Observation{setup.tracesValues ? Values : Results, nullptr}, stop);
}

PreviewSetup PreviewRunner::withSharedCode(PreviewSetup setup) const
{
    if (!setup.libraries)
        setup.libraries = m_workspace.libraries();
    if (!setup.globalScripts)
        setup.globalScripts = m_compiler.savedCode(setup.channel.id).globalScripts;
    return setup;
}

Result<std::optional<ChannelCode>> PreviewRunner::currentCode(
    const ChannelId &id, const std::optional<ChannelCode> &pulled) const
{
    ASSIGN_OR_RETURN(std::optional<DeployedVersion> version, m_deployer.deployedVersion(id));
    if (pulled && !version)
        return pulled;
    if (const auto saved = m_channels.find(id); saved && !version)
        version = DeployedVersion{*saved, m_compiler.savedCode(id)};
    if (!version)
        return std::optional<ChannelCode>();
    return std::optional(
        ChannelCode{version->channel, version->code.libraries, version->code.globalScripts});
}

PreviewResult PreviewRunner::run(const PreviewRequest &request, std::stop_token stop,
                                 ScriptDebugger *debugger) const
{
    PreviewResult result = ChannelPreview(request.setup, workspaceFor(request.setup),
                                          {request.detail, debugger}, stop)
                               .run(request.inputs);

    // The checks of a push use open(), and so get every note.
    const DiagnosticLevels levels = m_workspace.settings().levelsFor(request.setup.channel.id);
    std::erase_if(result.oieDifferences, [&levels](const OieDifference &difference) {
        return levels.levelOf(difference.diagnostic) == DiagnosticLevel::Off;
    });
    return result;
}

} // namespace millrace
