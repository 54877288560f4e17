// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/channel_compiler.h"

#include "engine/authoring/mapping/csv_rows.h"
#include "engine/authoring/mapping/table_problems.h"
#include "engine/base/literals.h"
#include "engine/channel/reprocessing/stored_content.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/channel/validation/channel_access.h"
#include "engine/channel/validation/channel_scripts.h"
#include "engine/channel/validation/foreign_paths.h"
#include "engine/channel_xml/channel_reader.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/errors/warning_levels.h"
#include "engine/runtime/deployment_registry.h"
#include "engine/runtime/global_scripts.h"
#include "engine/runtime/messaging/queue_names.h"
#include "engine/runtime/missing_secrets.h"
#include "engine/runtime/portability_check.h"
#include "engine/workspace/channel_repository.h"
#include "engine/workspace/workspace_repository.h"

#include <algorithm>

namespace millrace {

namespace {

std::vector<ChannelProblem> scriptPathWarnings(const ChannelConfig &config,
                                               const ChannelServices &services)
{
    const PathMap &paths = services.scriptLimits.access.pathMap();
    std::vector<ChannelProblem> all = checkScriptPaths(config, services.connectors, paths, {});
    if (all.empty())
        return all;
    if (!planJava(config, services).jvm)
        return checkScriptPaths(config, services.connectors, paths, paths);
    for (ChannelProblem &problem : all)
        problem.diagnostic = diagnostic("unmapped-path/jvm"_code, problem.diagnostic.arguments);
    return all;
}

// Returns a channel that has nothing but the connector, if `xml` is the export of one.
std::optional<ChannelConfig> channelAroundConnector(const QByteArray &xml)
{
    Result<PropertyTree> connector = readXml(xml);
    if (!connector || connector->name != "connector")
        return std::nullopt;

    PropertyTree channel = *readXml(R"(<channel version="4.5.2"><id>-</id><name>-</name>)"
                                    "<preprocessingScript>return message;</preprocessingScript>"
                                    "<sourceConnector/><destinationConnectors/></channel>");
    if (connector->number("metaDataId", sourceMetaDataId) == sourceMetaDataId)
        channel.child("sourceConnector")->children = connector->children;
    else
        channel.child("destinationConnectors")->children.push_back(*connector);

    const Result<ReadChannel> read = readChannel(std::move(channel));
    return read ? std::optional(read->channel) : std::nullopt;
}

} // namespace

ChannelCompiler::ChannelCompiler(ChannelServices services, const ChannelRepository &repository,
                                 const DeploymentRegistry &deployments,
                                 const WorkspaceRepository &workspace,
                                 const GlobalScripts &globalScripts)
    : m_services(std::move(services)), m_repository(repository), m_deployments(deployments),
      m_workspace(workspace), m_globalScripts(globalScripts)
{}

ChannelServices ChannelCompiler::servicesFor(const ChannelConfig &config) const
{
    return servicesFor(config, m_workspace.libraries());
}

ChannelServices ChannelCompiler::servicesFor(const ChannelConfig &config,
                                             std::vector<CodeTemplateLibrary> libraries) const
{
    if (config.document.find("exportData/codeTemplateLibraries"))
        libraries = withBundledLibraries(config, libraries);
    ChannelServices services = m_services;
    services.scriptLimits = m_workspace.scriptLimits();
    // An import, a clone or a version under review can name any file, such as a password file.
    const ChannelRepository::ConfigPtr trusted = m_repository.trusted(config.id);
    services.scriptLimits.access.limitScriptFiles(trusted ? scriptFilesOfChannel(*trusted)
                                                          : QStringList());
    services.warningPolicy = WarningPolicy(
        [&workspace = m_workspace, id = config.id, saved = savedLevels(config.document)] {
            return effectiveLevels(workspace.settings(), id, saved);
        });
    services.mappedTitles = authoring::mapping::mappedTitles(config.document);
    services.globalScripts = m_globalScripts.texts();
    services.codeTemplates = codeTemplatesOf(config.id, libraries);
    services.resources = m_workspace.locatedResources();
    return services;
}

StoredContentCheck ChannelCompiler::storedContentCheck(const ChannelConfig &config) const
{
    return StoredContentCheck(config, servicesFor(config));
}

ValidationContext ChannelCompiler::contextFor(const ChannelId &id) const
{
    ValidationContext context;
    for (ChannelRepository::ConfigPtr config : m_repository.all()) {
        if (config->id == id)
            continue;
        const auto channel = m_deployments.channel(config->id);
        const ChannelState state = channel ? channel->state() : ChannelState::Undeployed;
        const bool isRunning = state == ChannelState::Started || state == ChannelState::Starting;
        if (isRunning) // The deployed version holds the ports. The pointer keeps its channel alive.
            config = ChannelRepository::ConfigPtr(channel, &channel->config());
        context.otherChannels.push_back({config, isRunning, analysesOf(config)});
    }
    return context;
}

WorkspaceCode ChannelCompiler::savedCode(const ChannelId &id) const
{
    WorkspaceCode code{m_workspace.libraries(), m_globalScripts.texts()};
    std::erase_if(code.libraries, [&id](const auto &library) { return !library.isEnabledFor(id); });
    for (CodeTemplateLibrary &library : code.libraries) {
        library.includeNewChannels = true;
        library.enabledChannels.clear();
        library.disabledChannels.clear();
    }
    return code;
}

ChannelCompiler::Output ChannelCompiler::compile(const ChannelConfig &config,
                                                 const WorkspaceCode &code,
                                                 SharedMap &globalChannelMap) const
{
    return compile(config, code, globalChannelMap, contextFor(config.id));
}

ChannelCompiler::Output ChannelCompiler::compile(const ChannelConfig &config,
                                                 const WorkspaceCode &code,
                                                 SharedMap &globalChannelMap,
                                                 const ValidationContext &context) const
{
    ChannelServices services = servicesFor(config, code.libraries);
    services.globalScripts = code.globalScripts;
    // Deploying a channel is the decision to trust it.
    services.scriptLimits.access.limitScriptFiles(scriptFilesOfChannel(config));
    Output output{buildChannel(config, services, globalChannelMap),
                  std::make_shared<const SharedCode>(services.codeTemplates, services.globalScripts,
                                                     &config.document)};
    for (ChannelProblem &problem : checkChannelConflicts(config, services.connectors, context))
        output.build.problems.push_back(std::move(problem));
    std::ranges::move(checkMissingSecrets(config, services.connectors),
                      std::back_inserter(output.build.problems));
    std::ranges::copy_if(authoring::mapping::checkTables(config.document),
                         std::back_inserter(output.build.problems), &ChannelProblem::isError);
    output.build.problems = applyLevels(std::move(output.build.problems), config.id);
    return output;
}

std::vector<ChannelProblem> ChannelCompiler::applyLevels(std::vector<ChannelProblem> problems,
                                                         const ChannelId &id) const
{
    const DiagnosticLevels levels = m_workspace.settings().levelsFor(id);
    std::erase_if(problems, [&levels](const ChannelProblem &problem) {
        return levels.levelOf(problem.diagnostic) == DiagnosticLevel::Off;
    });
    return problems;
}

std::vector<ChannelProblem> ChannelCompiler::check(const ChannelConfig &config) const
{
    ValidationContext context = contextFor(config.id);
    context.libraries = m_workspace.libraries();
    ChannelServices services = servicesFor(config, context.libraries);
    services.analyses = analysesOf(context.libraries);
    std::vector<ChannelProblem> problems = checkChannel(config, services, context);
    std::ranges::move(checkMissingSecrets(config, services.connectors),
                      std::back_inserter(problems));
    std::ranges::move(authoring::mapping::checkTables(config.document),
                      std::back_inserter(problems));
    std::ranges::move(scriptPathWarnings(config, services), std::back_inserter(problems));
    std::ranges::move(checkQueueNames(config, context), std::back_inserter(problems));
    if (m_workspace.settings().portabilityWarnings && !isMadeForMillrace(config, services)) {
        std::ranges::move(checkChannelPortability(config, services), std::back_inserter(problems));
        std::ranges::move(checkSimilarNames(config, context), std::back_inserter(problems));
    }
    return problems;
}

std::vector<ChannelProblem> ChannelCompiler::checkSharedCode() const
{
    const std::vector<CodeTemplateLibrary> libraries = m_workspace.libraries();
    ChannelServices services = servicesFor(ChannelConfig(), libraries);
    services.codeTemplates = codeTemplatesOf(libraries);
    services.analyses = analysesOf(libraries);
    std::vector<ChannelProblem> problems = checkTemplatesAndGlobalScripts(services, contextFor({}));
    if (m_workspace.settings().portabilityWarnings) {
        std::ranges::move(checkSharedCodePortability(services.codeTemplates, services.globalScripts,
                                                     services.analyses),
                          std::back_inserter(problems));
    }
    return problems;
}

// Clearing the cache after each edit of a template keeps it from growing.
std::shared_ptr<AnalysisCache> ChannelCompiler::analysesOf(
    const std::vector<CodeTemplateLibrary> &libraries) const
{
    QByteArrayList code;
    for (const CodeTemplateLibrary &library : libraries) {
        for (const CodeTemplate &each : library.templates)
            code << each.code;
    }
    const std::lock_guard lock(m_mutex);
    if (!m_analyses || code != m_analyzedCode) {
        m_analyses = std::make_shared<AnalysisCache>();
        m_analyzedCode = code;
    }
    return m_analyses;
}

// A version never changes, so its address identifies it for as long as it exists.
std::shared_ptr<AnalysisCache> ChannelCompiler::analysesOf(
    const std::shared_ptr<const ChannelConfig> &version) const
{
    const auto isGone = [](const auto &entry) { return entry.second.version.expired(); };
    const std::lock_guard lock(m_mutex);
    if (const auto known = m_analyzedChannels.find(version.get());
        known != m_analyzedChannels.end() && !isGone(*known))
        return known->second.analyses;

    std::erase_if(m_analyzedChannels, isGone);
    const auto analyses = std::make_shared<AnalysisCache>();
    m_analyzedChannels[version.get()] = {version, analyses};
    return analyses;
}

QStringList ChannelCompiler::checkExports(const QByteArrayList &files) const
{
    if (!m_workspace.settings().portabilityWarnings)
        return {};

    QStringList warnings;
    const auto add = [&warnings](const QString &owner,
                                 const std::vector<ChannelProblem> &problems) {
        for (const ChannelProblem &problem : problems)
            warnings << owner + problem.sentenceWithCode();
    };

    for (const QByteArray &xml : files) {
        const Result<ImportFile> file = readChannels(xml);
        if (const auto alone = file ? std::nullopt : channelAroundConnector(xml)) {
            add({}, checkChannelPortability(*alone, servicesFor(*alone)));
            continue;
        }
        if (!file) {
            warnings << u"The file could not be checked: %1"_s.arg(file.error().message);
            continue;
        }
        for (const ChannelConfig &config : file->channels) {
            const ChannelServices services = servicesFor(config);
            add(u"Channel \"%1\": "_s.arg(config.name), checkChannelPortability(config, services));
            if (file->libraries.empty()) // Otherwise they include those of the channels.
                add({}, checkSharedCodePortability(services.codeTemplates, {}));
        }
        for (const Alert &alert : file->alerts)
            warnings += alertPortabilityWarnings(alert);
        add({},
            checkSharedCodePortability(codeTemplatesOf(file->libraries),
                                       file->globalScripts.value_or(ChannelScripts())));
    }

    warnings.removeDuplicates(); // Channels share code templates.
    return warnings;
}

JavaPlan ChannelCompiler::javaPlan(const ChannelConfig &config) const
{
    return planJava(config, servicesFor(config));
}

std::optional<ChannelProblem> ChannelCompiler::checkRedeploy(
    const ChannelConfig &config, const std::vector<ChannelId> &undeployed,
    const std::vector<ChannelId> &deployed) const
{
    ValidationContext context = contextFor(config.id);
    std::erase_if(context.otherChannels, [&undeployed](const auto &other) {
        return std::ranges::find(undeployed, other.config->id) != undeployed.end();
    });
    for (const ChannelId &id : deployed) {
        if (auto other = m_repository.find(id))
            context.otherChannels.push_back({other, true, analysesOf(other)});
    }
    SharedMap map;
    const Output output = compile(config, savedCode(config.id), map, context);
    const ChannelProblem *problem = firstError(output.build.problems);
    return problem ? std::optional(*problem) : std::nullopt;
}

std::vector<ChannelReview> ChannelCompiler::review(const std::vector<ChannelId> &ids) const
{
    std::vector<ChannelReview> reviews;
    const auto analyses = std::make_shared<AnalysisCache>();
    for (const ChannelId &id : ids) {
        const auto config = m_repository.find(id);
        if (!config || !m_repository.needsReview(id))
            continue;

        ChannelServices services = servicesFor(*config);
        services.analyses = analyses;
        reviews.push_back({config->name, findChannelAccesses(*config, services)});
    }
    return reviews;
}

ScriptMaps ChannelCompiler::workspaceMaps() const
{
    ScriptMaps maps;
    maps.global = &m_services.globalMap;
    maps.configuration = m_services.configurationMap.current();
    return maps;
}

SharedCode ChannelCompiler::sharedCode(const ChannelConfig &config) const
{
    const ChannelServices services = servicesFor(config);
    return {services.codeTemplates, services.globalScripts};
}

int ChannelCompiler::sharedCodeVersion() const
{
    return m_workspace.version() + m_globalScripts.version();
}

} // namespace millrace
