// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Channel validation. The functions report everything as ChannelProblem values and do not fail
/// otherwise. They can be called from any thread and may access the file system.

#include "engine/channel/channel_builder.h"
#include "engine/channel/validation/analysis_cache.h"
#include "engine/model/workspace/pruner_settings.h"

#include <memory>
#include <vector>

namespace millrace {

/// Another channel in the same workspace.
struct OtherChannel
{
    std::shared_ptr<const ChannelConfig> config; ///< As deployed if running, else as saved.
    bool isRunning = false; ///< Whether its source accepts messages.
    std::shared_ptr<AnalysisCache> analyses = {}; ///< Of `config` alone. It may be null.

    /// Returns `analyze(*config)`, which is remembered like the result of AnalysisCache::get().
    template<typename Analyze>
    auto analysis(Analyze analyze) const
    {
        return AnalysisCache::get(analyses, {},
                                  [&](const QByteArray &) { return analyze(*config); });
    }
};

/// The workspace against which a channel is validated.
struct ValidationContext
{
    std::vector<OtherChannel> otherChannels;
    /// Also those that are not enabled for the channel. Only warnings depend on them.
    std::vector<CodeTemplateLibrary> libraries = {};
};

/// Returns all problems of a channel: build problems, conflicts with other channels and likely
/// mistakes. Those that deployment would report come first.
std::vector<ChannelProblem> checkChannel(const ChannelConfig &config,
                                         const ChannelServices &services,
                                         const ValidationContext &validation);

/// Returns the syntax errors of the code templates and global scripts in `services`, and the
/// results of checkNamesInGlobalScripts().
std::vector<ChannelProblem> checkTemplatesAndGlobalScripts(const ChannelServices &services,
                                                           const ValidationContext &validation);

/// Returns conflicts with other channels over names, dependencies and ports. An error here prevents
/// deployment.
std::vector<ChannelProblem> checkChannelConflicts(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors,
                                                  const ValidationContext &validation);

/// Returns warnings about map variables, configuration keys, globals, destinations and channels
/// that are used but never defined, and about code templates that are not available where they are
/// used.
std::vector<ChannelProblem> checkUsedNames(const ChannelConfig &config,
                                           const ChannelServices &services,
                                           const ValidationContext &validation);

/// Like checkUsedNames(), for the global scripts in `services`.
std::vector<ChannelProblem> checkNamesInGlobalScripts(const ChannelServices &services,
                                                      const ValidationContext &validation);

/// Returns a warning if the channel has no enabled destination.
std::vector<ChannelProblem> checkEnabledDestinations(const ChannelConfig &config);

/// Returns warnings if the channel asks for pruning or archiving that `pruner` turns off.
std::vector<ChannelProblem> checkPruning(const PruningSettings &channel,
                                         const PrunerSettings &pruner);

/// Returns pointers to the source and the enabled destinations in `config`.
std::vector<const ConnectorConfig *> runningConnectors(const ChannelConfig &config);

/// An external resource and the connector that uses it. Points into the arguments of
/// connectorResources().
struct ConnectorResource
{
    ExternalResource use;
    const ConnectorConfig *connector = nullptr;
    const ConnectorType *type = nullptr;

    /// Returns the location of the setting that names the resource.
    ProblemLocation location() const;
    /// Describes that setting, for example `Destination 1 "Lab" (TCP Sender), Remote Address`.
    QString where() const;
};
/// Returns the external resources of the source and the enabled destinations.
std::vector<ConnectorResource> connectorResources(const ChannelConfig &config,
                                                  const ConnectorRegistry &connectors);

} // namespace millrace
