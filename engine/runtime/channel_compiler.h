// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/channel.h"
#include "engine/channel/java/java_plan.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/model/workspace/import_review.h"
#include "engine/workspace/shared_code.h"

#include <mutex>
#include <unordered_map>

namespace millrace {

class ChannelRepository;
class DeploymentRegistry;
class GlobalScripts;
class StoredContentCheck;
class WorkspaceRepository;

/// Compiles and validates channels against the current workspace: its code templates, global
/// scripts, script limits and other channels. Starts nothing and runs no script.
///
/// Errors are returned as ChannelProblem values. Thread-safe; methods block for milliseconds.
class ChannelCompiler
{
public:
    /// A compiled channel with its problems, and the shared code that went into it.
    struct Output
    {
        ChannelBuild build;
        std::shared_ptr<const SharedCode> code;
    };

    /// `services` is the part common to all channels; script limits, global scripts, resources and
    /// code templates are added for each one. The objects referred to must outlive the channels.
    ChannelCompiler(ChannelServices services, const ChannelRepository &repository,
                    const DeploymentRegistry &deployments, const WorkspaceRepository &workspace,
                    const GlobalScripts &globalScripts);

    /// Compiles a channel for deployment. `globalChannelMap` must outlive the result.
    Output compile(const ChannelConfig &config, const WorkspaceCode &code,
                   SharedMap &globalChannelMap) const;
    /// Returns all errors and warnings of a channel, which need not be saved.
    std::vector<ChannelProblem> check(const ChannelConfig &config) const;
    /// Returns the errors and warnings of all code templates and global scripts.
    std::vector<ChannelProblem> checkSharedCode() const;
    /// Returns `problems` without those that are turned off for the channel `id` or, if that is
    /// empty, for the workspace.
    std::vector<ChannelProblem> applyLevels(std::vector<ChannelProblem> problems,
                                            const ChannelId &id) const;
    /// Returns the portability warnings about what these exported files contain, as sentences,
    /// whatever their levels. A file may also hold a single connector.
    QStringList checkExports(const QByteArrayList &files) const;
    /// Returns the first error that the channel would have once the channels `undeployed` are down
    /// and the saved versions of `deployed` are running. This allows channels to swap ports.
    std::optional<ChannelProblem> checkRedeploy(const ChannelConfig &config,
                                                const std::vector<ChannelId> &undeployed,
                                                const std::vector<ChannelId> &deployed) const;

    /// Returns the Java that the channel would be compiled with now.
    JavaPlan javaPlan(const ChannelConfig &config) const;
    /// Returns what each of these channels uses, omitting those that need no review.
    std::vector<ChannelReview> review(const std::vector<ChannelId> &ids) const;

    const ConnectorRegistry &connectors() const { return m_services.connectors; }
    /// Returns the global map and the current configuration map.
    ScriptMaps workspaceMaps() const;
    /// Returns the saved global scripts, and the saved libraries that are enabled for a channel.
    WorkspaceCode savedCode(const ChannelId &id) const;
    /// Returns the shared code that the channel would be compiled with now.
    SharedCode sharedCode(const ChannelConfig &config) const;
    /// Returns the check for the channel as it would be compiled now.
    StoredContentCheck storedContentCheck(const ChannelConfig &config) const;
    /// Returns a counter that increases whenever shared code may have changed.
    int sharedCodeVersion() const;

    /// Returns what the channel would be compiled with now if the workspace had `libraries`. Of the
    /// External Scripts, they allow only those that its trusted version names.
    ChannelServices servicesFor(const ChannelConfig &config,
                                std::vector<CodeTemplateLibrary> libraries) const;

private:
    struct AnalyzedChannel
    {
        std::weak_ptr<const ChannelConfig> version;
        std::shared_ptr<AnalysisCache> analyses;
    };

    ChannelServices servicesFor(const ChannelConfig &config) const;
    std::shared_ptr<AnalysisCache> analysesOf(
        const std::vector<CodeTemplateLibrary> &libraries) const;
    std::shared_ptr<AnalysisCache> analysesOf(
        const std::shared_ptr<const ChannelConfig> &version) const;
    ValidationContext contextFor(const ChannelId &id) const;
    Output compile(const ChannelConfig &config, const WorkspaceCode &code,
                   SharedMap &globalChannelMap, const ValidationContext &context) const;

    const ChannelServices m_services;
    const ChannelRepository &m_repository;
    const DeploymentRegistry &m_deployments;
    const WorkspaceRepository &m_workspace;
    const GlobalScripts &m_globalScripts;
    mutable std::mutex m_mutex; ///< Guards the following members.
    mutable QByteArrayList m_analyzedCode; ///< The templates for which m_analyses was created.
    mutable std::shared_ptr<AnalysisCache> m_analyses;
    mutable std::unordered_map<const ChannelConfig *, AnalyzedChannel> m_analyzedChannels;
};

} // namespace millrace
